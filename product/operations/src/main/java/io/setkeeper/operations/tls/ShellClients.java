package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.ShellOfMongo;
import java.util.List;
import java.util.regex.Pattern;

/** The probes and hooks in a pod template that connect to mongod without TLS. */
final class ShellClients {
  /** MongoDB's shell, as a program of the command or in a script. */
  private static final Pattern SHELL = Pattern.compile("(^|[\\s/;&|`(\"'])mongo(sh)?(\\s|$)");

  private static final Pattern TLS = Pattern.compile("--tls|--ssl|[?&](tls|ssl)=true");

  private ShellClients() {}

  static List<StepReason> in(PodTemplate template) {
    return template.allContainers().stream()
        .flatMap(
            container ->
                ShellOfMongo.calls(container)
                    .filter(call -> isPlain(String.join(" ", call.command())))
                    .map(call -> TlsReason.PLAIN_SHELL.with(call.name(), container.name())))
        .toList();
  }

  private static boolean isPlain(String command) {
    return SHELL.matcher(command).find() && !TLS.matcher(command).find();
  }
}
