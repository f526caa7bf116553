package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.LeaseAge;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The set's Lease (coordination.k8s.io/v1): its holder during the initiation, and its annotations.
 */
final class Leases {
  /** The format of Kubernetes' MicroTime. */
  private static final DateTimeFormatter MICRO_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  private Leases() {}

  static LeaseView read(Optional<ObjectNode> lease) {
    Optional<String> holder = lease.flatMap(l -> Fields.optional(l, "spec", "holderIdentity"));
    if (holder.isEmpty()) {
      return new LeaseView.Free();
    }
    Optional<String> renewed = lease.flatMap(l -> Fields.optional(l, "spec", "renewTime"));
    JsonNode seconds = Json.at(lease.get(), "spec", "leaseDurationSeconds");
    if (renewed.isEmpty() || !seconds.isNumber()) {
      return new LeaseView.Free();
    }
    try {
      Instant until = Instant.parse(renewed.get()).plusSeconds(seconds.asInt());
      return new LeaseView.Held(holder.get(), until);
    } catch (DateTimeParseException e) {
      return new LeaseView.Unknown("its renewTime is not a time: " + renewed.get());
    }
  }

  /**
   * The Lease as its new holder writes it, with times by its own clock. The history and the
   * checkpoint of the backups stay.
   */
  static ObjectNode taken(SetScope scope, Optional<ObjectNode> before, String pod, Instant now) {
    ObjectNode lease =
        Meta.create(
            Kind.LEASE.apiVersion(), Kind.LEASE.kind(), scope.namespace(), scope.recordName());
    before.ifPresent(it ->
        Json.with(lease, "metadata")
            .put("resourceVersion", Json.text(it, "metadata", "resourceVersion")));
    for (String key : List.of(Annotations.HISTORY, Annotations.BACKUP_CHECKPOINT)) {
      before
          .flatMap(it -> Fields.optional(it, "metadata", "annotations", key))
          .ifPresent(it -> Json.with(lease, "metadata", "annotations").put(key, it));
    }
    lease
        .putObject("spec")
        .put("holderIdentity", pod)
        .put("leaseDurationSeconds", LeaseAge.DURATION.toSeconds())
        .put("acquireTime", MICRO_TIME.format(now))
        .put("renewTime", MICRO_TIME.format(now));
    return lease;
  }

  /**
   * Writes an annotation by compare-and-set, and creates the Lease if necessary.
   *
   * @param isOutdated whether the present value, which may be empty, is to be replaced
   * @return the value that the Lease has now
   */
  static String annotate(
      KubernetesClient client,
      SetScope scope,
      String key,
      String text,
      Predicate<String> isOutdated) {
    NamespacedApi api = new NamespacedApi(client, scope.namespace());
    Optional<ObjectNode> found = api.get(Kind.LEASE, scope.recordName());
    ObjectNode lease =
        found.orElseGet(() ->
            Meta.create(
                Kind.LEASE.apiVersion(), Kind.LEASE.kind(), scope.namespace(), scope.recordName()));
    if (isOutdated.test(Meta.annotation(lease, key))) {
      Json.with(lease, "spec");
      Json.with(lease, "metadata", "annotations").put(key, text);
      var _ = found.isPresent() ? api.replace(Kind.LEASE, lease) : api.create(Kind.LEASE, lease);
    }
    return Meta.annotation(lease, key);
  }
}
