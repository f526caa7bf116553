package io.setkeeper.backup.collection;

import com.mongodb.client.MongoClient;
import io.setkeeper.backup.mongod.CloneMongod;
import io.setkeeper.backup.mongod.ReplayMode;
import io.setkeeper.backup.mongod.Supervision;
import io.setkeeper.backup.mongod.WholeRestoreNeeded;
import io.setkeeper.backup.oplog.RestoreScope;
import io.setkeeper.backup.restore.RestoreJob;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.DeferredIndexes;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.repository.sharding.ClusterAddresses;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The restored deployment on the worker's volume. Only the selected collections have the data of
 * the target time. Each replica set has one member with a loopback address.
 *
 * <p>A sharded cluster runs as a cluster, because only MongoDB can decide its prepared transactions
 * and filter its orphaned documents. {@code ClusterRewrite} says why it can't reach the original.
 * No server starts on files whose restore the checkpoint does not confirm.
 */
record RestoredData(
    BackupSettings settings, Path directory, Checkpoint checkpoint, Consumer<String> out) {

  private static final String SELECTION = "selection";
  private static final String RESTORED = "restored";

  /** The record that each part must be restored with all its collections. */
  private static final String WHOLE = "whole";

  /**
   * One replica set.
   *
   * @param of its StatefulSet, as {@code namespace/name}
   * @param set its name; empty outside a sharded cluster
   */
  record Part(String of, String set, HostPort host, Path files) {
    String address() {
      return set + "/" + host;
    }
  }

  /** Restores the replica sets that are not yet restored with the selected collections. */
  void restore(CollectionSelection selection, Path work) throws IOException, InterruptedException {
    List<Part> parts = parts();
    if (parts.stream()
        .flatMap(it -> confirmation(it).stream())
        .anyMatch(it -> !covers(it, selection))) {
      // The parts of a cluster may have run together, so none can be kept.
      discard(parts);
    }
    try {
      restore(parts, Optional.of(selection).filter(_ -> checkpoint.read(WHOLE).isEmpty()), work);
    } catch (WholeRestoreNeeded e) {
      out.accept("Starting again with all collections, because " + e.getMessage());
      discard(parts);
      checkpoint.write(WHOLE, new BsonDocument());
      restore(parts, Optional.empty(), work);
    }
  }

  private void discard(List<Part> parts) throws IOException {
    for (Part part : parts) {
      checkpoint.delete(part.of());
      if (Files.exists(part.files())) {
        List.of(RESTORED, part.of()).forEach(new Checkpoint(part.files())::delete);
      }
    }
    FileTree.delete(directory);
  }

  private void restore(List<Part> parts, Optional<CollectionSelection> selection, Path work)
      throws IOException, InterruptedException {
    for (Part part : parts) {
      if (confirmation(part).isPresent()) {
        continue;
      }
      if (part.equals(parts.getFirst())) {
        out.accept("Restoring the backup onto a temporary volume");
      }
      Map<String, String> variables = new HashMap<>(settings.environment());
      variables.put(BackupSettings.OF, part.of());
      variables.put(BackupSettings.DATA, part.files().toString());
      // This stops a cluster's balancer, but would leave a replica set without a primary.
      variables.put(BackupSettings.READ_ONLY, Boolean.toString(isSharded()));
      if (isSharded()) {
        out.accept(
            "Restoring %s (%d of %d)".formatted(part.set(), parts.indexOf(part) + 1, parts.size()));
        List<String> shards = parts.stream().skip(1).map(Part::address).toList();
        variables.put(
            ClusterAddresses.VARIABLE,
            new ClusterAddresses(parts.getFirst().address(), shards).text());
      }
      ReplayMode mode = ReplayMode.ofRestore(Files.exists(part.files()));
      for (Path stale : List.of(part.files(), work)) {
        FileTree.delete(stale);
        Files.createDirectories(stale);
      }
      new RestoreJob(new BackupSettings(variables), work, out)
          .restoreAs(part.host(), mode, new RestoreScope(selection, !isSharded()));
      String set = isSharded() ? part.set() : setName(part.files());
      BsonDocument confirmation = new BsonDocument("set", new BsonString(set));
      selection.ifPresent(it -> confirmation.put(SELECTION, new BsonString(it.toJson())));
      new Checkpoint(part.files()).write(RESTORED, confirmation);
    }
  }

  /**
   * The record that a part is restored. Each format has it in another place, because an older image
   * would take filtered data or missing indexes for complete. That image finds no record, and
   * deletes it with the files.
   */
  private Optional<BsonDocument> confirmation(Part part) {
    Checkpoint files = new Checkpoint(part.files());
    return files
        .read(RESTORED)
        .or(() -> files.read(part.of()))
        .or(() -> checkpoint.read(part.of()));
  }

  /** A checkpoint without a selection is that of a whole restore. */
  private static boolean covers(BsonDocument restored, CollectionSelection selection) {
    return !(restored.get(SELECTION) instanceof BsonString json)
        || CollectionSelection.parse(json.getValue()).covers(selection);
  }

  /** The manifests may not show the name, and an earlier replica set may have had another one. */
  private String setName(Path files) throws InterruptedException {
    try (CloneMongod alone =
        CloneMongod.alone(settings.program(), files, Supervision.telling(out))) {
      BsonDocument config =
          new CatalogReader(alone.client())
              .documents(new CollectionName("local", "system.replset"))
              .find()
              .first();
      alone.stop();
      return Objects.requireNonNull(config).getString("_id").getValue();
    }
  }

  /** Starts the servers, and returns a reader of the primary or the router. */
  CatalogReader open(LoopbackServers servers) throws IOException, InterruptedException {
    List<Part> parts = parts();
    Part first = parts.getFirst();
    MongoClient client;
    if (isSharded()) {
      for (Part part : parts) {
        var _ =
            servers.mongod(
                settings.program(),
                part.files(),
                part.host(),
                "--replSet=" + part.set(),
                part.equals(first) ? "--configsvr" : "--shardsvr");
      }
      servers.awaitPrimaries();
      servers.awaitTransactions();
      client = servers.router(settings.program(), first.address(), LoopbackServers.freeAddress());
    } else {
      String set = confirmation(first).orElseThrow().getString("set").getValue();
      client = servers.mongod(settings.program(), first.files(), first.host(), "--replSet=" + set);
    }
    servers.awaitPrimaries();
    return new CatalogReader(
        client, isSharded() ? Optional.empty() : Optional.of(new DeferredIndexes(client)));
  }

  boolean isSharded() {
    return settings.environment().containsKey(WorkerProtocol.PARTS);
  }

  /** The addresses are written into the files, so they are chosen once. */
  List<Part> parts() {
    String[] sets =
        settings
            .environment()
            .getOrDefault(WorkerProtocol.PARTS, settings.of() + "=")
            .split(" ", -1);
    if (checkpoint.read("hosts").isEmpty()) {
      List<BsonString> free =
          Stream.generate(LoopbackServers::freeAddress)
              .distinct()
              .limit(sets.length)
              .map(it -> new BsonString(it.toString()))
              .toList();
      checkpoint.write("hosts", new BsonDocument("hosts", new BsonArray(free)));
    }
    BsonArray hosts = checkpoint.read("hosts").orElseThrow().getArray("hosts");
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < sets.length; i++) {
      String[] names = sets[i].split("=", 2);
      parts.add(
          new Part(
              names[0],
              names[1],
              HostPort.parse(hosts.get(i).asString().getValue()),
              directory.resolve(Integer.toString(i))));
    }
    return parts;
  }
}
