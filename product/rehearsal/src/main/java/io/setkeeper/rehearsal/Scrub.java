package io.setkeeper.rehearsal;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.connect.ChildProcess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.bson.Document;
import tools.jackson.databind.node.ObjectNode;

/**
 * The step that removes personal data from a closed copy.
 *
 * <p>Why the members that stay never held the original data: MongoDB keeps old documents in its
 * oplog, its history, its logs and the unused blocks of its files, and no command clears them all.
 * So the script runs on one member of each replica set, whose volume is then deleted ({@link
 * LogicalCopy}). The others get only what an initial sync reads: the current documents of the
 * replicated collections. Among those, MongoDB's own can still have original values, so {@link
 * ChunkBounds} and {@link ServerRecords} remove them first.
 *
 * <p>The progress is stored with the rehearsal. The script runs again until the volumes to delete
 * are recorded, and never afterwards, because it could write original values to the new ones.
 *
 * @param copy reads the copy again
 * @param sizes the number of members that each replica set gets, by the name of its StatefulSet
 */
record Scrub(
    ScrubScript script,
    Supplier<RunningCopy> copy,
    Map<String, Integer> sizes,
    RehearsalState state) {
  private static final String BALANCER = "balancer";
  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

  StepReport run() throws InterruptedException {
    ObjectNode progress = state.scrubProgress();
    ScriptChanges changes = new ScriptChanges(Json.with(progress, "changes"));
    LogicalCopy members = new LogicalCopy(copy, sizes, Json.with(progress, "volumes"));
    if (!members.hasBegun()) {
      scrubFirstMembers(changes, members);
      state.save();
    }
    members.replaceVolumes();
    if (Fields.flag(progress, BALANCER)) {
      RunningCopy cluster = copy.get();
      try (CopyClient router = CopyClient.open(cluster, cluster.deployment())) {
        var _ = router.admin(new Document("balancerStart", 1));
      }
    }
    List<String> retained = members.retainedVolumes();
    String done = "ran %s, and copied the result to new volumes".formatted(script.file());
    return changes.addTo(
        retained.isEmpty()
            ? StepReport.passed(done)
            : StepReport.passed(
                done, "Delete the original data: " + CopyRemoval.aboutRetained(retained)));
  }

  private void scrubFirstMembers(ScriptChanges changes, LogicalCopy members)
      throws InterruptedException {
    RunningCopy first = copy.get();
    boolean isSharded = first.deployment().clusterName().isPresent();
    Map<MongoSet, CopyClient> sets = new LinkedHashMap<>();
    try (CopyClient client = CopyClient.open(first, first.deployment())) {
      for (MongoSet set : first.deployment().replicaSets()) {
        sets.put(set, CopyClient.open(first, first.deployment().open(set)));
      }
      if (isSharded) {
        stopBalancer(client);
      }
      for (CopyClient set : sets.values()) {
        stopExpiry(first, set);
      }
      runScript(first, client, sets, changes);
      if (isSharded) {
        new ChunkBounds(first, client, first.dataSets().stream().map(sets::get).toList()).replace();
      }
      sets.values().forEach(it -> new ServerRecords(it.client()).delete());
      members.begin(sets);
    } finally {
      sets.values().forEach(CopyClient::close);
    }
  }

  /** A migration would leave documents on its donor, where the script does not change them. */
  private void stopBalancer(CopyClient router) {
    if (!router.admin(new Document("balancerStatus", 1)).getString("mode").equals("off")) {
      state.scrubProgress().put(BALANCER, true);
      state.save();
    }
    var _ = router.admin(new Document("balancerStop", 1));
  }

  /** The deletions of a TTL index would count as those of the script. */
  private static void stopExpiry(RunningCopy copy, CopyClient set) throws InterruptedException {
    var _ = set.admin(new Document("setParameter", 1).append("ttlMonitorEnabled", false));
    Document pass = Document.parse("{currentOp: 1, $all: true, desc: 'TTLMonitor', active: true}");
    copy.await(
        "The TTL monitor is still deleting documents",
        () -> set.admin(pass).getList("inprog", Document.class).isEmpty());
  }

  private void runScript(
      RunningCopy first, CopyClient client, Map<MongoSet, CopyClient> sets, ScriptChanges changes)
      throws InterruptedException {
    Runnable count =
        () -> {
          sets.forEach((set, it) -> changes.count(set.name(), it.client()));
          state.save();
        };
    count.run();
    int code;
    try (PrivateDirectory files = PrivateDirectory.create();
        ChildProcess child =
            DataSteps.start(script.command(files), client.adminUri(DataSteps.firstUser(first)))) {
      // A large script can write more than the oplog holds.
      while (!child.exitsWithin(COUNT_INTERVAL)) {
        count.run();
        first.progress().println("Documents changed so far: %,d".formatted(changes.documents()));
      }
      code = child.await();
    }
    count.run();
    if (code != 0) {
      throw failure(changes, "exited with " + code, "Correct the script");
    }
    if (!changes.removeData()) {
      throw failure(
          changes,
          "has not changed, deleted or dropped anything",
          "Check the names of its databases, collections and fields");
    }
  }

  private StepReport.Reached failure(ScriptChanges changes, String cause, String remedy) {
    return new StepReport.Reached(
        changes.addTo(
            StepReport.failed(
                script.file() + " " + cause, remedy + ", and run the same command again")));
  }
}
