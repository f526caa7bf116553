package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.S3Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** {@code setkeeper backup list} for a set on a cluster: a fake API server, and a real bucket. */
@Needs({Need.RESTIC, Need.S3})
@Tag("long")
class BackupsOfClusterIT {
  private static final String SECRET = "GET /api/v1/namespaces/shop/secrets/backup";
  private static final String SETS = "GET /apis/apps/v1/namespaces/shop/statefulsets";
  private static final String SET =
      """
      {"metadata": {"name": "mongo", "namespace": "shop"},
       "spec": {"serviceName": "mongo", "template": {"spec": {"containers": [
         {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0"]},
         {"name": "backup", "image": "mongo", "command": ["java"],
          "envFrom": [{"secretRef": {"name": "backup"}}],
          "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/mongo"}]}]}}}}\
      """;

  @Test
  void theBucketIsListedWithTheSetsSecretOrElseWhatThePodsReport(@TempDir Path directory)
      throws IOException {
    try (S3Server server = S3Server.start();
        FakeApi api = new FakeApi()) {
      Map<String, String> variables = new HashMap<>(server.variables("shop"));
      variables.put("RESTIC_PASSWORD", "open-sesame");
      saveACopy(directory, variables);
      Cli setkeeper = cliOf(api, directory, variables);

      assertThat(setkeeper.ok("backup", "list"))
          .contains("statefulset/mongo of the namespace shop", "1, the latest from");

      var _ = api.forbidding(SECRET, "secrets is forbidden");
      assertThat(setkeeper.ok("backup", "list"))
          .contains("The Secret of the repository can't be read", "what the pods report");
    }
  }

  @Test
  void anUnreachableBucketIsNotWaitedFor(@TempDir Path directory) throws IOException {
    try (ClosedPort port = ClosedPort.reserve();
        FakeApi api = new FakeApi()) {
      Map<String, String> variables =
          Map.of(
              "RESTIC_REPOSITORY", "s3:http://127.0.0.1:%d/shop".formatted(port.number()),
              "RESTIC_PASSWORD", "open-sesame",
              "AWS_ACCESS_KEY_ID", "id",
              "AWS_SECRET_ACCESS_KEY", "key",
              "AWS_DEFAULT_REGION", "eu-west-1");

      assertThat(cliOf(api, directory, variables).ok("backup", "list"))
          .contains("connection refused", "what the pods report")
          .doesNotContain("made no progress");
    }
  }

  /** The CLI for a cluster whose set has these variables in its Secret. */
  private static Cli cliOf(FakeApi api, Path directory, Map<String, String> variables)
      throws IOException {
    ObjectNode secret = Json.object();
    variables.forEach((name, value) ->
        Json.with(secret, "data").put(name, value.getBytes(StandardCharsets.UTF_8)));
    var _ =
        api.with(SETS, "{\"items\": [%s]}".formatted(SET))
            .with(SETS + "/mongo", SET)
            .with(SECRET, secret.toString());
    return Cli.sandbox(directory, directory).at("--kubeconfig=" + api.kubeconfig(directory));
  }

  private static void saveACopy(Path directory, Map<String, String> variables) throws IOException {
    String restic = Need.RESTIC.program().toString();
    Run.of(directory, variables, List.of(restic, "--no-cache", "init")).succeeded();
    String tags = "--tag=of=shop/mongo,set=rs,copy=1.100.1";
    Path file = Files.writeString(directory.resolve("data"), "x");
    Run.of(directory, variables, List.of(restic, "--no-cache", "backup", file.toString(), tags))
        .succeeded();
  }
}
