package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.text.Scalars;
import java.util.stream.Stream;

/**
 * The rule that tells the pods of two sets apart if the selector of one matches the pods of the
 * other. The selector of a StatefulSet can't be changed, but its pods can get another label. The
 * objects that are added select by it: otherwise the Service of one set's primary would also lead
 * to the other's, and its writes would end up there.
 */
final class DistinctLabel implements Rule.OfSet {

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.labels().containsKey(Labels.STATEFUL_SET)
        ? Stream.empty()
        : bundle
            .sets()
            .filter(other -> !other.name().equals(set.name()))
            .filter(other -> bundle.together(other.item(), set.item()))
            .filter(other -> isMixedUp(set, other))
            .limit(1)
            .map(other -> step(set, other));
  }

  private static boolean isMixedUp(DeclaredSet one, DeclaredSet other) {
    return matches(one, other) || matches(other, one);
  }

  private static boolean matches(DeclaredSet selecting, DeclaredSet selected) {
    return Fields.matches(selecting.selector(), selected.labels());
  }

  private static Step step(DeclaredSet set, DeclaredSet other) {
    String label = Labels.STATEFUL_SET + ": " + Scalars.text(set.name());
    return PodEditor.step(
        set,
        pod -> pod.labels().put(Labels.STATEFUL_SET, set.name()),
        "the pods' label " + label,
        "the pods of StatefulSet %s have the same labels".formatted(other.name()));
  }
}
