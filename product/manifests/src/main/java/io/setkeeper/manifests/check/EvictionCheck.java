package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.desired.RelatedObjects;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The check that a drain can evict the pods. */
final class EvictionCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    List<Item> budgets = RelatedObjects.budgets(set, scope.objects()).toList();
    return budgets.size() < 2
        ? Stream.empty()
        : Stream.of(
            CheckCode.TWO_BUDGETS.error(
                set.item(),
                "its pods have more than one PodDisruptionBudget (%s), and then none can be evicted"
                    .formatted(budgets.stream().map(Item::name).collect(Collectors.joining(", "))),
                "Remove all but one of them"));
  }
}
