package io.setkeeper.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.checklist.Nodes;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.risk.Risks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** How the steps judge what they have seen, and how the report shows it. */
class VerdictsTest {
  private static final CopyPlace PLACE = new CopyPlace("copy", "shop", "statefulset/shop");
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static Risks risk(SinglePoint.Kind kind) {
    SinglePoint point = new SinglePoint(kind, "a", List.of("shop-0", "shop-1"), 3, false, 2);
    return new Risks(List.of(new Risks.Risk(point, Optional.empty())), List.of());
  }

  private static Optional<Nodes> nodes(String... zones) {
    return Optional.of(
        new Nodes(
            Stream.of(zones)
                .<JsonNode>map(it ->
                    Json.parse(
                        "{\"metadata\": {\"labels\": {\"%s\": \"%s\"}}}"
                            .formatted(WellKnownKeys.ZONE, it)))
                .toList()));
  }

  @Test
  void spreadingFailsOnlyWhereTheClusterCouldHaveDoneBetter() {
    assertThat(
            PlacementSteps.spreading(3, risk(SinglePoint.Kind.ZONE), nodes("a", "b", "c")).word())
        .isEqualTo("FAILED");
    assertThat(
            PlacementSteps.spreading(3, risk(SinglePoint.Kind.NODE), nodes("a", "a", "a")).word())
        .isEqualTo("FAILED");
    assertThat(
            PlacementSteps.spreading(3, risk(SinglePoint.Kind.ZONE), nodes("a", "a", "a")).word())
        .isEqualTo("not possible");
    assertThat(PlacementSteps.spreading(3, risk(SinglePoint.Kind.ZONE), Optional.empty()).word())
        .isEqualTo("not possible");
    assertThat(PlacementSteps.spreading(3, new Risks(List.of(), List.of("shop-0")), nodes()).word())
        .isEqualTo("not possible");
    assertThat(PlacementSteps.spreading(3, Risks.NONE, nodes()).word()).isEqualTo("passed");
  }

  @Test
  void aNetworkPolicyPassesOnlyIfItRejectsOnePodAndAdmitsTheOther() {
    assertThat(PlacementSteps.networkPolicy(true, false, List.of()).hasPassed()).isTrue();
    assertThat(PlacementSteps.networkPolicy(false, false, List.of()).hasPassed()).isFalse();
    assertThat(PlacementSteps.networkPolicy(true, true, List.of()).detail())
        .contains("does not enforce");
    assertThat(PlacementSteps.networkPolicy(true, true, List.of("networkpolicy/all")).remedy())
        .contains("networkpolicy/all");
  }

  @Test
  void aLostWriteAlwaysFailsAndALongPauseOnlyWithAFailover() {
    assertThat(new CopyWriter.Tally(9, 0, 1, Duration.ZERO).after("shop-0", false).detail())
        .contains("1 of 9 acknowledged writes are lost");
    assertThat(new CopyWriter.Tally(9, 0, 0, MINUTE).after("shop-0", true).hasFailed()).isTrue();
    assertThat(new CopyWriter.Tally(9, 2, 0, MINUTE).after("shop-0", false).detail())
        .isEqualTo("shop-0; writes paused for 60.0 s, 2 failed, none lost");
  }

  @Test
  void aRestoreFailsAboveItsTarget() {
    assertThat(Rehearsal.compare(MINUTE, Optional.of(MINUTE)).hasPassed()).isTrue();
    assertThat(Rehearsal.compare(MINUTE.plusSeconds(1), Optional.of(MINUTE)).hasFailed()).isTrue();
    assertThat(Rehearsal.compare(MINUTE, Optional.empty()).word()).isEqualTo("not possible");
  }

  @Test
  void aRemedyHasNoCommandForTheRemovedCopy() {
    CommandException error =
        new CommandException(
            "It is stuck", "Add a node\n  Read the log: setkeeper logs shop-0 -n copy");

    assertThat(new StepFailures(PLACE).of(error).remedy()).isEqualTo("Add a node");
  }

  @Test
  void aLongCauseIsCutOnTheScreenButNotInTheJson() {
    String cause = "word ".repeat(200).strip();
    StepReport failed = StepReport.failed(cause, "Fix it").after(RehearsalStep.CRASH, MINUTE);

    RehearsalReport report =
        new RehearsalReport(PLACE, List.of(failed), Optional.empty(), List.of());

    assertThat(report.hasPassed()).isFalse();
    assertThat(report.lines())
        .hasSize(8)
        .allMatch(it -> it.length() <= 100)
        .endsWith(
            "      Fix it",
            "The rehearsal FAILED in 1 min 0 s: 0 passed, 1 failed, 0 not possible");
    assertThat(report.json().at("/steps/0/detail").asString()).isEqualTo(cause);
  }
}
