package io.setkeeper.status.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What {@code status} finds out about a cloud identity, with a fake API server. */
class IdentityReaderTest {
  private static final String SECRET = "GET /api/v1/namespaces/shop/secrets/backup";
  private static final String CONTAINER =
      """
      {"name": "backup", "command": ["java"], "envFrom": [{"secretRef": {"name": "backup"}}],
       "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/mongo"}%s]}\
      """;

  private final ObjectNode statefulSet =
      Json.parse(
          """
          {"metadata": {"namespace": "shop"}, "spec": {"template": {"spec": {"containers": [%s]}}}}\
          """
              .formatted(CONTAINER.formatted("")));
  @AutoClose private final FakeApi api;
  @AutoClose private final Kube kube;
  private final IdentityReader reader;

  IdentityReaderTest(@TempDir Path directory) throws IOException {
    api = new FakeApi();
    kube = Kube.open(api.kubeconfig(directory));
    reader = new IdentityReader(kube);
  }

  private void hasSecret(String repository, String key) {
    ObjectNode secret = Json.object();
    secret
        .putObject("data")
        .put("RESTIC_REPOSITORY", repository.getBytes(StandardCharsets.UTF_8))
        .put(key, "eA==");
    var _ = api.with(SECRET, secret.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "s3:example.org/shop, AWS_REGION, true",
    "s3:example.org/shop, AZURE_ACCOUNT_KEY, true",
    "s3:example.org/shop, AWS_ACCESS_KEY_ID, false",
    "s3:example.org/shop, AWS_PROFILE, false",
    "s3:example.org/shop, AWS_SHARED_CREDENTIALS_FILE, false",
    "azure:shop:/, AZURE_CLIENT_ID, true",
    "azure:shop:/, AZURE_ACCOUNT_KEY, false",
    "azure:shop:/, AZURE_ACCOUNT_SAS, false",
    "azure:shop:/, AZURE_CLIENT_SECRET, false",
    "gs:shop:/, GOOGLE_PROJECT_ID, true",
    "gs:shop:/, GOOGLE_APPLICATION_CREDENTIALS, false",
    "b2:shop, B2_ACCOUNT_KEY, false",
    "swift:shop:/, OS_PASSWORD, false",
    "rest:https://example.org/shop, TZ, false",
    "/backups, TZ, false"
  })
  void aCloudsBucketWithoutKeysIsOpenedByAnIdentity(String repository, String key, boolean is) {
    hasSecret(repository, key);

    assertThat(reader.isUsed(statefulSet, List.of(), Instant.EPOCH)).isEqualTo(is);
  }

  @Test
  void aCredentialsFileInItsUsualPlaceHasKeys() {
    hasSecret("s3:example.org/shop", "TZ");
    Json.list(BackupContainer.in(statefulSet).orElseThrow(), "volumeMounts")
        .addObject()
        .put("mountPath", "/data/db/.aws");

    assertThat(reader.isUsed(statefulSet, List.of(), Instant.EPOCH)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"AWS_WEB_IDENTITY_TOKEN_FILE, true", "AZURE_FEDERATED_TOKEN_FILE, true", "TZ, false"})
  void withoutTheRightToReadTheSecretATokenInThePodShowsIt(String variable, boolean is) {
    var _ = api.forbidding(SECRET, "secrets is forbidden");
    String container = CONTAINER.formatted(", {\"name\": \"%s\"}".formatted(variable));
    JsonNode pod = Json.parse("{\"spec\": {\"containers\": [%s]}}".formatted(container));

    assertThat(reader.isUsed(statefulSet, List.of(pod), Instant.EPOCH)).isEqualTo(is);
  }

  @Test
  void aWatchSeesNewKeysAfterAMinute() {
    hasSecret("s3:example.org/shop", "TZ");
    assertThat(reader.isUsed(statefulSet, List.of(), Instant.EPOCH)).isTrue();
    hasSecret("s3:example.org/shop", "AWS_ACCESS_KEY_ID");

    assertThat(reader.isUsed(statefulSet, List.of(), Instant.ofEpochSecond(1))).isTrue();
    assertThat(reader.isUsed(statefulSet, List.of(), Instant.ofEpochSecond(61))).isFalse();
  }
}
