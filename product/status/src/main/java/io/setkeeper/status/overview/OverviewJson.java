package io.setkeeper.status.overview;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.StatusJson;
import io.setkeeper.status.problem.Problems;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code status -A}. Its fields are a contract with scripts. Unknown values are
 * null, and times are seconds since 1970.
 */
public final class OverviewJson {
  private OverviewJson() {}

  /** The object for all sets. */
  public static ObjectNode of(Overview.Listing all) {
    ObjectNode json = Json.object();
    ArrayNode list = json.putArray("sets");
    for (SetSummary set : all.sets()) {
      ObjectNode entry = list.addObject();
      put(entry, set);
      set.warnings().forEach(it -> Json.list(entry, "warnings").add(Problems.json(it)));
      set.versionWarning().ifPresent(it -> Json.list(entry, "warnings").add(Problems.json(it)));
      all.clusterOf(set).ifPresent(it -> entry.put("cluster", it.name()));
    }
    all.clusters().forEach(it -> Json.list(json, "clusters").add(of(it)));
    return json;
  }

  static ObjectNode of(ClusterSummary summary) {
    ObjectNode json =
        Json.object()
            .put("namespace", summary.cluster().namespace())
            .put("cluster", summary.cluster().name());
    json.put("replicas", summary.replicas()).put("readyReplicas", summary.ready());
    json.put("health", summary.health().toString()).put("reason", summary.reason());
    json.put("remedy", summary.failure().map(CommandException::remedy).orElse(""));
    summary.versions().forEach(json.putArray("versions")::add);
    summary.versionWarning().ifPresent(it -> Json.list(json, "warnings").add(Problems.json(it)));
    return json;
  }

  static void put(ObjectNode json, SetSummary summary) {
    json.put("namespace", summary.set().namespace());
    json.put("statefulSet", summary.set().name());
    json.put("set", summary.set().setName());
    json.put("replicas", summary.set().replicas());
    json.put("readyReplicas", summary.ready());
    json.put("health", summary.health().toString());
    summary.diagnostic().ifPresent(it -> json.put("code", it.code().label()));
    json.put("reason", summary.reason());
    json.put("remedy", summary.remedy());
    summary.versions().forEach(json.putArray("versions")::add);
    summary
        .standby()
        .ifPresent(it -> json.set("standby", it.json().remove(List.of("members", "warnings"))));
    json.put("hasBackups", summary.hasBackups());
    if (summary.backups().filter(BackupReport::isRestoreTestDisabled).isPresent()) {
      json.put("proofDisabled", true);
    }
    Optional<RestoreTestResult> test = summary.backups().flatMap(BackupReport::restoreTest);
    json.set("proof", test.isPresent() ? StatusJson.restoreTest(test) : json.nullNode());
  }
}
