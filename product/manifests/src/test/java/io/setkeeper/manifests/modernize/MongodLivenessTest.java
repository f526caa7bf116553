package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.backup.KeptStatefulSet;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.pod.RestartVolume;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The liveness probe through which the sidecar has mongod restarted. */
class MongodLivenessTest {
  private static final String GRACE = "/livenessProbe/terminationGracePeriodSeconds";
  private static final String SET =
      Runs.withSidecar(
          """
          - name: setkeeper
            image: setkeeper/keeper:1.0
            env:
            - {name: MONGO_SIDECAR_POD_LABELS, value: app=db}
            - {name: SETKEEPER_HTTP_PORT, value: "9000"}
          """);

  private static Container mongod(Result result) {
    return PodTemplate.of(Runs.statefulSet(result)).containers().getFirst();
  }

  private static String withProbe(String probe) {
    return SET.replaceFirst("( +)args:", "$1livenessProbe: " + probe + "\n$0");
  }

  private static PodTemplate pod(Result result) {
    return PodTemplate.of(Runs.statefulSet(result));
  }

  /** The findings for a text as it is. */
  private static List<Diagnostic> findings(String text) {
    Bundle files = new Bundle(List.of(ParsedFile.of("db.yaml", text)), "default");
    return Checks.run(Scope.ofFiles(files, Optional.empty()));
  }

  @Test
  void theProbeUsesNoNetwork() {
    Container mongod = mongod(Runs.of(SET));

    assertThat(RestartProbe.isIn(mongod)).isTrue();
    assertThat(mongod.tree().path("livenessProbe").toString()).doesNotContain("/dev/tcp");
  }

  @Test
  void onlyTheSidecarCanChangeTheVolumeWithThePipe() {
    PodTemplate pod = pod(Runs.of(SET, Runs.backup()));

    assertThat(pod.volume(RestartVolume.NAME).orElseThrow().at("/emptyDir/medium").asString())
        .isEqualTo("Memory");
    assertThat(pod.backup()).isPresent();
    assertThat(
            pod.allContainers().stream()
                .flatMap(container ->
                    container.mounts().stream()
                        .filter(it -> it.path("name").asString().equals(RestartVolume.NAME))
                        .map(it -> container.isSidecar() + " " + it.has("readOnly"))))
        .as("is the sidecar, is read-only")
        .containsExactlyInAnyOrder("false true", "true false");
  }

  @Test
  void aProbeWithoutItsVolumeIsAWarningAndGetsIt() {
    String without = SET.replaceFirst("( +)args:", RestartProbe.YAML.indent(8) + "$0");

    assertThat(findings(without)).anyMatch(it -> it.is(CheckCode.RESTART_PROBE));
    assertThat(Runs.of(without).findings()).noneMatch(it -> it.is(CheckCode.RESTART_PROBE));
  }

  @Test
  void aSetThatHasTurnedRestartsOffGetsNoProbe() {
    String off =
        SET.replace(
            "{name: db}", "{name: db, annotations: {failover.setkeeper.io/stall-timeout: 'off'}}");

    assertThat(mongod(Runs.of(off)).tree().has("livenessProbe")).isFalse();
    assertThat(pod(Runs.of(off)).volume(RestartVolume.NAME)).isEmpty();
  }

  @Test
  void aProbeOfTheUsersIsKeptWithANote() {
    Result result = Runs.of(withProbe("{tcpSocket: {port: 27017}}"), Runs.target("1.30"));

    assertThat(mongod(result).tree().path("livenessProbe").propertyNames())
        .containsExactly("tcpSocket");
    assertThat(Runs.notes(result)).contains("mongod has its own livenessProbe");
  }

  @Test
  void itReplacesAProbeThatCallsAMissingShell() {
    Result result = Runs.of(withProbe("{exec: {command: [mongo, --eval, '1']}}"));

    assertThat(RestartProbe.isIn(mongod(result))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1.20, 0", "1.24, 0", "1.25, 1"})
  void itHasAGracePeriodWhereKubernetesKeepsIt(String version, int seconds) {
    assertThat(mongod(Runs.of(SET, Runs.target(version))).tree().at(GRACE).asInt(0))
        .isEqualTo(seconds);
  }

  @ParameterizedTest
  @CsvSource({"1.30, 1.20, 0", "1.20, 1.30, 1"})
  void itsGracePeriodFollowsAnotherVersionOfKubernetes(String first, String second, int seconds) {
    String text = Runs.of(SET, Runs.target(first)).files().getFirst().text();

    assertThat(mongod(Runs.of(text, Runs.target(second))).tree().at(GRACE).asInt(0))
        .isEqualTo(seconds);
  }

  @Test
  void aBackupKeepsTheProbe() {
    JsonNode kept = KeptStatefulSet.of(Runs.statefulSet(Runs.of(SET))).orElseThrow();

    assertThat(RestartProbe.isIn(PodTemplate.of(kept).containers().getFirst())).isTrue();
    assertThat(RestartVolume.isMissing(PodTemplate.of(kept))).isFalse();
  }
}
