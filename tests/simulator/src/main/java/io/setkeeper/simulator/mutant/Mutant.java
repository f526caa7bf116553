package io.setkeeper.simulator.mutant;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.AuthStep;
import io.setkeeper.core.plan.CertificateStep;
import io.setkeeper.core.plan.KeyStep;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.core.plan.spread.Placeholder;
import io.setkeeper.core.plan.spread.SpreadStep.Change;
import io.setkeeper.core.plan.storage.ReplaceStep;
import io.setkeeper.core.plan.storage.ResizeStep;
import io.setkeeper.core.reconcile.Fencing;
import io.setkeeper.core.reconcile.Reconciler;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.stall.StallMemory;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.CoordinatorFlaw;
import io.setkeeper.simulator.keeper.KeeperMutation;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.keeper.SeedFlaw;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.plan.Write;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The mutants: sidecars and commands that each lack one rule. Each has a text for what it does
 * instead, and the invariant that detects it.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions of lambdas without state
public enum Mutant implements KeeperMutation {
  IGNORES_COMMITMENT(
      "assumes that every config is committed",
      "one-voting-change",
      s ->
          SnapshotChanges.mongods(
              s, m -> m instanceof Mongod.InSet in ? in.withCommittedConfig() : m)),
  UNKNOWN_IS_EMPTY(
      "assumes that a mongod that does not answer is empty, and initiates a set of its own",
      "one-initiation",
      s ->
          SnapshotChanges.mongods(
              s,
              m ->
                  m instanceof Mongod.Unknown ? new Mongod.Uninitiated(true, Optional.empty()) : m),
      (s, d) ->
          d instanceof Decision.Act(Action.Initiate(var record, var config), var reason)
              ? new Decision.Act(
                  new Action.Initiate(
                      record, config.without(m -> !m.host().host().startsWith(s.self() + "."))),
                  reason)
              : d),
  CACHED_IS_FRESH(
      "acts on a cached view of the StatefulSet",
      "removed-on-request",
      // Only on a primary: no cache has what an initiation needs, so no set would form.
      s ->
          SnapshotChanges.primary(s)
              .map(own -> SnapshotChanges.statefulSet(s, set -> set.withFresh(true)))
              .orElse(s)),
  REMOVES_AT_ZERO(
      "treats a StatefulSet with 0 replicas as if it had 1",
      "removed-on-request",
      s -> SnapshotChanges.statefulSet(s, set -> set.replicas() == 0 ? set.scaledTo(1) : set)),
  ACTS_WHILE_PAUSED(
      "ignores the pause",
      "paused-touches-nothing",
      s ->
          SnapshotChanges.statefulSet(
              s, StatefulSetEdits.annotate(StatefulSetEdits.paused(false)))),
  SKIPS_THE_RECORD(
      "does not keep the highest _id in the state ConfigMap",
      "ids-used-once",
      s ->
          SnapshotChanges.primary(s)
              .map(own ->
                  s.withRecord(
                      new PersistedState.Initiated(
                              "0", own.config().replicaSetId().orElse(""), own.config().highestId())
                          .havingCommitted(own.config())
                          .reserving(
                              Short.MAX_VALUE,
                              new ConfigVersion(own.term(), own.config().version().version()))))
              .orElse(s)),
  REUSES_IDS(
      "gives new members the lowest free _id",
      "ids-used-once",
      (s, d) ->
          SnapshotChanges.to(
              d,
              (from, to) -> {
                ReplicaSetConfig next = from;
                for (Member added : to.members()) {
                  if (from.member(added.id()).isEmpty()) {
                    next = next.plus(List.of(Member.newcomer(lowestFree(next), added.host())));
                  } else {
                    next = next.change(added.id(), m -> added);
                  }
                }
                return to.members().size() > from.members().size() ? next : to;
              })),
  NEWCOMERS_VOTE(
      "adds new members with a vote",
      "one-voting-change",
      (s, d) ->
          SnapshotChanges.to(
              d,
              (from, to) -> {
                ReplicaSetConfig next = to;
                for (Member added : to.members()) {
                  if (from.member(added.id()).isEmpty()) {
                    next = next.change(added.id(), m -> m.with(1, 1));
                  }
                }
                return next;
              })),
  TWO_VOTES_AT_ONCE(
      "gives all votes in one config",
      "one-voting-change",
      (s, d) ->
          SnapshotChanges.to(
              d,
              (from, to) -> {
                ReplicaSetConfig next = to;
                for (Member member : to.members()) {
                  boolean promotes = to.voters().size() > from.voters().size();
                  if (promotes && !member.hidden() && from.member(member.id()).isPresent()) {
                    next = next.change(member.id(), m -> m.with(1, 1));
                  }
                }
                return next;
              })),
  REMOVES_THE_SICK(
      "removes a member that has not answered for 15 s",
      "removed-on-request",
      (s, d) ->
          SnapshotChanges.primary(s)
              .flatMap(own ->
                  own.peers().stream()
                      .filter(p -> !p.healthy())
                      .filter(p -> p.silence().compareTo(Duration.ofSeconds(15)) > 0)
                      .findFirst()
                      .map(sick ->
                          SnapshotChanges.reconfig(
                              d, own.config(), own.config().without(m -> m.id() == sick.id()))))
              .orElse(d)),
  REMOVES_THE_LOWEST(
      "removes the lowest ordinal first",
      "removed-on-request",
      (s, d) ->
          SnapshotChanges.to(
              d,
              (from, to) -> {
                int self = SnapshotChanges.primary(s).map(Mongod.InSet::selfId).orElse(-1);
                Optional<Member> lowest =
                    from.members().stream()
                        .filter(m -> m.id() != self)
                        .min(Comparator.comparingInt(Member::id));
                return to.members().size() < from.members().size() && lowest.isPresent()
                    ? from.without(lowest.get()::equals)
                    : to;
              })),
  REMOVES_WITHOUT_MAJORITY(
      "removes members without checking for a healthy majority",
      "healthy-majority",
      (s, d) ->
          d instanceof Decision.Wait && d.reason().rule().equals("remove-what-was-scaled-away")
              ? SnapshotChanges.primary(s)
                  .flatMap(own -> highestSurplus(s, own).map(m -> without(d, own, m)))
                  .orElse(d)
              : d),
  FORCES_WITHOUT_ORDER(
      "forces a config if it sees no majority",
      "forced-by-order",
      (s, d) ->
          s.ownMongod() instanceof Mongod.InSet own
                  && own.state() == MemberState.SECONDARY
                  && own.primary().isEmpty()
                  && healthy(own) < own.config().majority()
              ? new Decision.Act(
                  new Action.ForceReconfig(
                      own.config(), own.config().without(m -> m.id() != own.selfId()), 0),
                  d.reason())
              : d),
  EMPTY_IS_CAUGHT_UP(
      "assumes that an empty member has caught up",
      "no-vote-without-data",
      (s, d) ->
          SnapshotChanges.primary(s)
              .flatMap(own -> emptyWithoutVote(own).map(m -> withVote(d, own, m)))
              .orElse(
                  d.reason().rule().equals("no-vote-without-data")
                      ? new Decision.Converged(d.reason())
                      : d)),
  KEEPS_EVEN_VOTES(
      "never takes away a surplus vote",
      "whole-in-the-end",
      (s, d) ->
          d.reason().what().startsWith("Taking the vote")
              ? SnapshotChanges.suppress(d, "one-vote-at-a-time")
              : d),
  KEEPS_THE_SCALED_AWAY(
      "removes no member",
      "whole-in-the-end",
      (s, d) -> SnapshotChanges.suppress(d, "remove-what-was-scaled-away")),
  KEEPS_OLD_NAMES(
      "renames no member",
      "whole-in-the-end",
      (s, d) -> SnapshotChanges.suppress(d, "lasting-names")),
  RUNS_ALL_THE_TIME(
      "runs for election whenever it is not primary",
      "whole-in-the-end",
      (s, d) ->
          s.ownMongod() instanceof Mongod.InSet own
                  && own.state() == MemberState.SECONDARY
                  && !own.writable()
              ? new Decision.Act(new Action.StepUp(own.term()), d.reason())
              : d),
  FORGETS_RECOVERIES(
      "allows the election of members that a recovery left out",
      "overlapping-majorities",
      (s, d) -> SnapshotChanges.suppress(d, "fence-after-recovery")),
  PROMOTES_BESIDE_AN_EMPTY_VOTER(
      "gives votes while a voter has no data",
      "no-vote-without-data",
      (s, d) ->
          SnapshotChanges.primary(s)
              .filter(own -> own.committed() && hasEmptyVoter(own))
              .flatMap(own -> caughtUpWithoutVote(own).map(m -> withVote(d, own, m)))
              .orElse(d)),
  READY_AT_ONCE(
      "is ready as soon as it runs, even if its member can't join",
      "rollouts-stop",
      s -> SnapshotChanges.pods(s, pod -> pod.withIsPrimary(false))),
  LEAVES_BY_ITSELF(
      "ignores which other members were allowed to shut down",
      "departures-leave-a-majority",
      s ->
          s.record() instanceof PersistedState.Initiated record
                  && s.selfPod().filter(Pod::terminating).isPresent()
              ? s.withRecord(alone(record, s.self()))
              : s),
  RAISES_FEATURES_EARLY(
      "assumes that all members run its own version",
      "features-of-every-member",
      s ->
          SnapshotChanges.pods(
              s, pod -> pod.withMongod(s.selfPod().flatMap(Pod::mongod).or(pod::mongod)))),
  TRUSTS_OLD_VIEWS(
      "reconfigures without checking whether the set has been paused since",
      "statefulset-known",
      s -> s),
  SKIPS_THE_CATCH_UP(
      "makes failovers quicker by giving a new primary no time to catch up",
      "catch-up-completes",
      (s, d) ->
          SnapshotChanges.to(d, (from, to) -> to.withFailover(withoutCatchUp(to.failover())))),
  ADDS_WITHOUT_HORIZONS(
      "adds members without the horizons of the others",
      "whole-in-the-end",
      (s, d) ->
          SnapshotChanges.to(
              d,
              (from, to) ->
                  to.withMembers(
                      to.members().stream()
                          .map(m -> from.member(m.id()).isEmpty() ? m.withHorizons(Map.of()) : m)
                          .toList()))),
  SETS_NO_HORIZONS(
      "never sets horizons", "whole-in-the-end", (s, d) -> SnapshotChanges.suppress(d, "horizons")),
  TRUSTS_ITS_OWN_PROTECTION(
      "assumes that all members have the authentication mode and certificate of the primary",
      "horizons-protected",
      s ->
          Optional.ofNullable(s.protections().get(s.self()))
              .map(own ->
                  s.withProtections(
                      s.pods().stream().collect(Collectors.toMap(Pod::name, _ -> own))))
              .orElse(s)),
  DROPS_UNNAMED_HORIZONS(
      "removes the horizons when the annotation is missing",
      "horizons-removed-on-request",
      s ->
          SnapshotChanges.statefulSet(
              s,
              StatefulSetEdits.annotate(it ->
                  it.withExternal(
                      it.external()
                          .or(() -> Optional.of(ExternalAccess.parse(ExternalAccess.NONE))))))),
  TAKES_OVER_USERS(
      "takes over a manually created user", "foreign-users-stay", UserViews::allMarked),
  UNREAD_IS_UNDECLARED(
      "assumes that a Secret that it can't read declares nobody",
      "dropped-by-order",
      UserViews::withoutUnusable),
  DROPS_BY_NAME(
      "applies an old drop request to a later user of the same name",
      "dropped-by-order",
      UserViews::ordersByName),
  PUBLISHES_EARLY(
      "writes a connection Secret before a majority has the user",
      "published-logins-work",
      UserViews::allCommitted),
  IGNORES_DRIFT(
      "compares a user only when its Secret changes", "users-in-the-end", UserViews::withoutDrift),
  STOPS_AT_A_BAD_USER(
      "changes no member while a declared user has a problem",
      "whole-in-the-end",
      (s, d) ->
          UserStatus.of(s.users()).stream().anyMatch(it -> it.state() == UserStatus.State.PROBLEM)
                  && d instanceof Decision.Act(Action.Reconfig _, var reason)
              ? new Decision.Refuse(reason)
              : d),
  OVERLAPS_STEPS(
      "begins a step while the one before it still replaces pods",
      "members-accept-each-other",
      PlanMutation.seeing(set -> new SetState(Optional.empty(), set.versions(), set.obstacle()))),
  KEEPS_PODS_WITH_THE_FORMER_KEY(
      "changes the key file without replacing the pods",
      "members-accept-each-other",
      PlanMutation.skipping(KeyStep.REPLACE_PODS::equals)),
  KEEPS_PODS_WITH_THE_FORMER_CA(
      "changes the CA without replacing the pods",
      "members-accept-each-other",
      PlanMutation.skipping(CertificateStep.REPLACE_PODS::equals)),
  SKIPS_A_TLS_MODE(
      "goes from no TLS to preferTLS in one step",
      "members-accept-each-other",
      PlanMutation.skipping(TlsUse.of(TlsMode.ALLOW)::equals)),
  SKIPS_THE_TRANSITION(
      "requires authentication without --transitionToAuth first",
      "members-accept-each-other",
      PlanMutation.skipping(new AuthStep.ReplacePods(AuthMode.TRANSITION)::equals)),
  LOGS_IN_WITHOUT_A_USER(
      "gives the sidecars credentials before their user exists",
      "sidecars-can-log-in",
      PlanMutation.skipping(AuthStep.CreateUser.class::isInstance)),
  RENEWS_A_VOTER(
      "deletes a member's volume without taking its vote",
      "voters-keep-their-volumes",
      PlanMutation.skipping(ResizeStep.TakeVote.class::isInstance)),
  REPLACES_A_VOTER(
      "replaces a member without taking its vote",
      "voters-keep-their-volumes",
      PlanMutation.skipping(ReplaceStep.TAKE_VOTE::equals)),
  WRITES_UNCONDITIONALLY(
      "names no resourceVersion in its writes",
      "voters-keep-their-volumes",
      PlanMutation.skipping(Write.Precondition.RESOURCE_VERSION::equals)),
  DELETES_UNANNOUNCED(
      "deletes a PVC without condemning it first",
      "voters-keep-their-volumes",
      PlanMutation.skipping(Annotations.CONDEMNED_PVCS::equals)),
  IGNORES_CONDEMNED_PVCS(
      "gives a vote to a member whose PVC is condemned",
      "voters-keep-their-volumes",
      s ->
          SnapshotChanges.statefulSet(
              s, StatefulSetEdits.annotate(it -> it.withCondemned(Set.of())))),
  PROMOTES_A_TERMINATING_POD(
      "gives a vote to a member whose pod is terminating",
      "deleted-volumes-get-no-vote",
      (s, d) -> promoting(s, d, "being replaced", true)),
  PROMOTES_A_REPLACED_POD(
      "gives a vote to a member that was allowed to shut down, and is not back yet",
      "deleted-volumes-get-no-vote",
      (s, d) -> promoting(s, d, "being replaced", false)),
  TRUSTS_THE_LAST_HEARTBEAT(
      "gives a new pod a vote by the last heartbeat of the former mongod",
      "deleted-volumes-get-no-vote",
      (s, d) -> promoting(s, d, "has not confirmed", false)),

