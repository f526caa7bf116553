package io.setkeeper.web;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.BackupStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.explain.ExplainJson;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.history.HistoryJson;
import io.setkeeper.status.history.SetHistory;
import io.setkeeper.status.overview.SetRow;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One reading of a set.
 *
 * @param members empty if the set's health is not known
 */
public record SetDetail(
    RuntimeTarget runtime,
    Instant at,
    JsonNode statefulSet,
    SetRow row,
    Optional<Members> members,
    SetHistory history) {
  private static final int MOST_SEEDS = 7;

  /**
   * What the members have answered.
   *
   * @param zones by pod. They are not in the explanation, which would then tag the members with
   *     them even if the sidecar may not read nodes.
   * @param syncSources the {@code _id} of each member's sync source, by its own
   */
  public record Members(
      StatusSnapshot state,
      SetExplanation explanation,
      Map<String, String> zones,
      Map<Integer, Integer> syncSources) {}

  public MongoSet set() {
    return row.summary().set();
  }

  /** The sharded cluster whose label the set has. */
  Optional<String> cluster() {
    return new StatefulSetObject(statefulSet).cluster();
  }

  /** A command of the CLI for this set. */
  String command(String command) {
    return "setkeeper %s statefulset/%s%s"
        .formatted(command, set().name(), runtime.options(set().namespace()));
  }

  /** A call of kubectl in the set's namespace. */
  String kubectl(String words) {
    return "kubectl %s -n %s%s".formatted(words, set().namespace(), runtime.kubectlOptions());
  }

  /** The reading as JSON. It is no contract with scripts. Times are seconds since 1970. */
  ObjectNode json() {
    ObjectNode json = row.json(at).put("at", at.getEpochSecond());
    cluster().ifPresent(it -> json.put("cluster", it));
    json.putArray("members");
    members.ifPresent(it -> put(json, it));
    json.set("problems", Concerns.json(new Concerns(this).problems()));
    json.set("warnings", Concerns.json(new Concerns(this).warnings()));
    json.set("history", HistoryJson.of(history));
    if (row.summary().hasBackups()) {
      json.set("backups", backups());
    }
    json.set("connection", RemedyStep.json(connection()));
    json.set("annotations", annotations(statefulSet));
    return row.redacted(json);
  }

  private static void put(ObjectNode json, Members members) {
    SetExplanation explanation = members.explanation();
    json.put("mongodb", members.state().status().mongodb().toString());
    json.putArray("members").addAll(new MemberJson(members).all());
    json.set("vitals", VitalsJson.of(members.state().vitals()));
    explanation.before().ifPresent(it -> json.set("quorum", ExplainJson.quorum(it)));
    ObjectNode next = json.putObject("next").put("isPaused", explanation.paused());
    next.put("what", explanation.reason().what());
    next.set("why", RemedyStep.json(RemedyStep.of(explanation.reason().why())));
    explanation.explanation().diff().forEach(next.putArray("diff")::add);
  }

  private ObjectNode backups() {
    Optional<BackupReport> report = row.summary().backups();
    ReportText text = new ReportText(at, ZoneId.systemDefault());
    Optional<BackupStatus> status = members.flatMap(it -> it.state().status().backup());
    BackupReport known =
        status.map(BackupStatus::report).or(() -> report).orElse(BackupReport.NONE);
    RestorableTime time =
        new RestorableTime(known, history.marks(), at, !BackupStatus.isUnconfirmed(known, at));
    // A part of a sharded cluster is restored only with its cluster.
    ObjectNode json =
        cluster().isPresent()
            ? time.json()
            : time.json(command("restore") + status.map(BackupStatus::restoreOptions).orElse(""));
    status
        .map(BackupStatus::lines)
        .or(() -> report.map(it -> List.of(BackupStatus.sentence(set().setName(), it, text))))
        .orElse(List.of("The pods can't be read, so the state of the backups is not known."))
        .forEach(json.putArray("lines")::add);
    return json;
  }

  private List<RemedyStep> connection() {
    MongoSet set = set();
    if (cluster().isPresent()) {
      return List.of(
          new RemedyStep(
              "Clients connect to the routers of the sharded cluster:",
              "setkeeper uri cluster/" + cluster().get() + runtime.options(set.namespace())));
    }
    List<RemedyStep> ways = new ArrayList<>();
    if (runtime.isLocal()) {
      members
          .flatMap(it -> it.state().connection())
          .ifPresent(uri -> ways.add(new RemedyStep("From this machine:", uri)));
    } else {
      ways.add(new RemedyStep("Inside Kubernetes:", inside(set)));
      ways.add(new RemedyStep("From this machine:", command("connect")));
    }
    if (set.requiresAuth()) {
      ways.add(
          new RemedyStep(
              "The replica set requires authentication. Print a connection string with"
                  + " credentials:",
              command("uri") + " --login"));
    }
    return List.copyOf(ways);
  }

  private static String inside(MongoSet set) {
    return ClientUri.inside(set, set.podNames().stream().limit(MOST_SEEDS).toList());
  }

  /**
   * Only Setkeeper's own: that of {@code kubectl apply} has the whole manifest, with its variables.
   */
  private static ObjectNode annotations(JsonNode statefulSet) {
    ObjectNode json = Json.object();
    Json.at(statefulSet, "metadata", "annotations").properties().stream()
        .filter(it -> it.getKey().startsWith(Annotations.PREFIX))
        .forEach(it -> json.set(it.getKey(), it.getValue()));
    return json;
  }
}
