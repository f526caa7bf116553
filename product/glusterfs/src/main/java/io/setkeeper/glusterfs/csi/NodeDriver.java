package io.setkeeper.glusterfs.csi;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.setkeeper.glusterfs.grpc.GetPluginCapabilitiesRequest;
import io.setkeeper.glusterfs.grpc.GetPluginCapabilitiesResponse;
import io.setkeeper.glusterfs.grpc.GetPluginInfoRequest;
import io.setkeeper.glusterfs.grpc.GetPluginInfoResponse;
import io.setkeeper.glusterfs.grpc.IdentityGrpc;
import io.setkeeper.glusterfs.grpc.InfoRequest;
import io.setkeeper.glusterfs.grpc.PluginInfo;
import io.setkeeper.glusterfs.grpc.ProbeRequest;
import io.setkeeper.glusterfs.grpc.ProbeResponse;
import io.setkeeper.glusterfs.grpc.RegistrationGrpc;
import io.setkeeper.glusterfs.grpc.RegistrationStatus;
import io.setkeeper.glusterfs.grpc.RegistrationStatusResponse;
import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The CSI node driver: its socket, and the socket by which the kubelet finds it. */
public final class NodeDriver implements AutoCloseable {
  /** The kubelet opens one for each call, and makes a call for each volume at the same time. */
  static final int MOST_CONNECTIONS = 512;

  /** The name of the driver, in CSIDriver and PersistentVolumes. */
  public static final String NAME = "glusterfs.setkeeper.io";

  /** A kubelet waits two minutes for an answer. */
  private static final Duration MOUNT = Duration.ofSeconds(100);

  private static final Duration PROBE = Duration.ofSeconds(5);

  private final SocketServer driver;
  private final SocketServer registration;

  private NodeDriver(SocketServer driver, SocketServer registration) {
    this.driver = driver;
    this.registration = registration;
  }

  /**
   * Starts the driver in a pod with {@code hostPID}.
   *
   * @param node the name of the node in Kubernetes
   * @param kubelet the kubelet's directory, which the pod has under the same path
   */
  public static NodeDriver start(String node, Path kubelet, String version) throws IOException {
    CommandRunner host = new HostCommands(new Processes(MOUNT), 1);
    return start(node, kubelet, version, new Node(host, Path.of("/proc/1"), new MountProbe(PROBE)));
  }

  /** Starts the driver for these mounts. */
  static NodeDriver start(String name, Path kubelet, String version, Node node) throws IOException {
    Path socket = kubelet.resolve("plugins").resolve(NAME).resolve("csi.sock");
    SocketServer driver =
        SocketServer.start(
            socket, List.of(new IdentityService(version), new NodeService(name, node)));
    try {
      // Last, because the kubelet calls the driver as soon as it finds this socket.
      return new NodeDriver(
          driver,
          SocketServer.start(
              kubelet.resolve("plugins_registry").resolve(NAME + "-reg.sock"),
              List.of(new RegistrationService(socket))));
    } catch (IOException e) {
      driver.close();
      throw e;
    }
  }

  /** Ends the driver. The mounts stay. */
  @Override
  public void close() throws IOException {
    registration.close();
    driver.close();
  }

  /** CSI's Identity service: says which driver this is. */
  private static final class IdentityService extends IdentityGrpc.IdentityImplBase {
    private final String version;

    IdentityService(String version) {
      this.version = version;
    }

    @Override
    public void getPluginInfo(
        GetPluginInfoRequest request, StreamObserver<GetPluginInfoResponse> answer) {
      Calls.answer(
          answer,
          () ->
              GetPluginInfoResponse.newBuilder()
                  .setName(NodeDriver.NAME)
                  .setVendorVersion(version)
                  .build());
    }

    @Override
    public void getPluginCapabilities(
        GetPluginCapabilitiesRequest request,
        StreamObserver<GetPluginCapabilitiesResponse> answer) {
      Calls.answer(answer, GetPluginCapabilitiesResponse::getDefaultInstance);
    }

    @Override
    public void probe(ProbeRequest request, StreamObserver<ProbeResponse> answer) {
      Calls.answer(answer, ProbeResponse::getDefaultInstance);
    }
  }

  /**
   * Runs programs as processes, with a time limit and a fixed environment.
   *
   * @param limit a program that takes longer is killed, with the processes that it has started
   */
  record Processes(Duration limit) implements CommandRunner {
    private static final String PATH =
        "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    @Override
    public Result run(List<String> command) throws IOException {
      try {
        Subprocess.Result result =
            new Subprocess(command)
                .environment(Map.of("PATH", PATH))
                .timeout(limit)
                .mayLeaveDaemon()
                .run();
        return new Result(result.exitCode(), result.output().strip());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while %s ran".formatted(command.getFirst()));
      }
    }
  }

  /** The kubelet's plugin registration: reports to the kubelet where the driver's socket is. */
  private static final class RegistrationService extends RegistrationGrpc.RegistrationImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrationService.class);

    private final Path socket;

    /**
     * @param socket the driver's socket, as the kubelet finds it
     */
    RegistrationService(Path socket) {
      this.socket = socket;
    }

    @Override
    public void getInfo(InfoRequest request, StreamObserver<PluginInfo> answer) {
      Calls.answer(
          answer,
          () ->
              PluginInfo.newBuilder()
                  .setType("CSIPlugin")
                  .setName(NodeDriver.NAME)
                  .setEndpoint(socket.toString())
                  .addSupportedVersions("1.0.0")
                  .build());
    }

    @Override
    public void notifyRegistrationStatus(
        RegistrationStatus status, StreamObserver<RegistrationStatusResponse> answer) {
      if (status.getPluginRegistered()) {
        LOG.info("The kubelet has registered {}", NodeDriver.NAME);
      } else {
        LOG.error("The kubelet refuses {}: {}", NodeDriver.NAME, status.getError());
      }
      Calls.answer(answer, RegistrationStatusResponse::getDefaultInstance);
    }
  }

  /** A gRPC server on a Unix socket. It needs no native library. */
  private record SocketServer(Path socket, EventLoopGroup loop, Server server)
      implements AutoCloseable {
    private static final int MOST_CALLS = 16;
    private static final int LARGEST_MESSAGE = 256 * 1024;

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
              .channelFactory(SocketServer::limitedChannel)
              .maxConcurrentCallsPerConnection(MOST_CALLS)
              .maxInboundMessageSize(LARGEST_MESSAGE)
              .handshakeTimeout(10, TimeUnit.SECONDS)
              .maxConnectionIdle(1, TimeUnit.MINUTES)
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

    /** gRPC has no limit on the number of connections. */
    private static ServerChannel limitedChannel() {
      Semaphore free = new Semaphore(MOST_CONNECTIONS);
      ServerChannel channel = new NioServerDomainSocketChannel();
      channel
          .pipeline()
          .addLast(
              new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext context, Object accepted) {
                  Channel connection = (Channel) accepted;
                  if (!free.tryAcquire()) {
                    connection.unsafe().closeForcibly();
                    return;
                  }
                  var _ = connection.closeFuture().addListener(_ -> free.release());
                  context.fireChannelRead(connection);
                }
              });
      return channel;
    }

    /** Lets calls that are in progress finish for a short time. */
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
}
