package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.mongodb.vitals.MemberWaits;
import io.setkeeper.mongodb.vitals.SyncProgress;
import io.setkeeper.mongodb.vitals.VitalSigns;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.observe.MemberReportJson;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class MemberReporterTest implements MemberReporter.Access {
  private static final MemberReport.Details DETAILS =
      new MemberReport.Details(
          Optional.of("8.0.23"),
          new VitalSigns(
              Optional.of(new DiskUse(1, 2)),
              Optional.of(new OplogWindow(Duration.ofHours(3), 4, 5, Duration.ofHours(6))),
              Optional.of(new SyncProgress(7, 8)),
              new MemberWaits(
                  List.of(
                      new IndexBuild(
                          "shop.orders",
                          List.of("a_1"),
                          "scanning collection",
                          Optional.of(9),
                          Duration.ofSeconds(10),
                          Optional.of("2"))),
                  true,
                  3)),
          Optional.empty());

  private final List<MemberReport> published = new CopyOnWriteArrayList<>();
  private final MemberReporter reporter =
      new MemberReporter(this, this::pass, InstantSource.system());
  private volatile Mongod.InSet own = Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY);
  private volatile boolean isStuck;

  @Test
  void aRequestIsAnsweredFromANewPass() {
    pass();
    own = Sets.inSet(0, PRIMARY, DOWN, SECONDARY);

    MemberReport report = answer();

    assertThat(report.member().orElseThrow().peers()).isEqualTo(own.peers());
    assertThat(report.member().orElseThrow().config()).isEqualTo(own.config());
    assertThat(report.details()).isEqualTo(DETAILS);
    assertThat(report.decision()).isInstanceOf(Decision.Converged.class);
  }

  @Test
  void aStuckLoopGivesNoAnswerFromAnEarlierPass() {
    pass();
    isStuck = true;
    assertThat(reporter.receive("").status()).isEqualTo(503);
  }

  @Test
  void oneDigestOfEachLineMustBeAccepted() {
    assertThat(reporter.receive("right\nwrong right").status()).isEqualTo(200);
    assertThat(reporter.receive("right\nwrong").status()).isEqualTo(503);
  }

  @Test
  void anotherPassOverTheSameStateIsNoChange() {
    assertThat(answer().hasSameStateAs(answer())).isTrue();
  }

  @Test
  void aChangeIsPublishedBeforeTheRenewal() {
    Thread thread = reporter.start();
    try {
      pass();
      await().atMost(MemberReport.RENEWAL.dividedBy(2)).until(() -> !published.isEmpty());
      own = Sets.inSet(0, PRIMARY, DOWN, SECONDARY);
      pass();
      await()
          .atMost(MemberReport.RENEWAL.dividedBy(2))
          .until(() -> published.getLast().member().orElseThrow().peers().equals(own.peers()));
    } finally {
      thread.interrupt();
    }
  }

  private MemberReport answer() {
    return MemberReportJson.parse(reporter.receive("").body()).orElseThrow();
  }

  private synchronized void pass() {
    if (!isStuck) {
      reporter.begins();
      reporter.taken(Sets.rests(Sets.snapshot(Sets.pods(), own)), Instant.EPOCH);
    }
  }

  @Override
  public Optional<ObjectNode> statefulSet() {
    return Optional.empty();
  }

  @Override
  public MemberReport.Details details(MemberState state, Optional<Instant> mongodSince) {
    return DETAILS;
  }

  @Override
  public boolean acceptsAny(List<String> digests) {
    return digests.contains("right");
  }

  @Override
  public Outcome publish(String report) {
    published.add(MemberReportJson.parse(report).orElseThrow());
    return new Outcome.Done();
  }
}
