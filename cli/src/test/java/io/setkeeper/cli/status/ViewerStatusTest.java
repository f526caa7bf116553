package io.setkeeper.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.Main;
import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code status} from the reports on the pods, for a user who may read only pods, StatefulSets and
 * Leases.
 */
class ViewerStatusTest {
  private static final String SETS = "/apis/apps/v1/namespaces/shop/statefulsets";
  private static final String PODS = "/api/v1/namespaces/shop/pods/";
  private static final Instant STARTED = Instant.parse("2026-01-01T00:00:00Z");

  @AutoClose private final FakeApi api = FakeApi.withStore();
  private final Map<String, ObjectNode> reports = new HashMap<>();
  private final Instant now = Instant.now();
  private final Path kubeconfig;

  ViewerStatusTest(@TempDir Path directory) throws IOException {
    kubeconfig = api.kubeconfig(directory);
    for (String resource :
        List.of("persistentvolumeclaims", "configmaps", "secrets", "events", "nodes")) {
      api.forbidding("get " + resource).forbidding("list " + resource);
    }
    add("db", "", "mongod --replSet rs0 --auth");
  }

  private void add(String name, String labels, String command) {
    String spec =
        "{\"containers\": [{\"name\": \"mongo\", \"command\": [\"%s\"]}]}"
            .formatted(command.replace(" ", "\", \""));
    api.has(
        SETS + "/" + name,
        """
        {"metadata": {"name": "%1$s", "namespace": "shop", "uid": "%1$s", "labels": {%2$s}},
         "spec": {"replicas": 3, "serviceName": "%1$s", "template": {"spec": %3$s}},
         "status": {"readyReplicas": 3}}
        """
            .formatted(name, labels, spec));
    for (int i = 0; i < 3; i++) {
      api.has(
          PODS + name + "-" + i,
          """
          {"metadata": {"name": "%1$s-%2$d", "namespace": "shop", "uid": "%1$s-%2$d",
             "ownerReferences": [{"kind": "StatefulSet", "name": "%1$s", "uid": "%1$s", "controller": true}]},
           "spec": %3$s,
           "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
             "containerStatuses": [{"name": "mongo", "ready": true, "imageID": "mongo",
               "state": {"running": {"startedAt": "%4$s"}}}]}}
          """
              .formatted(name, i, spec, STARTED));
      reports.put(name + "-" + i, format1(name, i));
    }
  }

  /** The report of a member of a healthy set whose primary is the first pod. */
  private ObjectNode format1(String set, int ordinal) {
    List<String> states = List.of("PRIMARY", "SECONDARY", "SECONDARY");
    IntFunction<String> member =
        id ->
            """
            {"id": %1$d, "host": "%2$s-%1$d.%2$s.shop.svc.cluster.local:27017", "votes": 1, "priority": 1,
             "state": "%3$s", "healthy": true, "term": 4, "t": 1000, "i": 1}
            """
                .formatted(id, set, states.get(id));
    return Json.parse(
        """
        {"format": 1, "at": %d, "mongodSince": %d, "specHash": "%s", "kind": "%s", "what": "Nothing to do",
         "version": "8.0.23", "disk": {"bytes": 900, "of": 1000},
         "member": {"id": %d, "state": "%s", "writable": %b, "term": 4, "set": "rs0",
           "configTerm": 4, "configVersion": 7, "heartbeatMillis": 2000, "members": %s}}
        """
            .formatted(
                now.toEpochMilli(),
                STARTED.toEpochMilli(),
                MemberReport.hashOf(api.objects().get(SETS + "/" + set)),
                ordinal == 0 ? "rest" : "wait",
                ordinal,
                states.get(ordinal),
                ordinal == 0,
                IntStream.range(0, 3).mapToObj(member).toList()));
  }

  private ObjectNode report(String pod) {
    return Objects.requireNonNull(reports.get(pod));
  }

  private void publishReports() {
    reports.forEach((pod, report) ->
        Json.with(api.objects().get(PODS + pod), "metadata", "annotations")
            .put(Annotations.MEMBER_REPORT, report.toString()));
  }