  SEEDS_A_VOTER(
      "seeds a member that still has its vote",
      "seeded-without-vote",
      (s, d) ->
          SeedAdmission.asking(s).isEmpty()
              ? d
              : SnapshotChanges.suppress(d, "no-vote-without-data")),
  SEEDS_THE_OLD_CONFIG(
      "starts a seeded member with the backup's config", "seeded-without-vote", PlanMutation.NONE),
  SEEDS_ANOTHER_HISTORY(
      "does not look for the backup's last entry in the primary's oplog",
      "seeded-from-the-primarys-history",
      PlanMutation.NONE),
  SEEDS_WITHOUT_PRIMARY(
      "seeds a member of a set that has no primary",
      "seeded-from-the-primarys-history",
      PlanMutation.NONE),
  INITIATES_BESIDE_THE_SOURCE(
      "forms its own set if no seed answers", "one-initiation", MigrationFlaws::withoutSilentSeeds),

  JOINS_VISIBLY(
      "does not hide joining pods",
      "source-unaffected",
      s -> MigrationFlaws.requesting(s, it -> it == Join.Phase.FOLLOW ? Join.Phase.ANNOUNCE : it)),

  TAKES_OVER_UNASKED(
      "gives announced pods votes",
      "source-unaffected",
      s ->
          MigrationFlaws.requesting(
              s, it -> it == Join.Phase.ANNOUNCE ? Join.Phase.TAKE_OVER : it)),

