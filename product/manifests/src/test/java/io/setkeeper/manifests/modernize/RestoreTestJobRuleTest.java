package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.desired.RestoreTestFields;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.Drift;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.manifests.text.Yaml;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class RestoreTestJobRuleTest {
  private static final String SET =
      Runs.withSidecar("- {name: setkeeper, image: 'setkeeper/keeper:1.0'}")
          .replace(
              "- {metadata: {name: data}}",
              "- {metadata: {name: data}, spec: {storageClassName: fast, resources: {requests: {storage: 100Gi}}}}");

  private static final ModernizeOptions IN_POD =
      Runs.backup().withBackupWorkVolume(Quantity.parse("150Gi"));

  private static Optional<JsonNode> find(Result result, String kind) {
    return Manifest.objects(result).stream()
        .filter(it -> Meta.kind(it).equals(kind) && RestoreTestCronJob.owns(it))
        .map(JsonNode.class::cast)
        .findFirst();
  }

  private static JsonNode pod(Result result) {
    return find(result, "CronJob").orElseThrow().at("/spec/jobTemplate/spec/template");
  }

  private static String size(Result result) {
    return find(result, "PersistentVolumeClaim")
        .map(it -> Json.text(it, "spec", "resources", "requests", "storage"))
        .orElse("none");
  }

  private static Result again(Result result, ModernizeOptions options) {
    return Modernizer.modernize(result.files(), options);
  }

  @Test
  void newBackupsGetOneVolumeInPlaceOfOneForEachMember() {
    Result result = Runs.of(SET, Runs.backup());

    assertThat(size(result)).isEqualTo("150Gi");
    assertThat(find(result, "PersistentVolumeClaim").orElseThrow().toString()).contains("fast");
    assertThat(Runs.statefulSet(result).findValues("ephemeral")).isEmpty();
    assertThat(again(result, Runs.PLAIN).changes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1Gi, 2560Mi", "8Gi, 8Gi"})
  void theDefaultMemoryLimitFollowsALargerOneOfTheMembers(String member, String test) {
    Result existing = Runs.of(SET, Runs.backup());
    String limit = "$0\n$1  resources: {limits: {memory: %s}}".formatted(member);
    List<Source> larger =
        existing.files().stream()
            .map(it -> new Source(it.name(), it.text().replaceFirst("( +)- name: mongo\\b", limit)))
            .toList();

    Result result = Modernizer.modernize(larger, Runs.PLAIN);

    assertThat(pod(result).at("/spec/containers/0/resources/limits/memory").asString())
        .isEqualTo(test);
    assertThat(again(result, Runs.PLAIN).changes()).isEmpty();

    List<Source> largest =
        result.files().stream()
            .map(it ->
                new Source(it.name(), it.text().replace("{memory: " + member, "{memory: 32Gi")))
            .toList();
    assertThat(pod(Modernizer.modernize(largest, Runs.PLAIN)).findValues("limits").toString())
        .contains("32Gi");
  }

  @Test
  void thePodHasOnlyTheRepositoryAndNoLabelOfTheMembers() {
    JsonNode pod = pod(Runs.of(SET, Runs.backup()));

    assertThat(Meta.labels(pod)).doesNotContainKey("app");
    assertThat(pod.at("/spec/automountServiceAccountToken").asBoolean(true)).isFalse();
    assertThat(pod.at("/spec/volumes").findValuesAsString("name"))
        .containsExactly("backup-program", "backup-work");
    assertThat(pod.at("/spec/containers/0/envFrom").findValuesAsString("name"))
        .containsExactly("db-backup", "db-backup-password");
  }

  @Test
  void membersThatHaveRoomForACopyOrUseSnapshotsKeepTheTest() {
    assertThat(find(Runs.of(SET, IN_POD), "CronJob")).isEmpty();
    assertThat(find(Runs.of(SET.replace("mongo:8.0", "mongo:6.0"), Runs.backup()), "CronJob"))
        .isEmpty();
    assertThat(find(Runs.of(SET, Runs.backup().withSnapshotClass(Optional.of("csi"))), "CronJob"))
        .isEmpty();
  }

  @Test
  void existingBackupsAreConvertedOnlyOnRequestAndThenEqualNewOnes() {
    Result existing = Runs.of(SET, IN_POD);
    assertThat(again(existing, Runs.PLAIN).changes()).isEmpty();

    Result converted = again(existing, Runs.PLAIN.withMovesRestoreTest(true));

    assertThat(Runs.statefulSet(converted).findValues("ephemeral")).isEmpty();
    assertThat(size(converted)).isEqualTo("150Gi");
    assertThat(pod(converted)).isEqualTo(pod(Runs.of(SET, Runs.backup())));
  }

  @Test
  void theVolumeCanBeEnlargedOrGivenUp() {
    Result result = Runs.of(SET, Runs.backup());

    assertThat(size(again(result, Runs.PLAIN.withRestoreTestVolume(Quantity.parse("300Gi")))))
        .isEqualTo("300Gi");
    Result onNode =
        again(result, Runs.PLAIN.withRestoreTestVolume(Optional.of(BackupDisk.NO_VOLUME)));
    assertThat(size(onNode)).isEqualTo("none");
    assertThat(pod(onNode).toString()).contains(BackupDisk.LIMIT).doesNotContain("claimName");
  }

  @Test
  void turningTheTestOffRemovesItsObjects() {
    Result off = again(Runs.of(SET, Runs.backup()), Runs.PLAIN.withDisablesRestoreTest(true));

    assertThat(Manifest.objects(off)).noneMatch(RestoreTestCronJob::owns);
    assertThat(RestoreTestCronJob.nameFor(Runs.statefulSet(off))).isEmpty();
  }

  @Test
  void theCronJobFollowsAnUpgradeOfTheLiveSet() {
    Result result = Runs.of(SET, Runs.backup());
    Source file = result.files().getFirst();
    Bundle files = new Bundle(List.of(ParsedFile.of(file.name(), file.text())), "default");
    ObjectNode live =
        Json.parse(Runs.statefulSet(result).toString().replace("mongo:8.0", "mongo:8.3"));
    Json.with(live, "metadata").put("namespace", "default");

    assertThat(Drift.of(Aspect.VERSION, files, live, (_, _) -> Optional.empty()))
        .filteredOn(it -> it.item().is("CronJob"))
        .singleElement()
        .satisfies(it -> assertThat(it.patch().result().toString()).contains("mongo:8.3"));
  }

  @Test
  void aCronJobThatAFormerSetHasLeftGetsAnotherRepositoryAndKeepsItsVolume() {
    JsonNode left = find(Runs.of(SET, Runs.backup()), "CronJob").orElseThrow();
    JsonNode wanted = Json.parse(left.toString().replace("db-backup-password", "other"));

    PodTemplate.ofSpec(RestoreTestCronJob.pod(wanted)).volumes().stream()
        .filter(it -> it.has("persistentVolumeClaim"))
        .forEach(it -> it.retain("name").putObject("emptyDir"));

    Patch patch = RestoreTestFields.ACCESS.compare(left, wanted);

    assertThat(RestoreTestFields.ACCESS.compare(left, left).changes()).isFalse();
    assertThat(patch.forApiServer().toString()).contains("\"name\":\"restore-test\"", "other");
    assertThat(patch.result().toString())
        .contains("claimName")
        .doesNotContain("db-backup-password");
  }

  @Test
  void aCronJobThatAFormerSetHasLeftKeepsWhatTheUserHasAdded() {
    JsonNode left = find(Runs.of(SET, Runs.backup()), "CronJob").orElseThrow();
    JsonNode wanted = Json.parse(left.toString().replace("db-backup-password", "other"));
    PodEditor pod = PodEditor.of(PodTemplate.ofSpec(RestoreTestCronJob.pod(left)));
    pod.volumes().add(PodEditor.emptyDir("own"));
    PodEditor.env(pod.containers().items().getFirst()).add(PodEditor.variable("HTTPS_PROXY", "a"));

    assertThat(RestoreTestFields.ACCESS.compare(left, wanted).result().toString())
        .contains("other", "\"own\"", "HTTPS_PROXY");
  }

  @Test
  void itsImageIsKnownWithoutTheScriptThatStartsMongod() {
    JsonNode statefulSet = Runs.statefulSet(Runs.of(SET, Runs.backup()));
    ObjectNode mongod = PodTemplate.of(statefulSet).containers().getFirst().tree().asObject();
    mongod.remove("args");
    mongod.putArray("command").add("sh").add("-c").add("/scripts/start.sh");

    assertThat(RestoreTestCronJob.container(RestoreTestCronJob.imageAndSecrets(statefulSet)))
        .map(Container::image)
        .contains("mongo:8.0");
  }

  @Test
  void onlyARequestAddsThePermissionsForSnapshots() {
    Result requested = Runs.of(SET, Runs.backup().withSnapshotClass(Optional.of("csi")));
    String statefulSet = Yaml.block(Runs.statefulSet(requested));

    assertThat(requested.files().getFirst().text()).contains("volumesnapshots");
    assertThat(Runs.text(statefulSet)).doesNotContain("volumesnapshots");
  }

  @Test
  void aVolumeForAMissingCronJobIsRefused() {
    Result existing = Runs.of(SET, IN_POD);

    assertThatThrownBy(
            () -> again(existing, Runs.PLAIN.withRestoreTestVolume(Quantity.parse("300Gi"))))
        .hasMessageContainingAll("has no CronJob", "--restore-test-job");
  }
}
