package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps that a person must make if mongod's options can't be changed in the StatefulSet. */
final class ManualTlsSteps {
  private ManualTlsSteps() {}

  /**
   * Checks that the operation can make all steps itself.
   *
   * @param more what else a person would have to do
   * @throws BlockedException with the lines to write by hand
   */
  static void requireNone(PodTemplate template, TlsGoal goal, StepReason... more) {
    Optional<MongodSpec> member = template.server();
    if (member.isEmpty()) {
      return;
    }
    MongodSpec mongod = member.get();
    List<TlsUse> uses = goal.uses(template);
    List<TlsUse> steps = uses.isEmpty() ? List.of(TlsUse.of(goal.mode())) : uses;
    boolean isAllShown = !mongod.has("--config") && mongod.showsAllOptions();
    if ((uses.isEmpty() || isAllShown)
        && steps.stream().allMatch(use -> goal.canEdit(template, use))) {
      return;
    }
    TlsMessages text = goal.lines(template);
    List<StepReason> lines = new ArrayList<>();
    for (TlsUse use : steps) {
      String options = mongod.has("--config") ? text.section(use.mode()) : text.options(use.mode());
      lines.add(
          TlsReason.MANUAL_STEP.with(
              lines.size() + 1, options, text.clients(), text.variables(use)));
    }
    lines.add(TlsReason.MANUAL_VOLUME.with(text.volume()));
    lines.addAll(List.of(more));
    throw new BlockedException(
        new StepResult.Blocked(TlsReason.OPTIONS_ELSEWHERE.with(place(mongod)), false, lines));
  }

  /** Where the options are, as a fact of a reason. */
  private static Object place(MongodSpec mongod) {
    return mongod.options().stream()
        .map(MongodOption::origin)
        .filter(origin -> !(origin instanceof Origin.Item))
        .findFirst()
        .<Object>map(Origin::described)
        .or(() -> mongod.value("--config"))
        .orElse(
            (mongod.has("--replSet", "--configdb")
                    ? TlsReason.IN_UNKNOWN_PLACE
                    : TlsReason.IN_IMAGE)
                .with());
  }
}
