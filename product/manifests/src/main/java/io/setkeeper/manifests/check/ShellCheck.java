package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.ShellOfMongo;
import java.util.Optional;
import java.util.stream.Stream;

/** The check for probes and hooks that call a client which the image does not have. */
final class ShellCheck implements Check {

  private static final String PROBE =
      "Use a tcpSocket probe for readiness, and let the sidecar answer the liveness probe: setkeeper modernize does that";

  private static final String HOOK =
      "Let the sidecar answer the hook: setkeeper modernize does that";

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return ShellOfMongo.calls(set.mongod()).flatMap(call -> finding(set, call).stream());
  }

  private static Optional<Diagnostic> finding(DeclaredSet set, ShellOfMongo.Call call) {
    String image = set.mongod().image();
    String what = call.name();
    return ShellOfMongo.missing(call.command(), image)
        .map(shell ->
            "the %s of container %s calls %s, which image %s does not have, so it always fails"
                .formatted(what, set.mongod().name(), shell, image))
        .map(problem ->
            switch (what) {
              case "preStop" -> CheckCode.MISSING_SHELL.warning(set.item(), problem, HOOK);
              case "postStart" ->
                  CheckCode.MISSING_SHELL.error(set.item(), problem, "Remove the hook");
              default -> CheckCode.MISSING_SHELL.error(set.item(), problem, PROBE);
            });
  }
}
