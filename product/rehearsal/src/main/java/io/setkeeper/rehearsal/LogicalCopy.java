package io.setkeeper.rehearsal;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.SetStatus.MemberStatus;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.bson.BsonTimestamp;
import org.bson.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The move of a scrubbed copy to new volumes, by initial syncs. It can be repeated.
 *
 * <p>The <em>old</em> volumes are all that the copy had when its data was scrubbed. Each replica
 * set grows, its members on old volumes lose their votes, and those volumes are deleted: {@code
 * {0*} → {1* 2 | 0} → {0 1* 2}}. A set of one member has a second one meanwhile. The copy has no
 * backups, so no member can be seeded.
 *
 * <p>Why no original data stays: the UIDs of the old PVCs are stored before a member is added, and
 * none of them exists at the end. A new PVC can bind to an old volume, so each member's oplog must
 * also begin after the scrub.
 *
 * @param copy reads the copy again
 * @param sizes the number of members that each replica set gets, by the name of its StatefulSet
 * @param json the old volumes, and the last oplog entry of each replica set that was written to
 *     them
 */
record LogicalCopy(Supplier<RunningCopy> copy, Map<String, Integer> sizes, ObjectNode json) {
  private static final String OLD = "old";
  private static final String RETAINED = "retained";
  private static final String SCRUBBED_AT = "scrubbedAt";
  private static final String NO_VOTE = "{\"votes\":0}";
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  boolean hasBegun() {
    return json.has(OLD);
  }

  /** Notes the old volumes. The caller stores them before it replaces them. */
  void begin(Map<MongoSet, CopyClient> sets) {
    sets.forEach((set, client) -> {
      // An initial sync copies the source's last oplog entry, so that must have no data.
      Document note = new Document("msg", "scrubbed");
      var _ = client.admin(new Document("appendOplogNote", 1).append("data", note));
      long at = new CopyOplog(client.client()).newest().getValue();
      Json.with(json, SCRUBBED_AT).put(set.name(), at);
    });
    CopyRemoval objects = objects(copy.get());
    objects.retainedVolumes().forEach(json.putArray(RETAINED)::add);
    ArrayNode old = json.putArray(OLD);
    objects.own(Kind.PERSISTENT_VOLUME_CLAIM).forEach(it -> old.add(Json.uid(it)));
  }

  /** The PersistentVolumes whose reclaim policy keeps the original data. */
  List<String> retainedVolumes() {
    return Fields.texts(json, RETAINED);
  }

  void replaceVolumes() throws InterruptedException {
    RunningCopy first = copy.get();
    List<MongoSet> sets = first.deployment().replicaSets();
    first.progress().println("Copying the scrubbed data to new members");
    sets.forEach(it -> grow(first, it));
    await(this::isCopied);

    first.progress().println("Deleting the volumes that had the original data");
    first.await(
        "The old volumes are not deleted",
        () -> sets.stream().filter(it -> !deleteOldVolumes(first, it)).count() == 0);
    await((_, status) -> status.healthy());
    sets.forEach(it -> returnVotes(first, it));
    await((set, status) -> status.healthy() && votes(status, set.podName(0)));

    sets.forEach(it -> patch(first, it, replicas(size(it))));
    await((set, status) -> status.healthy() && status.members().size() == size(set));
    first.await(
        "The additional volumes are not deleted",
        () -> sets.stream().mapToInt(it -> deleteAdditionalVolumes(first, it)).sum() == 0);
    restartRouters(first);
    checkOplogs(copy.get());
  }

  private int size(MongoSet set) {
    return sizes.getOrDefault(set.name(), set.replicas());
  }

  private static CopyRemoval objects(RunningCopy copy) {
    return new CopyRemoval(copy.kube(), copy.place(), List.of());
  }

  private static List<JsonNode> pvcs(RunningCopy copy, MongoSet set) {
    return objects(copy).own(Kind.PERSISTENT_VOLUME_CLAIM).stream()
        .filter(it -> set.ownsPvc(Json.name(it)))
        .toList();
  }

  private static int ordinal(JsonNode pvc) {
    String name = Json.name(pvc);
    return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
  }

  private boolean isOld(JsonNode pvc) {
    return Fields.texts(json, OLD).contains(Json.uid(pvc));
  }

  private List<Integer> oldOrdinals(RunningCopy copy, MongoSet set) {
    return pvcs(copy, set).stream().filter(this::isOld).map(LogicalCopy::ordinal).toList();
  }

  /** Adds members until one has a new volume, and requests the removal of the old ones' votes. */
  private void grow(RunningCopy copy, MongoSet set) {
    List<Integer> old = oldOrdinals(copy, set);
    int firstNew = 0;
    while (old.contains(set.firstOrdinal() + firstNew)) {
      firstNew++;
    }
    ObjectNode patch = replicas(Math.max(Math.max(size(set), set.replicas()), firstNew + 1));
    old.forEach(it -> AnnotationPatch.set(Annotations.MEMBER + it, NO_VOTE).addTo(patch));
    patch(copy, set, patch);
  }

  /** The deletion of a member would also restart an initial sync from it. */
  private boolean isCopied(MongoSet set, SetStatus status) {
    List<Integer> old = oldOrdinals(copy.get(), set);
    return old.isEmpty()
        || (status.primary().isPresent()
            && status.members().size() == set.replicas()
            && !isSyncing(status)
            && old.stream().noneMatch(it -> votes(status, set.name() + "-" + it)));
  }

