package io.setkeeper.manifests.rule;

import io.setkeeper.core.sharding.ClusterAnnotations;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;

/** The rule that gives the pods of a sharded cluster the label of their StatefulSet. */
final class ClusterLabel implements Rule.OfSet {
  private static final JsonPointer LABELS = JsonPointer.compile("/spec/template/metadata/labels");

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set
        .cluster()
        .filter(_ -> !set.labels().containsKey(ClusterAnnotations.LABEL))
        .map(name -> ClusterAnnotations.LABEL + ": " + Scalars.text(name))
        .map(
            label ->
                Step.of(
                    set.item(),
                    new Edit.Put(LABELS, label, Optional.empty()),
                    "the pods' label " + label,
                    "the NetworkPolicies of the cluster's other parts allow traffic from pods"
                        + " with this label"))
        .stream();
  }
}
