package io.setkeeper.operations.migrate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.migration.Migration;
import io.setkeeper.core.plan.migration.MigrationPlanReason;
import io.setkeeper.core.plan.migration.MigrationStep;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.manifests.drift.JoinObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.operations.storage.resize.InitialSync;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The procedure of {@code setkeeper migrate}. {@link Migration} decides each step. Before a step
 * forward, this class also checks the backups and the clients. Neither can block the way back.
 */
public final class MigrateProcedure implements SetProcedure {
  private static final Set<MigrationStep> FORWARD =
      Set.of(MigrationStep.ANNOUNCE, MigrationStep.TAKE_OVER, MigrationStep.REMOVE_SOURCE);

  private final MigrateClient client;
  private final StatefulSetPatches patches;
  private final String kubectlOptions;
  private final InstantSource clock;
  private final MigrateRequest request;
  private final boolean isSandbox;
  private final ConnectedClientCheck clients;
  private boolean hasRequestedBackup;
  private int stepsLeft = Integer.MAX_VALUE;

  MigrateProcedure(
      MigrateClient client,
      StatefulSetPatches patches,
      String kubectlOptions,
      InstantSource clock,
      MigrateRequest request,
      boolean isSandbox) {
    this.client = client;
    this.patches = patches;
    this.kubectlOptions = kubectlOptions;
    this.clock = clock;
    this.request = request;
    this.isSandbox = isSandbox;
    this.clients = new ConnectedClientCheck(client, patches.kube());
  }

  /** The operation that takes a migration to the request's goal. */
  public static Operation of(OperationTarget target, MigrateRequest request) {
    return new Operation(() -> {
      OperationGuard.of(target).admit(OperationKind.MIGRATION, "migrate");
      return new MigrateProcedure(
          new MigrateClient.Live(target.openAsUser(target.access())),
          target.patches(),
          target.runtime().kubectlOptions(),
          target.clock(),
          request,
          target.runtime().isLocal());
    });
  }

  @Override
  public ObservedSet read() {
    return client.read();
  }

  @Override
  public Plan plan(ObservedSet set) {
    Next<MigrationStep> next = Migration.next(set.snapshot(), request.goal());
    if (next instanceof Next.Refuse<MigrationStep>(StepReason why)) {
      throw new BlockedException(why);
    }
    List<StepReason> obstacles = new ArrayList<>();
    activeSource(set).ifPresent(obstacles::add);
    List<StepReason> notes = new ArrayList<>(begin(set));
    Stream<StepResult> wait =
        next instanceof Next.Wait<MigrationStep>(StepReason why)
            ? Stream.of(waiting(why, set))
            : Stream.empty();
    for (StepResult result :
        Stream.concat(wait, restoreTest(set).flatMap(RestoreTestCheck::obstacle).stream())
            .distinct()
            .toList()) {
      if (result instanceof StepResult.Blocked blocked) {
        obstacles.add(blocked.why());
      } else if (result instanceof StepResult.Waiting waiting) {
        notes.add(MigrateReason.WAITS.with(waiting.what()));
      }
    }
    for (MigrationStep step : left(set)) {
      ConnectedClientCheck.Finding found = clients.before(step, set);
      found.obstacle().ifPresent((clientsBlock(step) ? obstacles : notes)::add);
      notes.addAll(found.notes());
      clients.reset();
    }
    MigrationMembers sides = MigrationMembers.of(set.snapshot());
    return new Plan(
        sides
            .primary()
            .filter(_ -> !sides.source().isEmpty())
            .map(it ->
                MigrateReason.MEMBERS.with(
                    sides.names(sides.source()),
                    sides.names(sides.own()),
                    MemberNames.of(set.snapshot(), it)))
            .stream()
            .toList(),
        left(set).stream().map(it -> new Plan.Step(describe(it))).toList(),
        obstacles,
        notes,
        List.of(
            next instanceof Next.Finished
                ? OperationReason.NOTHING_TO_DO.with()
                : MigrateReason.WHEN_STEPS_BEGIN.with()));
  }

  private List<MigrationStep> left(ObservedSet set) {
    return Migration.left(set.snapshot(), request.goal());
  }

  private static StepReason describe(MigrationStep step) {
    MigrateReason text =
        switch (step) {
          case REJOIN -> MigrateReason.REJOIN;
          case ANNOUNCE -> MigrateReason.ANNOUNCE;
          case TAKE_OVER -> MigrateReason.TAKE_OVER;
          case HAND_BACK -> MigrateReason.HAND_BACK;
          case LEAVE -> MigrateReason.LEAVE;
          case REMOVE_SOURCE -> MigrateReason.REMOVE_SOURCE;
          case CLEAN_UP -> MigrateReason.CLEAN_UP;
        };
    return text.with();
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    List<StepReason> notes = new ArrayList<>();
    if (left(set).contains(MigrationStep.TAKE_OVER)) {
      notes.add(MigrateReason.ONE_ELECTION.with());
    }
    if (movesForward(set) && RestoreTestCheck.of(set).isEmpty()) {
      notes.add(MigrateReason.NO_BACKUPS.with());
    }
    if (movesForward(set)) {
      client.oplogWindow(set).ifPresent(it -> notes.add(MigrateReason.RESUME_TOKENS.with(it)));
      List<String> tags = MigrationMembers.of(set.snapshot()).missingTags();
      if (!tags.isEmpty()) {
        notes.add(MigrateReason.TAGS_MISSING.with(tags));
      }
    }
    notes.addAll(faultTolerance(set));
    return notes;
  }

