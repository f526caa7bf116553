package io.setkeeper.sandbox.network;

import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The mechanism through which native programs resolve the names of pods and services. */
public sealed interface NameLookup {
  /** The library nss_wrapper, which makes the C library resolve names from a file. */
  record NssWrapper(Path library) implements NameLookup {}

  /** A private mount namespace in which the sandbox's hosts file replaces /etc/hosts. */
  record PrivateHosts() implements NameLookup {}

  /** No mechanism: the machine has neither of the others. */
  record Missing() implements NameLookup {}

  /** The logger for directories that can't be read. */
  Logger LOG = LoggerFactory.getLogger(NameLookup.class);

  /** The directories in which distributions install libraries. */
  List<Path> LIBRARIES =
      List.of(
          Path.of("/usr/lib"), Path.of("/usr/lib64"), Path.of("/usr/local/lib"), Path.of("/lib64"));

  /** The mechanism that this machine offers. */
  static NameLookup find() {
    return library()
        .<NameLookup>map(NssWrapper::new)
        .orElseGet(() -> mayMount() ? new PrivateHosts() : new Missing());
  }

  private static Optional<Path> library() {
    for (Path directory : LIBRARIES) {
      try (Stream<Path> files =
          Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
        Optional<Path> found =
            Stream.concat(Stream.of(directory), files.filter(f -> f.toString().endsWith("-gnu")))
                .map(f -> f.resolve("libnss_wrapper.so"))
                .filter(Files::isRegularFile)
                .findFirst();
        if (found.isPresent()) {
          return found;
        }
      } catch (IOException e) {
        LOG.debug("not readable: {}", directory, e);
      }
    }
    return Optional.empty();
  }

  private static boolean mayMount() {
    try {
      List<String> mount =
          List.of("unshare", "-Urm", "mount", "--bind", "/etc/hosts", "/etc/hosts");
      return new Subprocess(mount).timeout(Duration.ofSeconds(5)).run().exitCode() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Adapts a launch so that the program can resolve the names.
   *
   * @param hosts the hosts files
   * @throws CannotRunException the program is native, and the machine offers no mechanism
   */
  default Launch apply(Launch launch, HostsFiles hosts) {
    return launch.kind() == Launch.Kind.JVM ? jvm(launch, hosts) : program(launch, hosts);
  }

  private static Launch jvm(Launch launch, HostsFiles hosts) {
    List<String> command = new ArrayList<>(launch.command());
    command.addAll(
        1, List.of("-Djdk.net.hosts.file=" + hosts.replaced(), "-Dsun.net.inetaddr.ttl=0"));
    return with(launch, command, launch.environment());
  }

  private Launch program(Launch launch, HostsFiles hosts) {
    return switch (this) {
      case NssWrapper wrapper -> {
        Map<String, String> environment = new HashMap<>(launch.environment());
        environment.merge("LD_PRELOAD", wrapper.library().toString(), (a, b) -> b + ":" + a);
        environment.put("NSS_WRAPPER_HOSTS", hosts.replaced().toString());
        yield with(launch, launch.command(), environment);
      }
      case PrivateHosts _ -> {
        List<String> command =
            new ArrayList<>(
                List.of(
                    "unshare",
                    "-Urm",
                    "sh",
                    "-c",
                    "mount --bind \"$0\" /etc/hosts && exec \"$@\"",
                    hosts.overwritten().toString()));
        command.addAll(launch.command());
        yield with(launch, command, launch.environment());
      }
      case Missing _ ->
          throw new CannotRunException(
              "%s can't look up the names of the pods on this machine: install nss_wrapper (apt-get install libnss-wrapper), or use the stand-in (--mongod standin)"
                  .formatted(launch.command().getFirst()));
    };
  }

  private static Launch with(Launch launch, List<String> command, Map<String, String> environment) {
    return new Launch(launch.kind(), command, environment, launch.directories(), launch.warnings());
  }
}
