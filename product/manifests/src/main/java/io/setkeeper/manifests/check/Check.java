package io.setkeeper.manifests.check;

import io.setkeeper.manifests.model.DeclaredSet;
import java.util.stream.Stream;

/** A check of one replica set. */
@FunctionalInterface
interface Check {
  /** The faults that it finds. */
  Stream<Finding> findings(DeclaredSet set, Scope scope);
}
