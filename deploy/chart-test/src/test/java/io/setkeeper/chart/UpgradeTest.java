package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The test of an upgrade, for which the chart reads the StatefulSet in the cluster. */
class UpgradeTest {
  private static final String ROOT = "The mongods keep running as root";
  private static final String SEVEN = "mongod.image=mongo:7.0";
  private static final String EIGHT = "mongod.image=mongo:8.0";

  private static void assertStops(Release release, String message, String... values) {
    assertThatThrownBy(() -> release.upgrade(values)).hasMessageContaining(message);
  }

  @Test
  void mongodsThatRunAsRootContinueUntilTheirFilesHaveANewOwner() {
    Release root = Release.ofOlderChart("podSecurityContext=null", "mongod.securityContext=null");

    assertThat(root.upgrade().notes()).contains(ROOT);
    assertThat(root.upgrade("storage.chown=true").notes()).doesNotContain(ROOT);
  }

  @Test
  void otherMongodsKeepTheirUser() {
    assertThat(Release.installed().notes()).doesNotContain(ROOT);
  }

  @Test
  void aScaledSetKeepsItsMembersUntilTheValueChanges() {
    Release kept = Release.installed("replicas=3").scaled(7).upgrade("replicas=3");

    assertThat(kept.replicas()).isEqualTo(7);
    assertThat(kept.notes()).contains("scaled to 7 and stays so", "mongo-6.mongo");
    assertThat(kept.upgrade().upgrade("replicas=3").replicas()).isEqualTo(7);
    assertThat(kept.upgrade("replicas=9").replicas()).isEqualTo(9);
    assertThat(kept.upgrade("replicas=1").replicas()).isEqualTo(1);
    assertStops(kept, "set replicas=7", "replicas=5");
  }

  @Test
  void theDefaultNumberOfMembersCountsAsAValue() {
    Release scaled = Release.installed().scaled(7);

    assertThat(scaled.upgrade("replicas=3").replicas()).isEqualTo(7);
    assertStops(scaled, "set replicas=7", "replicas=5");
  }

  @Test
  void aTagThatMovesMayStandForALaterRelease() {
    assertStops(Release.installed("mongod.image=mongo"), "may not open the data", EIGHT);
    assertStops(Release.installed("mongod.image=mongo:8"), "may not open the data", EIGHT);
    assertThat(Release.installed(EIGHT).upgrade("mongod.image=mongo:8").image())
        .isEqualTo("mongo:8");
  }

  @Test
  void forgottenValuesChangeNeitherTheMembersNorTheImage() {
    Release upgraded = Release.installed("replicas=5", SEVEN).upgrade();

    assertThat(upgraded.replicas()).isEqualTo(5);
    assertThat(upgraded.image()).isEqualTo("mongo:7.0");
  }

  @Test
  void aReleaseOfTheFormerDefaultKeepsItsImageAndIsWarned() {
    Release upgraded = Release.ofOlderChart("mongod.image=mongo").upgrade();

    assertThat(upgraded.image()).isEqualTo("mongo");
    assertThat(upgraded.notes()).contains("has no version tag");
    assertThat(Release.installed(EIGHT).notes()).doesNotContain("has no version tag");
  }

  @Test
  void aSeedContainerKeepsItsArgumentsSoThatNoPodRestarts() {
    Release release = Release.installed("backup.secret=b");
    JsonNode template = release.statefulSet().at("/spec/template");
    ObjectNode seed =
        template
            .at("/spec/initContainers")
            .valueStream()
            .filter(it -> it.path("name").asString().equals("seed"))
            .findFirst()
            .orElseThrow()
            .asObject();
    assertThat(seed.has("args")).isFalse();
    seed.putArray("args").add("install").add("/opt/setkeeper");

    assertThat(release.upgrade("backup.secret=b").statefulSet().at("/spec/template"))
        .isEqualTo(template);
  }

  @Test
  void aReleaseOfAnOlderChartChangesOnlyWhatHelmStillManages() {
    String image =
        "f:template: {f:spec: {f:containers: {'k:{\"name\":\"mongo\"}': {f:image: {}}}}}";
    Release scaled = Release.ofOlderChart(SEVEN).scaled(5).managedByHelm(image);
    Release upgraded = Release.ofOlderChart(SEVEN).scaled(5).managedByHelm("f:replicas: {}");

    assertStops(scaled, "set replicas=5", "replicas=3");
    assertThat(scaled.upgrade(EIGHT).image()).isEqualTo("mongo:8.0");
    assertStops(upgraded, "set " + SEVEN, EIGHT);
    assertThat(upgraded.upgrade("replicas=3").replicas()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    "mongod.image=mongo:8.0.20, mongod.image=mongo:8.0.23, mongod.image=mongo:8.0.23",
    "storage.size=100Gi, storage.size=200Gi, storage.size=200Gi",
    "storage.className=disk, storage.className=ssd, storage.className=ssd",
    "replicas=3, tls.secret=certificates, tls.secret=certificates",
    "replicas=3, tls.secret=a tls.mode=allowTLS tls.ca=b, tls.secret=a tls.mode=allowTLS tls.ca=b",
    "tls.secret=a, replicas=3, tls.secret=",
    "replicas=3, auth.secret=users, auth.secret=users"
  })
  void outdatedValuesStopTheUpgradeUntilTheNamedOnesAreWritten(
      String values, String changed, String named) {
    Release release = Release.installed(values).changedTo(changed.split(" ", -1));

    assertStops(release, "To keep that, set " + named.replace(" ", ", "), values);
    assertThat(release.upgrade(named.split(" ", -1)).statefulSet().path("spec"))
        .isEqualTo(release.statefulSet().path("spec"));
  }

