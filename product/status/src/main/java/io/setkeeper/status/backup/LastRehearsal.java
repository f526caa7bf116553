package io.setkeeper.status.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.StoredJson;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.system.DurationText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The result of a deployment's last rehearsal. It is stored on a Lease of its own, so whoever may
 * see the status can read it, and a rehearsal needs no permission to change the set.
 *
 * @param failed the labels of the steps that have failed
 * @param notPossible those of the steps that could not be tried
 * @param upgrade the version to which it has upgraded its copy
 */
@JsonPropertyOrder({"finished", "result"})
public record LastRehearsal(
    Instant finished,
    List<String> failed,
    List<String> notPossible,
    @JsonProperty("upgradedTo") Optional<String> upgrade) {
  private static final int FORMAT = 1;

  private record Stored(@JsonUnwrapped LastRehearsal rehearsal, int format) {}

  /** The Lease of a StatefulSet or a sharded cluster. */
  public static Ref lease(String namespace, String deployment) {
    return Ref.to(Kind.LEASE, namespace, deployment + "-rehearsal");
  }

  /** Reads it; empty if there is none, or if the user lacks the permission. */
  public static Optional<LastRehearsal> read(MongoDeployment of) {
    return of.kube()
        .findIfAllowed(lease(of.namespace(), of.name()))
        .filter(it -> isAbout(it, of.kube(), of.statefulSets().getFirst().name()))
        .flatMap(LastRehearsal::in);
  }

  /**
   * Whether the result on a Lease is about the present set of this name, and not about a deleted
   * one. A resize recreates the StatefulSet, and an in-place restore the state ConfigMap. Only in a
   * new set are both younger than the result.
   */
  public static boolean isAbout(JsonNode lease, Kube kube, String statefulSet) {
    Instant finished = in(lease).map(LastRehearsal::finished).orElse(Instant.MIN);
    String namespace = Json.namespace(lease);
    return Stream.of(
            Ref.to(Kind.STATEFUL_SET, namespace, statefulSet),
            Ref.to(Kind.CONFIG_MAP, namespace, DeclaredSet.recordName(statefulSet)))
        .flatMap(it -> kube.findIfAllowed(it).stream())
        .anyMatch(it -> !Meta.created(it).isAfter(finished));
  }

  /** The result on a Lease; empty if it is damaged, or has a later format. */
  public static Optional<LastRehearsal> in(JsonNode lease) {
    return StoredJson.readWithDefaults(
            Meta.annotation(lease, Annotations.LAST_REHEARSAL), Stored.class)
        .filter(it -> it.format() == FORMAT)
        .map(Stored::rehearsal);
  }

  /** Stores it beside a deployment. */
  public void write(MongoDeployment of) {
    Kube kube = of.kube();
    Ref ref = lease(of.namespace(), of.name());
    ObjectNode lease =
        Meta.create(ref.apiVersion(), Kind.LEASE.kind(), ref.namespace(), ref.name());
    Json.with(lease, "metadata", "annotations")
        .put(Annotations.LAST_REHEARSAL, Json.of(new Stored(this, FORMAT)).toString());
    if (kube.find(ref).isPresent()) {
      kube.patch(ref, lease);
    } else {
      kube.create(ref, lease);
    }
  }

  public boolean hasPassed() {
    return failed.isEmpty();
  }

  @JsonProperty
  String result() {
    return hasPassed() ? "passed" : "failed";
  }

  /** The object in the JSON output of {@code status}. */
  public ObjectNode json() {
    return Json.of(this);
  }

  /** The result and its age, such as {@code passed 3d ago, with an upgrade to 8.0}. */
  public String text(Instant now) {
    String age = DurationText.age(finished.isAfter(now) ? now : finished, now);
    if (!hasPassed()) {
      return "failed %s ago (%s)".formatted(age, String.join(", ", failed));
    }
    return "passed %s ago%s%s"
        .formatted(
            age,
            upgrade.map(", with an upgrade to "::concat).orElse(""),
            notPossible.isEmpty()
                ? ""
                : " (not possible: %s)".formatted(String.join(", ", notPossible)));
  }
}