  FINISHES_UNASKED(
      "removes the source after the take-over",
      "removed-on-request",
      s -> MigrationFlaws.requesting(s, it -> it.takesOver() ? Join.Phase.FINISH : it)),

  TAKES_ALL_SOURCE_VOTES(
      "takes the source's votes in one config",
      "one-voting-change",
      MigrationFlaws::takingAllVotes),

  FORGETS_SOURCE_PRIORITIES(
      "hands back with priority 1", "whole-in-the-end", MigrationFlaws::withoutPriorities),

  FIGHTS_AUTOMATION(
      "always adds removed pods again", "yields-to-automation", MigrationFlaws::withoutRemovals),

  ABORTS_EARLY(
      "reports an abort before the pods have left",
      "voters-keep-their-volumes",
      PlanMutation.reading(MigrationFlaws::alreadyLeft)),

  DRAINS_WHAT_IS_MISSING(
      "drains a shard whose StatefulSet is missing",
      "drained-on-order",
      CoordinatorFlaw.MISSING_STATEFUL_SET),

  ADDS_HALF_A_SHARD(
      "adds a shard before its members vote", "shards-join-whole", CoordinatorFlaw.VOTES),

  ADDS_AN_OPEN_SHARD("adds a shard that has no user", "shards-join-whole", CoordinatorFlaw.USER),

