package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.testkit.FakeApi;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** The checks that the restored pods can open the repository, with a fake API server. */
class RestoreChecksTest {
  private static final String MINE = "GET /api/v1/namespaces/mine";
  private static final String CA_IN_MAP = "\"configMap\": {\"name\": \"trust\"}";
  private static final String SET =
      """
      {"metadata": {"name": "mongo", "namespace": "shop"},
       "spec": {"serviceName": "mongo", "replicas": 3, "template": {"spec": {"serviceAccountName": "backups",
         "containers": [
           {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0"]},
           {"name": "backup", "image": "mongo", "command": ["java"],
            "envFrom": [{"secretRef": {"name": "backup"}}],
            "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/mongo"}],
            "volumeMounts": [{"name": "ca", "mountPath": "/etc/ca/"},
                             {"name": "ca", "mountPath": "/etc/sub/", "subPath": "tls"},
                             {"name": "ca", "mountPath": "/etc/dir/", "subPath": "tls/"}]}],
         "volumes": [{"name": "ca", VOLUME}]}}}}\
      """;

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();
  private final Map<String, String> variables =
      new HashMap<>(Map.of("RESTIC_REPOSITORY", "s3:example.org/shop"));

  private String set = SET;

  /** Starts a restore, and returns why it is refused. An empty option is not given. */
  private Optional<StepReason> refusal(String volume, String into, String account)
      throws InterruptedException {
    ObjectNode secret = Meta.create("v1", "Secret", "shop", "backup");
    variables.forEach((name, value) ->
        Json.with(secret, "data").put(name, value.getBytes(StandardCharsets.UTF_8)));
    String statefulSet = set.replace("VOLUME", volume);
    var _ =
        api.with("GET /apis/apps/v1/namespaces/shop/statefulsets/mongo", statefulSet)
            .with("GET /api/v1/namespaces/shop/secrets", "{\"items\": [%s]}".formatted(secret))
            .with(
                "GET /api/v1/namespaces/shop/configmaps",
                "{\"items\": [{\"metadata\": {\"name\": \"trust\"}, \"data\": {\"ca.pem\": \"x\"}}]}");
    RestoreRequest request =
        Requests.of(
            new RestoreTarget.Latest(),
            false,
            Optional.empty(),
            Optional.of(into).filter(it -> !it.isEmpty()),
            Optional.of(account).filter(it -> !it.isEmpty()),
            Optional.empty());
    StepResult result =
        new Operation(() ->
            RestoreTest.restore(kube, MongoSet.of(Json.parse(statefulSet)).orElseThrow(), request))
            .step();
    assertThat(api.requests()).allMatch(it -> it.startsWith("GET"));
    return result instanceof StepResult.Blocked it ? Optional.of(it.why()) : Optional.empty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "mine"})
  void aCloudIdentityNeedsAnAccount(String into) throws Exception {
    assertThat(refusal(CA_IN_MAP, into, ""))
        .contains(RestoreReason.CLOUD_IDENTITY.with("mongo", "backups"));
  }

  @Test
  void anIdentityInThePodsNeedsOnlyANamespaceThatItTrusts() throws Exception {
    ObjectNode statefulSet = Json.parse(SET.replace("VOLUME", CA_IN_MAP)).asObject();
    BackupIdentity.addTo(
        PodEditor.of(statefulSet), new CloudIdentity.Aws("arn:aws:iam::1:", "backups"));
    set = statefulSet.toString();

    assertThat(refusal(CA_IN_MAP, "", ""))
        .contains(RestoreReason.UNTRUSTED_NAMESPACE.with("mongo", "shop-restore"));
    assertThat(refusal(CA_IN_MAP, "mine", "")).isEmpty();
  }

  @Test
  void theAccountMustExist() throws Exception {
    assertThat(refusal(CA_IN_MAP, "mine", "reader"))
        .contains(RestoreReason.NO_ACCOUNT.with("reader", "mine"));

    var _ = api.with(MINE + "/serviceaccounts/reader", "{}");
    assertThat(refusal(CA_IN_MAP, "mine", "reader")).isEmpty();
  }

  @Test
  void keysNeedNoAccount() throws Exception {
    variables.put("AWS_ACCESS_KEY_ID", "x");

    assertThat(refusal(CA_IN_MAP, "", "")).isEmpty();
  }

  @Test
  void keysInThePreparedNamespaceCount() throws Exception {
    var _ =
        api.with(
            MINE + "/secrets/backup",
            "{\"stringData\": {\"RESTIC_REPOSITORY\": \"s3:example.org/shop\", \"AWS_ACCESS_KEY_ID\": \"x\"}}");

    assertThat(refusal(CA_IN_MAP, "mine", "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /etc/ca/ca.pem  | "configMap": {"name": "trust"}
          /etc/ca/own.pem | "configMap": {"name": "trust", "items": [{"key": "ca.pem", "path": "own.pem"}]}
          /etc/ca/ca.pem  | "projected": {"sources": [{"secret": {"name": "backup"}}, {"configMap": {"name": "trust"}}]}
          /etc/ca/ca.pem  | "emptyDir": {}
          /etc/sub/ca.pem | "configMap": {"name": "trust", "items": [{"key": "ca.pem", "path": "tls/ca.pem"}]}
          /etc/dir/ca.pem | "configMap": {"name": "trust", "items": [{"key": "ca.pem", "path": "tls/ca.pem"}]}
          /etc/cacert.pem | "configMap": {"name": "gone"}
          """)
  void aCaThatComesAlongIsEnough(String file, String volume) throws Exception {
    variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "x", "RESTIC_CACERT", file));

    assertThat(refusal(volume, "", "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "configMap": {"name": "gone"}                  | the key ca.pem of configmap/gone
          "secret": {"secretName": "backup"}             | the key ca.pem of secret/backup
          "persistentVolumeClaim": {"claimName": "trust"} | persistentvolumeclaim/trust
          """)
  void aCaThatStaysBehindIsNamed(String volume, String source) throws Exception {
    variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "x", "RESTIC_CACERT", "/etc/ca/ca.pem"));

    assertThat(refusal(volume, "", ""))
        .contains(RestoreReason.NO_FILE.with("/etc/ca/ca.pem", "RESTIC_CACERT", source));
  }

  @Test
  void aCaInThePreparedNamespaceCounts() throws Exception {
    variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "x", "RESTIC_CACERT", "/etc/ca/ca.pem"));
    var _ = api.with(MINE + "/configmaps/gone", "{\"data\": {\"ca.pem\": \"x\"}}");

    assertThat(refusal("\"configMap\": {\"name\": \"gone\"}", "mine", "")).isEmpty();
  }
}