  private List<StepReason> faultTolerance(ObservedSet set) {
    if (left(set).contains(MigrationStep.TAKE_OVER)) {
      return ToleranceNotes.of(set, isSandbox).whenPodsVote();
    }
    if (left(set).contains(MigrationStep.HAND_BACK)) {
      return List.of(ToleranceReason.IN_SOURCE.with());
    }
    return left(set).isEmpty() ? List.of() : List.of(ToleranceNotes.unchanged());
  }

  /** Two commands with opposite goals must not move the primary back and forth. */
  @Override
  public int progress(ObservedSet set) {
    if (Migration.isReadable(set.snapshot())) {
      stepsLeft = left(set).size();
    }
    return -stepsLeft;
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    List<StepReason> notes = new ArrayList<>();
    if (left(set).contains(MigrationStep.TAKE_OVER)) {
      notes.addAll(SideEffects.ofOwnVotes(set.statefulSet()));
    }
    if (left(set).contains(MigrationStep.REMOVE_SOURCE)) {
      notes.addAll(
          SideEffects.ofRemoval(set.snapshot(), MigrationMembers.of(set.snapshot()).source()));
    }
    return notes;
  }

  @Override
  public StepResult step(ObservedSet set) {
    Next<MigrationStep> next = Migration.next(set.snapshot(), request.goal());
    if (next instanceof Next.Wait<MigrationStep>(StepReason why)) {
      clients.reset();
      return waiting(why, set);
    }
    return carryOut(
        next,
        set,
        patches,
        step -> awaitRestoreTest(set).orElseGet(() -> apply(step, set)),
        () -> summary(set));
  }

  /**
   * Adds what the pods report. A syncing member has no users yet, so only its sidecar may know its
   * state.
   */
  private StepResult waiting(StepReason why, ObservedSet set) {
    Optional<StepResult> seeding = InitialSync.seeding(set);
    if (seeding.isPresent()) {
      return seeding.get();
    }
    Optional<StepResult> detail =
        switch (why.code()) {
          case MigrationPlanReason.SIDECARS_WORK, MigrationPlanReason.NOT_A_MEMBER ->
              sidecarReport(set);
          case MigrationPlanReason.UNAVAILABLE, MigrationPlanReason.NOT_SYNCED ->
              set.podObjects().stream()
                  .filter(pod ->
                      new PodObject(pod)
                          .label(Labels.ROLE)
                          .equalsIgnoreCase(MemberState.STARTUP2.name()))
                  .findFirst()
                  .map(pod ->
                      InitialSync.waitFor(
                          Json.name(pod), Duration.between(Meta.created(pod), clock.instant())));
          case MigrationPlanReason.LAGS ->
              RestoreTestCheck.of(set).flatMap(RestoreTestCheck::running);
          default -> Optional.empty();
        };
    return detail.orElseGet(() -> new StepResult.Waiting(why));
  }

  private static Optional<StepResult> sidecarReport(ObservedSet set) {
    String name = MigrationMembers.activePod(set.snapshot());
    return set.pod(name)
        .filter(pod -> !Meta.annotation(pod, Annotations.DECISION).isEmpty())
        .map(pod ->
            new StepResult.Waiting(
                MigrateReason.SIDECAR.with(
                    name,
                    Meta.annotation(pod, Annotations.DECISION),
                    Meta.annotation(pod, Annotations.REASON))));
  }

  private Optional<StepReason> activeSource(ObservedSet set) {
    return movesForward(set)
        ? SourceInstallation.read(patches.kube(), set).flatMap(SourceInstallation::activeSidecars)
        : Optional.empty();
  }

  private boolean movesForward(ObservedSet set) {
    return left(set).stream().anyMatch(FORWARD::contains);
  }

  private Optional<RestoreTestCheck> restoreTest(ObservedSet set) {
    return RestoreTestCheck.of(set).filter(_ -> movesForward(set) && !request.skipsRestoreTest());
  }

  private Optional<StepResult> awaitRestoreTest(ObservedSet set) {
    Optional<RestoreTestCheck> check =
        restoreTest(set).filter(_ -> FORWARD.contains(left(set).getFirst()));
    Optional<Instant> order = check.flatMap(RestoreTestCheck::secondBackup);
    if (order.isEmpty() || hasRequestedBackup) {
      return check.flatMap(RestoreTestCheck::obstacle);
    }
    patches.annotate(
        set, AnnotationPatch.setOrRemove(Annotations.BACKUP_REQUEST, order.map(Instant::toString)));
    hasRequestedBackup = true;
    return Optional.of(new StepResult.Applied(MigrateReason.REQUESTING_BACKUP.with()));
  }