  FORGETS_REMOVED_SHARDS(
      "knows a removed shard only by its annotation",
      "removed-shards-stay-out",
      CoordinatorFlaw.CHANGE_LOG),

  IGNORES_DIRECT_CLIENTS(
      "adds a second shard beside one with direct clients",
      "direct-clients-have-one-shard",
      CoordinatorFlaw.DIRECT_CLIENTS),

  IGNORES_THE_HOLD(
      "changes the shards during an operation", "held-clusters-stay", CoordinatorFlaw.HOLD),

  TRUSTS_OLD_ORDERS(
      "sends a command to a router without rereading the annotations",
      "drained-on-order",
      CoordinatorFlaw.OLD_ORDERS),

  TRUSTS_AN_OLD_CATALOG(
      "reads the list of shards only before the change log",
      "deleted-shards-are-empty",
      CoordinatorFlaw.OLD_CATALOG),

  DOUBLES_MOVES(
      "knows only the moves whose answer it waits for",
      "one-move-at-a-time",
      CoordinatorFlaw.MOVES),

  MOVES_THE_PRIMARY_FIRST(
      "leaves unsharded collections to movePrimary",
      "collections-move-first",
      CoordinatorFlaw.COLLECTIONS),

  OVERLOOKS_STRAYS(
      "removes a shard with a database that the cluster does not know",
      "deleted-shards-are-empty",
      CoordinatorFlaw.STRAYS),