  private String status(int exitCode, String arguments) {
    publishReports();
    api.with("GET /apis/apps/v1/statefulsets", "{\"items\": " + api.objects().list(SETS) + "}");
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int actual =
        Main.run(("status --kubeconfig=" + kubeconfig + " " + arguments).split(" ", 0), out, out);
    assertThat(actual).as(text.toString()).isEqualTo(exitCode);
    assertThat(api.requests()).noneMatch(it -> it.contains("/portforward"));
    return text.toString().replaceAll("\\s+", " ");
  }

  @Test
  void aHealthySetHasItsMembersVersionAndWarnings() {
    assertThat(status(0, "db"))
        .contains(
            "rs0 is healthy: 3 members, 3 votes, primary db-0, config version 7",
            "SECONDARY 1 0s",
            "is 90% full",
            "MongoDB 8.0.23",
            "what their sidecars last reported");
    assertThat(Json.text(Json.parse(status(0, "-o json")), "source")).isEqualTo("annotations");
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "db -o json", "-A", "-A -o json"})
  void anUnsafeVersionIsAWarningUntilItIsAcknowledged(String arguments) {
    String warned = status(0, arguments);
    assertThat(warned)
        .contains("MongoDB 8.0.23 is vulnerable", "CVE-2026-118383", "version table of 20")
        .containsPattern("setkeeper upgrade --to [\\d.]+ statefulset/db .*--kubeconfig");

    ObjectNode set = api.objects().get(SETS + "/db");
    Json.with(set, "metadata", "annotations")
        .put(Annotations.ACKNOWLEDGED, warned.replaceFirst(".*/acknowledged=([\\w,.-]+).*", "$1"));
    reports.values().forEach(it -> it.put("specHash", MemberReport.hashOf(set)));
    assertThat(status(0, arguments)).contains("8.0.23").doesNotContain("CVE-");
  }

  @Test
  void anUnsafeVersionIsNoReasonForAStrictStatusToFail() {
    assertThat(status(1, "-A --strict"))
        .contains("CVE-", "Warning: shop/db: TLS is disabled")
        .doesNotContain("shop/db: MongoDB");
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "orders -o json", "-A", "-A -o json"})
  void unsafeRoutersBesideSafeMembersAreAWarningOfTheCluster(String arguments) {
    String label = "\"setkeeper.io/cluster\": \"orders\"";
    add("orders-config", label, "mongod --replSet config --configsvr");
    add("orders-shard-0", label, "mongod --replSet shard-0 --shardsvr");
    add("orders-router", label, "mongos");
    api.objects()
        .get(SETS + "/orders-router")
        .withObject("/spec/template/spec/containers/0")
        .put("image", "mongo:8.0.4");
    reports.values().forEach(it -> it.put("version", "8.0.999"));
    ObjectNode coordinator =
        report("orders-config-0").putObject("coordinator").put("kind", "rest").put("listed", 1);
    coordinator.putObject("shards").put("orders-shard-0", "ACTIVE");

    assertThat(status(0, arguments))
        .containsOnlyOnce("MongoDB 8.0.4 is vulnerable")
        .contains(
            "upgrade --to 8.0.999 cluster/orders", "statefulset -l setkeeper.io/cluster=orders");
  }

  @Test
  void theOverviewQueriesNoMongodOfAHealthySetEvenIfItMay() {
    api.reset("list persistentvolumeclaims");
    assertThat(status(0, "-A")).contains("db 3/3 healthy 8.0.23");
  }

  @Test
  void aUserWhoLacksOnlyPortForwardingGetsTheReports() {
    api.reset("list persistentvolumeclaims");
    api.with("create selfsubjectaccessreviews", "{\"status\": {\"allowed\": false}}");
    reports.remove("db-2");
    assertThat(status(0, "db")).contains("rs0 is healthy", "last reported");
  }

  @Test
  void expiredReportsMakeTheHealthUnknown() {
    reports.values().forEach(it -> it.put("at", now.minus(MemberReport.LIFETIME).toEpochMilli()));
    assertThat(status(1, "db")).contains("no current report").doesNotContain("PRIMARY");
    assertThat(status(1, "-A")).contains("db 3/3 unknown");
  }

  @Test
  void aReportInALaterFormatIsIgnored() {
    report("db-0").put("format", 2);
    assertThat(status(1, "db")).contains("no current report");
  }

  @Test
  void aReportOnAnEarlierRunOfMongodIsIgnored() {
    report("db-0").put("mongodSince", STARTED.minusSeconds(60).toEpochMilli());
    assertThat(status(1, "db")).contains("no current report");
  }

  @Test
  void aPrimaryOfAnEarlierTermIsNotBelieved() {
    report("db-1").withObject("/member").put("term", 5);
    assertThat(status(1, "-o json")).contains("\"primary\" : null");
  }

  @Test
  void aPrimaryThatLaterReportsSeeAsDownIsNotBelieved() {
    report("db-1")
        .put("at", now.plusSeconds(5).toEpochMilli())
        .withObject("/member/members/0")
        .put("state", "DOWN")
        .put("healthy", false);
    assertThat(status(1, "-o json")).contains("\"primary\" : null");
  }

  @Test
  void aLaterReportOfASecondaryDoesNotHideItsLag() {
    report("db-0")
        .put("at", now.minusSeconds(50).toEpochMilli())
        .withObject("/member/members/1")
        .put("t", 960);
    assertThat(status(1, "db")).contains("db-1 is 40 s behind the primary");
  }

  @Test
  void aSetIsNotHealthyBeforeItsSidecarsHaveSeenANewAnnotation() {
    Json.with(api.objects().get(SETS + "/db"), "metadata", "annotations")
        .put(Annotations.SIZE, "2");
    assertThat(status(1, "db")).contains("have changed since the last one");
  }

  @Test
  void aSetIsNotHealthyOnceAPodIsGone() {
    reports.remove("db-2");
    api.objects().remove(PODS + "db-2");
    assertThat(status(1, "db")).contains("have changed since the last one");
  }

  @Test
  void aShardedClusterIsAsHealthyAsItsCoordinatorReports() {
    String label = "\"setkeeper.io/cluster\": \"orders\"";
    add("orders-config", label, "mongod --replSet config --configsvr");
    add("orders-shard-0", label, "mongod --replSet shard-0 --shardsvr");
    add("orders-router", label, "mongos");
    assertThat(status(1, "orders")).contains("no sidecar of the config servers reports");

    ObjectNode coordinator =
        report("orders-config-0").putObject("coordinator").put("kind", "rest").put("listed", 1);
    coordinator.putObject("shards").put("orders-shard-0", "ACTIVE");
    assertThat(status(0, "orders"))
        .contains("cluster/orders is healthy: 1 shard, 3 routers", "active");
    assertThat(status(0, "-A")).contains("cluster/orders 9/9 healthy");

    coordinator.put("kind", "refuse").put("what", "keep shard-1").put("remedy", "apply it again");
    assertThat(status(1, "orders -o json")).contains("keep shard-1", "Apply it again");
  }

  /** Makes db-2 a new member in this state, and returns the state of its container seed. */
  private ObjectNode newMember(String state) {
    reports.remove("db-2");
    report("db-0").put("kind", "wait").put("what", "Waiting for db-2");
    report("db-0")
        .withObject("/member/members/2")
        .put("state", state)
        .put("healthy", !state.equals("DOWN"))
        .put("votes", 0)
        .put("priority", 0);
    return api.objects()
        .get(PODS + "db-2")
        .putObject("status")
        .put("phase", "Pending")
        .putArray("initContainerStatuses")
        .addObject()
        .put("name", "seed")
        .putObject("state");
  }

  @Test
  void aMemberThatIsBeingSeededShowsItsLastReportAndIsNotDown() {
    newMember("DOWN").putObject("running").put("startedAt", now.toString());
    api.with(
        "GET " + PODS + "db-2/log",
        "Seeding from the backup: waiting\nSeeding from the backup: fetching, about 3 min left\nother\n");

    assertThat(status(1, "db"))
        .contains("SEEDING")
        .containsOnlyOnce("db-2 is being seeded from the backup: fetching, about 3 min left")
        .doesNotContain("DOWN", "not ready");
    assertThat(Json.parse(status(1, "-o json")).path("seeding"))
        .containsExactly(
            Json.object()
                .put("pod", "db-2")
                .put("phase", "running")
                .put("detail", "fetching, about 3 min left"));
  }

  @Test
  void withoutTheLogOnlyAContainerThatKeepsRunningCountsAsSeeding() {
    api.forbidding("GET " + PODS + "db-2/log", "no");
    ObjectNode running = newMember("DOWN").putObject("running");
    running.put("startedAt", now.plusSeconds(600).toString());
    assertThat(status(1, "db")).doesNotContain("seeded");

    running.put("startedAt", STARTED.toString());
    assertThat(status(1, "db")).contains("db-2 is being seeded from the backup");
  }

  @ParameterizedTest
  @CsvSource({
    "INITIAL_SYNC, STARTUP2, 9000, true",
    "INITIAL_SYNC, SECONDARY, 0, false",
    "SEEDED, SECONDARY, 0, true",
    "SEEDED, SECONDARY, 9000, false",
    "SEEDED, DOWN, 0, false"
  })
  void theResultOfSeedingIsShownOnlyWhileTheMemberGetsItsData(
      SeedReport.Phase phase, String state, int age, boolean isShown) {
    newMember(state)
        .putObject("terminated")
        .put("finishedAt", now.minusSeconds(age).toString())
        .put("message", new SeedReport(phase, "the detail").line());

    assertThat(status(1, "db").contains("the detail")).isEqualTo(isShown);
  }

  @Test
  void aScaleDownNamesTheNodeThatIsLeftWithAMajority() {
    ObjectNode set = api.objects().get(SETS + "/db");
    set.withObject("/spec").put("replicas", 5);
    List<String> nodes = List.of("a", "b", "b");
    for (int i = 0; i < nodes.size(); i++) {
      api.objects().get(PODS + "db-" + i).withObject("/spec").put("nodeName", nodes.get(i));
    }
    publishReports();

    assertThat(scale(3))
        .contains(
            "The node b has 2 of 3 votes (db-1, db-2): its loss stops all writes",
            "setkeeper spread statefulset/db -n shop");
  }

  @ParameterizedTest
  @CsvSource({
    "0, no member runs",
    "2, the set has two voters",
    "4, the set has 3 voters and tolerates the failure of 1 member. Whether it survives",
    "6, the set has 5 voters and tolerates the failure of 2 members. Whether it survives"
  })
  void withoutPermissionForPodsScalingCountsTheVotersOfTheStatefulSet(int replicas, String note) {
    api.forbidding("list pods");

    assertThat(scale(replicas)).contains("Note: afterwards, " + note);
  }

  private String scale(int replicas) {
    StringWriter err = new StringWriter();
    String[] words = {
      "scale", "statefulset/db", "--replicas=" + replicas, "--dry-run", "--kubeconfig=" + kubeconfig
    };
    assertThat(Main.run(words, new PrintWriter(new StringWriter()), new PrintWriter(err, true)))
        .as(err.toString())
        .isZero();
    return err.toString();
  }

  @Test
  void aDryRunOfScalingNamesTheMethodAndChangesNothing() {
    ObjectNode spec = api.objects().get(SETS + "/db").withObject("/spec/template/spec");
    spec.putArray("initContainers").addObject().put("name", "seed");
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    String[] words = {"scale", "sts/db", "--replicas=5", "--dry-run", "--kubeconfig=" + kubeconfig};

    assertThat(Main.run(words, out, out)).isZero();
    assertThat(text.toString()).contains("initial sync, because the set reports no current backup");
    assertThat(api.requests()).allMatch(it -> it.startsWith("GET"));
  }
}
