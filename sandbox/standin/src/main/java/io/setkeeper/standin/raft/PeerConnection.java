package io.setkeeper.standin.raft;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyRpcProxy;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;

/**
 * A connection to another peer that has a thread of its own.
 *
 * <p>When a peer goes away, Ratis closes the connection under a lock, and waits up to 5 s for its
 * thread. That thread often waits for the same lock, to report the end of the connection. Ratis's
 * connections share their threads, so the other peers got no entries in these 5 s either, and no
 * write had a majority. Here only the closed connection waits, and nobody waits for it.
 */
final class PeerConnection extends NettyRpcProxy {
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
        .start(
            () -> {
              super.close();
              end(thread);
            });
  }

  private static void end(EventLoopGroup thread) {
    var _ = thread.shutdownGracefully(0, LONGEST_END_SECONDS, TimeUnit.SECONDS);
  }
}
