package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.DelayedMembers;
import java.util.stream.Stream;

/** The check that a delayed member neither votes nor leaves too few voters. */
final class DelayCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return DelayedMembers.declaredBy(set.item().tree()).warning().stream()
        .map(it -> it.withObject(set.item().toString()).withFile(set.item().file()));
  }
}
