package io.setkeeper.backup.mongod;

import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The one way to start a mongod on copied files, or a router for such mongods. The servers of one
 * launcher trust each other and its clients.
 *
 * <p>Loopback is not private: port forwarding reaches every port of a pod. The files are not
 * trusted either, because a compromised member, or whoever can write to the repository, has made
 * them. So:
 *
 * <ol>
 *   <li>A server requires authentication, with a random key that only this object has. The key
 *       arrives on its standard input, and is in no argument or variable.
 *   <li>The localhost exception is disabled, because the files may have no user.
 *   <li>The users in the files can't authenticate, unless the caller needs that. Their passwords
 *       may have been changed since, after a leak.
 *   <li>A server inherits only the variables that it needs to run, and so no credentials.
 *   <li>What WiredTiger would read as configuration is deleted first: see {@link DataFiles#disarm}.
 * </ol>
 */
public final class ServerLauncher {
  static final String HOST = "127.0.0.1";

  private static final int KEY_BYTES = 32;
  private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

  /** A container can write to it even if its root file system is read-only. */
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");

  private static final Predicate<String> IS_INHERITED =
      Pattern.compile(
              "PATH|HOME|TMPDIR|TZ|LANG|GLIBC_TUNABLES|(LC|LD|DYLD|NSS_WRAPPER|OPENSSL|TCMALLOC)_.*")
          .asMatchPredicate();

  /** Who can authenticate. */
  enum Access {
    KEY_ONLY,
    /** For the files of a new set, which will accept these users anyway. */
    ALSO_STORED_USERS
  }

  private final Access access;
  private final String key;

  /** Creates a launcher whose servers accept only its own key. */
  public ServerLauncher() {
    this(Access.KEY_ONLY);
  }

  ServerLauncher(Access access) {
    byte[] random = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(random);
    this.access = access;
    this.key = HexFormat.of().formatHex(random);
  }

  /** Starts a mongod. It deletes no expired documents, which a comparison would miss. */
  public Process mongod(Path program, Path files, int port, CacheSize cache, List<String> more)
      throws IOException {
    DataFiles.disarm(files);
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--dbpath=" + files,
                cache.option(),
                "--setParameter=ttlMonitorEnabled=false"));
    command.addAll(more);
    if (access == Access.KEY_ONLY) {
      // No client can use this mechanism without TLS. The key's user can always use SCRAM.
      command.add("--setParameter=authenticationMechanisms=MONGODB-X509");
    }
    return start(command, port);
  }

  /**
   * Starts a mongos. It accepts the stored users, so a {@link RouterUser} replaces them first.
   *
   * @param primary a client of the config servers, whose files must be temporary
   */
  public Process router(Path program, String configServers, MongoClient primary, int port)
      throws IOException {
    RouterUser.replaceAll(primary, key);
    return start(List.of(program.toString(), "--configdb=" + configServers), port);
  }

  /** Opens a client of one of the servers, which may do everything. */
  public MongoClient client(int port, Duration timeout) {
    return client(port, Credentials.ofMembers(key), timeout);
  }

  /** The same for a router. */
  public MongoClient routerClient(int port, Duration timeout) {
    return client(port, Credentials.of(RouterUser.NAME, key), timeout);
  }

  private static MongoClient client(int port, Credentials credentials, Duration timeout) {
    MongodAccess withKey = new MongodAccess(Optional.of(credentials), Optional.empty());
    return DirectClient.open(new HostPort(HOST, port), withKey, "setkeeper-restore", timeout);
  }

  private Process start(List<String> program, int port) throws IOException {
    List<String> command = new ArrayList<>(program);
    command.addAll(
        List.of(
            "--port=" + port,
            "--bind_ip=" + HOST,
            "--nounixsocket",
            "--keyFile=/dev/stdin",
            "--setParameter=enableLocalhostAuthBypass=false",
            "--setParameter=disableLogicalSessionCacheRefresh=true",
            "--setParameter=diagnosticDataCollectionEnabled=false"));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(IS_INHERITED.negate());
    if (!System.getProperty("os.name").equals("Linux")) {
      return withFile(builder, TEMPORARY);
    }
    if (!command.contains("--configsvr") && !command.contains("--shardsvr")) {
      return withPipe(builder);
    }
    return withFile(builder, Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : TEMPORARY);
  }

  /** A pod may have no writable directory whose files mongod accepts as private. */
  private Process withPipe(ProcessBuilder builder) throws IOException {
    Process process = builder.start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(key.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException exited) {
      // The caller reports the exit, with the server's log.
    }
    return process;
  }

  /**
   * On macOS, a pipe's mode includes the group, so mongod would refuse it as a key file. With a
   * role in a sharded cluster, mongod 8.0 reads the key twice, and would find the pipe empty.
   */
  private Process withFile(ProcessBuilder builder, Path directory) throws IOException {
    Path file = Files.createTempFile(directory, "setkeeper-", ".key");
    try {
      return builder.redirectInput(Files.writeString(file, key).toFile()).start();
    } finally {
      Files.delete(file);
    }
  }
}
