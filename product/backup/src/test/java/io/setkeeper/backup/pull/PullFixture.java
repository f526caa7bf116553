package io.setkeeper.backup.pull;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.repository.isolated.ReceivedBackups;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * A source and an isolated repository in a directory, with a real restic and a clock that the test
 * moves.
 */
final class PullFixture {
  private static final String OF = "shop/mongo";

  final Map<String, String> production = new HashMap<>(Map.of("RESTIC_PASSWORD", "one"));
  final Map<String, String> environment =
      new HashMap<>(
          Map.of(
              "ISOLATED_RESTIC_PASSWORD",
              "two",
              PullProtocol.RESTORE_TEST,
              "false",
              PullProtocol.KEEP,
              "2d"));
  final List<String> errors = new ArrayList<>();
  Instant now = Instant.parse("2027-01-01T12:00:00Z");
  private final Path directory;
  private final Properties files = new Properties();

  PullFixture(Path directory) throws IOException, NoSuchAlgorithmException {
    this.directory = directory;
    try (InputStream in = PullFixture.class.getResourceAsStream("repositories.properties")) {
      files.load(in);
    }
    production.put("RESTIC_REPOSITORY", create("source", "one"));
    environment.putAll(production);
    environment.put("ISOLATED_RESTIC_REPOSITORY", create("isolated", "two"));
    environment.put(PullProtocol.WORK, directory.resolve("work").toString());
    environment.put("PATH", System.getenv("PATH"));
  }

  /** Gives the source an ID that is the path from restic's cache to the isolated repository. */
  void forgeTheSourcesId() throws IOException {
    Path config = directory.resolve("source/config");
    Files.write(config, Base64.getDecoder().decode(files.getProperty("one.forged-config")));
  }

  /** Creates an empty repository that restic opens without its usual half second. */
  private String create(String name, String password) throws IOException, NoSuchAlgorithmException {
    Path repository = directory.resolve(name);
    for (String part : List.of("keys", "data", "index", "locks", "snapshots")) {
      Files.createDirectories(repository.resolve(part));
    }
    byte[] key = files.getProperty(password + ".key").getBytes(UTF_8);
    String id = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
    Files.write(repository.resolve("keys").resolve(id), key);
    Files.write(
        repository.resolve("config"),
        Base64.getDecoder().decode(files.getProperty(password + ".config")));
    return repository.toString();
  }

  /** Runs a pull with these variables set to {@code true}, and returns its exit code. */
  int pull(String... flags) throws InterruptedException {
    errors.clear();
    Map<String, String> all = new HashMap<>(environment);
    Stream.of(flags).forEach(it -> all.put(it, "true"));
    return new PullJob(new BackupSettings(all), directory, () -> now, errors::add).run();
  }

  Repository source() {
    return source(OF);
  }

  Repository source(String statefulSet) {
    return new Repository(production, statefulSet, directory.resolve("test"));
  }

  Repository isolated() {
    return new Repository(
            new RepositoryVariables(environment).prefixed(PullProtocol.ISOLATED).all(),
            OF,
            directory.resolve("test"))
        .withoutLocks();
  }

  ReceivedBackups received() throws InterruptedException {
    return new Inventory(isolated()).received(true);
  }

  OpTime ago(Duration time) {
    return new OpTime(1, now.minus(time).getEpochSecond(), 1);
  }

  Path files(String content) throws IOException {
    Path files = Files.createDirectories(directory.resolve("files"));
    Files.writeString(files.resolve("data"), content);
    return files;
  }

  /** Lets a day pass, with its oplog and a base backup. */
  BaseBackup runForADay() throws IOException, InterruptedException {
    now = now.plus(Duration.ofDays(1));
    var _ = source().save(files("oplog " + now), "rs", ago(Duration.ofDays(1)), ago(Duration.ZERO));
    return source().save(files("data " + now), "rs", ago(Duration.ofMinutes(1)), Optional.empty());
  }
}
