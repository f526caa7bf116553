package io.setkeeper.remote.cluster;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.kubernetes.StateConfigMaps;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The reader of a set's migration, for commands that query no mongod. */
public final class UnfinishedMigration {
  private UnfinishedMigration() {}

  /**
   * Reads the state ConfigMap, or the annotations before there is one. Without the permission for
   * it, only a requested phase counts, because the seeds may stay in the manifests after a
   * migration.
   */
  public static Optional<Join> read(Kube kube, Ref statefulSet) {

    return Kube.ifAllowed(
            () ->
                kube.find(state(statefulSet))
                    .map(UnfinishedMigration::recordedIn)
                    .orElseGet(() -> requested(kube, statefulSet, AnnotationSpec::joins)))
        .or(
            () ->
                Kube.ifAllowed(
                    () -> requested(kube, statefulSet, it -> it.join().phase().isPresent())))
        .flatMap(it -> it);
  }

  /** The recorded role of a site; empty if the set has no standby. */
  public static Optional<SiteRole> role(Kube kube, Ref statefulSet) {
    if (read(kube, statefulSet).filter(Join::hasStandbyRole).isPresent()) {
      return Optional.of(SiteRole.STANDBY);
    }
    return kube.findIfAllowed(state(statefulSet))
        .filter(
            it ->
                StateConfigMaps.read(it) instanceof PersistedState.Initiated own && own.hasSites())
        .map(_ -> SiteRole.ACTIVE);
  }

  private static Ref state(Ref statefulSet) {
    return Ref.to(
        Kind.CONFIG_MAP, statefulSet.namespace(), DeclaredSet.recordName(statefulSet.name()));
  }

  /** The migration in a state ConfigMap; empty for any other ConfigMap. */
  public static Optional<Join> recordedIn(JsonNode configMap) {
    return StateConfigMaps.read(configMap) instanceof PersistedState.Initiated record
        ? record.join().filter(it -> it.phase() != Join.Phase.FINISHED)
        : Optional.empty();
  }

  private static Optional<Join> requested(
      Kube kube, Ref statefulSet, Predicate<AnnotationSpec> counts) {
    return kube.find(statefulSet)
        .map(it -> AnnotationReader.read(Fields.strings(it, "metadata", "annotations")))
        .filter(counts)
        .map(AnnotationSpec::join)
        .map(
            it ->
                new Join(it.phase().orElse(Join.Phase.FOLLOW), it.seeds(), List.of(), Set.of())
                    .withStandby(it.standby()));
  }
}
