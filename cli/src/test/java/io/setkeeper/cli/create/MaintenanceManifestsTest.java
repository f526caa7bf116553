package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.InProcess;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * The maintenance CronJob in the files of {@code create}, {@code modernize} and {@code add shard}.
 */
class MaintenanceManifestsTest {
  @TempDir private Path directory = Path.of("");

  /** Runs a command, with the directory as its last word. An underscore stands for a space. */
  private Run run(String given) {
    String command =
        given.contains("--sidecar-image")
            ? given
            : given.replaceFirst("^(create|modernize)", "$1 --sidecar-image=setkeeper/keeper:1");
    List<String> words =
        Stream.concat(
                Stream.of(command.split(" ", -1)).map(it -> it.replace('_', ' ')),
                Stream.of(directory.toString()))
            .toList();
    return InProcess.run(words);
  }

  private List<JsonNode> all(String kind) {
    return SourceReader.objects(SourceReader.read(List.of(directory.toString())), "default")
        .items(kind)
        .map(Item::tree)
        .toList();
  }

  private JsonNode object(String kind, String name) {
    return all(kind).stream().filter(it -> Json.name(it).equals(name)).findFirst().orElseThrow();
  }

  private boolean allows(String role, String verb, String resource, String name) {
    return Fields.objects(object("Role", role), "rules").stream()
        .filter(it ->
            Fields.texts(it, "verbs").contains(verb)
                && Fields.texts(it, "resources").contains(resource))
        .map(it -> Fields.texts(it, "resourceNames"))
        .anyMatch(names -> names.isEmpty() || names.contains(name));
  }

  private void edit(String file, String pattern, String replacement) throws IOException {
    Path path = directory.resolve(file);
    Files.writeString(path, Files.readString(path).replaceFirst(pattern, replacement));
  }

  @Test
  void modernizeAddsChangesAndRemovesTheCronJobWithoutRestartingPods() {
    run("create shop --cert-manager --no-maintenance --image-pull-secret=registry -o").succeeded();
    JsonNode before = object("StatefulSet", "shop");
    run("modernize --in-place").succeeded();
    assertThat(all("CronJob")).isEmpty();

    run("modernize --in-place --maintenance").succeeded();
    assertThat(object("CronJob", "shop-maintain").toString()).contains("*/10 * * * *", "registry");
    run("modernize --in-place --maintenance-schedule=5_*/2_*_*_MON-FRI").succeeded();
    assertThat(Json.text(object("CronJob", "shop-maintain"), "spec", "schedule"))
        .isEqualTo("5 */2 * * MON-FRI")
        .isEqualTo(Meta.annotation(object("StatefulSet", "shop"), MaintenanceAnnotations.SCHEDULE));
    assertThat(object("StatefulSet", "shop").path("spec")).isEqualTo(before.path("spec"));

    run("modernize --in-place --no-maintenance").succeeded();
    assertThat(object("StatefulSet", "shop")).isEqualTo(before);
    assertThat(directory.resolve("statefulset.yaml")).content().doesNotContain("shop-maintain");
  }

  @Test
  void aShardsFileAloneLosesItsPermissions() {
    run("create shop --cert-manager --shards=1 -o").succeeded();
    Path shard = directory.resolve("shop-shard-0.yaml");
    assertThat(shard).content().contains("shop-shard-0-maintain");

    InProcess.run(
            "modernize",
            "--sidecar-image=setkeeper/keeper:1",
            "--in-place",
            "--no-maintenance",
            shard.toString())
        .succeeded();

    assertThat(shard).content().doesNotContain("shop-shard-0-maintain");
  }

  @Test
  void aRuleForAnotherApiGroupIsCorrected() throws IOException {
    run("create shop --cert-manager -o").succeeded();
    JsonNode role = object("Role", "shop-maintain");
    edit("maintenance.yaml", "apiGroups: \\[apps]", "apiGroups: [v1]");

    run("modernize --in-place").succeeded();

    assertThat(object("Role", "shop-maintain")).isEqualTo(role);
  }

