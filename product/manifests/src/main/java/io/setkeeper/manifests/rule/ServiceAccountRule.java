package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/** The rule that gives the pods their own ServiceAccount, and the sidecar its token. */
final class ServiceAccountRule implements Rule.OfSet {
  private static final String NAME = "serviceAccountName";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return Stream.of(name(set), token(set)).flatMap(Optional::stream);
  }

  private static Optional<Step> name(DeclaredSet set) {
    if (set.account().isPresent()) {
      return Optional.empty();
    }
    String name = set.addedName();
    Edit edit =
        Json.has(set.pod(), NAME)
            ? new Edit.Replace(PodPaths.POD.appendProperty(NAME), StringNode.valueOf(name))
            : new Edit.Put(PodPaths.POD, NAME + ": " + name, Optional.of("containers"));
    return Optional.of(
        Step.of(
            set.item(),
            edit,
            NAME + " " + name,
            "the sidecar reads pods and writes its state ConfigMap: a dedicated ServiceAccount"
                + " has only those permissions"));
  }

  private static Optional<Step> token(DeclaredSet set) {
    boolean isMissing = ServiceAccountToken.isMissing(set.template());
    if (!isMissing && !ServiceAccountToken.isInEveryContainer(set.template())) {
      return Optional.empty();
    }
    return Optional.of(
        PodEditor.step(
            set,
            ServiceAccountToken::restrict,
            "the ServiceAccount's token in the sidecar, but not in mongod's container",
            isMissing
                ? "without the token, the sidecar can't use the API server"
                : "mongod does not use the API server"));
  }
}
