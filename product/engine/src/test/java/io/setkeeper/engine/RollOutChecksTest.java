package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.status.vitals.VitalsReader;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollOutChecksTest {
  private static List<StepReason> obstacles(String maxUnavailable, int probedPort) {
    String statefulSet =
        """
        {"spec": {"replicas": 3, "updateStrategy": {"rollingUpdate": {"maxUnavailable": %s}}}}
        """
            .formatted(maxUnavailable);
    String pod =
        """
        {"containers": [{"name": "helper", "image": "r.example/db/helper:1",
          "readinessProbe": {"httpGet": {"path": "/readyz", "port": %d}}}]}
        """
            .formatted(probedPort);
    return RollOutChecks.obstacles(
        new ObservedSet(
            Json.parse(statefulSet),
            "mongo",
            FakeSet.NO_MEMBERS,
            SetStatus.unknown("rs0"),
            List.of()),
        new PodTemplate(Json.parse(pod), ConfigMaps.NONE));
  }

  @Test
  void theSidecarsImageMayHaveAnyName() {
    assertThat(obstacles("1", 8427)).isEmpty();
  }

  @Test
  void theProbeOfAnotherProgramHoldsNoReplacementBack() {
    assertThat(obstacles("1", 8080)).containsExactly(OperationReason.NO_SIDECAR.with());
  }

  @Test
  void podsAreNotReplacedIfKubernetesMayTakeSeveralAtATime() {
    assertThat(obstacles("2", 8427))
        .containsExactly(OperationReason.SEVERAL_PODS_AT_A_TIME.with("2", 2L));
    assertThat(obstacles("\"100%\"", 8427))
        .containsExactly(OperationReason.SEVERAL_PODS_AT_A_TIME.with("100%", 3L));
  }

  @Test
  void statusAndTheRefusalNameTheSameRemedyForAHiddenVolume() {
    try (ProcedureFixture fixture = new ProcedureFixture()) {
      FakeSet set = new FakeSet(fixture, "db", 3).withPvcs("1Gi");
      set.mongod().withObject("/volumeMounts/0").put("mountPath", "/data");
      HiddenVolume volume = new HiddenVolume("/data/db");
      VitalsReader status =
          new VitalsReader(
              fixture.kube(),
              fixture.runtime(),
              FakeSet.described("db", "rs0", 3),
              (_, _) -> fail("no member answers"));

      assertThat(RollOutChecks.obstacles(set.read(), PodTemplate.of(set.statefulSet)))
          .contains(OperationReason.DATA_NOT_ON_VOLUME.with("/data/db", volume.remedy()));
      assertThat(
              status.read(FakeSet.NO_MEMBERS, CertificateStatus.UNKNOWN, Instant.EPOCH).warnings())
          .contains(CheckCode.NO_VOLUME.warning("statefulset/db", volume.cause(), volume.remedy()));
    }
  }

  @Test
  void statusNamesTheSettingsInSecretsThatCannotTakeEffect() {
    try (ProcedureFixture fixture = new ProcedureFixture()) {
      FakeSet set = new FakeSet(fixture, "db", 3).withPvcs("1Gi");
      set.annotations().put("setkeeper.io/users", "all");
      Json.list(set.statefulSet.withObject("/spec/template/spec"), "containers")
          .add(
              Json.parse(
                  """
                  {"name": "backup", "command": ["java"], "envFrom": [{"secretRef": {"name": "all"}}],
                   "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/db"}]}\
                  """));
      fixture
          .api()
          .with(
              "GET /api/v1/namespaces/shop/secrets/all",
              """
              {"metadata": {"name": "all"}, "stringData": {"TZ": "Asia/Beijing", "username": "a", "password": "p",
               "database": "shop", "roles": "read", "connectionOptions": "tls=false"}}\
              """);
      Json.list(set.mongod(), "args").add("--tlsMode=requireTLS");
      VitalsReader status =
          new VitalsReader(
              fixture.kube(),
              fixture.runtime(),
              MongoSet.of(set.statefulSet).orElseThrow(),
              (_, _) -> fail("no member answers"));

      assertThat(
              status.read(FakeSet.NO_MEMBERS, CertificateStatus.UNKNOWN, Instant.EPOCH).warnings())
          .asString()
          .contains("TZ in Secret all: 'Asia/Beijing'", "Secret all has tls=false");
    }
  }
}
