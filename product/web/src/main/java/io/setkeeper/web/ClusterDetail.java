package io.setkeeper.web;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.status.BackupStatus;
import io.setkeeper.status.ClusterJson;
import io.setkeeper.status.ClusterSet;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.Redaction;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.ShardStatus;
import io.setkeeper.status.history.HistoryJson;
import io.setkeeper.status.history.SetHistory;
import io.setkeeper.status.overview.SetRow.Condition;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One reading of a sharded cluster. Pure.
 *
 * @param credentials the reader's own, whose password no text may show
 */
public record ClusterDetail(
    RuntimeTarget runtime,
    ClusterStatus status,
    SetHistory history,
    Optional<Credentials> credentials) {
  /** The reading as JSON. It is no contract with scripts. */
  public ObjectNode json() {
    ClusterConcerns concerns = new ClusterConcerns(status);
    ObjectNode json =
        Json.object()
            .put("at", status.at().getEpochSecond())
            .put("condition", concerns.condition().label());
    json.put("mongodb", status.mongodb().toString()).put("balancer", status.routing().balancer());
    json.put("coordinator", status.coordinator().orElse(null))
        .put("wantedRouters", status.routing().wantedRouters());
    json.putArray("routers").addAll(status.routers().stream().map(ClusterJson::router).toList());
    status.config().ifPresent(it -> json.set("config", set(it)));
    json.putArray("shards").addAll(ShardStatus.all(status).stream().map(this::shard).toList());
    Reason next = status.routing().decision().reason();
    json.putObject("next")
        .put("what", next.what())
        .set("why", RemedyStep.json(RemedyStep.of(next.why())));
    json.set("problems", Concerns.json(concerns.problems()));
    json.set("warnings", Concerns.json(concerns.warnings()));
    json.set("vitals", VitalsJson.of(status));
    json.set("history", HistoryJson.of(history));
    status.restorable(ZoneId.systemDefault()).ifPresent(it -> json.set("backups", backups(it)));
    json.set("connection", RemedyStep.json(connection()));
    return (ObjectNode) Redaction.of(json, credentials.map(Credentials::password));
  }

  private ObjectNode shard(ShardStatus shard) {
    ObjectNode json =
        ClusterJson.shard(shard)
            .put("size", shard.bytes().map(SizeText::of).orElse(null))
            .put("progress", shard.progress().orElse(null));
    shard.statefulSet().flatMap(status::set).ifPresent(it -> json.set("set", set(it)));
    return json;
  }

  private static ObjectNode set(ClusterSet set) {
    ObjectNode json =
        Json.object()
            .put("statefulSet", set.name())
            .put(
                "condition", set.status().isChanging() ? Condition.CHANGING.label() : set.health());
    ArrayNode members = json.putArray("members");
    for (PodInfo pod : set.state().pods()) {
      String state =
          set.state()
              .member(pod.name())
              .map(SetStatus.MemberStatus::state)
              .orElse(pod.isReady() ? "UNKNOWN" : "DOWN");
      members
          .addObject()
          .put("name", pod.name())
          .put("role", MemberJson.Role.of(MemberState.of(state)).kind());
    }
    return json;
  }

  /** The seconds that all sets have, with the base backups and restore tests of each. */
  private ObjectNode backups(String sentence) {
    BackupReport own =
        status
            .config()
            .flatMap(it -> it.status().backup())
            .map(BackupStatus::report)
            .orElse(BackupReport.NONE);
    BackupReport common =
        new BackupReport(
                status.at(),
                status.backups().map(ClusterBackups::windows).orElse(List.of()),
                own.copied(),
                status.backups().flatMap(ClusterBackups::restoreTest),
                "")
            .withEarlier(own.earlier())
            .withPeriod(own.period());
    List<BackupStatus> all = status.needed().flatMap(it -> it.status().backup().stream()).toList();
    boolean isConfirmed =
        all.stream().noneMatch(it -> BackupStatus.isUnconfirmed(it.report(), status.at()));
    String options = all.stream().map(BackupStatus::restoreOptions).findFirst().orElse("");
    ObjectNode json =
        new RestorableTime(common, history.marks(), status.at(), isConfirmed)
            .json(status.routing().command("restore") + options);
    json.putArray("lines").add(sentence);
    return json;
  }

  private List<RemedyStep> connection() {
    List<RemedyStep> ways = new ArrayList<>();
    if (runtime.isLocal()) {
      status.connection().ifPresent(uri -> ways.add(new RemedyStep("From this machine:", uri)));
    } else {
      ClientUri.inside(status.cluster())
          .ifPresent(uri -> ways.add(new RemedyStep("Inside Kubernetes:", uri)));
      ways.add(new RemedyStep("From this machine:", status.routing().command("connect")));
    }
    if (status.cluster().routers().stream().anyMatch(MongoSet::requiresAuth)) {
      ways.add(
          new RemedyStep(
              "The routers require authentication. Print a connection string with credentials:",
              status.routing().command("uri") + " --login"));
    }
    return ways;
  }
}
