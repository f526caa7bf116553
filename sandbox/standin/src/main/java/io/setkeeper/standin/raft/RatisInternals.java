package io.setkeeper.standin.raft;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyRpcProxy;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;

/**
 * Workarounds for gaps and faults in Ratis 3.3 that need access to its internals. Each method
 * explains its reason. With another version of Ratis, check whether it is still needed.
 */
final class RatisInternals {
  private RatisInternals() {}

  /**
   * Turns a follower into a candidate now. Ratis only lets a leader request that, and only for a
   * follower whose log ends in the current term.
   */
  static void stand(RaftServer.Division division, boolean force) {
    var _ = call(method(division, "changeToCandidate", boolean.class), division, force);
  }

  /**
   * Tells the leader that a peer has finished joining. Ratis never does so for listeners. They
   * would stay "initializing" for ever, even after a promotion, and could then neither vote nor run
   * for election.
   */
  static void caughtUp(FollowerInfo peer) {
    var _ = call(method(peer, "catchUp"), peer);
  }

  /**
   * Gives a new peer that joined as a listener that role. Ratis treats it as a follower until its
   * next start, and shuts it down if it runs for election without a vote.
   */
  static void listen(RaftServer.Division division) {
    var method = method(division, "setRole", RaftPeerRole.class, Object.class);
    var _ = call(method, division, RaftPeerRole.LISTENER, "listener in its conf");
  }

  /**
   * Replaces a peer's address. Ratis keeps using the first one, whatever its configuration says
   * later.
   */
  static void moved(RaftServer server, RaftPeer peer) {
    if (call(method(server, "getServerRpc"), server) instanceof RaftServerRpcWithProxy<?, ?> rpc) {
      var proxies = rpc.getProxies();
      proxies.resetProxy(peer.getId()); // closes the connection
      if (value(PeerProxyMap.class, "peers", proxies) instanceof Map<?, ?> peers) {
        peers.remove(peer.getId());
      }
      proxies.addRaftPeers(List.of(peer));
    }
  }

  /** Gives the connection to each peer a thread of its own. See {@link PeerConnection}. */
  static void separateConnections(RaftServer server) {
    if (call(method(server, "getServerRpc"), server) instanceof RaftServerRpcWithProxy<?, ?> rpc) {
      CheckedFunction<RaftPeer, PeerConnection, IOException> open =
          peer -> PeerConnection.open(peer, server.getProperties());
      set(PeerProxyMap.class, "createProxy", rpc.getProxies(), open);
    }
  }

  private static void set(Class<?> type, String name, Object target, Object value) {
    try {
      var field = type.getDeclaredField(name);
      field.setAccessible(true);
      field.set(target, value);
    } catch (NoSuchFieldException | IllegalAccessException e) {
      throw new LinkageError("This version of Ratis is not supported", e);
    }
  }

  private static @Nullable Object value(Class<?> type, String name, Object target) {
    try {
      var field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field.get(target);
    } catch (NoSuchFieldException | IllegalAccessException e) {
      throw new LinkageError("This version of Ratis is not supported", e);
    }
  }

  private static Method method(Object target, String name, Class<?>... parameters) {
    try {
      var method = target.getClass().getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw new LinkageError("This version of Ratis is not supported", e);
    }
  }

  private static @Nullable Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(method.getName(), e.getCause());
    } catch (IllegalAccessException e) {
      throw new LinkageError("This version of Ratis is not supported", e);
    }
  }

  /**
   * A connection to another peer that has a thread of its own.
   *
   * <p>When a peer disconnects, Ratis closes the connection under a lock, and waits up to 5 s for
   * its thread. That thread often waits for the same lock, to report the end of the connection.
   * Ratis's connections share their threads, so the other peers got no entries in these 5 s either,
   * and no write had a majority. Here only the closed connection waits, and nobody waits for it.
   */
  static final class PeerConnection extends NettyRpcProxy {
    private static final long LONGEST_END_SECONDS = 5;

    private final EventLoopGroup thread;

    private PeerConnection(RaftPeer peer, RaftProperties properties, EventLoopGroup thread)
        throws InterruptedException {
      super(peer, properties, thread);
      this.thread = thread;
    }

    static PeerConnection open(RaftPeer peer, RaftProperties properties) throws IOException {
      var thread = new NioEventLoopGroup(1, new DefaultThreadFactory("raft-" + peer.getId(), true));
      try {
        return new PeerConnection(peer, properties, thread);
      } catch (InterruptedException e) {
        end(thread);
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("Interrupted while connecting to " + peer);
      } catch (Throwable e) { // Netty also throws checked exceptions that it does not declare
        end(thread);
        throw e;
      }
    }

    @Override
    public void close() {
      // Netty waits with Object.wait, which can pin a virtual thread to its carrier.
      Thread.ofPlatform()
          .daemon()
          .start(() -> {
            super.close();
            end(thread);
          });
    }

    private static void end(EventLoopGroup thread) {
      var _ = thread.shutdownGracefully(0, LONGEST_END_SECONDS, TimeUnit.SECONDS);
    }
  }
}
