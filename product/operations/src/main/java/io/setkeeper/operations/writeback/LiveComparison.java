package io.setkeeper.operations.writeback;

import io.setkeeper.authoring.create.PlatformCheck;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.drift.ApplyCheck;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.LiveNamespace;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of {@code check} that compares files with a Kubernetes cluster. It only reads there. */
public record LiveComparison(KubeSession at, List<String> paths) {
  public static final String PERMISSIONS =
      "get on statefulsets.apps, and on the secrets and configmaps that the files declare or mount";

  /** What an apply of the files would undo or break, and what the cluster lacks for them. */
  public List<Diagnostic> findings(Bundle files) {
    String fix = EditedFiles.fixCommand(paths, at.runtime().options(at.namespace()));
    return Stream.concat(
            new ApplyCheck(files, this::namespace, fix).findings().stream(),
            new PlatformCheck(at.kube()).findings(files).stream())
        .toList();
  }

  /**
   * The names of the cluster's StorageClasses; none if the files ask for no class, or if the user
   * may not list them.
   */
  public Set<String> storageClasses(Bundle files) {
    if (files
        .sets()
        .flatMap(set -> set.pvcs().stream())
        .allMatch(it -> PvcStorageClasses.of(it).isEmpty())) {
      return Set.of();
    }
    return at.kube().listIfAllowed(Kind.STORAGE_CLASS, "").orElse(List.of()).stream()
        .map(Json::name)
        .collect(Collectors.toSet());
  }

  /** Copies every aspect into the files, and returns a line about each changed file. */
  public List<String> fix() {
    ManifestFiles files = ManifestFiles.read(paths, at.namespace(), false);
    Bundle declared = files.objects();
    for (DeclaredSet set : declared.setsAndRouters().toList()) {
      LiveNamespace live = namespace(declared.namespace(set.item()));
      live.find(Kind.STATEFUL_SET, set.name())
          .ifPresent(
              running -> Stream.of(Aspect.values()).forEach(it -> files.copy(it, running, live)));
    }
    return files.write();
  }

  private LiveNamespace namespace(String namespace) {
    return (kind, name) -> at.kube().find(Ref.to(kind, namespace, name));
  }
}
