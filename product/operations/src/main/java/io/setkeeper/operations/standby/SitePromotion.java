package io.setkeeper.operations.standby;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.core.state.StartedRecovery;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.StepResult;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The steps of {@code promote}. It requests a {@link StandbyPromotion}, whose conditions the
 * survivor's sidecar checks again.
 *
 * <p>The reported time is that of the survivor's last applied entry, rounded down to the second. A
 * secondary has all entries before that one, and a write is acknowledged after it got its
 * timestamp. If the survivor changes to one with less data, the user is asked again. A request that
 * a running sidecar has recorded is not replaced, because two members would force a config.
 *
 * <p>During a switch, this site may be able to elect a primary. Then nothing is forced: the switch
 * is completed or reversed.
 */
final class SitePromotion implements StandbyProcedure.Change {
  /** A lost member looks healthy until a heartbeat times out, by default after 12 seconds. */
  private static final Duration HEARTBEAT_EXPIRY = Duration.ofSeconds(30);

  private static final StepResult FORCING = new StepResult.Waiting(StandbyReason.FORCING.with());

  private final SiteRequests requests;
  private final InstantSource clock;
  private final Predicate<StepReason> confirms;
  private Optional<Instant> heardSince = Optional.empty();
  private Duration heardFor = Duration.ZERO;
  private Optional<OpTime> reported = Optional.empty();
  private boolean isConfirmed;
  private boolean hasWork;
  private boolean hasMajority;
  private boolean hasReportedPrimary;

  private record Survivor(Pod pod, Mongod.InSet mongod) {}

  SitePromotion(SiteRequests requests, InstantSource clock, Predicate<StepReason> confirms) {
    this.requests = requests;
    this.clock = clock;
    this.confirms = confirms;
  }

  /** An active site that has lost its majority may have a recovery request of its own. */
  private void admit(ObservedSite site) {
    boolean isPromoted =
        site.sites().other().isEmpty() && !StandbyPromotion.promotedAt(site.config()).isNone();
    hasWork |=
        !site.sites().isIndependent()
            || site.snapshot().join().isPresent()
            || (isPromoted && site.newest().seesMajority());
    if (!hasWork) {
      List<String> standby = site.names(site.sites().other());
      throw new BlockedException(
          standby.isEmpty()
              ? StandbyReason.STANDBY_MISSING.with()
              : StandbyReason.ALREADY_ACTIVE.with(standby, "promote"));
    }
    requests.adopt(site.set(), Annotations.RECOVER_FROM);
  }

  @Override
  public Plan plan(ObservedSite site) {
    admit(site);
    List<StepReason> complete = List.of(StandbyReason.COMPLETE.with());
    List<StepReason> obstacles =
        answering(site).map(it -> StandbyReason.OTHER_SITE_ANSWERS.with(it.host())).stream()
            .toList();
    if (site.sites().isIndependent() || (obstacles.isEmpty() && electsPrimary(site))) {
      return StandbyProcedure.planOf(complete, List.of(), List.of());
    }
    Survivor survivor =
        survivor(site).orElseThrow(() -> BlockedException.unhealthy(StandbyReason.NO_DATA.with()));
    return StandbyProcedure.planOf(complete, obstacles, consequences(site, survivor))
        .after(List.of(StandbyReason.PROMOTE.with(survivor.pod().name())));
  }

  @Override
  public StepResult step(ObservedSite site) {
    admit(site);
    if (site.sites().isIndependent()) {
      return complete(site);
    }
    Optional<RecoveryRequest> begun = begun(site);
    if (begun.isPresent()) {
      return requests.await(site, begun.get().survivor()::equals, FORCING);
    }
    Optional<Member> answering = answering(site);
    if (answering.isPresent()) {
      return awaitSilence(site, answering.get());
    }
    hasMajority = electsPrimary(site);
    if (hasMajority) {
      return site.isActive()
          ? site.waiting()
          : requests.request(site, SiteRequest.Kind.SWITCH, StandbyReason.REVERSE.with());
    }
    return survivor(site)
        .filter(_ -> site.set().primary().isEmpty())
        .map(it -> request(site, it))
        .orElseGet(site::waiting);
  }

  private static boolean electsPrimary(ObservedSite site) {
    return site.newest().seesMajority()
        && site.sites().own().stream().anyMatch(it -> it.priority() > 0);
  }

