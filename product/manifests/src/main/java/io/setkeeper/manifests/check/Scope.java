package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic.Severity;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.KubernetesVersion;
import java.util.Optional;
import java.util.Set;

/**
 * The objects that are checked.
 *
 * @param complete the kinds of which all objects of the namespace are known. Of other kinds, the
 *     cluster may have more than the files show.
 * @param kubernetes the version of the cluster; empty if it is unknown
 * @param storageClasses the names of further StorageClasses that the cluster is known to have
 */
public record Scope(
    Bundle objects,
    Set<String> complete,
    Optional<KubernetesVersion> kubernetes,
    Set<String> storageClasses) {
  /** Copies the sets. */
  public Scope {
    complete = Set.copyOf(complete);
    storageClasses = Set.copyOf(storageClasses);
  }

  /** A scope that knows only the StorageClasses among its objects. */
  public Scope(Bundle objects, Set<String> complete, Optional<KubernetesVersion> kubernetes) {
    this(objects, complete, kubernetes, Set.of());
  }

  /** The scope of files that may not be everything. */
  public static Scope ofFiles(Bundle objects, Optional<KubernetesVersion> kubernetes) {
    return new Scope(objects, Set.of(), kubernetes);
  }

  /** The severity of a missing object. */
  Severity missing(String kind) {
    return complete.contains(kind) ? Severity.ERROR : Severity.WARNING;
  }

  /** Where an object was looked for. */
  String place(String kind) {
    return complete.contains(kind) ? "the cluster" : "these files";
  }
}
