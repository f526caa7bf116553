package io.setkeeper.remote.cluster;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.kubernetes.Records;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The reader of a set's migration, for commands that query no mongod. */
public final class UnfinishedMigration {
  private UnfinishedMigration() {}

  /** Reads the state ConfigMap. If there is none, or it may not be read, the annotations decide. */
  public static Optional<Join> read(Kube kube, Ref statefulSet) {
    return findIfAllowed(
            kube,
            Ref.to(
                Kind.CONFIG_MAP,
                statefulSet.namespace(),
                DeclaredSet.recordName(statefulSet.name())))
        .map(UnfinishedMigration::recordedIn)
        .orElseGet(
            () -> findIfAllowed(kube, statefulSet).flatMap(UnfinishedMigration::requestedBy));
  }

  /** The migration in a state ConfigMap; empty for any other ConfigMap. */
  public static Optional<Join> recordedIn(JsonNode configMap) {
    return Records.read(configMap) instanceof SetRecord.Initiated record
        ? record.join().filter(it -> it.phase() != Join.Phase.FINISHED)
        : Optional.empty();
  }

  private static Optional<Join> requestedBy(JsonNode statefulSet) {
    return Optional.of(
            AnnotationReader.read(Fields.strings(statefulSet, "metadata", "annotations")))
        .filter(AnnotationSpec::joins)
        .map(AnnotationSpec::join)
        .map(it -> new Join(it.phase().orElse(Join.Phase.FOLLOW), it.seeds(), List.of(), Set.of()));
  }

  private static Optional<ObjectNode> findIfAllowed(Kube kube, Ref ref) {
    try {
      return kube.find(ref);
    } catch (ApiRefusal e) {
      if (e.code() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
