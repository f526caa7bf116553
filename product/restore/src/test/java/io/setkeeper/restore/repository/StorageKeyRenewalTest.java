package io.setkeeper.restore.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.restore.common.RestoreReason;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** New storage keys for a restore that has begun. */
class StorageKeyRenewalTest {
  private static final String ADDRESS = "s3:http://127.0.0.1/shop";
  private static final Ref SECRET = Ref.to(Kind.SECRET, "shop", "lent");
  private static final Ref POD = Ref.to(Kind.POD, "shop", "shop-0");
  private static final String FILE = "AWS_SHARED_CREDENTIALS_FILE";
  private static final String FAILED =
      "'lastState': {'terminated': {'exitCode': 1, 'message': 'denied'}}";
  private static final String RUNNING = "'state': {'running': {}}";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final Kube kube = fixture.kube();

  @Test
  void aRunningPodGetsNewKeysInItsFileAndIsNotRestarted() {
    Container restore = start(keys(ADDRESS, "old"), RUNNING + ", " + FAILED);
    assertThat(restore.hasVariable("AWS_ACCESS_KEY_ID")).isFalse();
    assertThat(restore.variable(FILE)).isPresent();

    assertThat(renewal("new").onResume("shop"))
        .containsExactly(RestoreReason.KEYS_RENEWED.with("lent"));

    assertThat(file()).contains("aws_session_token = new-token").doesNotContain("old");
    assertThat(kube.find(POD)).isPresent();
  }

  @Test
  void aFailedPodStartsAgainWithNewKeys() {
    var _ = start(keys(ADDRESS, "old"), FAILED);

    assertThat(renewal("new").onResume("shop")).contains(RestoreReason.KEYS_RETRIED.with("shop-0"));

    assertThat(kube.find(POD)).isEmpty();
  }

  @Test
  void aPodWithAnIdentityGetsNoKeysWhileItWorks() {
    var _ = start(keys(ADDRESS, "old").withEmptyKeys(), RUNNING);

    assertThat(renewal("old").onResume("shop")).isEmpty();

    assertThat(file()).doesNotContain("old");
  }

  @Test
  void aPodWhoseIdentityIsRefusedGetsTheKeysAndOneMoreAttempt() {
    var _ = start(keys(ADDRESS, "old").withEmptyKeys(), FAILED);
    ObjectNode pod = kube.find(POD).orElseThrow();
    StorageKeyRenewal renewal = renewal("old");

    assertThat(renewal.afterFailure("shop")).hasSize(2);
    assertThat(file()).contains("old-token");

    Json.with(pod, "metadata").remove(List.of("resourceVersion", "uid"));
    kube.create(POD, pod);
    assertThat(renewal.afterFailure("shop")).isEmpty();
  }

  @Test
  void keysThatAreTheSameOrDoNotOpenThatRepositoryChangeNothing() {
    var _ = start(keys(ADDRESS, "old"), FAILED);

    assertThat(renewal("old").onResume("shop")).isEmpty();
    assertThat(new StorageKeyRenewal(kube, keys(ADDRESS, "new"), () -> false).onResume("shop"))
        .isEmpty();
    assertThat(
            new StorageKeyRenewal(kube, keys(ADDRESS + "-2", "new"), () -> true).onResume("shop"))
        .isEmpty();

    assertThat(file()).contains("old-token");
    assertThat(kube.find(POD)).isPresent();
  }

  private StorageKeyRenewal renewal(String name) {
    return new StorageKeyRenewal(kube, keys(ADDRESS, name), () -> true);
  }

  private static RepositorySecret keys(String address, String name) {
    return new RepositorySecret(
        Map.of(
            "RESTIC_REPOSITORY",
            address,
            Repository.READ_ONLY,
            "true",
            "AWS_ACCESS_KEY_ID",
            name + "-id",
            "AWS_SECRET_ACCESS_KEY",
            name + "-key",
            "AWS_SESSION_TOKEN",
            name + "-token"),
        Map.of());
  }

  private Container start(RepositorySecret keys, String status) {
    ObjectNode pod = Meta.create("v1", "Pod", "shop", POD.name());
    ObjectNode container =
        Json.list(pod.putObject("spec"), "initContainers").addObject().put("name", "restore");
    Json.list(pod.putObject("status"), "initContainerStatuses")
        .add(Json.parse(("{'name': 'restore', " + status + "}").replace('\'', '"')));
    SecretsAndConfigMaps contents = new SecretsAndConfigMaps(List.of());
    keys.useIn(
        container,
        List.of(),
        new Entry(Kind.SECRET, SECRET.name(), ""),
        new PodEntries(Json.with(pod, "spec")),
        contents);
    kube.create(SECRET, contents.made().getFirst());
    kube.create(POD, pod);
    return Container.of(container);
  }

  private String file() {
    return new SecretData(kube.find(SECRET).orElseThrow()).text(FILE).orElseThrow();
  }
}
