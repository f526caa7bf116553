package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Sha256;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.Descriptions;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer of the StatefulSet's manifest to the repository. It asks the sidecar, because this
 * process has no permissions at the API server. No backup waits for it, and none fails with it.
 */
final class ManifestArchiver {
  private static final Logger LOG = LoggerFactory.getLogger(ManifestArchiver.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration EVERY = Duration.ofMinutes(1);
  private static final Duration TIDY = Duration.ofHours(1);

  private final BackupSettings settings;
  private final MongoClient mongod;
  private final Repository repository;
  private final Supplier<Optional<String>> duty;
  private final BackupCatalog catalog;
  private final Path directory;
  private Optional<Descriptions> known = Optional.empty();
  private Optional<MongoVersion> release = Optional.empty();
  private Instant tidied = Instant.now();
  private String reported = "";
  private long knownLosses;

  /**
   * A describer that has not begun.
   *
   * @param duty the {@code replicaSetId} while this process writes to the repository
   * @param catalog what the repository has
   * @param directory a directory for one small file
   */
  ManifestArchiver(
      BackupSettings settings,
      MongoClient mongod,
      Repository repository,
      Supplier<Optional<String>> duty,
      BackupCatalog catalog,
      Path directory) {
    this.settings = settings;
    this.mongod = mongod;
    this.repository = repository;
    this.duty = duty;
    this.catalog = catalog;
    this.directory = directory;
  }

  /** Saves each change while that is this process's duty, until it is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE);
      Optional<String> set = duty.get();
      if (set.isEmpty()) {
        known = Optional.empty();
        continue;
      }
      if (knownLosses != catalog.losses()) {
        knownLosses = catalog.losses();
        known = Optional.empty();
      }
      try {
        describe(set.get());
        reported = "";
        tidy(set.get());
      } catch (IOException | MongoException | BackupFailure e) {
        Interruption.check();
        report(FailureReason.of(e));
      }
      Thread.sleep(EVERY);
    }
  }

  private void report(String trouble) {
    if (!trouble.equals(reported)) {
      reported = trouble;
      LOG.warn("The description of the StatefulSet is not up to date: {}", trouble);
    }
  }

  private void describe(String set) throws IOException, InterruptedException {
    String content =
        DescriptionText.of(
            statefulSet(settings),
            ask(settings, SidecarPaths.RELATED),
            settings.environment(),
            StorageOptions.of(mongod));
    if (settings.hasRestoreTestJob()) {
      content = DescriptionText.withVolume(content, settings.data().toFile().getTotalSpace());
    }
    release = release.or(() -> Versions.release(settings.program()));
    String digest = DescriptionText.digest(content, release);
    long copied = catalog.backups().newest(set).map(copy -> copy.at().seconds()).orElse(0L);
    long now = Instant.now().getEpochSecond();
    if (known.filter(it -> it.due(digest, copied, now).isEmpty()).isPresent()) {
      return;
    }
    Inventory inventory = new Inventory(repository);
    Descriptions all =
        inventory.list().stream()
            .filter(stored -> stored.of().equals(settings.of()))
            .map(stored -> stored.descriptionsOf(set))
            .findFirst()
            .orElse(new Descriptions(List.of()));
    Optional<Long> since = all.due(digest, copied, now);
    if (since.isPresent()) {
      Description unsaved = new Description("", set, since.get(), now, digest, release);
      all = all.plus(inventory.save(DataFiles.empty(directory), unsaved, content));
      LOG.info("Saved the description of the StatefulSet");
    }
    known = Optional.of(all);
  }

  /** Deletes old descriptions. That locks the repository, so it does not follow each save. */
  private void tidy(String set) throws InterruptedException {
    if (known.isEmpty() || tidied.plus(TIDY).isAfter(Instant.now())) {
      return;
    }
    tidied = Instant.now();
    Descriptions all = known.get();
    // The next look reads the repository again, and finds out if a person has deleted one.
    known = Optional.empty();
    try {
      deleteUnused(all, set);
    } catch (BackupFailure e) {
      LOG.info(
          "Deleting old StatefulSet descriptions failed, and will be retried: {}", e.getMessage());
    }
  }

  /** As in {@link RetentionTask}, the catalog and a new listing must agree. */
  private void deleteUnused(Descriptions all, String set) throws InterruptedException {
    Backups before = catalog.backups();
    List<String> unused = new ArrayList<>(all.dispensable(before.only(set).windows()));
    if (!unused.isEmpty() && catalog.loss().isEmpty()) {
      Backups listed = repository.withStrictListings().list();
      BackupCatalog.checkPlausible(before, listed);
      unused.retainAll(all.dispensable(listed.only(set).windows()));
      repository.delete(unused);
    }
  }

  /** Asks the sidecar for the StatefulSet. */
  static String statefulSet(BackupSettings settings) throws IOException {
    return ask(settings, SidecarPaths.STATEFUL_SET);
  }

  private static String ask(BackupSettings settings, String path) throws IOException {
    URI sidecar =
        settings
            .sidecar()
            .orElseThrow(() -> new BackupFailure("the sidecar's HTTP port is disabled"));
    SidecarClient.Answer answer = new SidecarClient(sidecar).post(path, "");
    if (!answer.isOk()) {
      throw new BackupFailure("the sidecar returned HTTP status " + answer.status());
    }
    return answer.text();
  }

  /**
   * The content of a description, as JSON. Pure.
   *
   * <p>It has no password, key file or private key. Those who may read the backups must not be able
   * to log in to the running replica set, or to pose as one of its members. A restore makes new
   * ones.
   */
  static final class DescriptionText {
    /** The variables for authentication and TLS that may come from a Secret, and are no secrets. */
    private static final Pattern KEPT =
        Pattern.compile(
            "MONGO(DB)?_USERNAME|MONGODB_DATABASE|MONGO_AUTH_(SOURCE|MECHANISM)|SETKEEPER_KEY_FILE"
                + "|MONGO_SSL_(ENABLED|ALLOW_\\w+)|MONGO_TLS(_(CA|CERT|KEY|CRL|IDENTITY_CHECK))?");

    private static final Pattern VOLUME =
        Pattern.compile("\\{\"volumeBytes\": ([1-9][0-9]{0,17}),");

    private static final int DIGEST_BYTES = 8;

    /**
     * The content.
     *
     * @param statefulSet as the sidecar gives it
     * @param related see {@link SidecarPaths#RELATED}
     * @param options what {@code getCmdLineOpts} returns in the field {@code parsed}. mongod hides
     *     the passwords in it. It is kept in place of a config file, which this process can't read.
     */
    static String of(
        String statefulSet, String related, Map<String, String> environment, BsonDocument options) {
      BsonDocument variables = new BsonDocument();
      new TreeMap<>(environment)
          .forEach((name, value) -> {
            if (KEPT.matcher(name).matches()) {
              variables.put(name, new BsonString(value));
            }
          });
      return "{\"statefulSet\": %s,\n\"variables\": %s,\n\"mongodOptions\": %s,\n\"related\": %s,\n\"tls\": %s}\n"
          .formatted(
              statefulSet.strip(),
              variables.toJson(),
              options.containsKey("config") ? options.toJson() : "{}",
              related.strip(),
              tls(environment).toJson());
    }

    /** Adds the size of a member's volume. It is rounded down, because that of some varies. */
    static String withVolume(String content, long bytes) {
      long step = Math.max(1, Long.highestOneBit(bytes) / 128);
      return "{\"volumeBytes\": %d,\n%s".formatted(bytes - bytes % step, content.substring(1));
    }

    /** The size of a member's volume; unlimited if the content does not say it. */
    static long volume(String content) {
      Matcher volume = VOLUME.matcher(content);
      return volume.lookingAt() ? Long.parseLong(volume.group(1)) : Long.MAX_VALUE;
    }

    /** The name of the trusted CA, from which a restore sees whether Setkeeper has created it. */
    private static BsonDocument tls(Map<String, String> environment) {
      String file = environment.getOrDefault("MONGO_TLS_CA", "");
      try {
        CertificateText trusted = new CertificateText(file, Files.readString(Path.of(file)));
        return new BsonDocument("ca", new BsonString(trusted.subject()));
      } catch (IOException | IllegalArgumentException noCa) {
        return new BsonDocument();
      }
    }

    /** A short text that differs if the content or the release does. */
    static String digest(String content, Optional<MongoVersion> release) {
      return Sha256.of(content + release.map(MongoVersion::toString).orElse(""))
          .substring(0, 2 * DIGEST_BYTES);
    }
  }
}
