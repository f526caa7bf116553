package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.TlsTransition;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.Change;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.StatefulSetPatches;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.remote.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The change of a set to another use of TLS, by the steps of {@link TlsTransition}.
 *
 * <p>The next step begins on a healthy set. A step that is under way can be taken back or corrected
 * at any time, also if its first pod does not start.
 *
 * @param template reads what the pods of a StatefulSet run
 * @param pods reads the pods
 * @param warnings what a person should know before the pods are replaced
 * @param remedy what a person can do if the set does not get on
 * @param out receives notes for the user
 */
record TlsRollOut(
    TlsGoal goal,
    TlsChecks checks,
    Function<ObservedSet, PodTemplate> template,
    Supplier<List<JsonNode>> pods,
    StatefulSetPatches patches,
    OldStuckPod stuck,
    Function<ObservedSet, List<String>> warnings,
    String remedy,
    Consumer<String> out)
    implements Change {

  @Override
  public Optional<String> proceed(ObservedSet set) throws InterruptedException {
    PodTemplate now = template.apply(set);
    boolean isMoving = set.forPlan().rollOut().isPresent();
    Optional<TlsUse> due = isMoving ? during(now) : goal.steps(now).stream().findFirst();
    Optional<ObjectNode> patch = due.flatMap(use -> goal.patch(now, use));
    if (patch.isPresent() && (isMoving || set.status().healthy())) {
      if (!isMoving) {
        check(set, now, due.orElseThrow());
      }
      patches.replacePods(set, patch.get(), Map.of());
      return Optional.of(
          "Replacing the pods, one by one, by pods with --tlsMode " + due.orElseThrow().mode());
    }
    if (isMoving && stuck.deleteGivenUp(set)) {
      return Optional.of("  Deleted the pod that did not start");
    }
    return switch (Next.<TlsUse>of(set.forPlan(), List.of())) {
      case Next.Refuse<TlsUse> _, Next.DeletePod<TlsUse> _ -> throw new IllegalStateException();
      case Next.Halt<TlsUse>(StepReason why) ->
          throw Refusal.notHealthy("The change has stopped: " + why, remedy(set));
      case Next.Wait<TlsUse>(StepReason why) -> Optional.of("  " + why);
      case Next.Do<TlsUse> _, Next.Finished<TlsUse> _ -> Optional.empty();
    };
  }

  @Override
  public int progress(ObservedSet set) {
    return -TlsTransition.steps(PresentTls.of(template.apply(set)).use(), goal.mode()).size();
  }

  /** Pods that may use TLS get no other Secret: a replacement with the present one ends first. */
  private Optional<TlsUse> during(PodTemplate now) {
    return Optional.of(TlsTransition.during(present(now), goal.mode()))
        .filter(use -> !use.mode().connectsWithTls() || !goal.hasOtherSecret(now));
  }

  private List<TlsUse> present(PodTemplate now) {
    List<TlsUse> present = new ArrayList<>(List.of(PresentTls.of(now).use()));
    pods.get().stream()
        .map(pod -> new PodTemplate(pod.path("spec"), ConfigMaps.NONE))
        .map(pod -> PresentTls.of(pod).use())
        .forEach(present::add);
    return present;
  }

  private void check(ObservedSet set, PodTemplate now, TlsUse due) {
    List<String> obstacles = checks.obstacles(set, now, due.mode());
    if (!obstacles.isEmpty()) {
      throw new Refusal(
          "The pods can't be replaced by those with --tlsMode %s yet: %s"
              .formatted(due.mode(), obstacles.getFirst()),
          obstacles.size() == 1
              ? "The set stays as it is. Then run the same command again"
              : String.join("\n  ", obstacles.subList(1, obstacles.size())));
    }
    warnings.apply(set).forEach(it -> out.accept("Note: " + it));
  }

  @Override
  public String remedy(ObservedSet set) {
    return remedy;
  }
}
