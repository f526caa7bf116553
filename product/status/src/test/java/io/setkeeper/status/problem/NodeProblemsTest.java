package io.setkeeper.status.problem;

import static io.setkeeper.status.problem.Objects.COMMANDS;
import static io.setkeeper.status.problem.Objects.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What is said about a pod whose node has failed. */
class NodeProblemsTest {
  private static final String TAINT = "kubectl taint node b node.kubernetes.io/out-of-service";
  private static final String REPLACE = "setkeeper replace pod/tea-0 --state /srv/box";
  private static final String AT = "lastTransitionTime: '2026-12-01T12:00:00Z'";
  private static final JsonNode UNREPORTED =
      pod(
          "b",
          "{type: Ready, status: 'False', " + AT + "}, {type: ContainersReady, status: 'True'}");
  private static final JsonNode PENDING =
      pod(
          "",
          "{type: PodScheduled, status: 'False', message: volume node affinity conflict, "
              + AT
              + "}");

  private final Map<String, JsonNode> readable = new HashMap<>();
  private final Set<String> heard = new HashSet<>();

  private static JsonNode pod(String node, String conditions) {
    return read(
        """
        metadata: {name: tea-0}
        spec: {%s volumes: [{persistentVolumeClaim: {claimName: data}}]}
        status: {conditions: [%s]}
        """
            .formatted(node.isEmpty() ? "" : "nodeName: " + node + ",", conditions));
  }

  private void volumeNeeds(String key, String value) {
    readable.put(
        "volume",
        read(
            """
            spec: {nodeAffinity: {required: {nodeSelectorTerms: [
              {matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}}
            """
                .formatted(key, value)));
  }

  private void nodeIsReady(String status) {
    readable.put(
        "b",
        read(
            "status: {conditions: [{type: Ready, status: '%s', lastTransitionTime: '2026-12-01T11:59:00Z'}]}"
                .formatted(status)));
  }

  private String text(JsonNode pod) {
    JsonNode pvc = read("{metadata: {name: data}, spec: {volumeName: volume}}");
    SetObjects set =
        new SetObjects(
            Objects.statefulSet(1, "tea"), List.of(pod), List.of(pvc), List.of(), List.of());
    return new NodeProblems(
            set,
            (_, name) -> Optional.ofNullable(readable.get(name)),
            heard,
            COMMANDS,
            Instant.parse("2026-12-01T12:01:00Z"))
        .of(pod)
        .map(problem -> String.join("\n", Problems.grouped(List.of(problem)).getFirst().lines()))
        .orElse("");
  }

  @Test
  void withoutTheRightToReadNodesAndVolumesBothRemediesAreGiven() {
    assertThat(text(UNREPORTED))
        .startsWith("pod/tea-0: its node b has not been ready since 2026-12-01T12:00:00Z")
        .contains(REPLACE, TAINT + "=off:NoExecute --kubeconfig /srv/box/kubeconfig");
  }

  @Test
  void aVolumeThatAnyNodeMountsGetsTheTaintItsWarningAndItsRemoval() {
    readable.put("volume", read("spec: {csi: {driver: glusterfs}}"));

    assertThat(text(UNREPORTED))
        .contains("really off", TAINT + "=off:NoExecute", "\n  When the node is back", TAINT + "- ")
        .doesNotContain(REPLACE);
  }

  @Test
  void aDiskOfAZoneFollowsItsPod() {
    volumeNeeds("topology.ebs.csi.aws.com/zone", "x");

    assertThat(text(UNREPORTED)).contains(TAINT).doesNotContain(REPLACE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubernetes.io/hostname", "topology.topolvm.io/node"})
  void aLocalVolumeIsReplaced(String key) {
    volumeNeeds(key, "b");

    assertThat(text(UNREPORTED)).contains(REPLACE).doesNotContain(TAINT);
  }

  @Test
  void anAffinityThatIsNotUnderstoodGetsBothRemedies() {
    volumeNeeds("example.org/shelf", "7");

    assertThat(text(UNREPORTED)).contains(REPLACE, TAINT);
  }

  @Test
  void theNodeShowsAFailureThatAnUnreadyPodDoesNot() {
    JsonNode unready = pod("b", "{type: Ready, status: 'False'}");
    assertThat(text(unready)).isEmpty();

    nodeIsReady("Unknown");
    assertThat(text(unready)).contains("its node b has not been ready since 2026-12-01T11:59:00Z");
  }

  @Test
  void aNodeThatIsReadyIsNotBlamed() {
    volumeNeeds("kubernetes.io/hostname", "b");
    nodeIsReady("True");

    assertThat(text(UNREPORTED)).isEmpty();
    assertThat(text(PENDING)).isEmpty();
  }

  @Test
  void aPendingPodNamesTheNodeThatWentWithItsVolume() {
    volumeNeeds("kubernetes.io/hostname", "b");

    assertThat(text(PENDING)).contains("is on the node b, which", REPLACE).doesNotContain(TAINT);
  }

  @Test
  void aMachineWhoseMongodAnswersGetsNoCommand() {
    heard.add("tea-0");

    assertThat(text(UNREPORTED))
        .contains("The machine is still running")
        .doesNotContain(TAINT, REPLACE);
  }
}
