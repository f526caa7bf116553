package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The check for an apiVersion that Kubernetes has never had for a kind. */
final class ApiVersionCheck {
  private static final Map<String, String> WORKLOADS =
      Map.of(
          "Deployment", "apps/v1",
          "DaemonSet", "apps/v1",
          "Job", "batch/v1");

  /** The kinds that began in the group {@code extensions}. */
  private static final Set<String> EXTENSIONS =
      Set.of("DaemonSet", "Deployment", "Job", "NetworkPolicy", "StatefulSet");

  private ApiVersionCheck() {}

  static Stream<Diagnostic> ofObjects(Scope scope) {
    return scope.objects().items().stream()
        .filter(item -> !item.isCustom() && !item.is("Event"))
        .flatMap(item ->
            Kind.named(item.kind())
                .map(Kind::apiVersion)
                .or(() -> Optional.ofNullable(WORKLOADS.get(item.kind())))
                .filter(current -> !wasServed(item, current))
                .map(current -> finding(item, current))
                .stream());
  }

  private static boolean wasServed(Item item, String current) {
    String written = item.apiVersion();
    return written.equals(current)
        || (current.contains("/") && written.replaceFirst("(alpha|beta)[12]$", "").equals(current))
        || (written.equals("extensions/v1beta1") && EXTENSIONS.contains(item.kind()));
  }

  private static Diagnostic finding(Item item, String current) {
    return CheckCode.API_VERSION.error(
        item,
        "no cluster serves a %s with the apiVersion %s".formatted(item.kind(), item.apiVersion()),
        "Write apiVersion: " + current);
  }
}
