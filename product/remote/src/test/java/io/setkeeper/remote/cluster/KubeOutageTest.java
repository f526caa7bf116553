package io.setkeeper.remote.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.kubernetes.SetScopes;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The requests of a client that rides out outages. */
class KubeOutageTest {
  private static final Ref SECRET = Ref.to(Kind.SECRET, "shop", "key");
  private static final Ref POD = Ref.to(Kind.POD, "shop", "mongo-0");

  @AutoClose private final FakeApi api = new FakeApi().storing();
  private final List<String> notices = new CopyOnWriteArrayList<>();
  @AutoClose private final Kube kube;

  KubeOutageTest(@TempDir Path directory) throws IOException {
    kube = Kube.open(api.kubeconfig(directory));
    kube.outage().rideOut(notices::add);
  }

  private static ObjectNode secret(String value) {
    ObjectNode secret = Meta.create("v1", "Secret", "shop", "key");
    secret.putObject("data").put("key", value);
    return secret;
  }

  @Test
  void aWrongAddressFailsAtOnce() {
    api.close();

    assertThatThrownBy(() -> kube.find(SECRET)).isInstanceOf(ApiException.class);
    assertThat(notices).isEmpty();
  }

  @Test
  void aReadOutlastsARestartWithRefusedConnectionsErrorsAndDenials() {
    kube.create(SECRET, secret("YQ=="));
    api.close();
    api.failNext(503, 429, 403);
    kube.outage().rideOut(_ -> api.restart());

    assertThat(kube.find(SECRET)).isPresent();
    assertThat(api.requests()).hasSize(5);
  }

  @Test
  void aLocalServerIsAskedAgainOnlyWhileItRunsAndNotAfterAnError() {
    kube.outage().rideOutTimeouts(notices::add, notices::isEmpty);

    api.failNext(500);
    assertThatThrownBy(() -> kube.find(SECRET)).isInstanceOf(ApiException.class);
    assertThat(notices).isEmpty();

    api.close();
    assertThatThrownBy(() -> kube.find(SECRET)).isInstanceOf(ApiException.class);
    assertThat(notices).singleElement().asString().contains("no response");
  }

  @Test
  void aTimeoutIsRepeated() {
    kube.create(SECRET, secret("YQ=="));
    CompletableFuture<String> notice = new CompletableFuture<>();
    kube.outage().rideOut(notice::complete);
    kube.client().getConfiguration().setRequestTimeout(300);
    var _ = api.reacting((_, _) -> notice.join());

    assertThat(kube.find(SECRET)).isPresent();
    assertThat(notice.join()).contains("no response");
  }

  @Test
  void patchesAndTheStreamedReadsOfSnapshotsAreRepeatedToo() {
    kube.create(SECRET, secret("YQ=="));

    api.failNext(500);
    kube.patch(SECRET, secret("Yg=="));
    api.failNext(503);

    assertThat(SetScopes.of(kube.client(), "shop", "mongo")).isEmpty();
    assertThat(Json.text(kube.find(SECRET).orElseThrow(), "data", "key")).isEqualTo("Yg==");
  }

  @Test
  void writesWhoseResponsesAreLostSucceed() {
    assertThat(kube.find(SECRET)).isEmpty();

    api.failNext(FakeApi.LOST);
    kube.create(SECRET, secret("YQ=="));
    ObjectNode created = kube.find(SECRET).orElseThrow();
    api.failNext(FakeApi.LOST);
    kube.delete(SECRET, created);

    assertThat(kube.find(SECRET)).isEmpty();
  }

  @Test
  void somebodyElsesObjectIsStillAConflict() {
    kube.create(SECRET, secret("YQ=="));
    api.failNext(FakeApi.LOST);

    assertThatThrownBy(() -> kube.create(SECRET, secret("Yg==")))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.code()).isEqualTo(409));
  }

  @Test
  void neitherANodesErrorNorADeletionThatCouldHitANewPodIsRepeated() {
    assertThat(kube.find(POD)).isEmpty();
    api.failNext(500, 504);

    assertThatThrownBy(() -> kube.logs(POD, "mongo")).isInstanceOf(ApiException.class);
    assertThatThrownBy(() -> kube.delete(POD)).isInstanceOf(ApiException.class);
    assertThat(api.requests()).hasSize(3);
  }
}
