package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.metrics.SidecarMetrics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeReporterTest {
  private static final Instant THEN = Instant.parse("2026-12-01T12:00:00Z");
  private static final String METRIC = "setkeeper_node_dead_timestamp_seconds{";

  private Instant now = THEN;
  private final List<EventRecorder.Note> events = new ArrayList<>();
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final SidecarMetrics meters = new SidecarMetrics(registry, () -> now, () -> 0);
  private final NodeReporter reporter =
      new NodeReporter("shop", events::add, meters::nodesFailed, () -> now);

  private static Placement unreported(String node) {
    return new Placement(Optional.of(node), Optional.of(THEN), Optional.empty(), Optional.empty());
  }

  private void pass(Placement third, MemberState state) {
    List<Pod> pods = List.of(Sets.pod(0), Sets.pod(1), Sets.pod(2).withPlacement(third));
    reporter.taken(Sets.rests(Sets.snapshot(pods, Sets.inSet(0, PRIMARY, SECONDARY, state))), now);
  }

  @Test
  void theEventNamesTheNodeTheTimeAndBothRemedies() {
    pass(unreported("c"), DOWN);

    assertThat(events).extracting(EventRecorder.Note::rule).containsExactly("node-dead");
    assertThat(events.getFirst().text())
        .contains(
            "pod/mongo-2: its node c has not been ready since 2026-12-01T12:00:00Z",
            "setkeeper replace pod/mongo-2 -n shop",
            "really off",
            "kubectl taint node c node.kubernetes.io/out-of-service=off:NoExecute")
        .endsWith("kubectl taint node c node.kubernetes.io/out-of-service-");
  }

  @Test
  void aNodeWithALongNameFitsIntoAnEvent() {
    pass(unreported("n".repeat(63)), DOWN);

    assertThat(events.getFirst().text()).hasSizeLessThanOrEqualTo(1024);
  }

  @Test
  void theEventIsRepeatedOnlyBeforeKubernetesForgetsIt() {
    pass(unreported("c"), DOWN);
    pass(unreported("c"), DOWN);
    assertThat(events).hasSize(1);

    now = THEN.plusSeconds(1800);
    pass(unreported("c"), DOWN);
    assertThat(events).hasSize(2);
  }

  @Test
  void theMetricLastsUntilThePodHasANodeThatWorks() {
    pass(unreported("c"), DOWN);
    assertThat(registry.scrape()).contains(METRIC + "member=\"mongo-2\",member_node=\"c\"} 1.79");

    pass(Placement.on("d"), DOWN);
    assertThat(registry.scrape()).doesNotContain(METRIC);
  }

  @Test
  void anotherMongodOnTheNodeShowsThatItRuns() {
    List<Pod> pods =
        List.of(
            Sets.pod(0),
            Sets.pod(1).withPlacement(unreported("c")),
            Sets.pod(2).withPlacement(unreported("c")));
    reporter.taken(Sets.rests(Sets.snapshot(pods, Sets.inSet(0, PRIMARY, SECONDARY, DOWN))), now);

    assertThat(events).extracting(EventRecorder.Note::rule).containsOnly("node-cut-off");
  }

  @Test
  void aNodeWhoseMongodAnswersIsNotCalledDead() {
    pass(unreported("c"), SECONDARY);

    assertThat(events).extracting(EventRecorder.Note::rule).containsExactly("node-cut-off");
    assertThat(events.getFirst().text()).contains("still answers").doesNotContain("kubectl taint");
    assertThat(registry.scrape()).doesNotContain(METRIC);
  }
}
