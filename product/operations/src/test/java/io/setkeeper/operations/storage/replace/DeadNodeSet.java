package io.setkeeper.operations.storage.replace;

import static io.setkeeper.engine.FakeSet.host;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.status.MemberSync;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.FakeObjects;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A {@link FakeSet} of three whose pod db-2 is on the dead node c, and what its members report. */
final class DeadNodeSet implements ReplaceClient {
  static final String POD = "/api/v1/namespaces/shop/pods/db-2";
  static final String PVCS = "/api/v1/namespaces/shop/persistentvolumeclaims";
  static final String PVC = PVCS + "/data-db-2";
  static final String NODE = "GET /api/v1/nodes/c";
  static final String VOLUME = "GET /api/v1/persistentvolumes/pv-old";
  static final String CLASS = "GET /apis/storage.k8s.io/v1/storageclasses/";
  static final String DEADLINE = "2027-01-01T00:00:00Z";
  private static final Duration LONG = Duration.ofMinutes(5);

  final ObjectNode annotations;
  Duration oplog = Duration.ZERO;
  List<MemberSync> syncs = List.of();
  long bytes = 1L << 30;
  List<Diagnostic> problems = List.of();
  final FakeSet set;
  private final FakeObjects objects;

  DeadNodeSet(ProcedureFixture fixture) {
    objects = fixture.objects();
    set = new FakeSet(fixture, "db", 3).withPvcs("10Gi");
    annotations = set.annotations();
    useStorageClass("local");
    ObjectNode pod = set.pod(2);
    Json.with(pod, "metadata").put("uid", "pod-2");
    Json.with(pod, "spec").put("nodeName", "c");
    ObjectNode pvc = objects.get(PVC);
    Json.with(pvc, "metadata").put("uid", "old-claim");
    Json.with(pvc, "spec")
        .put("volumeName", "pv-old")
        .withObject("/resources/requests")
        .put("storage", "35Gi");
    // No kubelet stops the pod, so only a forced deletion removes it.
    fixture
        .controller()
        .holding(it -> it.equals("db-2") && objects.list(ProcedureFixture.PODS).contains(pod));
    objects.after(
        "DELETE " + POD, _ -> Json.with(pod, "metadata").put("deletionTimestamp", DEADLINE));
    FakeApi api = fixture.api();
    api.with(NODE, node("Unknown")).with("GET /api/v1/nodes/node-2", node("True"));
    api.with(VOLUME, volume("kubernetes.io/hostname")).with(CLASS + "local", "{}");
  }

  ObjectNode pod(int ordinal) {
    return set.pod(ordinal);
  }

  void useStorageClass(String name) {
    set.statefulSet.withObject("/spec/volumeClaimTemplates/0/spec").put("storageClassName", name);
  }

  static String node(String ready) {
    return "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"%s\"}]}}"
        .formatted(ready);
  }

  static String volume(String boundBy) {
    return """
    {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [
      {"matchExpressions": [{"key": "%s", "operator": "In", "values": ["c"]}]}]}}}}
    """
        .formatted(boundBy);
  }

  @Override
  public Optional<StoredData> storedData(ObservedSet seen) {
    return Optional.of(new StoredData(bytes, oplog));
  }

  @Override
  public Optional<OpTime> oplogStart(Pod pod) {
    return Optional.empty();
  }

  @Override
  public ObservedSet read() {
    List<ObjectNode> pods = IntStream.range(0, 3).mapToObj(set::pod).toList();
    boolean runs = syncs.isEmpty() && !Json.uid(pods.getLast()).equals("pod-2");
    ObjectNode pvc = objects.get(PVC);
    Json.preset(Json.with(pvc, "status", "capacity"), "storage", runs ? "10Gi" : "35Gi");
    set.isHealthy = runs && votes();
    ObservedSet seen = set.read(snapshot(pods, runs));
    return new ObservedSet(
        seen.statefulSet(),
        "mongo",
        seen.snapshot(),
        seen.status().withProblems(problems).withSyncs(syncs),
        seen.podObjects());
  }

  private boolean votes() {
    return !Json.text(annotations, "setkeeper.io/member-2").contains("\"votes\":0")
        && !annotations.has("resize.setkeeper.io/condemned-pvcs-2");
  }

  private Snapshot snapshot(List<ObjectNode> pods, boolean runs) {
    Member last = votes() ? Member.voter(2, host(2)) : Member.newcomer(2, host(2));
    List<Member> members = List.of(Member.voter(0, host(0)), Member.voter(1, host(1)), last);
    List<PeerView> peers =
        List.of(
            PeerView.of(0, MemberState.PRIMARY, true, OpTime.NONE),
            PeerView.of(1, MemberState.SECONDARY, true, OpTime.NONE),
            runs
                ? PeerView.of(2, MemberState.SECONDARY, true, OpTime.NONE)
                : new PeerView(2, MemberState.DOWN, false, OpTime.NONE, LONG, LONG));
    Map<String, Mongod> mongods = new HashMap<>();
    for (PeerView it : peers.stream().filter(PeerView::healthy).toList()) {
      mongods.put("db-" + it.id(), FakeSet.mongod(it.id(), it.state(), members, peers));
    }
    return FakeSet.NO_MEMBERS
        .withStatefulSet(
            new StatefulSetView.Known("shop", "db", 3, 0, false, true, AnnotationSpec.NONE))
        .withPods(IntStream.range(0, 3).mapToObj(i -> seen(i, pods.get(i))).toList())
        .withMongods(mongods);
  }

  private static Pod seen(int ordinal, JsonNode pod) {
    return new Pod(
        Json.name(pod),
        ordinal,
        Json.uid(pod),
        host(ordinal),
        Optional.of("10.0.0." + ordinal),
        true,
        Optional.of(LONG).filter(_ -> Json.terminating(pod)),
        Optional.empty());
  }
}
