package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.text.Scalars;
import java.util.stream.Stream;

/** The rule that gives the pods of a sharded cluster the label of their StatefulSet. */
final class ClusterLabel implements Rule.OfSet {

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set
        .cluster()
        .filter(_ -> !set.labels().containsKey(Labels.CLUSTER))
        .map(name ->
            PodEditor.step(
                set,
                pod -> pod.labels().put(Labels.CLUSTER, name),
                "the pods' label " + Labels.CLUSTER + ": " + Scalars.text(name),
                "the NetworkPolicies of the cluster's other parts allow traffic from pods"
                    + " with this label"))
        .stream();
  }
}