  @Test
  void volumesCanBeDeletedOnlyWhileRebuildsAreEnabled() throws IOException {
    run("create shop --cert-manager -o").succeeded();
    edit(
        "statefulset.yaml",
        "    maintain.setkeeper.io/schedule",
        "    maintain.setkeeper.io/rebuild: 'true'\n$0");
    assertThat(run("check").succeeded().out()).contains("lacks the permission to delete");

    run("modernize --in-place").succeeded();
    assertThat(allows("shop-maintain", "delete", "persistentvolumeclaims", "data-shop-49"))
        .isTrue();
    assertThat(allows("shop-maintain", "delete", "persistentvolumeclaims", "uploads")).isFalse();

    run("modernize --in-place --auto-rebuild=false").succeeded();
    assertThat(allows("shop-maintain", "delete", "persistentvolumeclaims", "data-shop-0"))
        .isFalse();
  }

  @Test
  void podsCanBeCreatedOnlyWhileSpreadingIsEnabled() throws IOException {
    run("create shop --cert-manager --auto-rebuild -o").succeeded();
    assertThat(allows("shop-maintain", "create", "pods", "")).isFalse();
    edit("statefulset.yaml", "setkeeper.io/rebuild", "setkeeper.io/spread");
    assertThat(run("check").succeeded().out()).contains("lacks the permission to create pods");

    run("modernize --in-place").succeeded();
    assertThat(MaintenanceAnnotations.policy(object("StatefulSet", "shop")))
        .matches(it -> it.spread() && !it.rebuild());
    assertThat(allows("shop-maintain", "create", "pods", "")).isTrue();
    assertThat(allows("shop-maintain", "delete", "pods", "shop-spread-8")).isTrue();
    assertThat(allows("shop-maintain", "delete", "persistentvolumeclaims", "data-shop-0")).isTrue();

    run("modernize --in-place --auto-spread=false").succeeded();
    assertThat(allows("shop-maintain", "create", "pods", "")).isFalse();
    assertThat(allows("shop-maintain", "delete", "persistentvolumeclaims", "data-shop-0"))
        .isFalse();
  }

  @Test
  void anAddedShardGrantsItsPermissionsToTheOneCronJobOfTheCluster() {
    run("create shop --cert-manager --shards=1 --max-storage=2Ti --auto-spread -o").succeeded();
    run("add shard -f").succeeded();

    assertThat(all("CronJob")).hasSize(1);
    assertThat(object("RoleBinding", "shop-shard-1-maintain").at("/subjects/0/name").asString())
        .isEqualTo("shop-maintain");
    assertThat(
            Meta.annotation(
                object("StatefulSet", "shop-shard-1"), MaintenanceAnnotations.MAX_STORAGE))
        .isEqualTo("2Ti");
    assertThat(allows("shop-config-maintain", "create", "pods/portforward", "shop-router-1"))
        .isTrue();
    assertThat(List.of("shop-config", "shop-shard-0", "shop-shard-1"))
        .allMatch(it -> allows(it + "-maintain", "delete", "pods", it + "-spread-0"));
    assertThat(allows("shop-shard-1-setkeeper", "patch", "pods", "shop-shard-1-49")).isTrue();
    assertThat(allows("shop-shard-1-setkeeper", "patch", "pods", "shop-shard-0-0")).isFalse();
  }

  @Test
  void theCronJobOfALongNameFitsAndFollowsTheSidecarsImage() {
    run("create %s --cert-manager -o".formatted("a".repeat(52))).succeeded();
    run("modernize --in-place --sidecar-image=example.org/keeper:2").succeeded();

    JsonNode cronJob = all("CronJob").getFirst();
    assertThat(Json.name(cronJob)).hasSizeLessThanOrEqualTo(52);
    assertThat(cronJob.findValuesAsString("image")).containsExactly("example.org/keeper:2");

    run("modernize --in-place --no-maintenance").succeeded();
    assertThat(directory.resolve("maintenance.yaml")).doesNotExist();
  }