  LEAVES_THE_BALANCER_OFF(
      "drains a shard without the balancer", "shards-in-the-end", CoordinatorFlaw.BALANCER),

  RESTARTS_WITHOUT_MAJORITY(
      "restarts a stalled mongod without checking for a working majority",
      "working-majority-remains",
      (s, d) ->
          d.reason().what().startsWith("Waiting for a working majority")
              ? new Decision.Act(
                  new Action.RestartMongod(StallRecovery.fault(s.selfPod()).orElseThrow()),
                  d.reason())
              : d),

  SKIPS_THE_TEST_WRITE(
      "assumes that the disk of a member without a reported stall works",
      "working-majority-remains",
      s ->
          s.withJournalSyncs(
              s.pods().stream().collect(Collectors.toMap(Pod::name, _ -> Duration.ZERO)))),

  FORGETS_A_SHARED_STALL(
      "acts as soon as the other disks have returned",
      "shared-stalls-are-reported",
      Mutant::withoutSharedStall),

  IGNORES_THE_LOCK(
      "takes a frozen file system after fsyncLock for a stall", "only-stalled-members", s -> s),

  RECOVERS_WHILE_PAUSED(
      "ignores the pause while its member is stalled",
      "paused-touches-nothing",
      s ->
          s.selfPod()
                  .filter(Pod::isStalled)
                  .flatMap(it -> StallRecovery.fault(Optional.of(it)))
                  .isPresent()
              ? ACTS_WHILE_PAUSED.sees(s)
              : s),

  SKIPS_THE_PROBATION(
      "lets a member take over by its priority right after its stall",
      "no-flapping",
      (s, d) -> SnapshotChanges.suppress(d, StallRecovery.PROBATION)),

