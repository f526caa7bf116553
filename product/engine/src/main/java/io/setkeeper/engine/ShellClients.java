package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.ShellOfMongo;
import java.util.List;
import java.util.regex.Pattern;

/** The probes and hooks in a pod template that connect to mongod with MongoDB's shell. Pure. */
public final class ShellClients {
  /** MongoDB's shell, as a program of the command or in a script. */
  private static final Pattern SHELL = Pattern.compile("(^|[\\s/;&|`(\"'])mongo(sh)?(\\s|$)");

  private ShellClients() {}

  /**
   * Those whose command lacks something.
   *
   * @param code has the name of the probe or hook, and that of its container, as facts
   */
  public static List<StepReason> without(
      Pattern needed, PodTemplate template, StepReason.Code code) {
    return template.allContainers().stream()
        .flatMap(
            container ->
                ShellOfMongo.calls(container)
                    .filter(call -> lacks(String.join(" ", call.command()), needed))
                    .map(call -> code.with(call.name(), container.name())))
        .toList();
  }

  private static boolean lacks(String command, Pattern needed) {
    return SHELL.matcher(command).find() && !needed.matcher(command).find();
  }
}
