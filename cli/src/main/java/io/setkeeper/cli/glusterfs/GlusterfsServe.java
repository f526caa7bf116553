package io.setkeeper.cli.glusterfs;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.glusterfs.service.ServiceSettings;
import io.setkeeper.glusterfs.service.UnusableSettings;
import io.setkeeper.glusterfs.service.VolumeService;
import io.setkeeper.remote.CommandException;
import io.setkeeper.system.ShutdownSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code setkeeper glusterfs serve}. */
@Command(
    name = "serve",
    description = {
      "Creates, expands and deletes volumes when Kubernetes asks for it. Runs as root on one machine"
          + " of a GlusterFS pool, until it is stopped.",
      "Prints two parameters for the StorageClass. The resturl is required. With the"
          + " volumenameprefix, the members of a set are guaranteed to be on different machines."
          + " The log is on standard error."
    })
final class GlusterfsServe implements Callable<Integer> {
  private static final String LOG = "org.slf4j.simpleLogger.";

  @Mixin private Streams streams = new Streams();
  @Mixin private ServiceAccessOptions access = new ServiceAccessOptions();

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "ADDRESS[:PORT]",
      converter = ListenAddress.class,
      description =
          "The address to listen on: this machine's in the storage network. The default port is"
              + " 8080.")
  private InetSocketAddress listen = new InetSocketAddress(ListenAddress.PORT);

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      description =
          "This machine's address for the pool and for Kubernetes. The default is that of --listen.")
  private Optional<InetAddress> address = Optional.empty();

  @Option(
      names = "--bricks",
      required = true,
      paramLabel = "DIR",
      description =
          "The directory for the volumes. It must exist on every machine of the pool, on the"
              + " disk for them.")
  private Path bricks = Path.of("");

  @Option(
      names = "--copies",
      paramLabel = "N",
      description =
          "The number of machines that each have all files of a volume, if the StorageClass has no"
              + " volumetype. The default is 1, because MongoDB replicates by itself.")
  private int copies = 1;

  @Option(
      names = "--exclude",
      paramLabel = "MACHINE",
      description =
          "A machine that gets no new volumes, as gluster pool list names it. May be repeated.")
  private Set<String> excluded = Set.of();

  @Override
  public Integer call() throws InterruptedException {
    showLog();
    ServiceSettings settings =
        new ServiceSettings(
            listen, own(), directory(), copies, access.key(), excluded, "gluster", access.socket());
    try (VolumeService service = VolumeService.start(settings);
        ShutdownSignal.Action _ = ShutdownSignal.then("stop", service::close)) {
      streams.out().printf("resturl: \"%s\"%n", service.url());
      streams.println("volumenameprefix: setkeeper");
      new CountDownLatch(1).await(); // until the process is asked to end
      return ExitCode.OK;
    } catch (UnusableSettings e) {
      throw new CommandException(e.fault(), e.remedy());
    }
  }

  /** The command has no log otherwise. This must come before its first logger. */
  private static void showLog() {
    Map.of(
            "log.io.setkeeper.glusterfs", "info",
            "logFile", "System.err",
            "showDateTime", "true",
            "dateTimeFormat", "yyyy-MM-dd'T'HH:mm:ss.SSSXXX",
            "showThreadName", "false",
            "showShortLogName", "true")
        .forEach((name, value) -> System.setProperty(LOG + name, value));
  }

  private InetAddress own() {
    InetAddress own = address.orElse(listen.getAddress());
    if (own.isAnyLocalAddress()) {
      throw new CommandException(
          "%s is a wildcard address, and the pool needs a specific one"
              .formatted(own.getHostAddress()),
          "Name this machine's address in the storage network: --address ADDRESS");
    }
    return own;
  }

  private Path directory() {
    if (copies < 1) {
      throw new CommandException("--copies is %d".formatted(copies), "Give 1 or more");
    }
    try {
      return Files.exists(bricks) ? bricks.toRealPath() : bricks.toAbsolutePath();
    } catch (IOException e) {
      throw new CommandException(
          "The directory for the volumes, %s, can't be read".formatted(bricks), "Run it as root");
    }
  }

  /** Reads {@code ADDRESS} or {@code ADDRESS:PORT}. An IPv6 address with a port is in brackets. */
  static final class ListenAddress implements ITypeConverter<InetSocketAddress> {
    /** heketi's port. */
    static final int PORT = 8080;

    private static final Pattern WITH_PORT =
        Pattern.compile("(?:\\[([^]]+)]|([^:]+)):([0-9]{1,5})");

    @Override
    public InetSocketAddress convert(String text) {
      Matcher parts = WITH_PORT.matcher(text);
      try {
        if (!parts.matches()) {
          return new InetSocketAddress(InetAddress.getByName(text), PORT);
        }
        String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
        return new InetSocketAddress(InetAddress.getByName(host), Integer.parseInt(parts.group(3)));
      } catch (UnknownHostException | IllegalArgumentException e) {
        throw new TypeConversionException(
            "'%s' is not an address such as 10.0.0.1 or 10.0.0.1:%d".formatted(text, PORT));
      }
    }
  }
}
