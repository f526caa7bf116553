package io.setkeeper.status.overview;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code status -A}. Its fields are a contract with scripts. Unknown values are
 * null, and times are seconds since 1970.
 */
public final class OverviewJson {
  private OverviewJson() {}

  /** The object for all sets. */
  public static ObjectNode of(List<SetSummary> sets) {
    ObjectNode json = Json.object();
    ArrayNode list = json.putArray("sets");
    sets.forEach(set -> put(list.addObject(), set));
    return json;
  }

  static void put(ObjectNode json, SetSummary summary) {
    json.put("namespace", summary.set().namespace());
    json.put("statefulSet", summary.set().name());
    json.put("set", summary.set().setName());
    json.put("replicas", summary.set().replicas());
    json.put("readyReplicas", summary.ready());
    json.put("health", summary.health().toString());
    json.put("reason", summary.reason());
    json.put("remedy", summary.remedy());
    ArrayNode versions = json.putArray("versions");
    summary.versions().forEach(versions::add);
    json.put("hasBackups", summary.hasBackups());
    summary
        .backups()
        .flatMap(BackupReport::proof)
        .ifPresentOrElse(
            proof ->
                json.putObject("proof")
                    .put("ended", proof.ended().getEpochSecond())
                    .put("seconds", proof.took().toSeconds())
                    .put("identical", proof.fault().isEmpty())
                    .put("fault", proof.fault()),
            () -> json.putNull("proof"));
  }
}
