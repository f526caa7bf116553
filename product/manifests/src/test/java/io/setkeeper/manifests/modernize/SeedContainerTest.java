package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.StatefulSetPatch;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.pod.KeyDelivery;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.pod.SeedContainer;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.testkit.kubernetes.StrategicMerge;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class SeedContainerTest {
  private ObjectNode set = Json.object();

  @BeforeEach
  void addBackupsToTheRecipe() throws IOException {
    set = statefulSet(Modernizer.modernize(Runs.recipe(), Runs.backup()));
  }

  private static ObjectNode statefulSet(Result result) {
    return result.files().stream()
        .flatMap(it -> ParsedFile.of(it.name(), it.text()).trees().stream())
        .filter(it -> Json.text(it, "kind").equals("StatefulSet"))
        .findFirst()
        .orElseThrow()
        .deepCopy()
        .asObject();
  }

  private ObjectNode modernized() {
    return statefulSet(
        Modernizer.modernize(List.of(new Source("set.yaml", Yaml.block(set) + "\n")), Runs.PLAIN));
  }

  private static JsonNode seed(JsonNode statefulSet) {
    return PodTemplate.of(statefulSet).seed().orElseThrow().tree();
  }

  private ObjectNode backup() {
    return BackupContainer.in(set).orElseThrow();
  }

  @Test
  void aSetThatHasBackupsGetsItAfterItsOwnInitContainers() {
    PodEditor.of(set)
        .initContainers()
        .remove("seed"::equals)
        .add(PodEditor.named("chown").put("image", "busybox"));

    assertThat(PodEditor.of(modernized()).initContainers().names())
        .containsExactly("backup-program", "chown", "seed");
  }

  @Test
  void anExistingOneKeepsItsArgumentsSoThatNoPodRestarts() {
    assertThat(seed(set).has("args")).isFalse();
    seed(set).asObject().putArray("args").add("install").add("/opt/setkeeper");

    assertThat(modernized()).isEqualTo(set);
  }

  @Test
  void aUsersContainerOfThatNameStays() {
    PodEditor.of(set).initContainers().put(PodEditor.named("seed").put("image", "fixtures"));

    assertThat(PodEditor.of(modernized()).initContainers().items())
        .isEqualTo(PodEditor.of(set).initContainers().items());
  }

  @Test
  void aScriptAroundTheProgramIsNotCopied() {
    PodEditor.of(set).initContainers().remove("seed"::equals);
    backup().putArray("command").add("/start-backups");

    assertThat(PodTemplate.of(modernized()).seed()).isEmpty();
  }

  @Test
  void mongodStartsWithoutTheSecretsOfTheBackups() {
    PodEditor.env(backup()).add(PodEditor.secretVariable("AWS_ACCESS_KEY_ID", "storage", "id"));

    PodReferences references = new PodReferences(seed(modernized()));

    assertThat(references.contains("Secret", "storage")).isTrue();
    assertThat(references.required()).isEmpty();
  }

  @Test
  void itRunsAsTheUserOfMongod() {
    Json.with(PodEditor.of(set).spec(), "securityContext").put("runAsUser", 1001);
    Json.with(backup(), "securityContext").put("runAsUser", 0);

    assertThat(seed(modernized()).at("/securityContext/runAsUser").asInt()).isEqualTo(1001);
  }

  @Test
  void aRestoreRunsAsTheUserOfMongodToo() {
    Json.with(PodEditor.of(set).spec(), "securityContext").put("runAsUser", 1001);
    Json.with(backup(), "securityContext").put("runAsUser", 0);

    JsonNode restore =
        BackupContainer.restoring(
            "restore", set, PodTemplate.of(set).member().orElseThrow(), Map.of());

    assertThat(restore.at("/securityContext/runAsUser").asInt()).isEqualTo(1001);
  }

  @Test
  void aNewRepositoryReachesItInTheClusterAndInTheFiles() {
    ObjectNode patch = new BackupSecrets(List.of("moved"), List.of("second")).patch(set);
    ObjectNode live = set.deepCopy();
    Json.with(live, "spec")
        .set("template", StrategicMerge.patched(PodEditor.ofCopy(set).template(), patch));

    assertThat(seed(live).path("envFrom").findValuesAsString("name"))
        .containsExactly("moved", "second");
    assertThat(new PodReferences(seed(live)).required()).isEmpty();
    assertThat(StatefulSetPatch.of(Aspect.REPOSITORIES, set, live).result()).isEqualTo(live);
  }

  @Test
  void authenticationReachesOneThatIsOnlyInTheFiles() {
    ObjectNode live = set.deepCopy();
    PodEditor.of(live).initContainers().remove("seed"::equals);
    new PodAuthentication("users", KeyDelivery.COPY).applyTo(PodEditor.of(live), AuthMode.REQUIRED);

    JsonNode written = StatefulSetPatch.of(Aspect.AUTHENTICATION, set, live).result();

    SeedContainer.addTo(live);
    assertThat(seed(written)).isEqualTo(seed(live));
  }

  @Test
  void theCheckNamesAForgottenImage() {
    seed(set).asObject().put("image", "mongo:5.0");
    Bundle files =
        new Bundle(List.of(ParsedFile.of("set.yaml", Yaml.block(set) + "\n")), "default");

    assertThat(Checks.run(Scope.ofFiles(files, Optional.empty())))
        .map(Diagnostic::cause)
        .anyMatch(it -> it.contains("container seed has another image"));
  }
}
