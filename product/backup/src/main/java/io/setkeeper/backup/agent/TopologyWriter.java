package io.setkeeper.backup.agent;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.disk.DataFiles;
import io.setkeeper.backup.mongod.StorageOptions;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.repository.sharding.ClusterMetadata;
import io.setkeeper.repository.sharding.TopologyUpdate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer of a cluster's {@link Topology} in the repository and in the report. It works only
 * beside a config server.
 */
final class TopologyWriter {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyWriter.class);
  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  /** A reader may have just listed the last one but one. */
  private static final int KEPT = 2;

  private final BackupSettings settings;
  private final MongoClient mongod;
  private final Inventory inventory;
  private final BackupCatalog catalog;
  private final Supplier<Optional<ClusterBackups>> second;
  private final Path directory;
  private Optional<Topology> known = Optional.empty();
  private Optional<Topology> saved = Optional.empty();
  private Instant due = Instant.MIN;
  private String reported = "";
  private long knownLosses;

  /** A writer that has not begun. The directory gets one small file. */
  TopologyWriter(
      BackupSettings settings,
      MongoClient mongod,
      Repository repository,
      BackupCatalog catalog,
      Supplier<Optional<ClusterBackups>> second,
      Path directory) {
    this.second = second;
    this.settings = settings;
    this.mongod = mongod;
    this.inventory = new Inventory(repository.withStrictListings());
    this.catalog = catalog;
    this.directory = directory;
  }

  /**
   * Follows the cluster until it is interrupted.
   *
   * @param duty the {@code replicaSetId} while this process writes to the repository
   */
  void run(Supplier<Optional<String>> duty) throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE);
      Optional<String> set = duty.get();
      try {
        if (set.isEmpty()) {
          known = Optional.empty();
        } else if (known.isPresent()
            || StorageOptions.role(mongod).equals(Optional.of("configsvr"))) {
          look(set.get());
        } else {
          Thread.sleep(HOUR);
        }
      } catch (IOException | MongoException | BackupFailure e) {
        Interruption.check();
        if (!reported.equals(FailureReason.of(e))) {
          reported = FailureReason.of(e);
          LOG.warn("The list of the cluster's shards is not up to date: {}", reported);
        }
        if (e instanceof BackupFailure) {
          catalog.failed(BackupCatalog.Maintenance.TOPOLOGY, reported);
        }
        if (known.isEmpty() && e instanceof BackupFailure) {
          // Each attempt to read the repository starts restic.
          Thread.sleep(MINUTE);
        }
      }
    }
  }

  private void look(String set) throws IOException, InterruptedException {
    Topology before = known.isPresent() ? known.get() : load();
    ClusterMetadata cluster = new ClusterMetadata(mongod, ReadConcern.MAJORITY);
    long now = OplogTail.newest(mongod).map(OpTime::seconds).orElse(Instant.now().getEpochSecond());
    Topology seen =
        new TopologyUpdate(before)
            .seen(cluster.shards(), cluster.change(), new Window(now - PAUSE.toSeconds() - 1, now));
    Topology next =
        second
            .get()
            .map(it -> new TopologyUpdate(seen).continuing(it.topology(), now))
            .orElse(seen);
    note(next);
    if (knownLosses != catalog.losses()) {
      knownLosses = catalog.losses();
      saved = Optional.empty();
      due = Instant.MIN;
    }
    if (!next.equals(before) || due.isBefore(Instant.now())) {
      save(set, next);
      catalog.succeeded(BackupCatalog.Maintenance.TOPOLOGY);
    }
  }

  /** Only the report has the seconds of both repositories. A saved topology describes its own. */
  private void note(Topology topology) {
    known = Optional.of(topology);
    catalog.hasTopology(
        second.get().map(it -> new TopologyUpdate(topology).alsoSaved(it.sets())).orElse(topology));
  }

  private Topology load() throws IOException, InterruptedException {
    String name = clusterName();
    saved = inventory.topology(own(list()));
    due = Instant.MIN;
    return new Topology(
        name,
        saved.map(Topology::shards).orElse(List.of()),
        saved.map(Topology::changes).orElse(List.of()));
  }

  private void save(String set, Topology seen) throws InterruptedException {
    due = Instant.now().plus(MINUTE);
    List<StoredSet> all = list();
    Topology next = new TopologyUpdate(seen).saved(ClusterBackups.of(own(all), seen, all).sets());
    note(next);
    if (!saved.equals(Optional.of(next))) {
      inventory.saveTopology(DataFiles.empty(directory), set, next);
      saved = Optional.of(next);
      return;
    }
    // A shard that has just left may still archive its last minute.
    long lately = Instant.now().minus(ReportText.SILENCE).getEpochSecond();
    if (next.shards().stream().noneMatch(it -> it.hasLeft() && it.member().to() > lately)) {
      due = Instant.now().plus(HOUR);
      inventory.repository().delete(own(all).topologies().reversed().stream().skip(KEPT).toList());
    }
  }

  /** A topology built on an incomplete listing would replace the history of the shards. */
  private List<StoredSet> list() throws InterruptedException {
    Backups before = catalog.backups();
    List<StoredSet> all = inventory.list();
    BackupCatalog.checkPlausible(before, own(all).backups());
    return all;
  }

  private StoredSet own(List<StoredSet> all) {
    return all.stream()
        .filter(it -> it.of().equals(settings.of()))
        .findFirst()
        .orElse(new StoredSet(settings.of(), Backups.NONE, List.of()));
  }

  /** The StatefulSet's label, or else its own name. */
  private String clusterName() throws IOException {
    BsonDocument none = new BsonDocument();
    BsonDocument statefulSet =
        settings.sidecar().isEmpty()
            ? none
            : BsonDocument.parse(ManifestArchiver.statefulSet(settings));
    return statefulSet
        .getDocument("metadata", none)
        .getDocument("labels", none)
        .getString(Labels.CLUSTER, new BsonString(own(List.of()).name()))
        .getValue();
  }
}
