package io.setkeeper.operations.standby;

import io.setkeeper.core.join.JoinProgress;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.migration.MemberChecks;
import io.setkeeper.core.plan.migration.MigrationPlanReason;
import io.setkeeper.core.plan.migration.MigrationStep;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.StepResult;
import io.setkeeper.operations.migrate.ConnectedClientCheck;
import io.setkeeper.operations.migrate.MigrateClient;
import io.setkeeper.operations.migrate.MigrateReason;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The steps of {@code standby switch}, with hidden members in parentheses:
 *
 * <pre>
 *   {a* b c | (0 1 2)} → {a* b c | 0 1 2} → {0* 1 2 | (a b c)}
 * </pre>
 *
 * <p>The sidecars ensure that no write is lost. The checks here protect the clients. They don't
 * apply to the reversal of the other site's switch, because users go back when something is wrong.
 * A command whose switch was reversed stops, so two commands can't move the primary back and forth.
 */
final class SiteSwitch implements StandbyProcedure.Change {
  private final MigrateClient client;
  private final SiteRequests requests;
  private final ConnectedClientCheck clients;
  private final InstantSource clock;
  private final boolean ignoresClients;
  private boolean hasWork;
  private OptionalLong activeInVersion = OptionalLong.empty();

  SiteSwitch(
      MigrateClient client,
      SiteRequests requests,
      ConnectedClientCheck clients,
      InstantSource clock,
      boolean ignoresClients) {
    this.client = client;
    this.requests = requests;
    this.clients = clients;
    this.clock = clock;
    this.ignoresClients = ignoresClients;
  }

  private void admit(ObservedSite site) {
    hasWork |=
        !site.sites().isIndependent()
            || site.snapshot().join().isPresent()
            || SiteRequests.exists(site.set(), SiteRequest.Kind.SWITCH);
    if (!hasWork) {
      List<String> standby = site.names(site.sites().other());
      throw new BlockedException(
          standby.isEmpty()
              ? StandbyReason.STANDBY_MISSING.with()
              : StandbyReason.ALREADY_ACTIVE.with(standby, "standby switch"));
    }
  }

  @Override
  public Plan plan(ObservedSite site) {
    admit(site);
    if (site.isActive() || site.sites().isSwitching()) {
      return StandbyProcedure.planOf(
          List.of((site.isActive() ? StandbyReason.COMPLETE : StandbyReason.REVERSE).with()),
          List.of(),
          List.of());
    }
    if (site.newest().primary().isEmpty()) {
      throw BlockedException.unhealthy(StandbyReason.DISCONNECTED.with());
    }
    List<StepReason> obstacles = new ArrayList<>(users(site).stream().toList());
    List<StepReason> notes = new ArrayList<>(List.of(MigrateReason.ONE_ELECTION.with()));
    notes.addAll(notes(site));
    unready(site).ifPresent(it -> notes.add(MigrateReason.WAITS.with(it)));
    ConnectedClientCheck.Finding found = clients.before(MigrationStep.TAKE_OVER, site.set());
    clients.reset();
    found.obstacle().ifPresent((ignoresClients ? notes : obstacles)::add);
    notes.addAll(found.notes());
    return StandbyProcedure.planOf(
        List.of(StandbyReason.ANNOUNCE.with(), StandbyReason.SWITCH.with()), obstacles, notes);
  }

  /** A standby's oplogs begin at its initial sync, which may be later than a resume token. */
  @Override
  public List<StepReason> notes(ObservedSite site) {
    if (site.isActive() || site.sites().isSwitching()) {
      return List.of();
    }
    List<StepReason> notes = new ArrayList<>(List.of(StandbyReason.STREAMS_CONTINUE.with()));
    client.oplogWindow(site.set()).ifPresent(it -> notes.add(StandbyReason.OPLOG_WINDOW.with(it)));
    return List.copyOf(notes);
  }

  @Override
  public StepResult step(ObservedSite site) {
    admit(site);
    if (site.isActive()) {
      activeInVersion = OptionalLong.of(site.version());
      return site.hasTakenOver()
          ? new StepResult.Done(List.of(StandbyReason.SWITCHED.with(site.connection())))
          : site.waiting();
    }
    if (activeInVersion.isPresent()) {
      return site.version() > activeInVersion.getAsLong()
          ? StepResult.Blocked.unhealthy(StandbyReason.REVERSED.with())
          : site.waiting();
    }
    if (site.sites().isSwitching()) {
      return requests.request(site, SiteRequest.Kind.SWITCH, StandbyReason.REVERSE.with());
    }
    if (SiteRequests.isPending(site, SiteRequest.Kind.SWITCH)) {
      return requests.await(site, _ -> true);
    }
    BlockedException.throwIfPresent(users(site));
    Optional<StepResult> first =
        unready(site).<StepResult>map(StepResult.Waiting::new).or(() -> announce(site));
    if (first.isPresent()) {
      clients.reset();
      return first.get();
    }
    ConnectedClientCheck.Finding found = clients.before(MigrationStep.TAKE_OVER, site.set());
    if (found.obstacle().isPresent() && !ignoresClients) {
      return clients.isOverdue(clock.instant())
          ? StepResult.Blocked.refused(found.obstacle().get())
          : new StepResult.Waiting(StandbyReason.CHECKING_CLIENTS.with());
    }
    StepResult result =
        requests.request(site, SiteRequest.Kind.SWITCH, StandbyReason.SWITCH.with());
    return result instanceof StepResult.Applied it
        ? new StepResult.Applied(it.what(), found.asNotes())
        : result;
  }

  /** Empty once clients can discover the members. */
  private Optional<StepResult> announce(ObservedSite site) {
    String phase = Join.Phase.ANNOUNCE.text();
    if (!site.set().annotation(Annotations.JOIN_PHASE).equals(Optional.of(phase))) {
      return Optional.of(
          requests.send(site.set(), Annotations.JOIN_PHASE, phase, StandbyReason.ANNOUNCE.with()));
    }
    return JoinProgress.of(site.snapshot())
            .filter(it -> it.phase() == Join.Phase.ANNOUNCE && it.complete())
            .isPresent()
        ? Optional.empty()
        : Optional.of(requests.await(site, _ -> true));
  }

  private static Optional<StepReason> unready(ObservedSite site) {
    return new MemberChecks(site.snapshot(), site.wanted())
        .withSource()
        .map(it ->
            it.code() == MigrationPlanReason.SOURCE_DOWN
                ? new StepReason(StandbyReason.MEMBER_DOWN, it.facts())
                : it)
        .or(() ->
            Optional.of(StandbyReason.READING_USERS.with())
                .filter(_ -> site.snapshot().users() instanceof UsersView.Pending));
  }

  private Optional<StepReason> users(ObservedSite site) {
    return switch (site.snapshot().users()) {
      case UsersView.Unavailable(String why) -> Optional.of(StandbyReason.USERS_UNKNOWN.with(why));
      case UsersView.Known it when !it.unusable().isEmpty() ->
          Optional.of(StandbyReason.USERS_UNKNOWN.with(it.unusable().getFirst().why()));
      default ->
          Optional.of(site.differingSecrets())
              .filter(it -> !it.isEmpty())
              .map(it -> StandbyReason.USERS_DIFFER.with(it))
              .or(() ->
                  site.rotatingSecrets().stream()
                      .findFirst()
                      .map(StandbyReason.USER_ROTATING::with))
              .or(() ->
                  client.rejectedPassword(site.set()).map(StandbyReason.PASSWORD_DIFFERS::with));
    };
  }
}
