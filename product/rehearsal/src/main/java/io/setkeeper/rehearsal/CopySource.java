package io.setkeeper.rehearsal;

import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.RecoveryEstimate;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.restore.common.DerivedParts;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.ReferencedObjects;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.repository.RebuiltSet;
import io.setkeeper.restore.repository.RepositorySecret;
import io.setkeeper.restore.repository.RepositorySource;
import io.setkeeper.restore.repository.StoredDeployment;
import io.setkeeper.status.backup.SetBackups;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The source of a rehearsal's restore: what a repository has of a deployment, as an isolated copy.
 *
 * @param stored its request names the copy's namespace
 * @param access what its restoring pods get
 * @param original the running deployment, if this Kubernetes cluster has it
 * @param usesAnyNode whether the pods have lost the rules that spread them
 * @param isScrubbed whether each replica set is restored with one member, for a {@link Scrub}
 */
record CopySource(
    CopyPlace place,
    StoredDeployment stored,
    RepositorySource rebuilt,
    RepositorySecret access,
    Optional<MongoDeployment> original,
    boolean usesAnyNode,
    boolean isScrubbed)
    implements RestoreSource {
  @Override
  public MongoSet set() {
    return rebuilt.set();
  }

  @Override
  public Original read() {
    return rebuilt.read();
  }

  @Override
  public Archive archive() {
    return rebuilt.archive();
  }

  @Override
  public boolean isSharded() {
    return rebuilt.isSharded();
  }

  @Override
  public List<Original> shards(List<Topology.Shard> shards) {
    return rebuilt.shards(shards);
  }

  @Override
  public List<Original> routers() {
    return rebuilt.routers().isEmpty() && isSharded()
        ? List.of(new DerivedParts(place.name(), read()).routers())
        : rebuilt.routers();
  }

  @Override
  public void adapt(ObjectNode object) {
    new CopyIsolation(place).apply(object);
    if (isScrubbed) {
      CopyIsolation.restoreOneMember(object);
    }
  }

  /** All StatefulSets, with the routers last. */
  List<Original> parts() {
    return Stream.concat(rebuilt.sets().stream().map(RebuiltSet::original), routers().stream())
        .toList();
  }

  /** The Secrets with the password of the sidecars' user. */
  List<String> passwordSecrets() {
    return rebuilt.sets().stream()
        .flatMap(it -> it.notes().password().stream())
        .map(SecretEntry::secret)
        .toList();
  }

  /** The number of a part's pods in the copy. */
  int pods(Original part) {
    return part.template().member().isPresent()
        ? stored.request().members(part.statefulSet())
        : Math.max(1, part.set().replicas());
  }

  /** The number of members that each replica set of the copy gets, by its StatefulSet's name. */
  Map<String, Integer> members() {
    return rebuilt.sets().stream()
        .map(RebuiltSet::original)
        .collect(Collectors.toMap(it -> it.set().name(), this::pods));
  }

  Instant time() {
    return Instant.ofEpochSecond(stored.choice().second());
  }

  /** The estimate and the target of the slowest replica set. The running one knows them best. */
  Optional<RecoveryTime> recovery() {
    List<RecoveryTime> reported =
        original.stream()
            .flatMap(it ->
                it.replicaSets().stream()
                    .map(set -> SetBackups.report(set.pods(it.kube()).stream())))
            .flatMap(it -> it.recovery().stream())
            .toList();
    return (reported.isEmpty()
            ? stored.choice().sets().stream().flatMap(it -> estimate(it).stream())
            : reported.stream())
        .max(Comparator.comparing(RecoveryTime::estimate));
  }

  private Optional<RecoveryTime> estimate(StoredSet set) {
    BackupSettings settings =
        new BackupSettings(SetBackups.variables(stored.lost().getFirst().statefulSet()));
    try {
      return set.copyFor(stored.choice().second())
          .flatMap(
              it -> RecoveryEstimate.ofSet(set.backups(), it.set(), 1, settings.recoveryTarget()));
    } catch (BackupFailure invalidTarget) {
      return Optional.empty();
    }
  }

  /** The Pod Security labels for the copy's namespace, from the user's files or the original's. */
  Map<String, String> podSecurity(Kube kube) {
    Map<String, String> labels =
        new TreeMap<>(
            read().around().stream()
                .filter(it -> it.ref().type() == Kind.NAMESPACE)
                .<JsonNode>map(Manifest::object)
                .findFirst()
                .or(() -> kube.findIfAllowed(Kind.NAMESPACE, place.sourceNamespace()))
                .map(Meta::labels)
                .orElse(Map.of()));
    labels.keySet().removeIf(it -> !it.startsWith(ReferencedObjects.POD_SECURITY));
    return labels;
  }
}
