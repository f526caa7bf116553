package io.setkeeper.server;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.server.manifest.RemoteBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The directory with everything that belongs to one sandbox: objects, volumes and logs. Each
 * directory is a separate sandbox.
 *
 * @param path absolute
 */
public record StateDirectory(Path path) {
  /** The environment variable that names the directory for a call without {@code --state}. */
  public static final String VARIABLE = "SETKEEPER_STATE";

  public StateDirectory {
    path = path.toAbsolutePath().normalize();
  }

  /** The directory given by the user, or else the default one. */
  public static StateDirectory of(Optional<Path> given, Environment environment) {
    return new StateDirectory(given.orElseGet(() -> usual(environment)));
  }

  /** The directory that is used without {@code --state}. */
  public static Path usual(Environment environment) {
    return environment.get(VARIABLE).map(Path::of).orElseGet(environment::stateHome);
  }

  /**
   * Creates a directory for a sandbox that lasts as long as one command.
   *
   * @throws CommandException if there is no room for it
   */
  public static StateDirectory temporary(Environment environment) {
    Path parent = Path.of(environment.get("TMPDIR").orElse("/tmp"));
    try {
      return new StateDirectory(Files.createTempDirectory(parent, "setkeeper-"));
    } catch (IOException e) {
      throw new CommandException(
          "Can't create a directory for the sandbox in %s: %s".formatted(parent, e.getMessage()),
          "Free some space there, or specify another directory: --state DIR");
    }
  }

  /**
   * The option that names this directory in a command, with a space before it. Empty for the
   * directory that is used without the option.
   */
  public String option(Environment environment) {
    return isDefault(environment) ? "" : " --state " + ShellWord.of(path.toString());
  }

  private boolean isDefault(Environment environment) {
    try {
      return usual(environment).toAbsolutePath().normalize().equals(path);
    } catch (CommandException noHome) {
      return false;
    }
  }

  /** The kubeconfig for kubectl and every other client. */
  public Path kubeconfig() {
    return path.resolve("kubeconfig");
  }

  /** The file with the running server's process id. The server writes it when it is ready. */
  public Path ready() {
    return path.resolve("ready");
  }

  /** Whether its sets may use repositories on other machines. */
  public RemoteBackups remoteBackups() {
    return new RemoteBackups(path.resolve("remote-backups"));
  }

  /** The server's log. */
  public Path serverLog() {
    return path.resolve("server.log");
  }

  /** The file with the ports of the members' proxies, one {@code host:port=port} per line. */
  public Path proxies() {
    return path.resolve("doors");
  }

  /** The file that says which mongod wrote the volumes. */
  public Path mongod() {
    return path.resolve("mongod");
  }

  /** The mongods of other releases, which an upgrade has added. */
  public Path releases() {
    return path.resolve("releases");
  }

  /** The volumes, one directory for each PVC. */
  public Path volumes() {
    return path.resolve("volumes");
  }

  /** The files of a volume that belongs to one pod, such as those of a Secret. */
  public Path volumeOfPod(String namespace, String pod, String volume) {
    return path.resolve("pods").resolve(namespace).resolve(pod).resolve("volumes").resolve(volume);
  }

  /** The keys and certificates from Secrets, as files for the CLI. */
  public Path secrets() {
    return path.resolve("secrets");
  }

  /** The sandbox's own GlusterFS, if it has one. */
  public Path gluster() {
    return path.resolve("glusterfs");
  }

  /**
   * The API server's objects. Every sandbox's directory has them, even one that {@code serve}
   * created.
   */
  public Path objects() {
    return path.resolve("objects");
  }

  /** The file that the running server locks. */
  public Path lock() {
    return path.resolve("lock");
  }
}
