package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The test of which releases run the restore test in a CronJob, and of its pod and volume. */
class RestoreTestJobTest {
  private static final String CRON_JOB = "CronJob mongo-restore-test";
  private static final String PVC = "PersistentVolumeClaim mongo-restore-test";
  private static final String JOB = "Job mongo-restore-test-2";
  private static final String VARIABLE = "SETKEEPER_BACKUP_RESTORE_TEST_JOB";
  private static final String BACKUPS = "backup.secret=backups ";
  private static final String ENABLED = BACKUPS + "backup.restoreTestJob.enabled=true ";

  private static String[] split(String values) {
    return values.strip().split("\\s+", -1);
  }

  private static Release rendered(String values) {
    return Release.ofOlderChart(split(values));
  }

  /** Adds backups to a running set. */
  private static Release added(String values) {
    return rendered(values + " backup.snapshotClass=").upgrade(split(BACKUPS + values));
  }

  private static JsonNode template(Release release) {
    return release.object(CRON_JOB).at("/spec/jobTemplate/spec/template");
  }

  private static List<String> names(JsonNode list) {
    return list.valueStream().map(it -> it.path("name").asString()).toList();
  }

  private static String annotation(JsonNode set) {
    return set.at("/metadata/annotations")
        .path("backup.setkeeper.io/restore-test-volume")
        .asString("");
  }

  @ParameterizedTest
  @CsvSource({
    "2Gi, 2560Mi, 2560Mi, 2560Mi, 2560Mi",
    "8Gi, 2560Mi, 2560Mi, 8Gi, 8Gi",
    "8Gi, 4Gi, 4Gi, 8Gi, 4Gi"
  })
  void seedingAndTheDefaultTestGetAHigherMemoryLimitOfMongod(
      String mongod, String backup, String chosen, String ofSeed, String ofTest) {
    String limit = "%s.resources.limits.memory=%s ";
    Release release =
        rendered(
            ENABLED
                + limit.formatted("mongod", mongod)
                + limit.formatted("backup", backup)
                + limit.formatted("backup.restoreTestJob", chosen));

    assertThat(release.object("StatefulSet mongo").at("/spec/template/spec/initContainers"))
        .filteredOn(it -> it.path("name").asString().equals("seed"))
        .map(it -> it.at("/resources/limits/memory").asString())
        .containsExactly(ofSeed);
    assertThat(template(release).at("/spec/containers/0/resources/limits/memory").asString())
        .isEqualTo(ofTest);
  }

  private static String size(Release release) {
    return release.object(PVC).at("/spec/resources/requests/storage").asString();
  }

  @ParameterizedTest
  @CsvSource({
    "mongod.image=mongo:7.0, true",
    "mongod.image=mirror/mongo:stable, true",
    "backup.workVolume.size=none, true",
    "mongod.image=mongo:6.0, false",
    "backup.snapshotClass=snapshots, false",
    "backup.workVolume.size=1Gi, false",
    "backup.restoreTest=false, false",
    "backup.restoreTestJob.enabled=false, false"
  })
  void newBackupsGetTheCronJobIfItSparesTheMembersACopy(String values, boolean isExpected) {
    Release release = added(values);

    assertThat(release.objects().containsKey(CRON_JOB)).isEqualTo(isExpected);
    assertThat(release.statefulSet().toString().contains(VARIABLE)).isEqualTo(isExpected);
    assertThat(release.notes().contains(CRON_JOB)).isEqualTo(isExpected);
  }

  @Test
  void existingBackupsChangeOnlyOnRequestAndThenStaySo() {
    Release old = rendered(BACKUPS);
    Release kept = old.upgrade(split(BACKUPS));
    assertThat(kept.objects()).doesNotContainKeys(CRON_JOB, PVC);
    assertThat(Documents.pod(kept.objects())).isEqualTo(Documents.pod(old.objects()));

    Release changed = kept.upgrade(split(ENABLED)).upgrade(split(BACKUPS));
    assertThat(changed.statefulSet().toString()).contains(VARIABLE);
  }

