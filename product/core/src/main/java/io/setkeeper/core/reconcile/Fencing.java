package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StartedRecovery;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The rule that keeps members out of elections while they have a config that the set has replaced.
 *
 * <p>After a {@link Recovery}, the survivor continues with a config of its own. The members that
 * were given up can come back with their volumes, and without a connection to the survivor. They
 * have the config from before the recovery, in which they are a majority, and MongoDB would let
 * them elect a second primary:
 *
 * <pre>
 *   {0 1* 2}, 1 and 2 are lost → recovered from 0: {0*} → 1 and 2 return: {0*} beside {0 1* 2}
 * </pre>
 *
 * <p>mongod has no rule against that: it learns of a newer config only from a member that has it.
 * So the sidecar of a member that is back forces the old config once more, with the survivor as the
 * only member that can be elected:
 *
 * <pre>
 *   {0 1* 2} → {0 1 2}, where 1 and 2 have priority 0
 * </pre>
 *
 * <p>Why this is safe, and sufficient:
 *
 * <ol>
 *   <li>The request is in the set's state ConfigMap before the survivor's config is forced,
 *       together with the lowest version that a config can have afterwards ({@link
 *       StartedRecovery}). A config with a lower version is from before the recovery. It is
 *       replaced by the survivor's as soon as the two members meet: a forced config has no term, so
 *       only the version counts.
 *   <li>The old config is forced only after the survivor's sidecar has recorded that the survivor's
 *       new config is in force. If it were forced earlier, it could reach the survivor, and the
 *       request would no longer match the survivor's config. Until then the other members are
 *       frozen, as described below.
 *   <li>One sidecar is enough. Heartbeats carry the forced config to all members that are back,
 *       even if their sidecars don't run. It is on their volumes, so it survives restarts. The
 *       exception is MongoDB 5.0.3, where each silent member delays the config by 30 s. There, the
 *       sidecars of all members that are back must run.
 *   <li>A sidecar is faster than mongod, which runs for election one election timeout after its
 *       start at the earliest. {@link QuickFailover} shortens that time, and names the limit.
 *   <li>A sidecar may not know of a request yet if it has just started, or if its member has had no
 *       majority since the state ConfigMap was read ({@link SidecarMemory#ordersKnown}). It reads
 *       the state ConfigMap again. While the API server does not answer, it freezes its mongod: a
 *       frozen mongod votes, but does not run for election. It does so before the member sees a
 *       majority: at the moment in which a majority is back, mongod may run for election.
 * </ol>
 *
 * <p>Without a recovery, a replaced config elects no primary, because a majority of its members has
 * a newer one. That is no longer true when their volumes are emptied. A member that was scaled down
 * can come back with its volume, and draw empty members into its old config:
 *
 * <pre>
 *   {0 1 2} → {0}, the PVC of 1 is deleted → 1 and 2 return without 0: {0} beside {0 1 2}
 * </pre>
 *
 * <p>So a member whose config is older than the one in the state ConfigMap is frozen too. Here the
 * old config can't be forced: it would replace the set's own config when the two meet. If every
 * wanted pod answers and none has the newer config, that config was lost with the volumes that had
 * it. Then the state ConfigMap is corrected, and MongoDB elects a primary again.
 *
 * <p>Two cases remain: members that come back without any sidecar, and a member whose own sidecar
 * does not run, or whose sidecar or mongod has just resumed. The others can't freeze its mongod for
 * it: they don't know whether its sidecar has read the state ConfigMap and lets it run for
 * election. They help it only after a recovery, by a forced config, and if one of them reads the
 * state ConfigMap. So a recovery also asks the person to delete the PVCs of the members that were
 * given up: an empty volume has no config.
 *
 * <p>This rule elects and removes no member. So it also applies in a paused set, and without a
 * StatefulSet.
 */
public final class Fencing {
  public static final String RULE = "fence-after-recovery";

  private static final String LEFT_OUT =
      "Preventing an election among the members that a recovery left out";
  private static final String OUTDATED =
      "Keeping this member out of elections until it has the set's current config";

  private static final Duration PERIOD = Duration.ofSeconds(60);

  /**
   * The time in which a sidecar that has just started reads the state ConfigMap, unless the API
   * server does not answer.
   */
  private static final Duration START = Duration.ofSeconds(1);

  private Fencing() {}

  /** Whether the decision keeps this member out of elections. */
  public static boolean keepsOut(Decision decision) {
    return decision.reason().rule().equals(RULE);
  }

  /**
   * The age at which a freeze is renewed, and the longest delay between two passes meanwhile. A
   * restarted mongod is no longer frozen, and may run for election after its election timeout. A
   * sidecar that has missed the restart begins the pass that freezes it again within two thirds of
   * that time. A timeout below the shortest that Setkeeper sets counts as that, or the passes would
   * never pause.
   */
  public static Duration renewal(Snapshot snapshot) {
    FailoverSettings settings =
        snapshot.ownMongod() instanceof Mongod.InSet own
            ? own.config().failover()
            : FailoverSettings.MONGODB;
    return Duration.ofMillis(
        Math.clamp(
                settings.electionTimeout().toMillis(),
                FailoverSettings.SHORTEST.toMillis(),
                FailoverSettings.MONGODB.electionTimeout().toMillis())
            / 3);
  }

  /** Whether the set has replaced this config, or is about to. */
  public static boolean isReplaced(Snapshot snapshot, ReplicaSetConfig config) {
    return snapshot.record() instanceof PersistedState.Initiated record
        && record.isOf(config)
        && (record.hasReplaced(config) || awaited(snapshot, config, record).isPresent());
  }

  /** The order that another member is about to carry out, and that will replace the config. */
  private static Optional<StartedRecovery> awaited(
      Snapshot snapshot, ReplicaSetConfig config, PersistedState.Initiated record) {
    return record
        .lastOrder()
        .filter(order -> order.replaces(config) && !order.awaits(snapshot.self(), config));
  }

  /** What must come before every rule but {@link Recovery}; empty if this member may act. */
  static Optional<Decision> decide(Snapshot snapshot, Instant now) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own)) {
      return Optional.empty();
    }
    if (snapshot.record() instanceof PersistedState.Initiated record && record.isOf(own.config())) {
      Optional<Decision> kept = keepOut(snapshot, own, record, now);
      if (kept.isPresent()) {
        return kept;
      }
    }
    if (own.self().filter(m -> m.voting() && m.priority() > 0).isEmpty()) {
      return Optional.empty(); // it can't be elected
    }
    // Where the state ConfigMap can't be read, the member is frozen before it sees a majority:
    // mongod may run for election at the moment in which it sees one.
    boolean mayRunSoon = own.seesMajority() || isUnreadable(snapshot);
    if (own.primary().isEmpty() && mayRunSoon && !snapshot.memory().ordersKnown()) {
      return withoutRecord(snapshot, now);
    }
    // Without a majority, no member is elected, and a request may come that this sidecar misses.
    boolean mayRun = own.primary().isEmpty() && snapshot.memory().ordersKnown();
    return isFrozen(snapshot, now) && mayRun ? Optional.of(release(now)) : Optional.empty();
  }

  private static Optional<Decision> keepOut(
      Snapshot snapshot, Mongod.InSet own, PersistedState.Initiated record, Instant now) {
    Optional<StartedRecovery> inForce =
        record.lastOrder().filter(it -> it.oldestVersion() <= record.oldestVersion());
    if (inForce.filter(it -> it.replaces(own.config())).isPresent()) {
      return Optional.of(forceOut(snapshot, own.config(), inForce.get(), now));
    }
    Optional<StartedRecovery> awaited = awaited(snapshot, own.config(), record);
    if (awaited.isPresent()) {
      return Optional.of(freeze(snapshot, now, LEFT_OUT, why(snapshot, awaited.get())));
    }
    boolean mayElect = own.writable() || own.primary().isEmpty();
    if (!record.hasReplaced(own.config()) || !mayElect) {
      return Optional.empty();
    }
    return Optional.of(
        noMemberHasNewer(snapshot, own)
            ? correctRecord(snapshot, own, record)
            : freeze(snapshot, now, OUTDATED, why(snapshot, own.config(), record)));
  }

  /**
   * Whether no member has a newer config: every wanted pod reports so, and every other member has
   * sent a recent heartbeat.
   */
  private static boolean noMemberHasNewer(Snapshot snapshot, Mongod.InSet own) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        && set.ordinals()
            .allMatch(ordinal ->
                snapshot.pod(ordinal).filter(p -> hasNoNewer(snapshot, own, p)).isPresent())
        && own.config().members().stream()
            .filter(m -> snapshot.pod(m.host()).isEmpty())
            .allMatch(
                m -> own.peer(m.id()).filter(p -> Quorum.hasRecentHeartbeat(p, own)).isPresent());
  }

  private static boolean hasNoNewer(Snapshot snapshot, Mongod.InSet own, Pod pod) {
    return switch (snapshot.mongod(pod.name())) {
      case Mongod.InSet in -> !in.config().version().isNewerThan(own.config().version());
      case Mongod.Uninitiated uninitiated -> uninitiated.empty();
      // It takes no part in the election, so it must have no write that this member lacks.
      case Mongod.Removed removed ->
          removed.written().compareTo(own.applied()) <= 0
              && removed
                  .config()
                  .filter(it -> !it.version().isNewerThan(own.config().version()))
                  .isPresent();
      // A newer config would have come with the arbiter's heartbeat.
      case Mongod.Unknown unknown ->
          own.config().member(pod.host()).filter(m -> Quorum.isRunningArbiter(m, own)).isPresent();
    };
  }

  private static Decision correctRecord(
      Snapshot snapshot, Mongod.InSet own, PersistedState.Initiated record) {
    long version = own.config().version().version();
    return snapshot.statefulSet() instanceof StatefulSetView.Known set && set.fresh()
        ? new Decision.Act(
            new Action.WriteRecord(record, record.withOldestVersion(version)),
            Reason.of(
                RULE,
                "Recording config version %d as the newest".formatted(version),
                "every pod answers, and none has version %d any more: it was lost with the volumes"
                    .formatted(record.oldestVersion())))
        : new Decision.ReadAgain(
            Reason.of(
                RULE,
                "Reading everything again before the recorded config is discarded",
                "no pod has it any more"));
  }

  private static Decision forceOut(
      Snapshot snapshot, ReplicaSetConfig config, StartedRecovery order, Instant now) {
    Optional<Member> survivor =
        config.members().stream()
            .filter(m -> MemberNames.isPod(snapshot, m, order.order().survivor()))
            .findFirst();
    if (survivor.isEmpty()) {
      return freeze(
          snapshot, now, LEFT_OUT, why(snapshot, order)); // no member has its address any more
    }
    int id = survivor.get().id();
    ReplicaSetConfig next = config.change(id, Recovery.Survivor::electable);
    for (Member member : config.members()) {
      if (member.id() != id) {
        next = next.change(member.id(), m -> m.with(m.votes(), 0));
      }
    }
    if (next.voters().size() > Policy.MAX_VOTERS) {
      return freeze(
          snapshot,
          now,
          LEFT_OUT,
          why(snapshot, order)); // the survivor had no vote, and seven others have one
    }
    Reason reason = Reason.of(RULE, LEFT_OUT, why(snapshot, order));
    return next.equals(config)
        ? new Decision.Wait(reason)
        : new Decision.Act(Action.ForceReconfig.fence(config, next), reason);
  }

  private static String why(Snapshot snapshot, StartedRecovery order) {
    return "the set continued without them, as requested (%s); they join again when they reach the survivor%s"
        .formatted(order.order(), recoveryAdvice(snapshot, "the survivor is permanently lost"));
  }

  private static String why(
      Snapshot snapshot, ReplicaSetConfig config, PersistedState.Initiated record) {
    return "its config has version %d, but the set has had version %d: a member with that version must come back%s"
        .formatted(
            config.version().version(),
            record.oldestVersion(),
            recoveryAdvice(snapshot, "none does"));
  }

  /** The last resort. It is left out while another pod is primary or may be, and on a standby. */
  private static String recoveryAdvice(Snapshot snapshot, String condition) {
    boolean mayHavePrimary =
        snapshot.pods().stream()
            .anyMatch(pod ->
                MemberPods.runsWithoutAnswer(snapshot, pod)
                    || (snapshot.mongod(pod.name()) instanceof Mongod.InSet in && in.writable()));
    return mayHavePrimary || Situation.of(snapshot).recoversByPromotion()
        ? ""
        : ". If %s, request a forced recovery from the most up-to-date member that is left"
            .formatted(condition);
  }

  private static Optional<Decision> withoutRecord(Snapshot snapshot, Instant now) {
    boolean isCached = snapshot.statefulSet() instanceof StatefulSetView.Known set && !set.fresh();
    if (isCached) {
      return Optional.of(
          new Decision.ReadAgain(
              Reason.of(
                  RULE,
                  "Reading the state ConfigMap before a primary is elected",
                  "a recovery may have been requested while this member had no majority")));
    }
    boolean starts =
        snapshot.memory().unreadSince().filter(it -> now.isBefore(it.plus(START))).isPresent();
    return starts
        ? Optional.empty()
        : Optional.of(
            freeze(
                snapshot,
                now,
                "Keeping this member out of elections until the state ConfigMap can be read",
                "a recovery may have been requested while this member had no majority; "
                    + whyUnread(snapshot)));
  }

  private static boolean isUnreadable(Snapshot snapshot) {
    return snapshot.statefulSet() instanceof StatefulSetView.Unknown
        || snapshot.record() instanceof PersistedState.Unknown;
  }

  private static String whyUnread(Snapshot snapshot) {
    return snapshot.record() instanceof PersistedState.Unknown(String why)
        ? why
        : "the API server does not answer";
  }

  private static Decision freeze(Snapshot snapshot, Instant now, String what, String why) {
    Reason reason = Reason.of(RULE, what, why);
    boolean isNew = isFrozen(snapshot, now.plus(PERIOD).minus(renewal(snapshot)));
    return isNew
        ? new Decision.Wait(reason)
        : new Decision.Act(new Action.Freeze(PERIOD, now.plus(PERIOD)), reason);
  }

  private static Decision release(Instant now) {
    return new Decision.Act(
        new Action.Freeze(Duration.ZERO, now),
        Reason.of(
            RULE,
            "Letting this member run for election again",
            "no recovery has replaced its config"));
  }

  private static boolean isFrozen(Snapshot snapshot, Instant at) {
    return snapshot.memory().frozenUntil().filter(at::isBefore).isPresent();
  }
}
