package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.backup.KeptStatefulSet;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.RestartProbe;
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

  @Test
  void theProbeCallsTheSidecarsPort() {
    assertThat(RestartProbe.portIn(mongod(Runs.of(SET)))).contains(9000);
  }

  @Test
  void aSidecarWithoutHttpGetsNoProbe() {
    assertThat(mongod(Runs.of(SET.replace("9000", "0"))).tree().has("livenessProbe")).isFalse();
  }

  @Test
  void aSetThatHasTurnedRestartsOffGetsNoProbe() {
    String off =
        SET.replace(
            "{name: db}", "{name: db, annotations: {failover.setkeeper.io/stall-timeout: 'off'}}");

    assertThat(mongod(Runs.of(off)).tree().has("livenessProbe")).isFalse();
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
  }
}