  COUNTS_STALLED_VOTERS(
      "counts a stalled member as a healthy voter",
      "healthy-majority",
      SnapshotChanges::withoutStalls),

  NEVER_FAILS_OVER(
      "only reports a stalled primary",
      "writes-resume",
      (s, d) -> SnapshotChanges.suppress(d, StallRecovery.RULE)),

  KEEPS_THE_TERM(
      "promotes a standby without raising the term",
      "promoted-site-wins",
      StandbyFlaws::withoutPromotedAt,
      (s, d) -> StandbyFlaws.keepingTheTerm(d)),

  TRUSTS_THE_RAISED_TERM(
      "assumes that a raised term survives a restart",
      "old-site-keeps-its-data",
      StandbyFlaws::withoutPromotedAt),

  HONORS_STALE_REQUESTS(
      "carries out a switch that was requested for an earlier config",
      "switched-on-request",
      StandbyFlaws::withCurrentRequest),

  ADDS_DIVERGED_MEMBERS(
      "adds the old site's members with their data",
      "old-site-keeps-its-data",
      StandbyFlaws::withoutDivergence),

  PROMOTES_BESIDE_THE_ACTIVE_SITE(
      "promotes a standby while the other site answers",
      "promoted-only-if-silent",
      StandbyFlaws::withSilentOtherSite),

  PROMOTES_UNASKED(
      "promotes a standby that sees no majority",
      "forced-by-order",
      StandbyFlaws::withPromotionRequest),

  LETS_THE_STANDBY_VOTE(
      "gives the standby's members votes",
      "standby-gets-no-vote",
      StandbyFlaws::withVoteForStandby),

  LEAVES_THE_OLD_PRIMARY(
      "lets its primary continue after another member has met the promoted site",
      "old-site-stops",
      (s, d) -> SnapshotChanges.suppress(d, Fencing.RULE)),

  MOVES_IN_A_SICK_SET(
      "moves a member while another one is unavailable",
      "moved-while-healthy",
      PlanMutation.seeing(set -> new SetState(set.rollOut(), set.versions(), Optional.empty()))),

  MOVES_A_VOTERS_VOLUME(
      "gives a member a volume elsewhere without taking its vote",
      "voters-keep-their-volumes",
      PlanMutation.skipping(ReplaceStep.TAKE_VOTE::equals)),

  FORCES_A_MOVE(
      "force-deletes a moved pod whose node is silent",
      "no-forced-deletion",
      PlanMutation.spreading(SpreadFlaws::withForce)),

  MOVES_WITHOUT_ROOM(
      "assumes that every trial pod finds a node",
      "room-is-reserved",
      SpreadFlaws.trusting((_, it) -> it.role() == Placeholder.Role.TRIAL)),

  TRIES_BEFORE_BLOCKING(
      "creates the trial pods before the blockers run",
      "room-is-reserved",
      SpreadFlaws.trusting(
          (s, it) -> it.role() == Placeholder.Role.BLOCKER && s.begun().isEmpty())),

  TRUSTS_ITS_BLOCKERS(
      "does not check the blockers again before it deletes",
      "moves-help",
      SpreadFlaws.trusting(
          (s, it) -> it.role() == Placeholder.Role.BLOCKER && s.begun().isPresent())),

  TRUSTS_OLD_PLACEHOLDERS(
      "deletes a pod when its placeholders are about to expire",
      "room-is-reserved",
      SpreadFlaws.withYoungPlaceholders()),

  TRUSTS_AN_OLD_MOVE(
      "does not check that a recorded move still helps",
      "moves-help",
      PlanMutation.spreading(SpreadFlaws::withoutSecondLook)),

  MOVES_BETWEEN_TWO_PLACES(
      "moves a pod although there is no third node or zone",
      "moves-help",
      SpreadFlaws.trusting(SpreadFlaws::isSecondTrial)),

  MOVES_ANY_VOTE(
      "moves a vote without asking who gets it", "moves-help", SpreadFlaws.withAnyVote()),

  UNBLOCKS_EARLY(
      "deletes the blockers before the new pod has a node",
      "moves-help",
      SpreadFlaws.replacing(Change.DELETE_TRIALS, Change.DELETE_PLACEHOLDERS)),

  BLOCKS_A_SICK_SET(
      "keeps its blockers while it waits for a healthy set",
      "no-member-stranded",
      PlanMutation.spreading(SpreadFlaws::withoutCleanUp)),

