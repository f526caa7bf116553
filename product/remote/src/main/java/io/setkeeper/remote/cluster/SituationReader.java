package io.setkeeper.remote.cluster;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Join;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.kubernetes.StateConfigMaps;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The reader of a set's {@link Situation}, for commands that query no mongod. */
public final class SituationReader {
  private SituationReader() {}

  /**
   * Reads the state ConfigMap, or the annotations before there is one. Without the permission for
   * it, only a requested phase counts, because the seeds may stay in the manifests after a
   * migration.
   */
  public static Situation read(Kube kube, Ref statefulSet) {
    Ref state =
        Ref.to(
            Kind.CONFIG_MAP, statefulSet.namespace(), DeclaredSet.recordName(statefulSet.name()));
    return Kube.ifAllowed(() ->
            kube.find(state)
                .map(SituationReader::recordedIn)
                .orElseGet(() -> requested(kube, statefulSet, AnnotationSpec::joins)))
        .or(() ->
            Kube.ifAllowed(() -> requested(kube, statefulSet, it -> it.join().phase().isPresent())))
        .orElseGet(Situation.Alone::new);
  }

  /** The situation in a state ConfigMap. */
  public static Situation recordedIn(JsonNode configMap) {
    return Situation.of(StateConfigMaps.read(configMap));
  }

  private static Situation requested(Kube kube, Ref statefulSet, Predicate<AnnotationSpec> counts) {
    return kube.find(statefulSet)
        .map(it -> AnnotationReader.read(Fields.strings(it, "metadata", "annotations")))
        .filter(counts)
        .map(AnnotationSpec::join)
        .map(it -> Situation.of(it.inPhase(it.phase().orElse(Join.Phase.FOLLOW))))
        .orElseGet(Situation.Alone::new);
  }
}
