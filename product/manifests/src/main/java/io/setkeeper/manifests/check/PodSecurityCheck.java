package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.rule.RestrictedNamespace;
import io.setkeeper.manifests.template.Container;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The check for namespaces that enforce the Pod Security Standard "restricted": they refuse pods
 * that may run as root or have privileges.
 */
final class PodSecurityCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return RestrictedNamespace.isEnforced(set.item(), scope.objects())
        ? set.template().allContainers().stream().flatMap(container -> container(set, container))
        : Stream.empty();
  }

  private static Stream<Diagnostic> container(DeclaredSet set, Container container) {
    JsonNode pod = set.pod().path("securityContext");
    JsonNode own = container.tree().path("securityContext");
    boolean nonRoot =
        Json.text(own, "runAsNonRoot").equals("true")
            || (Json.text(own, "runAsNonRoot").isEmpty()
                && Json.text(pod, "runAsNonRoot").equals("true"));
    boolean profile =
        Json.has(own, "seccompProfile", "type") || Json.has(pod, "seccompProfile", "type");
    boolean unprivileged =
        Json.text(own, "allowPrivilegeEscalation").equals("false")
            && Json.at(own, "capabilities", "drop").toString().contains("\"ALL\"");
    return nonRoot && profile && unprivileged
        ? Stream.empty()
        : Stream.of(
            CheckCode.POD_SECURITY.error(
                set.item(),
                ("its namespace enforces the Pod Security Standard \"restricted\", and container %s"
                        + " does not meet it: no pod would be created")
                    .formatted(container.name()),
                "Write runAsNonRoot: true, seccompProfile {type: RuntimeDefault},"
                    + " allowPrivilegeEscalation: false and capabilities {drop: [ALL]} into its"
                    + " securityContext"));
  }
}