  @Test
  void checkOnlyWarnsAboutBroadPrivilegesAndModernizeRemovesThem() throws IOException {
    run("create shop --cert-manager --backup=s3:s3.example.org/shop -o").succeeded();
    JsonNode created = object("StatefulSet", "shop");
    JsonNode role = object("Role", "shop-setkeeper");
    edit("access.yaml", "(?s)]\n# Writes the role label.*?verbs: \\[patch]", ", patch]");
    edit("statefulset.yaml", " +automountServiceAccountToken: false\n", "");
    edit("statefulset.yaml", " +- name: keeper-token\n +mountPath.*\n.*\n", "");
    edit("statefulset.yaml", "(?s) +- name: keeper-token\n.*?metadata.namespace\n", "");

    assertThat(run("check").succeeded().out())
        .contains("permission to patch pods", "ServiceAccount's token");
    run("modernize --in-place").succeeded();

    assertThat(object("StatefulSet", "shop")).isEqualTo(created);
    assertThat(object("Role", "shop-setkeeper")).isEqualTo(role);
    assertThat(PodTemplate.of(created).allContainers())
        .filteredOn(it -> it.mounts().stream().anyMatch(ServiceAccountToken::isMount))
        .extracting(it -> it.name())
        .containsExactly("setkeeper");
  }

  @Test
  void theRolesFollowAnotherFirstOrdinal() throws IOException {
    run("create shop --cert-manager -o").succeeded();
    edit("statefulset.yaml", "  serviceName:", "  ordinals: {start: 100}\n$0");
    run("modernize --in-place").succeeded();

    assertThat(allows("shop-setkeeper", "patch", "pods", "shop-149")).isTrue();
    assertThat(allows("shop-maintain", "delete", "pods", "shop-149")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "--max-storage=500, is not a size",
    "--max-storage=1Gi, is less than",
    "--maintenance-schedule=hourly, is not a cron schedule",
    "--maintenance-schedule=0_24_*_*_*, is not a cron schedule",
    "--maintenance-schedule=*/0_*_*_*_*, is not a cron schedule",
    "--certificate-lifetime=1m, is not a duration",
    "--maintenance --no-maintenance, can't be combined"
  })
  void anInvalidPolicyIsRefused(String options, String message) {
    assertThat(run("create shop --cert-manager %s -o".formatted(options)).err()).contains(message);
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"--replicas=3, statefulset.yaml", "--shards=1, shop-config.yaml"})
  void theCronJobFollowsThePlacementOfTheMembers(String option, String file) throws IOException {
    run("create shop --cert-manager %s -o".formatted(option)).succeeded();
    String before = Files.readString(directory.resolve(file));
    edit(
        file,
        "      affinity:\n",
        "      nodeSelector: {pool: db}\n      tolerations: [{key: reserved}]\n$0        nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1}]}\n");
    assertThat(run("check").out()).contains("its pods may not start");

    run("modernize --in-place").succeeded();
    assertThat(object("CronJob", "shop-maintain").toString())
        .contains("pool", "reserved", "nodeAffinity")
        .doesNotContain("podAntiAffinity");
    assertThat(run("check").out()).contains("No faults found");

    JsonNode placed = object("CronJob", "shop-maintain");
    Files.writeString(directory.resolve(file), before);
    run("modernize --in-place").succeeded();
    assertThat(object("CronJob", "shop-maintain")).as("nothing is removed").isEqualTo(placed);
  }

  @Test
  void anOlderCronJobGetsATimeToLiveAndMayKeepItsOwnPlacement() throws IOException {
    run("create shop --cert-manager -o").succeeded();
    edit("maintenance.yaml", " +ttlSecondsAfterFinished.*\n", "");
    edit("maintenance.yaml", " +terminationGracePeriodSeconds.*\n", "");
    edit("maintenance.yaml", "( +)restartPolicy", "$1nodeSelector: {pool: jobs}\n$0");
    edit(
        "maintenance.yaml",
        "kind: CronJob\nmetadata:\n",
        "$0  annotations: {maintain.setkeeper.io/own-placement: 'true'}\n");

    run("modernize --in-place").succeeded();

    assertThat(object("CronJob", "shop-maintain").toString())
        .contains("ttlSecondsAfterFinished", "\"terminationGracePeriodSeconds\":0", "pool");
  }
}
