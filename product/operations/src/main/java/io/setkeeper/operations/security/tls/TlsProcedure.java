package io.setkeeper.operations.security.tls;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsRollOut;
import io.setkeeper.core.plan.TlsTransition;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.status.problem.CredentialsProblem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The change of a set to another use of TLS, as {@link TlsRollOut} decides it. */
final class TlsProcedure implements SetProcedure {
  private final TlsMembers reader;
  private final StatefulSetPatches patches;
  private final TlsChecks checks;
  private final TlsGoal goal;
  private final List<StepReason> notes;
  private boolean isFirstStep = true;

  /**
   * @param notes what a person should know before the first step
   */
  TlsProcedure(
      TlsMembers reader, StatefulSetPatches patches, TlsChecks checks, List<StepReason> notes) {
    this.reader = reader;
    this.patches = patches;
    this.checks = checks;
    this.goal = checks.goal();
    this.notes = List.copyOf(notes);
  }

  @Override
  public ObservedSet read() {
    return reader.read();
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    if (set.status().mongodb().standIn()) {
      throw new BlockedException(TlsReason.STAND_IN.with());
    }
    Diagnostic problem = CredentialsProblem.of(reader.set());
    if (set.status().problems().contains(problem)) {
      throw new BlockedException(
          OperationReason.NO_CREDENTIALS.with(problem.object(), problem.cause(), problem.remedy()));
    }
    return checks.changesConnectionSecrets(set, reader.template(set))
        ? Stream.concat(notes.stream(), Stream.of(TlsReason.USERS_NEED_CA.with())).toList()
        : notes;
  }

  @Override
  public Plan plan(ObservedSet set) {
    List<StepReason> known = new ArrayList<>(begin(set));
    PodTemplate template = reader.template(set);
    List<StepReason> state = List.of(TlsReason.STATE.with(PodTls.of(template).use().mode()));
    List<TlsUse> left = goal.steps(template);
    if (left.isEmpty()) {
      return new Plan(
          state, List.of(), List.of(), known, List.of(OperationReason.NOTHING_TO_DO.with()));
    }
    long seconds = set.rollOutTime().toSeconds();
    long minutes = Math.max(1, Math.round(seconds / 60.0));
    Set<StepReason> named = new HashSet<>();
    List<Plan.Step> steps = new ArrayList<>();
    for (TlsUse use : left) {
      TlsMode mode = use.mode();
      // Only a running mongod that prefers TLS logs who connects without it.
      boolean isDue = steps.isEmpty() && set.status().healthy() && !set.isRollingOut();
      List<StepReason> obstacles =
          new ArrayList<>(
              isDue
                  ? obstacles(set, template, mode)
                  : checks.obstacles(set, template, mode, List.of()));
      if (!isDue && checks.dependsOnClients(mode)) {
        obstacles.add(TlsReason.CLIENTS_CHECKED_LATER.with());
      }
      StepReason what = TlsReason.STEP.with(set.pods(), mode, minutes, TlsMessages.meaning(mode));
      steps.add(new Plan.Step(what, obstacles.stream().filter(named::add).toList(), List.of()));
    }
    known.addAll(reader.warnings(set));
    return new Plan(state, steps, List.of(), known, List.of(TlsReason.STEPS_BEGIN_HEALTHY.with()));
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    return goal.steps(reader.template(set)).isEmpty()
        ? List.of()
        : SideEffects.ofRestarts(List.of(set));
  }

  @Override
  public StepResult step(ObservedSet set) {
    PodTemplate template = reader.template(set);
    ManualTlsSteps.requireNone(template, goal);
    List<TlsUse> present =
        Stream.concat(Stream.of(template), set.podSpecs(ConfigMaps.NONE))
            .map(it -> PodTls.of(it).use())
            .toList();
    TlsRollOut rollOut =
        new TlsRollOut(
            goal.mode(),
            present,
            use -> goal.patch(template, use).isEmpty(),
            goal.hasOtherSecret(template));
    Optional<Next<TlsUse>> restart =
        isFirstStep ? TlsRollOut.restart(set.forPlan(), checks.faultySecret()) : Optional.empty();
    isFirstStep = false;
    return carryOut(
        restart.orElseGet(() -> rollOut.next(set.forPlan(), goal.steps(template))),
        set,
        patches,
        use -> replacePods(set, template, use),
        () -> summary(set, template));
  }

  /** A step that is in progress was checked when it began, and its way back needs no check. */
  private StepResult replacePods(ObservedSet set, PodTemplate template, TlsUse use) {
    Optional<ObjectNode> patch = goal.patch(template, use);
    // TLS is off already, so no pod is replaced and nothing needs a check. A set without a sidecar
    // has no patch either, whatever its mongods use.
    boolean isOff =
        patch.isEmpty()
            && goal.mode() == TlsMode.DISABLED
            && PodTls.of(template).use().mode() == TlsMode.DISABLED;
    List<StepReason> obstacles =
        set.isRollingOut() || isOff ? List.of() : obstacles(set, template, use.mode());
    if (!obstacles.isEmpty()) {
      return StepResult.Blocked.before(obstacles, it -> TlsReason.CANT_BEGIN.with(use.mode(), it));
    }
    if (patch.isEmpty()) {
      // The sidecars do not use TLS, and there is no Secret whose files they could get.
      return new StepResult.Done(summary(set, template));
    }
    List<StepReason> warnings = set.isRollingOut() ? List.of() : reader.warnings(set);
    if (use.mode() == TlsMode.DISABLED
        && !set.view().podAnnotation(Annotations.CERTIFICATES_MARK).isEmpty()) {
      // It names the CA that the pods have read. If TLS returns with another one, the first renewal
      // would replace the pods, although they have that already.
      AnnotationPatch.remove(Annotations.CERTIFICATES_MARK).addTo(patch.get());
    }
    patches.replacePods(set, patch.get(), AnnotationPatch.NONE);
    return new StepResult.Applied(TlsReason.REPLACING.with(use.mode()), warnings);
  }

  private List<StepReason> obstacles(ObservedSet set, PodTemplate template, TlsMode next) {
    if (!checks.dependsOnClients(next)) {
      return checks.obstacles(set, template, next, List.of());
    }
    List<StepReason> found =
        new ArrayList<>(checks.obstacles(set, template, next, reader.plainClients(set)));
    List<String> secrets =
        Declarations.withoutTls(
            set.statefulSet(), SidecarSecrets.readable(patches.kube(), reader.set().namespace()));
    if (!secrets.isEmpty()) {
      found.add(TlsReason.PLAIN_USERS.with(secrets));
    }
    return found;
  }

  private List<StepReason> summary(ObservedSet set, PodTemplate template) {
    TlsUse use = PodTls.of(template).use();
    List<StepReason> summary = new ArrayList<>(goal.lines(template).summary(use));
    if (use.mode() == TlsMode.PREFER && !Declarations.userSecrets(set.statefulSet()).isEmpty()) {
      summary.add(TlsReason.USERS_KEEP_TLS.with());
    }
    return summary;
  }

  @Override
  public int progress(ObservedSet set) {
    return -TlsTransition.steps(PodTls.of(reader.template(set)).use(), goal.mode()).size();
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return List.of(
        goal.mode() == TlsMode.DISABLED
            ? OperationReason.RUN_AGAIN.with()
            : TlsReason.RUN_AGAIN_OR_RETURN.with());
  }

  @Override
  public void close() {
    reader.close();
  }
}