  private static boolean votes(SetStatus status, String pod) {
    return status.members().stream()
        .anyMatch(it -> it.pod().equals(Optional.of(pod)) && it.votes() > 0);
  }

  private static boolean isSyncing(SetStatus status) {
    return status.members().stream().map(MemberStatus::state).anyMatch("STARTUP2"::equals);
  }

  /** Returns whether they are gone, and each pod has new ones. */
  private boolean deleteOldVolumes(RunningCopy copy, MongoSet set) {
    List<JsonNode> pods = set.pods(copy.kube());
    List<JsonNode> pvcs = pvcs(copy, set);
    List<JsonNode> old = pvcs.stream().filter(this::isOld).toList();
    CopyRemoval objects = objects(copy);
    old.forEach(it -> objects.delete(Kind.PERSISTENT_VOLUME_CLAIM, it));
    boolean isDone = old.isEmpty();
    for (JsonNode pod : pods) {
      List<String> used = new PodObject(pod).pvcs().stream().filter(set::ownsPvc).toList();
      boolean holdsOld =
          Json.has(pod, "spec", "nodeName")
              && old.stream().map(Json::name).anyMatch(used::contains);
      // Before Kubernetes 1.27, a pod that was created while its PVC was terminating gets none.
      boolean lacksPvc = !pvcs.stream().map(Json::name).toList().containsAll(used);
      if (holdsOld || lacksPvc) {
        objects.delete(Kind.POD, pod);
        isDone = false;
      }
    }
    return isDone;
  }

  private static void returnVotes(RunningCopy copy, MongoSet set) {
    List<String> holds =
        Fields.strings(copy.statefulSet(set), "metadata", "annotations").entrySet().stream()
            .filter(it -> it.getKey().startsWith(Annotations.MEMBER))
            .filter(it -> it.getValue().equals(NO_VOTE))
            .map(Map.Entry::getKey)
            .toList();
    patch(copy, set, AnnotationPatch.remove(holds).addTo(Json.object()));
  }

  /** Returns how many there were. */
  private int deleteAdditionalVolumes(RunningCopy copy, MongoSet set) {
    List<JsonNode> additional =
        pvcs(copy, set).stream()
            .filter(it -> ordinal(it) >= set.firstOrdinal() + size(set))
            .toList();
    additional.forEach(it -> objects(copy).delete(Kind.PERSISTENT_VOLUME_CLAIM, it));
    return additional.size();
  }

  /**
   * Their logs, which {@code getLog} returns, have the script's slow queries and the old bounds.
   */
  private void restartRouters(RunningCopy copy) throws InterruptedException {
    List<MongoSet> sets = copy.deployment().replicaSets();
    for (MongoSet routers : copy.deployment().statefulSets()) {
      if (sets.contains(routers)) {
        continue;
      }
      List<JsonNode> old = routers.pods(copy.kube());
      List<String> uids = old.stream().map(Json::uid).toList();
      old.forEach(it -> objects(copy).delete(Kind.POD, it));
      copy.await(
          "The routers are not restarted",
          () -> routers.pods(copy.kube()).stream().map(Json::uid).noneMatch(uids::contains));
    }
    this.copy.get().awaitHealthy(copy.timeout());
  }

  private void checkOplogs(RunningCopy copy) throws InterruptedException {
    for (MongoSet set : copy.deployment().replicaSets()) {
      BsonTimestamp scrubbed = new BsonTimestamp(Json.number(json, 0, SCRUBBED_AT, set.name()));
      try (CopyClient client = CopyClient.open(copy, copy.deployment().open(set))) {
        if (client.onMembers(it -> new CopyOplog(it).oldest()).stream()
            .anyMatch(it -> it.compareTo(scrubbed) < 0)) {
          throw new CommandException(
              "A new PVC of %s has got a volume with the original data".formatted(set.name()),
              "Use a StorageClass that creates empty volumes: --storage-class CLASS");
        }
      }
    }
  }

  private static ObjectNode replicas(int replicas) {
    ObjectNode patch = Json.object();
    patch.putObject("spec").put("replicas", replicas);
    return patch;
  }

  private static void patch(RunningCopy copy, MongoSet set, ObjectNode patch) {
    copy.kube().patch(set.ref(), patch);
  }

  /** Waits for a condition of each replica set. The timeout does not apply to an initial sync. */
  private void await(BiPredicate<MongoSet, SetStatus> condition) throws InterruptedException {
    RunningCopy now = copy.get();
    Set<String> printed = new HashSet<>();
    for (MongoSet set : now.deployment().replicaSets()) {
      Poll poll = Poll.of(INTERVAL, now.timeout());
      SetStatus status = now.status(set).status();
      while (!condition.test(set, status)) {
        if (isSyncing(status)) {
          poll = Poll.of(INTERVAL, now.timeout());
        }
        if (!status.healthy() && printed.add(status.obstacle().replaceAll("[0-9]+ s", ""))) {
          now.progress().println("Waiting: " + status.obstacle());
        }
        if (!poll.pause()) {
          throw CommandException.notHealthy(
              "%s has not moved to new volumes: %s".formatted(set.name(), status.obstacle()),
              "Fix that cause, or wait longer: --timeout TIME");
        }
        status = now.status(set).status();
      }
    }
  }
}
