package io.setkeeper.chart;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The test of the chart's settings for backups. */
class BackupTest {
  private static final String LIMIT = "SETKEEPER_BACKUP_DISK_LIMIT";
  private static final String EVICTABLE =
      "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

  private static Map<String, ObjectNode> render(String... values) {
    return Chart.render(
        "mongo",
        "1.34.0",
        Stream.concat(Stream.of("backup.secret=backups"), Stream.of(values))
            .toArray(String[]::new));
  }

  private static JsonNode named(JsonNode list, String name) {
    return list.valueStream()
        .filter(it -> it.path("name").asString().equals(name))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  private static JsonNode variable(JsonNode pod, String name) {
    return named(named(pod.path("containers"), "backup").path("env"), name);
  }

  private static JsonNode metadata(Map<String, ObjectNode> objects) {
    return requireNonNull(objects.get("StatefulSet mongo")).at("/spec/template/metadata");
  }

  @ParameterizedTest
  @CsvSource({"backup, ''", "mongod, mongo", "keeper, setkeeper"})
  void theProcessLearnsTheLimitOfWhicheverContainerHasOne(String limited, String container) {
    JsonNode pod = Documents.pod(render(limited + ".resources.limits.ephemeral-storage=1Gi"));

    JsonNode reference = variable(pod, LIMIT).at("/valueFrom/resourceFieldRef");
    assertThat(reference.path("resource").asString()).isEqualTo("limits.ephemeral-storage");
    assertThat(reference.path("containerName").asString("")).isEqualTo(container);
    assertThat(pod.findValuesAsString("name")).contains(container.isEmpty() ? "backup" : container);
  }

  @Test
  void aVolumeOfItsOwnHasNoSuchLimit() {
    Map<String, ObjectNode> objects = render("backup.workVolume.size=1Gi");

    assertThat(variable(Documents.pod(objects), LIMIT).isMissingNode()).isTrue();
    assertThat(metadata(objects).path("annotations").path(EVICTABLE).asString())
        .isEqualTo("backup-program");
  }

  @Test
  void theAutoscalerMayRemoveTheNodeAndOtherAnnotationsStay() {
    JsonNode annotations = metadata(render("podAnnotations.team=shop")).path("annotations");

    assertThat(annotations.path(EVICTABLE).asString()).isEqualTo("backup-program,backup-work");
    assertThat(annotations.path("team").asString()).isEqualTo("shop");
  }

  @Test
  void theCaOfTheSecondRepositoryIsOptionalAndDoesNotApplyToTheFirst() {
    JsonNode pod =
        Documents.pod(render("backup.second.secret=second", "backup.second.caSecret=other-ca"));

    JsonNode backup = named(pod.path("containers"), "backup");
    assertThat(named(backup.path("volumeMounts"), "backup-second-ca").path("mountPath").asString())
        .isEqualTo("/etc/setkeeper/backup-second-ca");
    assertThat(named(pod.path("volumes"), "backup-second-ca").toString())
        .contains("other-ca", "\"optional\":true");
    assertThat(backup.toString()).doesNotContain("RESTIC_CACERT");
  }

  @Test
  void aPrivateCaIsMountedWhereResticLooksForIt() {
    JsonNode pod = Documents.pod(render("backup.caSecret=storage-ca", "backup.keep=30d"));

    JsonNode mount =
        named(named(pod.path("containers"), "backup").path("volumeMounts"), "backup-ca");
    assertThat(variable(pod, "RESTIC_CACERT").path("value").asString())
        .isEqualTo(mount.path("mountPath").asString() + "/ca.crt");
    assertThat(named(pod.path("volumes"), "backup-ca").at("/secret/secretName").asString())
        .isEqualTo("storage-ca");
    assertThat(variable(pod, "SETKEEPER_BACKUP_KEEP").path("value").asString()).isEqualTo("30d");
  }

  @ParameterizedTest
  @CsvSource({
    "arn:aws:iam::123456789012:role/shop, AWS_WEB_IDENTITY_TOKEN_FILE, sts.amazonaws.com, s3:PutObject",
    "azure:acme/11111111-1111-1111-1111-111111111111/22222222-2222-2222-2222-222222222222, AZURE_FEDERATED_TOKEN_FILE, api://AzureADTokenExchange, AZURE_ACCOUNT_NAME=acme"
  })
  void theTokenOfACloudIdentityReachesOnlyTheContainersThatOpenTheRepository(
      String identity, String variable, String audience, String permission) {
    Map<String, ObjectNode> objects =
        render("backup.identity=" + identity, "backup.restoreTestJob.enabled=true");

    assertThat(
            objects.values().stream()
                .flatMap(it -> Stream.of("initContainers", "containers").map(it::findPath))
                .flatMap(JsonNode::valueStream)
                .filter(it -> it.toString().contains("backup-identity")))
        .allMatch(it -> named(it.path("env"), variable).isObject())
        .allMatch(it -> named(it.path("volumeMounts"), "backup-identity").isObject())
        .map(it -> it.path("name").asString())
        .containsExactlyInAnyOrder("backup", "seed", "restore-test");
    assertThat(objects.values().stream().flatMap(it -> it.findValuesAsString("audience").stream()))
        .containsExactly(audience, audience);
    assertThat(Chart.notes("backup.secret=backups", "backup.identity=" + identity))
        .contains(audience, permission, "-restore is for restores");
  }

  @Test
  void onAwsTheNotesAskForTheRegionOfTheSts() {
    assertThat(Chart.notes("backup.secret=backups", "backup.identity=arn:aws:iam::1:role/shop"))
        .contains("The Secret backups needs AWS_REGION");
  }

  @Test
  void onGkeEachSetOfAClusterIsNamedAsAPrincipal() {
    String[] values = {
      "backup.secret=backups", "backup.identity=gke:acme-prod", "sharding.shards=1"
    };

    assertThat(Chart.notes(values).lines().filter(it -> it.startsWith("  ns/")))
        .hasSize(4)
        .noneMatch(it -> it.contains("router"));
    assertThat(variable(Documents.pod(render(values[1])), "GOOGLE_PROJECT_ID").toString())
        .contains("acme-prod");
  }

  @Test
  void aCloudIdentityNeedsAnAnnotationAndALabelThatSelectNothing() {
    Map<String, ObjectNode> objects =
        render("serviceAccount.annotations.role=backups", "podLabels.identity=yes");

    assertThat(
            requireNonNull(objects.get("ServiceAccount mongo-setkeeper"))
                .at("/metadata/annotations/role")
                .asString())
        .isEqualTo("backups");
    assertThat(metadata(objects).at("/labels/identity").asString()).isEqualTo("yes");
    assertThat(requireNonNull(objects.get("StatefulSet mongo")).at("/spec/selector").toString())
        .doesNotContain("identity");
  }

  @Test
  void aNewWorkVolumeGetsTheClassOfTheDataAndAnExistingOneStaysAsItIs() {
    String[] values = {
      "backup.secret=backups", "storage.className=gp3", "backup.workVolume.size=1Gi"
    };
    Release added = Release.ofOlderChart(values[0], values[1]).upgrade(values).upgrade(values);
    Release existing = Release.ofOlderChart(values).upgrade(values);

    assertThat(Documents.pod(added.objects()).findValuesAsString("storageClassName"))
        .containsExactly("gp3");
    assertThat(Documents.pod(existing.objects()).findValuesAsString("storageClassName")).isEmpty();
  }

  @Test
  void onlyAChosenArchiveIntervalIsInThePod() {
    assertThat(Documents.pod(render("backup.archiveEvery=15s")).toString())
        .contains("SETKEEPER_BACKUP_ARCHIVE_EVERY\",\"value\":\"15s");
    assertThat(Documents.pod(render()).toString()).doesNotContain("ARCHIVE_EVERY");
  }

  @Test
  void onlyAChosenRecoveryTimeIsInThePod() {
    assertThat(Documents.pod(render("backup.recoveryTime=30m")).toString())
        .contains("SETKEEPER_BACKUP_RECOVERY_TIME\",\"value\":\"30m");
    assertThat(Documents.pod(render()).toString()).doesNotContain("RECOVERY_TIME");
  }

  @Test
  void withoutARestoreTestOnlyTheDefaultMemoryRequestIsLowered() {
    String request = "backup.resources.requests.memory=";
    assertThat(Documents.pod(render("backup.restoreTest=false", request + "1Gi")).toString())
        .contains("SETKEEPER_BACKUP_RESTORE_TEST\",\"value\":\"false", "512Mi")
        .doesNotContain("1Gi");
    assertThat(Documents.pod(render("backup.restoreTest=false", request + "3Gi")).toString())
        .contains("3Gi")
        .doesNotContain("512Mi");
    assertThat(Documents.pod(render(request + "1Gi")).toString())
        .doesNotContain("RESTORE_TEST", "512Mi");
  }

  @Test
  void onlyNewBackupsOfLargeVolumesGetAWorkVolumeByDefault() {
    String on = "backup.secret=backups";
    String inPods = "backup.restoreTestJob.enabled=false";

    Release added = Release.ofOlderChart().upgrade(on, inPods);
    assertThat(added.notes()).contains("work volume of 150Gi");
    assertThat(workVolumes(added.upgrade(on))).containsExactly("150Gi");
    assertThat(workVolumes(Release.ofOlderChart(on).upgrade(on))).isEmpty();
    assertThat(
            workVolumes(Release.ofOlderChart("storage.size=20Gi").upgrade(on, "storage.size=20Gi")))
        .isEmpty();
    assertThat(workVolumes(added.upgrade(on, "backup.workVolume.size=none"))).isEmpty();

    String untested = "backup.restoreTest=false";
    assertThat(workVolumes(Release.ofOlderChart().upgrade(on, untested))).isEmpty();
    String old = "mongod.image=mongo:6.0";
    assertThat(workVolumes(Release.ofOlderChart(old).upgrade(on, untested, old)))
        .containsExactly("150Gi");
    assertThat(workVolumes(Release.ofOlderChart().upgrade(on, inPods).upgrade(on, untested)))
        .containsExactly("150Gi");
  }

  private static List<String> workVolumes(Release release) {
    return Documents.pod(release.objects()).findValuesAsString("storage");
  }

  @Test
  void writesPauseOnlyIfTheValuesSaySo() {
    assertThat(Documents.pod(render("backup.pauseWrites=true")).toString())
        .contains("PAUSE_WRITES");
    assertThat(Documents.pod(render()).toString()).doesNotContain("PAUSE_WRITES");
  }
}
