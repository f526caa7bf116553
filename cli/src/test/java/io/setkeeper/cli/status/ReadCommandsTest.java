package io.setkeeper.cli.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.cli.Main;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.testkit.ExpectedFile;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.web.Query;
import io.setkeeper.web.Site;
import io.setkeeper.web.WebApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands that only read, and the web UI's API, for deployments whose pods are pending. */
class ReadCommandsTest {
  private static final String SETS = "GET /apis/apps/v1/namespaces/shop/statefulsets";
  private static final String CORE = "GET /api/v1/namespaces/shop/";

  @AutoClose private final FakeApi api;
  private final Path kubeconfig;
  private final List<String> sets = new ArrayList<>();
  private final List<String> pods = new ArrayList<>();

  ReadCommandsTest(@TempDir Path directory) throws IOException {
    api = new FakeApi();
    kubeconfig = api.kubeconfig(directory);
    String label = "\"setkeeper.io/cluster\": \"orders\"";
    add("db", "", "mongod --replSet rs0");
    add("orders-config", label, "mongod --replSet config --configsvr");
    add("orders-shard-0", label, "mongod --replSet shard-0 --shardsvr");
    add("orders-router", label, "mongos");
    api.with(SETS, list(sets))
        .with("GET /apis/apps/v1/statefulsets", list(sets))
        .with(CORE + "pods", list(pods))
        .with(CORE + "persistentvolumeclaims", list(List.of()));
  }

  private void add(String name, String labels, String command) {
    String spec =
        """
        {"containers": [{"name": "mongo", "image": "mongo:8.0", "command": ["%s"],
          "envFrom": [{"secretRef": {"name": "settings"}}]}]}
        """
            .formatted(command.replace(" ", "\", \""));
    sets.add(
        """
        {"apiVersion": "apps/v1", "kind": "StatefulSet",
         "metadata": {"name": "%1$s", "namespace": "shop", "uid": "%1$s", "labels": {%2$s}},
         "spec": {"replicas": 1, "serviceName": "%1$s", "selector": {"matchLabels": {"app": "%1$s"}},
           "template": {"metadata": {"labels": {"app": "%1$s"}}, "spec": %3$s}}}
        """
            .formatted(name, labels, spec));
    pods.add(
        """
        {"apiVersion": "v1", "kind": "Pod", "spec": %2$s, "status": {"phase": "Pending"},
         "metadata": {"name": "%1$s-0", "namespace": "shop", "uid": "%1$s-0", "labels": {"app": "%1$s"},
           "ownerReferences": [{"kind": "StatefulSet", "name": "%1$s", "uid": "%1$s", "controller": true}]}}
        """
            .formatted(name, spec));
    api.with(SETS + "/" + name, sets.getLast());
  }

  private static String list(List<String> items) {
    return "{\"metadata\": {}, \"items\": " + items + "}";
  }

  private int run(String command, PrintWriter out, StringWriter err) {
    String[] args =
        Stream.concat(Stream.of(command.split(" ", 0)), Stream.of("--kubeconfig=" + kubeconfig))
            .toArray(String[]::new);
    return Main.run(args, out, new PrintWriter(err, true));
  }

  private String transcript(String command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = run(command, new PrintWriter(out, true), err);
    return "$ "
        + command
        + "\n"
        + out
        + err.toString().replaceAll("(?m)^", "stderr: ")
        + "exit code "
        + code
        + "\n";
  }

  private void check(String file, String text) {
    ExpectedFile.check(
        "read/" + file,
        text.replace(kubeconfig.toString(), "KUBECONFIG")
            .replaceAll("127\\.0\\.0\\.1:\\d+", "SERVER")
            .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|\\d{10}(\\.\\d+)?", "0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "orders"})
  void theOutputIsUnchanged(String name) {
    check(
        name + ".txt",
        Stream.of(
                "status",
                "status -o json",
                "explain",
                "explain -o json",
                "history",
                "history -o json",
                "uri",
                "uri --external")
            .map(command -> transcript(command + " " + name))
            .collect(Collectors.joining("\n")));
  }

  @Test
  void adviseReadsTheLogsOfAMemberThatIsDownAndSaysWhatIsMissing() {
    Instant now = Instant.now();
    pods.replaceAll(it ->
        it.replace(
            "\"Pending\"",
            """
            "Running", "containerStatuses": [{"name": "mongo", "restartCount": 1,
              "lastState": {"terminated": {"exitCode": 137, "finishedAt": "%s"}}}]\
            """
                .formatted(now.truncatedTo(ChronoUnit.SECONDS))));
    String slow =
        """
        {"t":{"$date":"%tF"},"s":"I","c":"COMMAND","id":51803,"ctx":"conn1","msg":"Slow query","attr":\
        {"ns":"shop.orders","command":{"find":"orders","filter":{"by":"ann"}},"durationMillis":900}}
        """
            .replace(
                "%tF",
                DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxxx")
                    .format(now.atZone(ZoneOffset.UTC)));
    api.with(CORE + "pods", list(pods)).with(CORE + "pods/db-0/log", slow);
    List<String> requests = new CopyOnWriteArrayList<>();
    api.reacting((request, _) -> requests.add(request));

    assertThat(transcript("advise db"))
        .contains("not everything could be read", "Not read: the server of db-0", "exit code 0")
        .containsPattern("1800 ms +2 .* find shop.orders")
        .doesNotContain("ann");
    assertThat(requests)
        .allMatch(it -> it.startsWith("GET "))
        .filteredOn(it -> it.contains("/log"))
        .hasSize(2)
        .allMatch(it -> it.contains("sinceTime="))
        .anyMatch(it -> it.contains("previous=true"));
  }

