package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.rule.HeadlessService;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The notes on how to apply a changed StatefulSet to one that runs. Kubernetes accepts changes of
 * the template, replicas, updateStrategy and little else. For any other change, the StatefulSet is
 * created again around its pods.
 */
final class Adoption {
  private static final List<String> FIXED =
      List.of("serviceName", "podManagementPolicy", "volumeClaimTemplates");

  private Adoption() {}

  /**
   * The warning about members that are named by pod IPs. An old sidecar that does not know the
   * Service names them so (docs/deploy/adopt.md), and replacing it would remove these addresses. It
   * is unknown which variables {@code envFrom} sets, so there is no warning then.
   */
  static Optional<Note> names(DeclaredSet before) {
    return before
        .keeper()
        .filter(sidecar ->
            !sidecar.isSetkeeper()
                && SidecarContract.SERVICE.stream().noneMatch(sidecar::hasVariable))
        .filter(sidecar -> !sidecar.mayHaveMoreVariables())
        .map(sidecar ->
            Note.of(
                before.item(),
                ("WARNING: its old sidecar does not have the variable %s. If the set runs"
                        + " already, its members are named by pod IPs, which change when the"
                        + " pods restart. Before you apply this, name each member by its pod"
                        + " with rs.reconfig, one at a time (./setkeeper explain shows the"
                        + " names)")
                    .formatted(SidecarContract.SERVICE.getFirst())));
  }

  /** The note about an image that was taken for an old sidecar's, without evidence. */
  static Optional<Note> unknownImage(DeclaredSet before, ModernizeOptions options) {
    return before
        .keeper()
        .filter(sidecar -> !sidecar.isKnownSidecar() && !options.imageGiven())
        .map(sidecar ->
            Note.of(
                before.item(),
                ("WARNING: container %s has the variables of an old sidecar and neither port nor"
                        + " probe of Setkeeper's, so its image was replaced. If that image is"
                        + " Setkeeper's, keep it: --sidecar-image %s")
                    .formatted(sidecar.name(), sidecar.image())));
  }

  /** The way to apply the change; empty if nothing changes. */
  static Optional<Note> note(Item before, Item after) {
    JsonNode old = before.tree().path("spec");
    JsonNode now = after.tree().path("spec");
    if (old.equals(now)) {
      return Optional.empty();
    }
    List<String> fixed = FIXED.stream().filter(f -> !old.path(f).equals(now.path(f))).toList();
    String restart = "its pods are replaced one by one, the highest ordinal first";
    return Optional.of(
        Note.of(
            after,
            fixed.isEmpty()
                ? "if it runs already: kubectl apply changes it in place, and " + restart
                : "if it runs already: kubectl apply is refused, because "
                    + String.join(" and ", fixed)
                    + " can't be changed in place (template, replicas and updateStrategy"
                    + " can). Run kubectl delete statefulset "
                    + after.name()
                    + " --cascade=orphan (pods and volumes stay, mongods keep running), then"
                    + " kubectl apply: the StatefulSet adopts its pods, and "
                    + restart
                    + ". Existing PVCs keep their class"));
  }

  /** The way to apply a governing Service that became headless. */
  static Optional<Note> service(Bundle before, Bundle after, DeclaredSet set) {
    return after
        .find("Service", set.service(), set.item())
        .filter(now -> HeadlessService.isHeadless(now))
        .filter(now ->
            before
                .find("Service", set.service(), set.item())
                .filter(old -> !HeadlessService.isHeadless(old))
                .isPresent())
        .map(now ->
            Note.of(
                now,
                ("if it exists already: its clusterIP can't be changed in place. Run kubectl"
                        + " delete service %s, then kubectl apply. Clients use the same name as"
                        + " before")
                    .formatted(now.name())));
  }
}
