package io.setkeeper.operations.replace;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.Trial;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.problem.Problem;
import io.setkeeper.testkit.FakeApi;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set {@code db} of three whose pod db-2 is on the dead node c. Before each read, it reacts to
 * the requests since the last one, as Kubernetes and the sidecars would.
 */
final class DeadNodeSet implements ReplaceClient {
  static final String POD = "/api/v1/namespaces/shop/pods/db-2";
  static final String CLAIMS = "/api/v1/namespaces/shop/persistentvolumeclaims";
  static final String CLAIM = CLAIMS + "/data-db-2";
  static final String NODE = "GET /api/v1/nodes/c";
  static final String VOLUME = "GET /api/v1/persistentvolumes/pv-old";
  static final String CLASS = "GET /apis/storage.k8s.io/v1/storageclasses/";
  static final String DEADLINE = "2027-01-01T00:00:00Z";
  private static final Duration LONG = Duration.ofMinutes(5);

  final ObjectNode annotations = Json.object();
  final List<ObjectNode> pods = List.of(pod(0, "a"), pod(1, "b"), pod(2, "c"));
  String storageClass = "local";
  long bytes = 1L << 30;
  List<Problem> problems = List.of();
  private final FakeApi api;
  private final ObjectNode claim =
      Json.parse(
          """
          {"metadata": {"name": "data-db-2", "uid": "old-claim"}, "status": {"capacity": {"storage": "35Gi"}},
           "spec": {"volumeName": "pv-old", "resources": {"requests": {"storage": "35Gi"}}}}
          """);
  private int handled;
  private boolean runs;

  DeadNodeSet(FakeApi api) {
    this.api = api;
    api.with("DELETE " + POD, "{}").with("DELETE " + CLAIM, "{}").with("POST " + CLAIMS, "{}");
    api.with(NODE, node("Unknown")).with("GET /api/v1/nodes/a", node("True"));
    api.with(VOLUME, volume("kubernetes.io/hostname")).with(CLASS + "local", "{}");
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
    return Optional.of(new StoredData(bytes, Duration.ZERO));
  }

  @Override
  public ObservedSet read() {
    List<String> requests = List.copyOf(api.requests());
    requests.subList(handled, requests.size()).forEach(this::react);
    handled = requests.size();
    api.with("GET " + CLAIM, claim.toString()).with("GET " + POD, pods.get(2).toString());
    ObjectNode statefulSet =
        Json.parse(
            """
            {"metadata": {"name": "db", "namespace": "shop", "annotations": %s},
             "spec": {"replicas": 3, "volumeClaimTemplates": [
               {"metadata": {"name": "data"}, "spec": {"storageClassName": "%s",
                "resources": {"requests": {"storage": "10Gi"}}}}]}}
            """
                .formatted(annotations, storageClass));
    SetStatus unknown = SetStatus.unknown("rs0");
    SetStatus status =
        new SetStatus(
            "rs0",
            runs && votes(),
            List.of(),
            Optional.of("db-0"),
            Optional.empty(),
            List.of(),
            unknown.keeper(),
            List.of(),
            unknown.mongodb(),
            problems,
            Optional.empty());
    return new ObservedSet(
        statefulSet,
        "mongo",
        snapshot(),
        status,
        pods.stream().<JsonNode>map(ObjectNode::deepCopy).toList());
  }

  private void react(String request) {
    ObjectNode pod = Json.with(pods.get(2), "metadata");
    if (request.startsWith("PATCH " + Trial.SET)) {
      JsonNode patch = Json.parse(request.substring(request.indexOf('{')));
      for (var it : Json.at(patch, "metadata", "annotations").properties()) {
        if (it.getValue().isNull()) {
          annotations.remove(it.getKey());
        } else {
          annotations.set(it.getKey(), it.getValue());
        }
      }
    } else if (runs && request.startsWith("PATCH " + CLAIM)) {
      claim.set("spec", Json.parse(request.substring(request.indexOf('{'))).path("spec"));
    } else if (request.startsWith("DELETE " + CLAIM)) {
      Json.with(claim, "metadata").put("deletionTimestamp", DEADLINE);
    } else if (request.startsWith("DELETE " + POD) && request.contains("gracePeriodSeconds")) {
      Json.with(claim, "metadata").put("uid", "new-claim").remove("deletionTimestamp");
      pod.put("uid", "new-pod").remove("deletionTimestamp");
      Json.with(pods.get(2), "spec").put("nodeName", "a");
      Json.with(claim, "spec", "resources", "requests").put("storage", "10Gi");
      Json.with(claim, "status", "capacity").put("storage", "10Gi");
      runs = true;
    } else if (request.startsWith("DELETE " + POD)) {
      pod.put("deletionTimestamp", DEADLINE);
    }
  }

  private boolean votes() {
    return !Json.text(annotations, "setkeeper.io/member-2").contains("\"votes\":0");
  }

  private Snapshot snapshot() {
    Member last = votes() ? Member.voter(2, host(2)) : Member.newcomer(2, host(2));
    ReplicaSetConfig config =
        new ReplicaSetConfig(
            "rs0",
            new ConfigVersion(1, 1),
            List.of(Member.voter(0, host(0)), Member.voter(1, host(1)), last),
            Optional.of("65aa"));
    List<PeerView> peers =
        List.of(
            PeerView.of(0, MemberState.PRIMARY, true, OpTime.NONE),
            PeerView.of(1, MemberState.SECONDARY, true, OpTime.NONE),
            runs
                ? PeerView.of(2, MemberState.SECONDARY, true, OpTime.NONE)
                : new PeerView(2, MemberState.DOWN, false, OpTime.NONE, LONG, LONG));
    Map<String, Mongod> mongods = new HashMap<>();
    for (PeerView it : peers.stream().filter(PeerView::healthy).toList()) {
      Duration interval = Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL;
      mongods.put(
          "db-" + it.id(),
          new Mongod.InSet(
              it.id(), it.state(), it.id() == 0, 1, config, true, peers, interval, true));
    }
    return new Snapshot(
        "db-0",
        new StatefulSetView.Known("shop", "db", 3, 0, false, true, AnnotationSpec.NONE),
        IntStream.range(0, 3).mapToObj(this::seen).toList(),
        List.of(),
        new SetRecord.None(),
        new LeaseView.Free(),
        mongods);
  }

  private Pod seen(int ordinal) {
    JsonNode pod = pods.get(ordinal);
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

  private static HostPort host(int ordinal) {
    return new HostPort("db-" + ordinal + ".db", HostPort.DEFAULT_PORT);
  }

  private static ObjectNode pod(int ordinal, String node) {
    return Json.parse(
        """
        {"metadata": {"name": "db-%1$d", "uid": "pod-%1$d"}, "spec": {"nodeName": "%2$s"},
         "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
        """
            .formatted(ordinal, node));
  }
}
