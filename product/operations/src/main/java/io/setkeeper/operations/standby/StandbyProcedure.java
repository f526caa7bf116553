package io.setkeeper.operations.standby;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.migration.Migration;
import io.setkeeper.core.plan.migration.MigrationPlanReason;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.operations.migrate.ConnectedClientCheck;
import io.setkeeper.operations.migrate.MigrateClient;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The procedure of {@code standby switch}, {@code standby remove} and {@code promote}. It reads
 * only one site, whose sidecars make every reconfig. A front end that stops early calls {@link
 * #abort}, which withdraws the requests.
 */
public final class StandbyProcedure implements SetProcedure {
  /** What differs between the commands. */
  interface Change {
    /** The steps that are left. It throws a {@link BlockedException} on the wrong site. */
    Plan plan(ObservedSite site);

    StepResult step(ObservedSite site);

    /** What the user should know before the first step. */
    default List<StepReason> notes(ObservedSite site) {
      return List.of();
    }

    /** What the change does to the fault tolerance. Most give this site the votes. */
    default List<StepReason> faultTolerance(ToleranceNotes site) {
      return site.whenPodsVote();
    }

    /** See {@link Procedure#sideEffects}. By default, the change gives this site the votes. */
    default List<StepReason> sideEffects(ObservedSite site) {
      return site.isActive() ? List.of() : SideEffects.ofOwnVotes(site.set().statefulSet());
    }

    /** The result, if this change has left the set without sites. */
    default Optional<StepResult> withoutSites(ObservedSet set) {
      return Optional.empty();
    }
  }

  private final MigrateClient client;
  private final SiteRequests requests;
  private final Change change;
  private final boolean isSandbox;

  StandbyProcedure(MigrateClient client, SiteRequests requests, Change change, boolean isSandbox) {
    this.client = client;
    this.requests = requests;
    this.change = change;
    this.isSandbox = isSandbox;
  }

  /** The operation that exchanges the roles of this standby and the active site. */
  public static Operation switchOver(OperationTarget target, boolean ignoresClients) {
    return of(
        target,
        (client, requests) ->
            new SiteSwitch(
                client,
                requests,
                new ConnectedClientCheck(client, target.kube()),
                target.clock(),
                ignoresClients));
  }

  /** The operation that makes this standby active without the other site, if the user confirms. */
  public static Operation promote(OperationTarget target, Predicate<StepReason> confirms) {
    return of(target, (_, requests) -> new SitePromotion(requests, target.clock(), confirms));
  }

  /** The operation that removes the standby from the replica set, if the user confirms. */
  public static Operation remove(OperationTarget target, Predicate<StepReason> confirms) {
    return of(target, (_, requests) -> new StandbyRemoval(requests, confirms));
  }

  private static Operation of(
      OperationTarget target, BiFunction<MigrateClient, SiteRequests, Change> change) {
    return new Operation(() -> {
      BlockedException.throwIfPresent(
          target
              .kube()
              .find(target.set().ref())
              .flatMap(it -> new StatefulSetObject(it).cluster())
              .map(it -> StandbyReason.SHARDED.with(it)));
      MigrateClient client = new MigrateClient.Live(target.openAsUser(target.access()));
      SiteRequests requests = new SiteRequests(target.patches(), target.clock());
      return new StandbyProcedure(
          client, requests, change.apply(client, requests), target.runtime().isLocal());
    });
  }

  /** A plan of these steps. */
  static Plan planOf(List<StepReason> steps, List<StepReason> obstacles, List<StepReason> notes) {
    return new Plan(
        List.of(), steps.stream().map(Plan.Step::new).toList(), obstacles, notes, List.of());
  }

  @Override
  public ObservedSet read() {
    return client.read();
  }

  @Override
  public Plan plan(ObservedSet set) {
    if (change.withoutSites(set).isPresent()) {
      return Plan.withoutSteps(List.of(OperationReason.NOTHING_TO_DO.with()));
    }
    return change
        .plan(
            site(set)
                .orElseThrow(() ->
                    BlockedException.unhealthy(
                        StandbyReason.NO_MEMBER.with(set.status().obstacle()))))
        .noting(change.faultTolerance(ToleranceNotes.of(set, isSandbox)));
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    List<StepReason> tolerance = change.faultTolerance(ToleranceNotes.of(set, isSandbox));
    return ObservedSite.of(set).stream()
        .flatMap(site -> Stream.concat(change.notes(site).stream(), tolerance.stream()))
        .toList();
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    return ObservedSite.of(set).map(change::sideEffects).orElse(List.of());
  }

  @Override
  public StepResult step(ObservedSet set) {
    StepResult result =
        change
            .withoutSites(set)
            .or(() -> site(set).map(change::step))
            .orElseGet(
                () -> new StepResult.Waiting(StandbyReason.PROGRESS.with(set.status().obstacle())));
    if (result instanceof StepResult.Done(var summary)) {
      requests.withdraw();
      return ObservedSite.isRemoved(set.snapshot())
          ? result
          : new StepResult.Done(ToleranceNotes.of(set, isSandbox).after(summary));
    }
    return result;
  }

  /** The site, if its sidecars can change it; empty while its state is unknown. */
  private Optional<ObservedSite> site(ObservedSet set) {
    Snapshot snapshot = set.snapshot();
    Optional<ObservedSite> site = ObservedSite.of(set);
    Situation situation = Situation.of(snapshot);
    if (situation.derivesPhase() || site.isPresent()) {
      requests.adopt(set, Annotations.JOIN_PHASE, Annotations.SITE_REQUEST);
    } else if (situation.migration().isPresent()) {
      throw new BlockedException(StandbyReason.MIGRATING.with());
    } else if (Migration.isReadable(snapshot) && Sites.members(snapshot).findAny().isPresent()) {
      throw new BlockedException(StandbyReason.NO_STANDBY.with());
    }
    if (ObservedSite.isRemoved(snapshot)) {
      throw new BlockedException(StandbyReason.WAS_REMOVED.with());
    }
    // One old volume must not prevent the promotion of a site that has rejoined.
    if (StandbyPromotion.isFenced(snapshot)
        && site.filter(it -> !it.isActive() && !it.sites().isSwitching()).isEmpty()) {
      throw new BlockedException(StandbyReason.FENCED.with());
    }
    if (snapshot.statefulSet() instanceof StatefulSetView.Known it
        && (it.paused() || it.removesAllPods())) {
      throw new BlockedException(
          (it.paused() ? MigrationPlanReason.PAUSED : MigrationPlanReason.NO_PODS).with());
    }
    return site;
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return List.of(StandbyReason.RUN_AGAIN.with());
  }

  @Override
  public boolean abort() {
    requests.withdraw();
    return true;
  }

  @Override
  public List<StepReason> leftovers() {
    return requests.leftovers();
  }

  @Override
  public void close() {
    client.close();
  }
}