  @Test
  void convertingDropsTheDefaultWorkVolumeAndKeepsAChosenOne() {
    Release inPods = added("backup.restoreTestJob.enabled=false");
    Release chosen = inPods.upgrade(split(ENABLED + "backup.workVolume.size=5Gi"));

    assertThat(Documents.pod(inPods.objects()).findValuesAsString("storage"))
        .containsExactly("150Gi");
    assertThat(Documents.pod(inPods.upgrade(split(ENABLED)).objects()).findValues("storage"))
        .isEmpty();
    assertThat(Documents.pod(chosen.objects()).findValuesAsString("storage"))
        .containsExactly("5Gi");
  }

  @Test
  void aCronJobWithoutARestoreTestIsRefused() {
    assertThatThrownBy(() -> rendered(ENABLED + "backup.restoreTest=false"))
        .hasMessageContainingAll("backup.restoreTest=false", "Remove one of them");
  }

  @ParameterizedTest
  @CsvSource({
    "backup.resources.requests.memory=1Gi, 416Mi, 2Gi",
    "backup.resources.requests.memory=3Gi, 3Gi, 2Gi",
    "backup.resources.requests.memory=1Gi backup.workVolume.size=1Gi, 416Mi, ''",
    "backup.resources.requests.memory=1Gi backup.resources.limits.ephemeral-storage=1Gi, 416Mi, ''",
    "replicas=3, '', ''"
  })
  void theMembersRequestLessMemoryAndSomeDisk(String values, String memory, String disk) {
    JsonNode backup = Documents.pod(rendered(ENABLED + values).objects()).at("/containers/2");

    assertThat(names(backup.path("env")))
        .containsSequence("SETKEEPER_BACKUP_RESTORE_TEST", VARIABLE);
    assertThat(backup.at("/resources/requests/memory").asString("")).isEqualTo(memory);
    assertThat(backup.at("/resources/requests/ephemeral-storage").asString("")).isEqualTo(disk);
  }

  @ParameterizedTest
  @CsvSource({
    "storage.size=21Gi, 32Gi",
    "storage.size=20Gi, none",
    "backup.workVolume.size=none, none",
    "backup.restoreTestJob.volumeSize=none, none",
    "backup.workVolume.size=none backup.restoreTestJob.volumeSize=7Gi, 7Gi"
  })
  void theVolumeFitsTheData(String values, String size) {
    Release release = rendered(ENABLED + values);
    boolean isOnNode = size.equals("none");

    assertThat(annotation(release.statefulSet())).isEqualTo(size);
    assertThat(release.objects().containsKey(PVC) ? size(release) : "none").isEqualTo(size);
    assertThat(template(release).at("/spec/volumes/1").has("emptyDir")).isEqualTo(isOnNode);
    assertThat(template(release).toString().contains("DISK_LIMIT")).isEqualTo(isOnNode);
  }

  @Test
  void staticStorageGetsNoPvc() {
    Release release =
        rendered("replicas=3")
            .with("PersistentVolumeClaim", "mongo-persistent-storage-mongo-0", "{volumeName: a}")
            .upgrade(split(BACKUPS));

    assertThat(release.objects()).containsKey(CRON_JOB).doesNotContainKeys(PVC, JOB);
  }

  @Test
  void aLivePvcKeepsItsClassAndGrowsOnlyOnRequest() {
    String size = "backup.restoreTestJob.volumeSize=";
    Release release = added(size + "50Gi backup.restoreTestJob.className=slow");
    Release kept = release.upgrade(split(BACKUPS));

    assertThat(size(kept)).isEqualTo("50Gi");
    assertThat(annotation(kept.statefulSet())).isEqualTo("50Gi");
    assertThat(kept.object(PVC).at("/spec/storageClassName").asString()).isEqualTo("slow");
    assertThat(size(release.upgrade(split(BACKUPS + size + "9Gi")))).isEqualTo("50Gi");
    assertThat(size(release.upgrade(split(BACKUPS + size + "1Ti")))).isEqualTo("1Ti");
  }

