package io.setkeeper.server.up;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.server.manifest.SetManifest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The objects that {@code up} creates: those of the files, as its options change them. */
public record UpObjects(
    List<Manifest> files,
    boolean areExamples,
    DeploymentSize size,
    ApplicationSetup setup,
    SandboxBackups backup,
    List<Manifest> forNewSandbox) {
  /**
   * Applies the options, so that a mistake is refused before anything starts.
   *
   * @param areExamples whether the user has named no files
   */
  public static UpObjects of(
      List<Manifest> files,
      boolean areExamples,
      DeploymentSize size,
      ApplicationSetup setup,
      SandboxBackups backup) {
    if (SandboxJoin.purpose(files).isPresent()
        && (setup.auth() || setup.seed().isGiven() || size.shards().isPresent())) {
      throw new CommandException(
          "A set that joins another has the data and the authentication of its source",
          "Omit --auth, --seed and --shards");
    }
    // A backup copies a secondary, which takes a set of three.
    List<Manifest> created =
        size.withShards(setup.withAuthentication(files), areExamples && !backup.isGiven());
    UpObjects objects = new UpObjects(files, areExamples, size, setup, backup, created);
    objects.applyOptions(created);
    return objects;
  }

  /** Whether a set joins a source, which may then depend on the sandbox for its majority. */
  public boolean joinSource() {
    return SandboxJoin.purpose(files).isPresent();
  }

  public boolean haveRouters() {
    return SetManifest.withRouters(forNewSandbox).stream()
        .anyMatch(it -> it.is(ClusterRole.ROUTER));
  }

  /**
   * The objects for a sandbox that runs.
   *
   * @param out receives lines for the user
   */
  List<Manifest> in(Kube kube, Consumer<String> out) {
    List<Manifest> existing = areExamples ? ExistingSets.in(kube) : List.of();
    Optional<List<Manifest>> resumed =
        size.resumed(files, kube, out).or(() -> inPlaceOfExample(existing));
    if (resumed.isPresent() && backup.isGiven()) {
      SetManifest.in(resumed.get()).stream()
          .map(it -> it.manifest().object())
          .filter(it -> BackupContainer.in(it).isPresent())
          .forEach(BackupContainer::removeFrom);
    }
    resumed.ifPresent(this::applyOptions);
    List<Manifest> objects = resumed.orElse(forNewSandbox);
    for (Ref other : statefulSets(existing)) {
      if (!statefulSets(objects).contains(other)) {
        out.accept("The sandbox also runs %s in namespace %s".formatted(other, other.namespace()));
      }
    }
    return objects;
  }

  /** The sandbox's own objects; empty if it has none, or if it has the example. */
  private Optional<List<Manifest>> inPlaceOfExample(List<Manifest> existing) {
    List<Ref> sets = statefulSets(existing);
    if (sets.isEmpty() || statefulSets(forNewSandbox).stream().anyMatch(sets::contains)) {
      return Optional.empty();
    }
    if (size.shards().isPresent()) {
      throw new CommandException(
          "--shards would add the example's cluster to a sandbox that has " + sets.getLast(),
          "Omit --shards, name your files with -f, or specify another directory: --state DIR");
    }
    return Optional.of(existing);
  }

  /** The StatefulSets, whichever API version their manifests have. */
  static List<Ref> statefulSets(List<Manifest> manifests) {
    return manifests.stream()
        .map(Manifest::ref)
        .filter(ref -> ref.type().equals(Kind.STATEFUL_SET))
        .map(ref -> Ref.to(ref.type(), ref.namespace(), ref.name()))
        .toList();
  }

  private void applyOptions(List<Manifest> manifests) {
    setup.addTo(manifests);
    size.scale(manifests);
    backup.addTo(manifests);
  }
}
