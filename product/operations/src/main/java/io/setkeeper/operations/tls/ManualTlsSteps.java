package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The refusal for a mongod whose options are not on the command line in its StatefulSet. It has the
 * lines to write by hand.
 */
final class ManualTlsSteps {
  private ManualTlsSteps() {}

  /**
   * The refusal; empty if the options can be changed in the StatefulSet.
   *
   * @param restart the command that replaces the pods
   */
  static Optional<Refusal> of(PodTemplate template, TlsGoal goal, String restart) {
    List<TlsUse> steps = goal.uses(template);
    return template
        .member()
        .filter(_ -> !steps.isEmpty())
        .flatMap(
            mongod ->
                place(mongod)
                    .map(
                        place ->
                            new Refusal(
                                "mongod has options in %s, which this command does not change"
                                    .formatted(place),
                                "Make these changes by hand. After each one, run %s, and wait until all members are back:\n%s"
                                    .formatted(
                                        restart,
                                        lines(
                                            steps,
                                            goal.lines(template),
                                            mongod.has("--config"))))));
  }

  private static String lines(List<TlsUse> steps, TlsLines text, boolean isFile) {
    List<String> lines = new ArrayList<>();
    for (TlsUse use : steps) {
      lines.add(
          "  %d. %s; %s with %s"
              .formatted(
                  lines.size() + 1,
                  isFile ? text.section(use.mode()) : text.options(use.mode()),
                  text.clients(),
                  text.variables(use)));
    }
    lines.add("  From the first step on: " + text.volume());
    return String.join("\n", lines);
  }

  /** Where options are that this command can't change. */
  private static Optional<String> place(Mongod mongod) {
    return mongod.options().stream()
        .map(MongodOption::origin)
        .filter(origin -> !(origin instanceof Origin.Item))
        .findFirst()
        .map(Origin::described)
        .or(() -> mongod.value("--config"))
        .or(() -> mongod.has("--replSet") ? Optional.empty() : Optional.of("its image"))
        .or(
            () ->
                mongod.gaps().stream()
                    .findFirst()
                    .map(_ -> "a place that is not in the StatefulSet"));
  }
}
