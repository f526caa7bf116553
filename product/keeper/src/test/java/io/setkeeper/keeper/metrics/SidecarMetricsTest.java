package io.setkeeper.keeper.metrics;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.keeper.Sets;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Window;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SidecarMetricsTest {
  private static final Instant BEGIN = Instant.parse("2026-11-23T07:00:00Z");

  /** The primary's last write, in seconds since 1970. */
  private static final long HEAD = BEGIN.getEpochSecond();

  private Instant now = BEGIN;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final SidecarMetrics meters = new SidecarMetrics(registry, () -> now, () -> 1);

  private void step(Mongod own) {
    meters.taken(Sets.rests(Sets.snapshot(Sets.pods(), own)), now);
  }

  @Test
  void theMetricsShowTheSetAsOfTheLastPass() {
    step(Sets.inSet(0, PRIMARY, SECONDARY, DOWN));
    assertThat(registry.scrape())
        .contains("setkeeper_members 3.0")
        .contains("setkeeper_voters 3.0")
        .contains("setkeeper_voters_healthy 2.0")
        .contains("setkeeper_voters_unhealthy 1.0")
        .contains("setkeeper_voters_spare 0.0")
        .contains("setkeeper_primary_known 1.0")
        .contains("setkeeper_primary 1.0")
        .contains("setkeeper_config_term 1.0")
        .contains("setkeeper_config_version 5.0");
  }

  @Test
  void theActiveSiteShowsItsStandbyApartFromItsMembers() {
    Mongod.InSet own = Sets.inSet(0, PRIMARY);
    Member standby = SiteRole.STANDBY.assign(Member.newcomer(1, HostPort.parse("dr.example.com")));
    step(
        own.withConfig(own.config().plus(List.of(standby)))
            .withPeers(
                List.of(
                    PeerView.of(0, PRIMARY, true, new OpTime(1, 1000, 1)),
                    PeerView.of(1, SECONDARY, true, new OpTime(1, 700, 1)))));

    assertThat(registry.scrape())
        .contains(
            "setkeeper_members 1.0",
            "setkeeper_lag_seconds 0.0",
            "setkeeper_standby 0.0",
            "setkeeper_standby_state{state=\"replicating\"} 1.0",
            "setkeeper_standby_lag_seconds 300.0",
            "setkeeper_standby_data_timestamp_seconds 700.0");
  }

  @Test
  void aStandbyKeepsItsRoleWhileTheApiServerIsUnavailable() {
    Join join = new Join(Join.Phase.FOLLOW, List.of(), List.of(), Set.of(0)).withStandby(true);
    Snapshot known =
        Sets.snapshot(Sets.pods(), new Mongod.Unknown("refused", true))
            .withRecord(new PersistedState.Initiated("1", "id", 3).with(join));
    meters.taken(Sets.rests(known), now);
    meters.taken(
        Sets.rests(
            known
                .withStatefulSet(new StatefulSetView.Unknown("timeout"))
                .withRecord(new PersistedState.Unknown("timeout"))),
        now);

    assertThat(registry.scrape()).contains("setkeeper_standby 1.0", "setkeeper_joining 1.0");
  }

  @Test
  void readinessIsStillShownAfterAGarbageCollection() {
    meters.readiness(new AtomicBoolean(true)::get);
    WeakReference<Object> garbage = new WeakReference<>(new Object());
    await()
        .until(() -> {
          System.gc();
          return garbage.get() == null;
        });

    assertThat(registry.scrape()).contains("setkeeper_ready 1.0");
  }

  @Test
  void aMongodThatDoesNotAnswerKnowsNoPrimary() {
    step(Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY));
    step(new Mongod.Unknown("Connection refused", true));
    assertThat(registry.scrape())
        .contains("setkeeper_primary_known 0.0")
        .contains("setkeeper_primary 0.0")
        .contains("setkeeper_voters_spare -1.0")
        .contains("setkeeper_lag_seconds NaN");
  }

  @Test
  void theLagDoesNotIncludeTheMembersDelay() {
    step(secondary(0, 95));
    assertThat(registry.scrape()).contains("setkeeper_lag_seconds 95.0");
    step(secondary(60, 95));
    assertThat(registry.scrape()).contains("setkeeper_lag_seconds 35.0");
    step(secondary(3600, 95));
    assertThat(registry.scrape()).contains("setkeeper_lag_seconds 0.0");
  }

  @Test
  void theLagOfAMemberWithoutDataIsNotKnown() {
    step(secondary(0, HEAD));
    assertThat(registry.scrape()).contains("setkeeper_lag_seconds NaN");
  }

  /** A secondary with this delay in its config, so many seconds behind the primary. */
  private static Mongod secondary(long delay, long behind) {
    Mongod.InSet set = Sets.inSet(0, SECONDARY, PRIMARY);
    Member delayed = new Member(0, Sets.host(0), 1, 0, true, delay, false, false, Map.of());
    return new Mongod.InSet(
        0,
        SECONDARY,
        false,
        1,
        set.config().change(0, member -> delayed),
        false,
        List.of(
            PeerView.of(0, SECONDARY, true, new OpTime(1, HEAD - behind, 1)),
            PeerView.of(1, PRIMARY, true, new OpTime(1, HEAD, 1))),
        set.heartbeatInterval(),
        false);
  }

  @Test
  void anOrderThatIsNotCarriedOutIsPending() {
    AnnotationSpec afresh = AnnotationSpec.NONE.withStartAfresh(Optional.of("uid-0"));
    Snapshot snapshot =
        Sets.snapshot(Sets.pods(), new Mongod.Unknown("Connection refused", true))
            .withStatefulSet(Sets.statefulSet().withAnnotations(afresh))
            .withRecord(new PersistedState.Initiating("1", "mongo-0", "uid-0", List.of()));
    meters.taken(Sets.rests(snapshot), now);
    assertThat(registry.scrape())
        .contains("setkeeper_orders_pending{order=\"start-afresh\"} 1.0")
        .contains("setkeeper_orders_pending{order=\"recover-from\"} 0.0");
  }

  @Test
  void withTlsTheMetricsShowWhenTheCertificateExpires() {
    assertThat(registry.scrape()).doesNotContain("certificate");
    meters.certificateExpires(Instant.ofEpochSecond(1_800_000_000), Instant.EPOCH);
    meters.certificateExpires(
        Instant.ofEpochSecond(1_900_000_000), Instant.ofEpochSecond(1_700_000_000));
    assertThat(registry.scrape())
        .contains(
            "setkeeper_certificate_expiry_timestamp_seconds 1.9E9",
            "setkeeper_certificate_renewal_deadline_timestamp_seconds 1.7E9")
        .doesNotContain("1.8E9");
  }

  @Test
  void decisionsAreCountedByRuleAndKindAndActionsByOutcome() {
    step(Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY));
    Mongod own = Sets.inSet(0, PRIMARY, SECONDARY, SECONDARY);
    meters.taken(Sets.stepsDown(Sets.snapshot(Sets.pods(), own)), now);
    assertThat(registry.scrape())
        .contains("setkeeper_decisions_total{kind=\"rest\",rule=\"rule\"} 1.0")
        .contains("setkeeper_decisions_total{kind=\"act\",rule=\"leaving\"} 1.0")
        .contains("setkeeper_actions_total{action=\"step-down\",outcome=\"done\"} 1.0")
        .contains("setkeeper_steps_seconds_count 2");
  }

  @Test
  void theMetricsShowTheTimeSinceTheLastPass() {
    step(Sets.inSet(0, PRIMARY));
    now = BEGIN.plusSeconds(7);
    assertThat(registry.scrape()).contains("setkeeper_last_step_age_seconds 7.0");
  }

  @Test
  void theMetricsShowWaitingHooksAndRefusedRequests() {
    meters.refused("pod-metadata");
    assertThat(registry.scrape())
        .contains("setkeeper_gate_waiting 1.0")
        .contains("setkeeper_api_refusals_total{what=\"pod-metadata\"} 1.0");
  }

  @Test
  void aProblemOfTheUsersIsCounted() {
    Snapshot snapshot = Sets.snapshot(Sets.pods(), Sets.inSet(0, MemberState.PRIMARY));
    meters.taken(Sets.rests(snapshot.withUsers(new UsersView.Unavailable("no right"))), now);
    assertThat(registry.scrape())
        .contains("setkeeper_users{state=\"problem\"} 1.0", "setkeeper_users{state=\"ready\"} 0.0");
  }

  @Test
  void aPlanThatHasNotEndedIsShownWithItsCommand() {
    StatefulSetView set =
        new StatefulSetView.Known(
            "default",
            "mongo",
            3,
            0,
            false,
            true,
            AnnotationSpec.NONE,
            Set.of("resize"),
            new UserAnnotations(Map.of()));
    Snapshot snapshot =
        Sets.snapshot(Sets.pods(), new Mongod.Unknown("Connection refused", true))
            .withStatefulSet(set);
    meters.taken(Sets.rests(snapshot), now);
    assertThat(registry.scrape())
        .contains("setkeeper_plans_unfinished{command=\"resize\"} 1.0")
        .contains("setkeeper_plans_unfinished{command=\"rotate key-file\"} 0.0");
  }

  @Test
  void aLossOfBackupsHasItsTimesInLabelsUntilItIsAcknowledged() {
    PrometheusMeterRegistry own = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    BackupMetrics backups = new BackupMetrics(own);
    BackupLoss loss =
        new BackupLoss(Instant.EPOCH, List.of("snapshots"), List.of(new Window(10, 20)), true);

    backups.show(Optional.of(BackupReport.NONE.withLoss(Optional.of(loss))));
    assertThat(own.scrape())
        .contains(
            "setkeeper_backup_lost{in_second=\"none\",lost_from=\"1970-01-01T00:00:10Z\",lost_to=\"1970-01-01T00:00:20Z\"} 1");

    backups.show(Optional.of(BackupReport.NONE));
    assertThat(own.scrape().lines().filter(it -> it.startsWith("setkeeper_backup_lost")))
        .singleElement()
        .asString()
        .endsWith(" 0.0");
  }

  @Test
  void aDisabledRestoreTestHasNoMetricsThatAnAlertCouldMiss() {
    PrometheusMeterRegistry own = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    BackupMetrics backups = new BackupMetrics(own);
    backups.show(Optional.of(BackupReport.NONE));
    assertThat(own.scrape()).contains("setkeeper_backup_proof_timestamp_seconds 0");

    backups.show(Optional.of(BackupReport.NONE.withIsRestoreTestDisabled(true)));
    assertThat(own.scrape())
        .contains("setkeeper_backup_base_timestamp_seconds 0")
        .doesNotContain("setkeeper_backup_proof");
  }
}
