package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.rule.OwnPodsOnly;
import io.setkeeper.manifests.template.Container;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check that the pods have the API access that the sidecar needs, and no more. It only warns.
 */
public final class PrivilegeCheck {

  private PrivilegeCheck() {}

  /** The warnings for the sets that have Setkeeper's sidecar. */
  public static List<Diagnostic> findings(Bundle files) {
    return files
        .sets()
        .filter(set -> set.keeper().filter(Container::isSetkeeper).isPresent())
        .flatMap(set -> Stream.concat(token(set), roles(set, files)))
        .toList();
  }

  private static Stream<Diagnostic> token(DeclaredSet set) {
    if (ServiceAccountToken.isMissing(set.template())) {
      return Stream.of(
          CheckCode.SERVICE_ACCOUNT_TOKEN.warning(
              set.item(),
              "the sidecar has no ServiceAccount token, so it can't use the API server",
              "Mount it in the sidecar: setkeeper modernize"));
    }
    return ServiceAccountToken.isInEveryContainer(set.template())
        ? Stream.of(
            CheckCode.SERVICE_ACCOUNT_TOKEN.warning(
                set.item(),
                "container %s has the ServiceAccount's token, which mongod does not need"
                    .formatted(set.mongod().name()),
                "Run setkeeper modernize, set the chart's serviceAccount.sidecarOnlyToken, or add the Kustomize component (docs/deploy/kustomize.md). The pods restart one at a time"))
        : Stream.empty();
  }

  private static Stream<Diagnostic> roles(DeclaredSet set, Bundle bundle) {
    Optional<Item> fixable = OwnPodsOnly.step(set, bundle).map(Step::item);
    return Stream.concat(
        fixable.stream()
            .map(role ->
                CheckCode.POD_PERMISSIONS.warning(
                    role,
                    "its permission to patch pods does not name the pods of " + set.item(),
                    "Name them: setkeeper modernize. If a kustomization renames the set, its"
                        + " sidecars can't label their pods: docs/deploy/kustomize.md#rename-the-set")),
        OwnPodsOnly.broadRoles(set, bundle)
            .filter(role -> !fixable.map(Item::tree).equals(Optional.of(role)))
            .map(role ->
                CheckCode.POD_PERMISSIONS.warning(
                    set.item(),
                    "%s %s lets its pods patch every pod of the namespace"
                        .formatted(Meta.kind(role), Json.name(role)),
                    "Remove that permission, or limit it to the set's pods with resourceNames")));
  }
}
