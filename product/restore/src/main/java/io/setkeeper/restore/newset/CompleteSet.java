package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.desired.DesiredObjects;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.ReferencedObjects;
import io.setkeeper.restore.common.RestoreRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a writable restored set has beyond the needs of its pods: declared users, a primary Service,
 * a PodDisruptionBudget, and access for the original's clients. A permanent one also keeps its
 * maintenance. Pure.
 *
 * <p>Only annotations that describe the set are copied. A request, such as one to drain or to
 * recover, was meant for the original. External addresses would take over its DNS records.
 *
 * @param isPermanent see {@link RestoreRequest#isPermanent}
 */
record CompleteSet(Original from, ObjectCopies copies, boolean isPermanent) {
  private static final Set<String> ANNOTATIONS =
      Set.of(
          Annotations.USERS,
          Annotations.ROLES,
          Annotations.ELECTION_TIMEOUT,
          Annotations.OPLOG_SIZE,
          Annotations.OPLOG_RETENTION,
          Annotations.RESTORE_TEST_VOLUME,
          Annotations.DIRECT_CLIENTS);

  /** Annotates the restored StatefulSet, and returns all other objects. */
  List<Manifest> complete(ObjectNode statefulSet) {
    annotations(statefulSet)
        .forEach((key, value) -> Json.with(statefulSet, "metadata", "annotations").put(key, value));
    Map<Ref, Manifest> all = new LinkedHashMap<>();
    copies.of(from.around()).forEach(it -> all.put(it.ref(), it));
    Stream.concat(from.related().stream().filter(this::isWanted), generated(statefulSet))
        .map(it -> MaintenanceCronJob.owns(it.object()) ? it : copies.of(it))
        .forEach(it -> all.putIfAbsent(it.ref(), it));
    if (isElsewhere()) {
      all.values().stream()
          .filter(it -> it.ref().type() == Kind.NETWORK_POLICY)
          .flatMap(it -> Fields.objects(it.object(), "spec", "ingress").stream())
          .forEach(this::admitOriginalNamespace);
    }
    return List.copyOf(all.values());
  }

  private boolean isElsewhere() {
    return !copies.namespace().equals(from.set().namespace());
  }

  /** Only a set that must renew its certificate gets the key of a CA, and only of its own. */
  private boolean isWanted(Manifest related) {
    return !Json.has(related.object(), "data", CertificateSecrets.KEY)
        || (isPermanent && !Meta.annotation(related.object(), Annotations.CA_OF).isEmpty());
  }

  private Map<String, String> annotations(JsonNode restored) {
    Map<String, String> kept = Fields.strings(from.statefulSet(), "metadata", "annotations");
    boolean hasSameMembers =
        isPermanent && new StatefulSetObject(restored).replicas() == from.set().replicas();
    kept.keySet()
        .removeIf(key ->
            !ANNOTATIONS.contains(key)
                && !(isPermanent && key.startsWith(Annotations.MAINTAIN_PREFIX))
                && !(hasSameMembers && key.startsWith(Annotations.MEMBER)));
    String values = Meta.annotation(from.statefulSet(), Annotations.APPLIED_VALUES);
    if (!values.isEmpty() && !isElsewhere()) {
      // The chart compares these with the StatefulSet when it adopts it.
      kept.put(
          Annotations.APPLIED_VALUES,
          Json.parse(values)
              .without(List.of(Annotations.EXTERNAL, Annotations.MEMBER_NAMES, "before"))
              .toString());
    }
    return kept;
  }

  /** The pods' own Service, permissions and NetworkPolicies are the original's. */
  private Stream<Manifest> generated(ObjectNode statefulSet) {
    boolean hasBudget =
        from.related().stream().anyMatch(it -> it.ref().type() == Kind.POD_DISRUPTION_BUDGET);
    return DesiredObjects.of(statefulSet, from.template().configMaps()).trees().stream()
        .map(it -> Original.manifest(Kind.named(Meta.kind(it)).orElseThrow(), it))
        .filter(it ->
            switch (it.ref().type()) {
              case SERVICE -> !ReferencedObjects.needs(statefulSet, it.ref());
              case POD_DISRUPTION_BUDGET -> !hasBudget;
              default ->
                  Stream.of(
                          Labels.USERS_OF,
                          Labels.ACTIVE_TLS_FOR,
                          Labels.SNAPSHOT_OF,
                          Labels.RESTORE_TEST_OF,
                          Labels.MAINTENANCE_OF)
                      .anyMatch(Meta.labels(it.object())::containsKey);
            });
  }

  /**
   * A peer without a namespace selector means the policy's own namespace, which has changed. Peers
   * that select the members are not extended, so that shards stay closed to the original's pods.
   */
  private void admitOriginalNamespace(ObjectNode rule) {
    Map<String, String> own = new StatefulSetObject(from.statefulSet()).podLabels();
    for (ObjectNode peer : Fields.objects(rule, "from")) {
      JsonNode pods = peer.path("podSelector");
      boolean selectsMembers =
          PodSelector.matches(pods, own) && !PodSelector.matches(pods, Map.of());
      if (pods.isObject() && !peer.has("namespaceSelector") && !selectsMembers) {
        ObjectNode extended = peer.deepCopy();
        Json.with(extended, "namespaceSelector", "matchLabels")
            .put(WellKnownKeys.NAMESPACE_NAME, from.set().namespace());
        Json.list(rule, "from").add(extended);
      }
    }
  }
}