  @Test
  void theOptionThatAdmitsClientsWithoutCertificatesIsNotForgotten() {
    String option = "--tlsAllowConnectionsWithoutCertificates";

    assertStops(
        Release.installed().changedTo("tls.secret=a", "mongod.args[0]=" + option),
        "set mongod.args with " + option,
        "tls.secret=a");
  }

  @Test
  void tlsChangesOneStepAtATime() {
    Release required = Release.installed("tls.secret=a");

    assertStops(required, "one step at a time");
    assertStops(Release.installed(), "one step at a time", "tls.secret=a");
    assertThat(required.upgrade("tls.secret=a", "tls.mode=preferTLS").mongod().toString())
        .contains("preferTLS");
  }

  @Test
  void anOlderReleaseComesBackOnlyWhileTheFirstPodRunsItOrAfterAConfirmationThatWorksOnce() {
    Release release = Release.installed(SEVEN).upgrade(EIGHT);
    release.statefulSet().withObject("metadata").put("uid", "1a2b3c4d-5e").put("generation", 2);

    assertStops(release, "confirm=1a2b3c4d/2", SEVEN);
    assertStops(release, "may not open the data", SEVEN, "confirm=1a2b3c4d/1");
    assertThat(release.upgrade(SEVEN, "confirm=1a2b3c4d/2").image()).isEqualTo("mongo:7.0");
    release.with("Pod", "mongo-0", "containers: [{name: mongo, image: 'mongo:7.0'}]");
    assertThat(release.upgrade(SEVEN).image()).isEqualTo("mongo:7.0");
  }

  @Test
  void aSizeInAnotherUnitIsTheSameSize() {
    assertThat(Release.installed("storage.size=1Ti").upgrade("storage.size=1024Gi").notes())
        .contains("replica set of 3");
  }

  @Test
  void anotherNameWouldDeleteTheSet() {
    assertStops(Release.installed(), "set fullnameOverride=mongo.", "nameOverride=db");
    assertStops(Release.ofOlderChart(), "set fullnameOverride=mongo.", "nameOverride=db");
  }

  @Test
  void theDefaultsAreOnlyForASetWithoutData() {
    String pvc = "PersistentVolumeClaim";
    Release gone = Release.ofOlderChart().withoutStatefulSet();
    assertThat(gone.upgrade().image()).startsWith("docker.io/library/mongo:8.0.");

    assertStops(gone.with(pvc, "mongo-persistent-storage-mongo-0", "{}"), "Set mongod.image");
    assertStops(gone.with(pvc, "mongo-persistent-storage-mongo-3", "{}"), "Set replicas", SEVEN);
    assertStops(gone.with("ConfigMap", "mongo-resize", "{}"), "setkeeper resize is replacing");
  }

  @Test
  void valuesThatWouldEndTheBackupsNeedAConfirmation() {
    Release release = Release.installed("backup.secret=a");
    release.statefulSet().withObject("metadata").put("uid", "1a2b3c4d-5e").put("generation", 2);

    assertStops(release, "would end them.\n  To keep that, set backup.secret=a");
    assertStops(release, "confirm=1a2b3c4d/2");
    assertThat(release.upgrade("confirm=1a2b3c4d/2").statefulSet().toString())
        .doesNotContain("SETKEEPER_BACKUP_OF");
    assertStops(
        Release.installed("backup.secret=a", "sharding.shards=1"),
        "would end them",
        "sharding.shards=1");
  }

  @Test
  void valuesFromBeforeARotationOrASecondRepositoryStopTheUpgrade() {
    String[] now = {"backup.secret=a", "backup.passwordSecret=b", "backup.second.secret=c"};
    Release changed = Release.installed("backup.secret=a").changedTo(now);

    assertStops(changed, "set " + String.join(", ", now), "backup.secret=a");
    assertThat(
            changed
                .upgrade(now)
                .upgrade("backup.secret=d", "backup.second.secret=e")
                .statefulSet()
                .findValue("envFrom"))
        .map(it -> it.path("prefix").asString("") + it.at("/secretRef/name").asString())
        .containsExactly("d", "SECOND_e");
  }

  @Test
  void thePvcOfBitnamisSubchartIsProtectedAlsoAfterAConfirmationOrForAMigration() {
    Release release =
        Release.ofOlderChart().withoutStatefulSet().with("PersistentVolumeClaim", "old", "{}");
    ObjectNode pvc = release.object("PersistentVolumeClaim old").withObject("metadata");
    assertThat(release.upgrade().replicas()).as("the application's own PVC").isEqualTo(3);

    pvc.withObject("labels").put("helm.sh/chart", "mongodb-16.5.45");
    String protect = "pvc/old helm.sh/resource-policy=keep";
    assertStops(release, protect, "confirm=empty-set/mongo");
    assertStops(release, protect, EIGHT, "join.seeds[0]=old");

    pvc.withObject("annotations").put("helm.sh/resource-policy", "keep");
    assertStops(release, "migrate.md#bitnami");
    assertThat(release.upgrade("confirm=empty-set/mongo").replicas()).isEqualTo(3);
    assertThat(release.upgrade(EIGHT, "join.seeds[0]=old").notes()).contains("joins");
  }

  @Test
  void theStatefulSetOfBitnamisSubchartIsNotTakenForTheChartsOwn() {
    Release release = Release.ofOlderChart();
    release.mongod().put("name", "mongodb");
    Documents.pod(release.objects()).put("serviceAccountName", "mongo");
    release.statefulSet().withObject("/metadata/labels").put("helm.sh/chart", "mongodb-16.5.45");

    assertStops(release, "has Bitnami's MongoDB (StatefulSet mongo)");
  }
}
