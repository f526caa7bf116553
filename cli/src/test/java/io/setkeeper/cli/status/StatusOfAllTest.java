package io.setkeeper.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.Main;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** {@code status -A}, run against an API server. */
class StatusOfAllTest {
  private static final String ALL = "GET /apis/apps/v1/statefulsets";
  private static final String SET =
      """
      {"apiVersion": "apps/v1", "kind": "StatefulSet",
       "metadata": {"name": "db", "namespace": "%s", "uid": "u", "resourceVersion": "1"},
       "spec": {"replicas": %d, "serviceName": "db", "selector": {"matchLabels": {"a": "b"}},
         "template": {"spec": {"containers": [
           {"name": "mongo", "command": ["mongod", "--replSet", "rs0" %s]} %s]}}},
       "status": {"readyReplicas": %2$d}}
      """;
  private static final String BACKUP =
      """
      , {"name": "backup", "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/db"}]}\
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final List<String> sets = new ArrayList<>();
  @AutoClose private final FakeApi api;
  private final Path kubeconfig;

  StatusOfAllTest(@TempDir Path directory) throws IOException {
    api = new FakeApi();
    kubeconfig = api.kubeconfig(directory);
  }

  private void add(String namespace, String statefulSet) {
    sets.add(statefulSet);
    api.with(ALL, "{\"items\": [" + String.join(",", sets) + "]}")
        .with("GET /apis/apps/v1/namespaces/%s/statefulsets/db".formatted(namespace), statefulSet);
  }

  /** A set that requires TLS, whose last restore test ended three hours ago. */
  private void addVerified(String namespace, String fault) {
    add(namespace, SET.formatted(namespace, 3, ", \"--tlsMode=requireTLS\"", BACKUP));
    Instant ended = Instant.now().minus(Duration.ofHours(3));
    RestoreTestResult restoreTest = new RestoreTestResult(ended, Duration.ofSeconds(40), fault);
    ObjectNode list = Json.object();
    Json.with(list.putArray("items").addObject(), "metadata")
        .put("name", "db-0")
        .putObject("annotations")
        .put(
            Annotations.BACKUP_REPORT,
            new BackupReport(ended, List.of(), Optional.empty(), Optional.of(restoreTest), "")
                .json());
    api.with("GET /api/v1/namespaces/%s/pods".formatted(namespace), list.toString());
  }

  private int status(String... more) {
    String[] args =
        Stream.concat(Stream.of("status", "--kubeconfig", kubeconfig.toString()), Stream.of(more))
            .toArray(String[]::new);
    return Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  private List<String> lines() {
    return out.toString().lines().map(line -> line.replaceAll(" {3,}", "|")).toList();
  }

  @Test
  void everySetHasALineEvenIfItCannotBeRead() {
    addVerified("shop", "");
    add("idle", SET.formatted("idle", 0, "", ""));
    add("bank", SET.formatted("bank", 3, "", ""));
    add(
        "web",
        SET.formatted("web", 1, "", "").replace("mongod", "nginx").replace("--replSet", "-c"));
    addVerified("till", "orders differs");
    for (String kind : List.of("pods", "persistentvolumeclaims")) {
      api.with("GET /api/v1/namespaces/idle/" + kind, "{\"metadata\": {}, \"items\": []}");
    }
    api.forbidding("GET /api/v1/namespaces/bank/pods", "User ann cannot list pods");

    assertThat(status("-A")).as(err.toString()).isEqualTo(ExitCode.NOT_HEALTHY);
    assertThat(lines())
        .containsExactly(
            "NAMESPACE|NAME|READY|HEALTH|VERSION|RESTORE TEST|REASON",
            "bank|db|3/3|unknown|-|no backups|Not allowed: User ann cannot list pods",
            "idle|db|0/0|unhealthy|-|no backups|statefulset/db: it is stopped: it has 0 replicas, so no member runs",
            "shop|db|3/3|unknown|-|passed 3h ago|its mongods require TLS",
            "till|db|3/3|unknown|-|FAILED 3h ago|its mongods require TLS");
    assertThat(err.toString())
        .contains("This command needs get and list on")
        .containsOnlyOnce("MONGO_TLS_CA");
    assertThat(api.requests()).allMatch(request -> request.startsWith("GET"));
  }

  @Test
  void theJsonHasAllOfFiftySetsInOrder() {
    IntStream.range(0, 50).forEach(i -> addVerified("team-" + (99 - i), ""));

    assertThat(status("--all-namespaces", "-o", "json")).isEqualTo(ExitCode.NOT_HEALTHY);
    List<ObjectNode> listed = Fields.objects(Json.parse(out.toString()), "sets");
    assertThat(listed).map(set -> Json.text(set, "namespace")).hasSize(50).isSorted();
    assertThat(listed)
        .allMatch(set -> Json.text(set, "health").equals("unknown"))
        .allMatch(set -> Fields.flag(set, "proof", "identical"));
  }

  @Test
  void aClusterWithoutSetsIsNoFault() {
    api.with(ALL, "{\"items\": []}");

    assertThat(status("-A")).isZero();
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString()).contains("There is no StatefulSet with a mongod", "context prod");
  }

  @Test
  void withoutTheRightToListAllNamespacesItNamesTheRightAndTheWayWithoutIt() {
    api.forbidding(ALL, "User ann cannot list statefulsets at the cluster scope");

    assertThat(status("-A")).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString())
        .contains("at the cluster scope", "ClusterRoleBinding", "-n NAMESPACE");
  }

  @Test
  void aNameIsRefused() {
    assertThat(status("-A", "db")).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("can't be combined with the name db");
  }
}
