package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import java.util.Map;
import java.util.stream.Stream;

/** The check of the pods' labels: they match the selector, and no other set's selector. */
final class LabelCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return Stream.concat(own(set), others(set, scope));
  }

  private static Stream<Diagnostic> own(DeclaredSet set) {
    return !Json.has(set.item().tree(), "spec", "selector")
            || Fields.matches(set.selector(), set.labels())
        ? Stream.empty()
        : Stream.of(
            CheckCode.SELECTOR.error(
                set.item(),
                "its selector %s does not match the labels of its own pods, %s"
                    .formatted(set.selector(), set.labels()),
                "Write the selector's labels into spec.template.metadata.labels, too"));
  }

  private static Stream<Diagnostic> others(DeclaredSet set, Scope scope) {
    Map<String, String> own = set.ownLabels();
    return scope
        .objects()
        .sets()
        .filter(other -> !other.name().equals(set.name()))
        .filter(other -> scope.objects().together(other.item(), set.item()))
        .filter(other -> Fields.matches(own, other.labels()))
        .map(other ->
            CheckCode.SHARED_LABELS.warning(
                set.item(),
                ("its labels %s also select the pods of StatefulSet %s: Services, budgets and"
                        + " policies of one set apply to the other, too")
                    .formatted(own, other.name()),
                "Give each set its own label, such as %s: %s: setkeeper modernize does"
                        .formatted(Labels.STATEFUL_SET, set.name())
                    + " that"));
  }
}
