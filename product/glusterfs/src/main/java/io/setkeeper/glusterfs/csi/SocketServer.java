package io.setkeeper.glusterfs.csi;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A gRPC server on a Unix socket. It needs no native library. */
record SocketServer(Path socket, EventLoopGroup loop, Server server) implements AutoCloseable {
  /**
   * Starts a server. A socket that an earlier one has left is replaced.
   *
   * @throws IOException if the socket can't be created
   */
  static SocketServer start(Path socket, List<BindableService> services) throws IOException {
    Files.createDirectories(socket.resolveSibling("."));
    Files.deleteIfExists(socket);
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
            .channelType(NioServerDomainSocketChannel.class)
            .bossEventLoopGroup(loop)
            .workerEventLoopGroup(loop)
            .executor(Executors.newVirtualThreadPerTaskExecutor());
    services.forEach(builder::addService);
    try {
      return new SocketServer(socket, loop, builder.build().start());
    } catch (IOException e) {
      var _ = loop.shutdownGracefully();
      throw new IOException("%s can't be opened: %s".formatted(socket, e.getMessage()), e);
    }
  }

  /** Lets calls that are under way finish for a short time. */
  @Override
  public void close() throws IOException {
    server.shutdown();
    try {
      if (!server.awaitTermination(5, TimeUnit.SECONDS)) {
        server.shutdownNow();
      }
    } catch (InterruptedException e) {
      server.shutdownNow();
      Thread.currentThread().interrupt();
    }
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    Files.deleteIfExists(socket);
  }
}