  private boolean clientsBlock(MigrationStep step) {
    return FORWARD.contains(step) && !request.ignoresClients();
  }

  private StepResult apply(MigrationStep step, ObservedSet set) {
    if (step == MigrationStep.CLEAN_UP) {
      return cleanUp(set);
    }
    Optional<StepReason> active = activeSource(set);
    if (active.isPresent()) {
      return StepResult.Blocked.refused(active.get());
    }
    if (hasNewerRequest(set)) {
      return new StepResult.Waiting(OperationReason.CONFLICT.with());
    }
    ConnectedClientCheck.Finding found = clients.before(step, set);
    if (found.obstacle().isPresent() && clientsBlock(step)) {
      return clients.isOverdue(clock.instant())
          ? StepResult.Blocked.refused(found.obstacle().get())
          : new StepResult.Waiting(MigrateReason.CHECKING_CLIENTS.with());
    }
    patches.annotate(
        set,
        AnnotationPatch.setOrRemove(Annotations.JOIN_PHASE, step.phase().map(Join.Phase::text)));
    return new StepResult.Applied(MigrateReason.STEP.with(describe(step)), found.asNotes());
  }

  /** The patch names the version of a StatefulSet that was read after the snapshot. */
  private static boolean hasNewerRequest(ObservedSet set) {
    return set.snapshot().statefulSet() instanceof StatefulSetView.Known known
        && known.annotations().isUnderstood(Annotations.JOIN_PHASE)
        && !known
            .annotations()
            .join()
            .phase()
            .map(Join.Phase::text)
            .equals(set.annotation(Annotations.JOIN_PHASE).map(String::strip));
  }

  /** The annotations go last, because a resumed command needs them. */
  private StepResult cleanUp(ObservedSet set) {
    List<StepReason> summary = summary(set);
    policy(set)
        .filter(JoinObjects::admitsOnlyMembers)
        .ifPresent(it -> patches.kube().deleteIfSame(policyRef(set).path(), it));
    patches.annotate(set, AnnotationPatch.remove(JoinObjects.annotationsOf(set.statefulSet())));
    return new StepResult.Done(summary);
  }

  private Ref policyRef(ObservedSet set) {
    return Ref.to(
        Kind.NETWORK_POLICY, patches.statefulSet().namespace(), JoinObjects.policyName(set.name()));
  }

  private Optional<ObjectNode> policy(ObservedSet set) {
    return patches
        .kube()
        .find(policyRef(set))
        .filter(it -> JoinObjects.isPolicyOf(it, set.statefulSet()));
  }

  /** Pods that have left the set no longer know its config. */
  private List<StepReason> summary(ObservedSet set) {
    return request.goal() == Migration.Goal.ABORT
        ? outcome(set)
        : ToleranceNotes.of(set, isSandbox).after(outcome(set));
  }

  private List<StepReason> outcome(ObservedSet set) {
    String seeds = MigrationMembers.of(set.snapshot()).seeds();
    return switch (request.goal()) {
      case NEW_MEMBERS ->
          set.snapshot().join().isEmpty()
              ? List.of(MigrateReason.FINISHED.with())
              : List.of(
                  MigrateReason.TAKEN_OVER.with(),
                  MigrateReason.CHANGE_CLIENTS.with(seeds),
                  MigrateReason.FINISH_OR_BACK.with());
      case BACK -> List.of(MigrateReason.HANDED_BACK.with(), MigrateReason.MIGRATE_OR_ABORT.with());
      case ABORT -> List.of(MigrateReason.LEFT.with(DeclaredSet.recordName(set.name())));
      case FINISH -> finished(set, seeds);
    };
  }

  private List<StepReason> finished(ObservedSet set, String seeds) {
    List<StepReason> removal = new ArrayList<>(List.of(MigrateReason.CHECK_SEEDS.with(seeds)));
    removal.addAll(
        SourceInstallation.read(patches.kube(), set)
            .map(it -> it.removal(kubectlOptions))
            .orElse(SourceInstallation.UNKNOWN));
    List<StepReason> lines =
        new ArrayList<>(List.of(MigrateReason.FINISHED.with(), MigrateReason.REMOVE_OLD.with()));
    for (int i = 0; i < removal.size(); i++) {
      lines.add(MigrateReason.ITEM.with(i + 1, removal.get(i)));
    }
    policy(set)
        .filter(it -> !JoinObjects.admitsOnlyMembers(it))
        .ifPresent(it -> lines.add(MigrateReason.POLICY_KEPT.with(Json.name(it))));
    lines.add(MigrateReason.UPDATE_MANIFESTS.with());
    return lines;
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return List.of(MigrateReason.STILL_REQUESTED.with());
  }

  @Override
  public void close() {
    client.close();
  }
}