  BLOCKS_A_PENDING_POD(
      "keeps its blockers although the new pod finds no node",
      "no-member-stranded",
      SpreadFlaws.withYoungPod()),

  BLOCKS_FOREVER(
      "creates placeholders that never expire",
      "no-member-stranded",
      PlanMutation.skipping(Placeholder.LIFETIME::equals)),

  HOLDS_A_VOTE("never cancels the move of a vote", "votes-return", SpreadFlaws.withYoungMove()),

  IGNORES_THE_OPT_OUT(
      "continues an automatic move that is no longer allowed",
      "moved-on-request",
      SpreadFlaws.withOptIn()),

  FORGETS_ITS_MOVES(
      "moves a pod again that has returned to a crowded place",
      "no-loop-of-moves",
      SpreadFlaws.withoutMovedPods()),

  GIVES_UP_AT_ONCE(
      "rules out every move of a pod without a trial",
      "spread-in-the-end",
      SpreadFlaws.replacing(Change.CREATE_TRIALS, Change.RULE_OUT));

  private final String does;
  private final String caughtBy;
  private final UnaryOperator<Snapshot> sees;
  private final Deciding decides;
  private final PlanMutation plans;
  private final CoordinatorFlaw coordinator;

  /** The change that a mutant makes to a decision. */
  private interface Deciding {
    Decision instead(Snapshot snapshot, Decision decision);
  }

  Mutant(String does, String caughtBy, UnaryOperator<Snapshot> sees) {
    this(does, caughtBy, sees, (snapshot, decision) -> decision);
  }

  Mutant(String does, String caughtBy, Deciding decides) {
    this(does, caughtBy, snapshot -> snapshot, decides);
  }

  Mutant(String does, String caughtBy, UnaryOperator<Snapshot> sees, Deciding decides) {
    this(does, caughtBy, sees, decides, PlanMutation.NONE, CoordinatorFlaw.NONE);
  }

  Mutant(String does, String caughtBy, PlanMutation plans) {
    this(
        does,
        caughtBy,
        snapshot -> snapshot,
        (snapshot, decision) -> decision,
        plans,
        CoordinatorFlaw.NONE);
  }

  Mutant(String does, String caughtBy, CoordinatorFlaw coordinator) {
    this(
        does,
        caughtBy,
        snapshot -> snapshot,
        (snapshot, decision) -> decision,
        PlanMutation.NONE,
        coordinator);
  }

  Mutant(
      String does,
      String caughtBy,
      UnaryOperator<Snapshot> sees,
      Deciding decides,
      PlanMutation plans,
      CoordinatorFlaw coordinator) {
    this.does = does;
    this.caughtBy = caughtBy;
    this.sees = sees;
    this.decides = decides;
    this.plans = plans;
    this.coordinator = coordinator;
  }

  /** What the mutant does, as the end of the sentence "a sidecar or a command that …". */
  public String does() {
    return does;
  }

  /** Whether only a run with a source detects the mutant. */
  boolean needsSource() {
    return EnumSet.range(INITIATES_BESIDE_THE_SOURCE, ABORTS_EARLY).contains(this);
  }

  /** Whether only a run with two sites detects the mutant. */
  boolean needsStandby() {
    return EnumSet.range(KEEPS_THE_TERM, LEAVES_THE_OLD_PRIMARY).contains(this);
  }

  /** Whether only a run with shared nodes detects the mutant. */
  boolean needsSharedNodes() {
    return EnumSet.range(MOVES_IN_A_SICK_SET, GIVES_UP_AT_ONCE).contains(this);
  }

  /** The invariant that detects the mutant. */
  public String caughtBy() {
    return caughtBy;
  }

  @Override
  public Snapshot sees(Snapshot snapshot) {
    return sees.apply(snapshot);
  }

  @Override
  public boolean trustsOldViews() {
    return this == TRUSTS_OLD_VIEWS;
  }

  @Override
  public boolean ignoresLocks() {
    return this == IGNORES_THE_LOCK;
  }

  @Override
  public SeedFlaw seeding() {
    return switch (this) {
      case SEEDS_A_VOTER -> SeedFlaw.IGNORES_ITS_VOTE;
      case SEEDS_THE_OLD_CONFIG -> SeedFlaw.KEEPS_THE_CONFIG;
      case SEEDS_ANOTHER_HISTORY -> SeedFlaw.IGNORES_THE_HISTORY;
      case SEEDS_WITHOUT_PRIMARY -> SeedFlaw.NEEDS_NO_PRIMARY;
      default -> SeedFlaw.NONE;
    };
  }