  private static Optional<Member> answering(ObservedSite site) {
    return StandbyPromotion.answering(site.snapshot(), site.config(), site.sites());
  }

  /** A heartbeat that arrived after the first step shows that the other site is running. */
  private StepResult awaitSilence(ObservedSite site, Member member) {
    boolean isRunning =
        site.newest()
            .peer(member.id())
            .filter(it -> it.unheard().compareTo(heardFor) < 0)
            .isPresent();
    Instant now = clock.instant();
    heardSince = heardSince.or(() -> Optional.of(now));
    heardFor = Duration.between(heardSince.orElseThrow(), now);
    return isRunning || heardFor.compareTo(HEARTBEAT_EXPIRY) > 0
        ? StepResult.Blocked.refused(StandbyReason.OTHER_SITE_ANSWERS.with(member.host()))
        : new StepResult.Waiting(StandbyReason.CHECKING_OTHER_SITE.with());
  }

  private static Optional<RecoveryRequest> begun(ObservedSite site) {
    return site.snapshot().record() instanceof PersistedState.Initiated record
        ? record
            .lastOrder()
            .filter(it -> it.replaces(site.config()))
            .map(StartedRecovery::order)
            .filter(it ->
                site.snapshot().pods().stream()
                    .anyMatch(pod -> pod.running() && pod.name().equals(it.survivor())))
        : Optional.empty();
  }

  /** The most up-to-date member. Among equals, the requested one stays. */
  private static Optional<Survivor> survivor(ObservedSite site) {
    String requested =
        site.wanted().annotations().recoverFrom().map(RecoveryRequest::survivor).orElse("");
    return site.snapshot().pods().stream()
        .filter(it -> !it.terminating() && site.wanted().wants(it.ordinal()))
        .flatMap(pod ->
            site.snapshot().inSet(site.config(), pod).map(it -> new Survivor(pod, it)).stream())
        .filter(it -> it.mongod().state().readable() && !it.mongod().applied().isNone())
        .max(
            Comparator.comparing((Survivor it) -> it.mongod().applied())
                .thenComparingLong(it -> it.mongod().config().version().version())
                .thenComparing(it -> it.pod().name().equals(requested))
                .thenComparingInt(it -> -it.pod().ordinal()));
  }

  private StepResult request(ObservedSite site, Survivor survivor) {
    OpTime applied = survivor.mongod().applied();
    if (reported.filter(it -> it.compareTo(applied) <= 0).isEmpty()) {
      requests.cancel(site.set(), Annotations.RECOVER_FROM);
      reported = Optional.of(applied);
      isConfirmed = false;
      return new StepResult.Running(consequences(site, survivor), Duration.ZERO);
    }
    if (!isConfirmed) {
      isConfirmed = confirms.test(StandbyReason.PROMOTE_QUESTION.with());
      // The answer may have taken long, so the set is read again.
      return isConfirmed
          ? new StepResult.Running(List.of(), Duration.ZERO)
          : StepResult.Blocked.refused(StandbyReason.NOT_CONFIRMED.with("promote"));
    }
    String pod = survivor.pod().name();
    ReplicaSetConfig config = survivor.mongod().config();
    List<String> givenUp =
        config.members().stream()
            .filter(it -> isLost(site, it))
            .map(it -> it.host().toString())
            .toList();
    String request = new RecoveryRequest(pod, config.version(), givenUp).toString();
    return site.set().annotation(Annotations.RECOVER_FROM).equals(Optional.of(request))
        ? requests.await(site, pod::equals, FORCING)
        : requests.send(
            site.set(), Annotations.RECOVER_FROM, request, StandbyReason.PROMOTE.with(pod));
  }

  /** For a pod on a dead node, the sidecar refuses with the command that deletes the pod. */
  private static boolean isLost(ObservedSite site, Member member) {
    return MemberPods.of(site.snapshot(), site.config(), member)
        .map(pod ->
            switch (site.snapshot().mongod(pod.name())) {
              case Mongod.Unknown _ ->
                  !pod.running() || pod.placement().unreportedSince().isPresent();
              case Mongod.Uninitiated it -> it.empty();
              case Mongod.InSet _, Mongod.Removed _ -> false;
            })
        .orElse(true);
  }

