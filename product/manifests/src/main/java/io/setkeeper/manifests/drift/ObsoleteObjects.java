package io.setkeeper.manifests.drift;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The manifests that a change of a sharded cluster leaves behind. */
public final class ObsoleteObjects {
  private ObsoleteObjects() {}

  /** A drained shard, and the objects that no other StatefulSet in the files uses. */
  public static List<Item> ofDrained(Bundle files, JsonNode shard) {
    List<Item> own = Drift.manifests(files, shard);
    List<JsonNode> others =
        Drift.beside(files, "StatefulSet", shard)
            .filter(it -> !own.contains(it))
            .map(Item::tree)
            .toList();
    Stream<Item> maintenance =
        Stream.of("Role", "RoleBinding")
            .flatMap(kind -> Drift.beside(files, kind, shard))
            .filter(it ->
                MaintenanceCronJob.owns(it.tree())
                    && it.name().equals(MaintenanceCronJob.nameFor(Json.name(shard))));
    return Stream.concat(
            Stream.concat(own.stream(), maintenance),
            Stream.of(
                    "Service",
                    "PodDisruptionBudget",
                    "NetworkPolicy",
                    "ServiceAccount",
                    "Role",
                    "RoleBinding")
                .flatMap(kind -> Drift.beside(files, kind, shard))
                .filter(it ->
                    it.name().equals(Json.name(shard))
                        || it.name().equals(DeclaredSet.recordName(Json.name(shard))))
                .filter(
                    it -> serves(it, shard) && others.stream().noneMatch(set -> serves(it, set))))
        .toList();
  }

  private static boolean serves(Item item, JsonNode statefulSet) {
    JsonNode template = new StatefulSetObject(statefulSet).templateTree();
    return item.text()
        .selector()
        .map(it -> Fields.matches(it, Meta.labels(template)))
        .orElseGet(() -> item.name().equals(Json.text(template, "spec", "serviceAccountName")));
  }

  /**
   * The connection and active TLS Secrets of a converted set that the config servers' file declares
   * now.
   */
  public static List<Item> ofConverted(Bundle files, JsonNode shard) {
    List<String> moved =
        connections(files, shard, Json.name(shard) + "-config").map(Item::name).toList();
    return connections(files, shard, Json.name(shard))
        .filter(it -> moved.contains(it.name()))
        .toList();
  }

  private static Stream<Item> connections(Bundle files, JsonNode shard, String owner) {
    return Drift.beside(files, "Secret", shard)
        .filter(it ->
            Stream.of(Labels.USERS_OF, Labels.ACTIVE_TLS_FOR)
                .anyMatch(label -> owner.equals(Meta.labels(it.tree()).get(label))));
  }
}
