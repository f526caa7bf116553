package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.ClusterSnapshot;
import io.setkeeper.core.sharding.CommandFailure;
import io.setkeeper.core.state.MarkText;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the coordinator knows of each shard, for those who can't ask a router, such as Helm. It is
 * an annotation of the config servers' Lease: {@code {"shop-shard-0": {"uid": "…", "state":
 * "active"}}}. No command depends on it.
 */
public final class ShardReport {

  private ShardReport() {}

  /** Writes the report by compare-and-set, if it has changed. The catalog must be known. */
  public static Outcome write(KubernetesClient client, SetScope config, ClusterSnapshot snapshot) {
    String text = text(snapshot);
    try {
      var _ =
          Leases.annotate(client, config, Annotations.SHARDS_REPORT, text, it -> !it.equals(text));
      return new Outcome.Done();
    } catch (ApiException e) {
      return e.outcome();
    }
  }

  private static String text(ClusterSnapshot snapshot) {
    ObjectNode report = Json.object();
    for (ClusterPart part : snapshot.layout().parts(ClusterRole.SHARD)) {
      ObjectNode entry =
          report
              .putObject(part.name())
              .put("uid", part.uid())
              .put("state", snapshot.state(part.name()).label());
      Optional.ofNullable(snapshot.layout().failures().get(part.name()))
          .ifPresent(it ->
              entry
                  .putObject("failure")
                  .put("what", it.what())
                  .put("why", MarkText.line(it.why()))
                  .put("times", it.times()));
    }
    return report.toString();
  }

  /** The reported failures; none if the report can't be read. */
  static Map<String, CommandFailure> failures(NamespacedApi api, String configStatefulSet) {
    Map<String, CommandFailure> failures = new HashMap<>();
    try {
      String text =
          api.get(Kind.LEASE, DeclaredSet.recordName(configStatefulSet))
              .map(it -> Meta.annotation(it, Annotations.SHARDS_REPORT))
              .orElse("");
      Json.MAPPER
          .readTree(text)
          .forEachEntry((name, entry) ->
              entry
                  .optional("failure")
                  .ifPresent(it ->
                      failures.put(
                          name,
                          new CommandFailure(
                              Json.text(it, "what"),
                              MarkText.line(Json.text(it, "why")),
                              Fields.number(it, 1, "times")))));
      return Collections.unmodifiableMap(failures);
    } catch (ApiException | JacksonException e) {
      return Map.of();
    }
  }
}
