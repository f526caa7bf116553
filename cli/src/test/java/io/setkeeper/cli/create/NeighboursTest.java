package io.setkeeper.cli.create;

import static io.setkeeper.cli.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** What {@code check} says about a new set beside Reloader, under gVisor, and with a digest. */
class NeighboursTest {
  private static final String AUTO = "reloader.stakater.com/auto";
  private static final String STATE = "configmaps.exclude.reloader.stakater.com/reload";
  private static final String SECRETS = "secrets.exclude.reloader.stakater.com/reload";

  @TempDir private Path directory = Path.of("");

  private Run create(String options) {
    String words =
        "create shop -n prod --backup=s3:example.org/bucket -o " + directory + " " + options;
    return run(words.split(" +", 0)).succeeded();
  }

  private String checkAfter(Consumer<ObjectNode> change) throws IOException {
    Path file = directory.resolve("statefulset.yaml");
    if (!Files.exists(file)) {
      create("--sidecar-image=example.org/a/keeper:1");
    }
    ObjectNode set =
        new Bundle(List.of(ParsedFile.of("set.yaml", Files.readString(file))), "prod")
            .sets()
            .findFirst()
            .orElseThrow()
            .item()
            .tree()
            .deepCopy()
            .asObject();
    change.accept(set);
    Files.writeString(file, Yaml.block(set));
    return run("check", directory.toString()).out();
  }

  private String annotate(String place, String key, String value) throws IOException {
    return checkAfter(it -> it.withObject(place + "/metadata/annotations").put(key, value));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/spec/template"})
  void reloadersAutomaticModeIsNamedUntilThePrintedExclusionsAreAdded(String place)
      throws IOException {
    assertThat(annotate(place, AUTO, "true"))
        .contains("forever", STATE + ": shop-setkeeper", SECRETS + ": shop-auth,shop-tls");

    assertThat(annotate("", STATE, "other, shop-setkeeper")).doesNotContain("forever");
    assertThat(annotate("", SECRETS, "shop-tls")).contains(SECRETS + ": shop-tls,shop-auth");
    assertThat(annotate("", SECRETS, "shop-tls,shop-auth")).doesNotContain("Reloader");
  }

  @Test
  void reloaderIsNamedOnlyForTheObjectsThatItWatches() throws IOException {
    String named = "configmap.reloader.stakater.com/reload";

    assertThat(annotate("", named, "mongod-conf,(")).doesNotContain("Reloader");
    assertThat(annotate("", named, "shop-.*")).contains(STATE).doesNotContain(SECRETS);
  }

  @Test
  void theStatefulSetsAnnotationOverridesThatOfItsPods() throws IOException {
    annotate("/spec/template", AUTO, "true");

    assertThat(annotate("", AUTO, "false")).doesNotContain("Reloader");
  }

  @Test
  void gvisorIsNamedUntilTheMountOfTheRestartProbeIsWritable() throws IOException {
    assertThat(
            checkAfter(
                it -> it.withObject("/spec/template/spec").put("runtimeClassName", "gvisor")))
        .contains("gVisor", "remove readOnly");

    assertThat(
            checkAfter(it ->
                it.findParents("mountPath").stream()
                    .filter(mount -> mount.path("name").asString().equals("setkeeper-restart"))
                    .forEach(mount -> mount.asObject().remove("readOnly"))))
        .doesNotContain("restart-probe");
  }

  @Test
  void aBackupImageThatLosesTheDigestOfTheSidecarsIsNamed() {
    assertThat(create("--sidecar-image=example.org/a/keeper:1@sha256:ab").all())
        .contains("pinned by its digest, but example.org/a/backup:1");
  }
}