  @Test
  void adviseFailsIfNeitherALogNorAServerCanBeRead() {
    api.forbidding(CORE + "pods/db-0/log", "ann may not get pods/log");

    assertThat(transcript("advise db"))
        .contains("Nothing of statefulset/db can be read", "ann may not", "exit code 2");
    assertThat(transcript("advise orders")).contains("Nothing of cluster/orders", "exit code 2");
  }

  @Test
  void aStoppedDeploymentHasOnlyTheCommandsThatStartIt() {
    String applied =
        "\"annotations\": {\"%s\": \"{\\\"spec\\\":{\\\"replicas\\\":1}}\"}, \"uid\""
            .formatted(ServerFields.LAST_APPLIED);
    sets.replaceAll(
        it -> it.replace("\"replicas\": 1", "\"replicas\": 0").replace("\"uid\"", applied));
    sets.forEach(it -> api.with(SETS + "/" + Json.name(Json.parse(it)), it));
    api.with(SETS, list(sets)).with(CORE + "pods", list(List.of()));

    check("stopped.txt", transcript("status db") + transcript("status orders"));
    assertThat(transcript("status orders -o json") + transcript("explain db"))
        .contains("the set is stopped")
        .doesNotContain("not asked yet");
  }

  @ParameterizedTest
  @CsvSource({"db, db, db", "orders-config, orders, cluster/orders"})
  void statusNamesAnUnfinishedOperationAndItsCommand(String part, String name, String ref) {
    annotate(part, "/spec/template", Annotations.KEY_FILE_MARK, "b-and-former");
    String resume = "setkeeper rotate key-file " + ref + " -n shop";

    assertThat(transcript("status " + name))
        .containsOnlyOnce("Unfinished operation: Rotation of the members' key")
        .contains("If no command is running, continue with: " + resume);
    assertThat(transcript("status -o json " + name))
        .containsSubsequence("\"operations\"", "\"resume\" : \"" + resume);
  }

  @Test
  void statusNamesTheUpgradeOfAShardedClusterOnce() {
    annotate("orders-config", "", Annotations.CLUSTER_HOLD, "upgrade --to 8.3");
    annotate("orders-config", "", Annotations.FORMER_IMAGE, "mongo:8.0");

    assertThat(transcript("status orders"))
        .containsOnlyOnce("--to 8.3")
        .containsOnlyOnce("No shard is added or drained until this operation finishes")
        .contains("continue with: setkeeper upgrade cluster/orders --to 8.3")
        .contains("To roll back instead: setkeeper upgrade cluster/orders --back -n shop");
  }

  private void annotate(String statefulSet, String path, String key, String value) {
    for (int i = 0; i < sets.size(); i++) {
      ObjectNode set = Json.parse(sets.get(i));
      if (Json.name(set).equals(statefulSet)) {
        set.withObject(path + "/metadata/annotations").put(key, value);
        sets.set(i, set.toString());
        api.with(SETS + "/" + statefulSet, set.toString()).with(SETS, list(sets));
      }
    }
  }

  @Test
  void aStrictOverviewNamesTheWarningsOfSetsAndOfClusters() {
    assertThat(transcript("status -A --strict"))
        .contains("Warning: shop/db: TLS is disabled")
        .containsOnlyOnce("Warning: shop/orders: TLS is disabled");
  }

  @Test
  void theOverviewAndTheChoiceOfADeploymentAreUnchanged() {
    check(
        "all.txt",
        Stream.of(
                "status -A",
                "status -A -o json",
                "status",
                "status other",
                "status cluster/db",
                "status sts/orders",
                "status orders-router",
                "uri shard-0")
            .map(this::transcript)
            .collect(Collectors.joining("\n")));
  }

  @ParameterizedTest
  @CsvSource({"set, db", "set, other", "cluster, orders", "cluster, other", "sets, all"})
  void theResponseForTheWebUiIsUnchanged(String route, String name) {
    Site.Settings settings = new Site.Settings(MongodAccess.OPEN, Optional.empty(), "get on pods");
    try (WebApi web =
        WebApi.ofClusters(
            List.of(
                Site.ofContext(
                    Optional.of(kubeconfig), "prod", Environment.ofProcess(), settings)))) {
      Function<Query, JsonNode> handler =
          Objects.requireNonNull(web.routes().get("GET api/" + route));
      Query query = new Query(Map.of("namespace", "shop", "name", name));
      JsonNode response =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> handler.apply(query), ReadCommandsTest::isComplete);
      check("web-%s-%s.json".formatted(route, name), response.toPrettyString() + "\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "orders", "-A", "db -o json", "orders -o json"})
  void aWatchWhoseOutputIsClosedExitsWithTheLastHealth(String arguments) {
    PrintWriter closed = new PrintWriter(new StringWriter());
    closed.close();

    assertThat(run("status --watch " + arguments, closed, new StringWriter()))
        .isEqualTo(ExitCode.NOT_HEALTHY);
  }

  private static boolean isComplete(JsonNode response) {
    List<String> conditions = response.findValuesAsString("condition");
    return response.has("failure") || (!conditions.isEmpty() && !conditions.contains("reading"));
  }
}