  @Override
  public PlanMutation plans() {
    return plans;
  }

  @Override
  public CoordinatorFlaw coordinator() {
    return coordinator;
  }

  @Override
  public Decision decides(Snapshot snapshot, Decision decision) {
    return decides.instead(snapshot, decision);
  }

  /** Gives the vote that the sidecar withholds for this reason. */
  private static Decision promoting(
      Snapshot s, Decision decision, String why, boolean isTerminating) {
    Reason reason = decision.reason();
    return SnapshotChanges.primary(s)
        .filter(_ -> reason.what().startsWith("Waiting to give") && reason.why().contains(why))
        .flatMap(own ->
            s.pods().stream()
                .filter(
                    it -> reason.what().contains(it.name()) && it.terminating() == isTerminating)
                .flatMap(it -> own.config().member(it.host()).stream())
                .findFirst()
                .map(it -> withVote(decision, own, it)))
        .orElse(decision);
  }

  private static PersistedState alone(PersistedState.Initiated record, String self) {
    PersistedState.Initiated changed = record.departing(self);
    for (String other : record.departures()) {
      changed = other.equals(self) ? changed : changed.returned(other);
    }
    return changed;
  }

  /** Decides again, at the time of the last pass with a working majority, on no earlier memory. */
  private static Decision withoutSharedStall(Snapshot s, Decision decision) {
    return s.memory()
        .stalls()
        .replaceableAt()
        .filter(_ -> decision.reason().what().startsWith("Waiting for a working majority"))
        .map(now ->
            Reconciler.decide(
                s.withMemory(s.memory().withStalls(StallMemory.NONE)), Policy.of(Names.SET), now))
        .orElse(decision);
  }

  private static FailoverSettings withoutCatchUp(FailoverSettings of) {
    return new FailoverSettings(
        of.electionTimeout(),
        of.heartbeatInterval(),
        of.heartbeatTimeout(),
        Optional.of(Duration.ZERO));
  }

  private static int lowestFree(ReplicaSetConfig config) {
    return IntStream.iterate(0, i -> i + 1)
        .filter(i -> config.member(i).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private static Decision without(Decision decision, Mongod.InSet own, Member member) {
    return SnapshotChanges.reconfig(
        decision, own.config(), own.config().without(m -> m.id() == member.id()));
  }

  private static Optional<Member> emptyWithoutVote(Mongod.InSet own) {
    return own.config().members().stream()
        .filter(m -> !m.voting() && own.committed())
        .filter(m ->
            own.peer(m.id())
                .filter(p -> p.healthy() && p.state() == MemberState.STARTUP2)
                .isPresent())
        .findFirst();
  }

  private static boolean hasEmptyVoter(Mongod.InSet own) {
    return own.config().voters().stream()
        .anyMatch(m -> own.peer(m.id()).filter(PeerView::isEmpty).isPresent());
  }

  private static Optional<Member> caughtUpWithoutVote(Mongod.InSet own) {
    return own.config().members().stream()
        .filter(m -> m.votes() == 0)
        .filter(m -> own.peer(m.id()).filter(p -> p.state() == MemberState.SECONDARY).isPresent())
        .findFirst();
  }

  private static Decision withVote(Decision decision, Mongod.InSet own, Member member) {
    return SnapshotChanges.reconfig(
        decision, own.config(), own.config().change(member.id(), m -> m.with(1, 1)));
  }

  private static Optional<Member> highestSurplus(Snapshot snapshot, Mongod.InSet own) {
    BinaryOperator<Member> last = (one, other) -> other;
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
        ? own.config().members().stream()
            .filter(m -> m.id() != own.selfId())
            .filter(m -> {
              OptionalInt ordinal = set.ordinalOf(m.host());
              return ordinal.isPresent() && !set.wants(ordinal.getAsInt());
            })
            .reduce(last)
        : Optional.empty();
  }

  private static long healthy(Mongod.InSet own) {
    return own.config().voters().stream()
        .filter(v -> own.peer(v.id()).filter(PeerView::healthy).isPresent())
        .count();
  }
}