  private List<StepReason> consequences(ObservedSite site, Survivor survivor) {
    Instant time = Instant.ofEpochSecond(survivor.mongod().applied().seconds());
    List<StepReason> lines = new ArrayList<>();
    lines.add(
        StandbyReason.DATA_TIME.with(
            survivor.pod().name(),
            time,
            Duration.ofSeconds(Math.max(0, time.until(clock.instant()).toSeconds()))));
    lines.add(StandbyReason.STREAMS_BREAK.with());
    List<Member> lost = site.sites().own().stream().filter(it -> isLost(site, it)).toList();
    if (!lost.isEmpty()) {
      lines.add(StandbyReason.PODS_GIVEN_UP.with(site.names(lost)));
    }
    if (!site.differingSecrets().isEmpty()) {
      lines.add(StandbyReason.USERS_DIFFER.with(site.differingSecrets()));
    }
    lines.add(StandbyReason.KEEP_OLD_SITE_OFF.with());
    return lines;
  }

  private StepResult complete(ObservedSite site) {
    if (site.newest().writable() && !hasReportedPrimary) {
      hasReportedPrimary = true;
      return new StepResult.Running(
          List.of(StandbyReason.WRITABLE.with(site.snapshot().self())), Duration.ZERO);
    }
    List<UserStatus> users = UserStatus.of(site.snapshot().users());
    List<String> unavailable =
        site.wanted()
            .dataOrdinals()
            .mapToObj(site.set()::podName)
            .filter(it ->
                !(site.snapshot().mongod(it) instanceof Mongod.InSet in && in.state().readable()))
            .toList();
    if (!site.hasTakenOver()
        || !(unavailable.isEmpty() ? site.set().status().whole() : hasNoChangeLeft(site))) {
      return awaitMembers(site);
    }
    if (users.stream().anyMatch(it -> it.state() == UserStatus.State.PENDING)) {
      return new StepResult.Waiting(StandbyReason.APPLYING_USERS.with());
    }
    OpTime at = StandbyPromotion.promotedAt(site.config());
    List<StepReason> lines = new ArrayList<>();
    if (hasMajority || at.isNone()) {
      lines.add(StandbyReason.HAD_MAJORITY.with(site.connection()));
    } else {
      lines.add(
          StandbyReason.PROMOTED.with(
              Instant.ofEpochSecond(at.seconds()),
              site.connection(),
              (site.set().status().backup().isPresent()
                      ? StandbyReason.CHECK_BACKUPS
                      : StandbyReason.NO_BACKUPS)
                  .with()));
    }
    if (!unavailable.isEmpty()) {
      lines.add(StandbyReason.PODS_UNAVAILABLE.with(unavailable));
    }
    users.stream()
        .filter(it -> it.state() == UserStatus.State.PROBLEM)
        .forEach(it -> lines.add(StandbyReason.USER_PROBLEM.with(it.text())));
    return new StepResult.Done(lines);
  }

  /** Names the step, because the sidecar's own words list the config's changes, with all tags. */
  private StepResult awaitMembers(ObservedSite site) {
    Decision next = nextDecision(site);
    boolean hasPrimary = site.newest().writable();
    if (next instanceof Decision.Refuse || (hasPrimary && next instanceof Decision.Wait)) {
      return site.waiting();
    }
    if (!hasPrimary) {
      return new StepResult.Waiting(StandbyReason.ELECTING.with());
    }
    List<Member> members = site.sites().own();
    long voters = members.stream().filter(Member::voting).count();
    return new StepResult.Waiting(
        voters < members.size()
            ? StandbyReason.GIVING_VOTES.with(voters, members.size())
            : StandbyReason.APPLYING_SETTINGS.with());
  }

  private Decision nextDecision(ObservedSite site) {
    return DryRun.of(site.snapshot(), Policy.of(site.config().setName()), clock.instant())
        .decision();
  }

  /**
   * Whether the available members follow the new primary, and its sidecar has no change to make.
   */
  private boolean hasNoChangeLeft(ObservedSite site) {
    Mongod.InSet primary = site.newest();
    return site.snapshot()
            .otherMembers(primary)
            .filter(it ->
                it.state().readable()
                    && it.self().filter(self -> self.delaySecs() == 0).isPresent())
            .allMatch(it ->
                primary
                    .peer(it.selfId())
                    .filter(peer -> peer.applied().term() == primary.term())
                    .isPresent())
        && !(nextDecision(site) instanceof Decision.Act);
  }
}
