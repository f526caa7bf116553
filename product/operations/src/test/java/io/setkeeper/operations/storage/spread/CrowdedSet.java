package io.setkeeper.operations.storage.spread;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.operations.storage.replace.ReplaceClient;
import io.setkeeper.testkit.kubernetes.FakeObjects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A {@link FakeSet} of three whose pods db-1 and db-2 share the node b, with a scheduler and a
 * kubelet for the placeholders.
 */
final class CrowdedSet implements ReplaceClient {
  static final String PVC = "/api/v1/namespaces/shop/persistentvolumeclaims/data-db-2";
  static final String VOLUME = "GET /api/v1/persistentvolumes/pv-old";
  static final String CLASS = "GET /apis/storage.k8s.io/v1/storageclasses/local";

  final FakeSet set;
  Instant now = Instant.parse("2027-01-01T00:00:00Z");

  /** Whether a trial pod finds the node c. */
  Predicate<JsonNode> hasRoom = _ -> true;

  /** Whether the kubelet admits a blocker. */
  Predicate<JsonNode> admits = _ -> true;

  /** Where the successor of db-2 is scheduled. */
  String successorsNode = "c";

  /** The placeholders as they were created. */
  final List<ObjectNode> created = new ArrayList<>();

  private final FakeObjects objects;

  CrowdedSet(ProcedureFixture fixture) {
    objects = fixture.objects();
    set = new FakeSet(fixture, "db", 3).withPvcs("10Gi");
    set.statefulSet
        .withObject("/spec/volumeClaimTemplates/0/spec")
        .put("storageClassName", "local");
    Json.with(set.pod(2), "metadata").put("uid", "old-pod");
    Json.with(objects.get(PVC), "spec").put("volumeName", "pv-old");
    fixture
        .api()
        .with(VOLUME, "{\"spec\": {\"local\": {}}}")
        .with(CLASS, "{\"volumeBindingMode\": \"WaitForFirstConsumer\"}");
    Stream.of("a", "b", "c").forEach(it -> fixture.api().with("GET /api/v1/nodes/" + it, "{}"));
  }

  List<ObjectNode> placeholders() {
    return objects.list(ProcedureFixture.PODS).stream()
        .filter(it -> Meta.labels(it).containsKey(Labels.PLACEHOLDER_OF))
        .toList();
  }

  @Override
  public Optional<StoredData> storedData(ObservedSet seen) {
    return Optional.of(new StoredData(1L << 30, Duration.ZERO));
  }

  /** Each read takes five seconds. */
  @Override
  public Optional<OpTime> oplogStart(Pod pod) {
    return Optional.empty();
  }

  @Override
  public ObservedSet read() {
    now = now.plusSeconds(5);
    placeholders().stream().filter(it -> !Json.has(it, "status", "phase")).forEach(this::schedule);
    boolean votes = !Json.text(set.annotations(), "setkeeper.io/member-2").contains("\"votes\":0");
    List<Member> members = new ArrayList<>(FakeSet.voters(3));
    members.set(2, members.get(2).with(votes ? 1 : 0, votes ? 1 : 0));
    List<PeerView> peers =
        members.stream()
            .map(it ->
                PeerView.of(
                    it.id(),
                    it.id() == 0 ? MemberState.PRIMARY : MemberState.SECONDARY,
                    true,
                    OpTime.NONE))
            .toList();
    Map<String, Mongod> mongods = new HashMap<>();
    peers.forEach(
        it -> mongods.put("db-" + it.id(), FakeSet.mongod(it.id(), it.state(), members, peers)));
    return set.read(
        FakeSet.NO_MEMBERS
            .withStatefulSet(
                new StatefulSetView.Known("shop", "db", 3, 0, false, true, AnnotationSpec.NONE))
            .withPods(IntStream.range(0, 3).mapToObj(this::placed).toList())
            .withMongods(mongods));
  }

  private Pod placed(int ordinal) {
    ObjectNode pod = set.pod(ordinal);
    String node =
        List.of("a", "b", Json.uid(pod).equals("old-pod") ? "b" : successorsNode).get(ordinal);
    Json.with(pod, "spec").put("nodeName", node);
    return FakeSet.pod(ordinal, Json.uid(pod), FakeSet.host(ordinal))
        .withAddress(Optional.of("10.0.0." + ordinal))
        .withPlacement(Placement.on(node));
  }

  private void schedule(ObjectNode pod) {
    created.add(pod.deepCopy());
    Json.with(pod, "metadata").put("creationTimestamp", now.toString());
    if (Json.has(pod, "spec", "nodeName") && !admits.test(pod)) {
      Json.with(pod, "status").put("phase", "Failed").put("reason", "OutOfcpu");
    } else if (Json.has(pod, "spec", "nodeName") || hasRoom.test(pod)) {
      Json.preset(Json.with(pod, "spec"), "nodeName", "c");
      Json.with(pod, "status").put("phase", "Running");
    } else {
      Json.list(Json.with(pod, "status").put("phase", "Pending"), "conditions")
          .addObject()
          .put("reason", "Unschedulable")
          .put(
              "message", "0/3 nodes are available: 1 Insufficient memory. preemption: no victims.");
    }
  }
}