  @Test
  void aClassThatKubernetesFilledInStaysOutOfTheManifest() {
    Release release = added("replicas=3");
    release.object(PVC).withObject("spec").put("storageClassName", "standard");

    assertThat(release.upgrade(split(BACKUPS)).object(PVC).path("spec").has("storageClassName"))
        .isFalse();
  }

  @Test
  void aJobRunsAtOnceUntilThePvcIsBound() {
    Release release = added("replicas=3");
    assertThat(release.object(JOB).path("spec"))
        .isEqualTo(release.object(CRON_JOB).at("/spec/jobTemplate/spec"));

    release.objects().remove(JOB);
    release.object(PVC).withObject("status").put("phase", "Bound");
    assertThat(release.upgrade(split(BACKUPS)).objects()).doesNotContainKey(JOB);
    assertThat(rendered(ENABLED).objects().keySet()).noneMatch(it -> it.startsWith("Job "));
  }

  @Test
  void thePodReachesOnlyTheFirstRepositoryAndIsNoMember() {
    JsonNode template =
        template(
            rendered(
                ENABLED
                    + """
                    auth.secret=users tls.secret=certificates priorityClassName=high
                    backup.passwordSecret=password backup.caSecret=ca backup.keep=30d
                    backup.second.secret=second backup.second.caSecret=other-ca
                    mongod.env.GLIBC_TUNABLES=a podLabels.aadpodidbinding=me podLabels.team=shop
                    """));
    JsonNode container = template.at("/spec/containers/0");

    assertThat(template.at("/metadata/labels").propertyNames())
        .containsExactlyInAnyOrder(
            "setkeeper.io/restore-test-of", "sidecar.istio.io/inject", "aadpodidbinding");
    assertThat(names(container.path("env")))
        .containsExactly(
            "SETKEEPER_NAMESPACE", "SETKEEPER_BACKUP_OF", "GLIBC_TUNABLES", "RESTIC_CACERT");
    assertThat(container.path("envFrom").findValuesAsString("name"))
        .containsExactly("backups", "password");
    assertThat(names(template.at("/spec/volumes")))
        .containsExactly("backup-program", "backup-work", "backup-ca")
        .isEqualTo(names(container.path("volumeMounts")));
    assertThat(template.toString())
        .contains("\"automountServiceAccountToken\":false")
        .doesNotContain("priorityClassName", "podAntiAffinity");
  }

  @Test
  void theValuesOfAnOlderChartGetTheDefaultResources() {
    assertThat(template(rendered(ENABLED + "backup.restoreTestJob.resources=null")))
        .isEqualTo(template(rendered(ENABLED)));
  }

  @Test
  void aShardedClusterHasOneCronJobForItsLargestVolume() {
    Release release =
        rendered(ENABLED + "sharding.shards=2 sharding.configServers.storage.size=200Gi");

    assertThat(release.objects().keySet())
        .filteredOn(it -> it.endsWith("-restore-test"))
        .containsExactly(CRON_JOB, PVC);
    assertThat(template(release).toString()).contains("mongo-config-setkeeper", ")/mongo-config");
    assertThat(List.of("config", "shard-0", "shard-1", "router"))
        .map(it -> annotation(release.object("StatefulSet mongo-" + it)))
        .containsExactly("300Gi", "300Gi", "300Gi", "");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aNewShardFollowsTheConfigServers(boolean hasJob) {
    Release release =
        rendered(BACKUPS + "sharding.shards=1 backup.restoreTestJob.enabled=" + hasJob)
            .upgrade(split(BACKUPS + "sharding.shards=2"));

    assertThat(release.object("StatefulSet mongo-shard-1").toString().contains(VARIABLE))
        .isEqualTo(hasJob);
  }

  @ParameterizedTest
  @CsvSource({"39, 39", "40, 29"})
  void aLongNameIsShortened(int length, int kept) {
    assertThat(rendered(ENABLED + "fullnameOverride=" + "a".repeat(length)).objects().keySet())
        .filteredOn(it -> it.startsWith("CronJob "))
        .singleElement()
        .asString()
        .matches("CronJob a{" + kept + "}[0-9]*-restore-test")
        .hasSizeLessThanOrEqualTo("CronJob ".length() + 52);
  }
}
