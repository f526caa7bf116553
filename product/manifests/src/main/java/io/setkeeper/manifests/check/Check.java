package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.model.DeclaredSet;
import java.util.stream.Stream;

/** A check of one replica set. */
@FunctionalInterface
interface Check {
  /** The faults that it finds. */
  Stream<Diagnostic> findings(DeclaredSet set, Scope scope);
}
