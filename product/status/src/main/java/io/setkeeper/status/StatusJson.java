package io.setkeeper.status;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.ProofResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.status.problem.ProblemJson;
import io.setkeeper.status.risk.Exposure;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code status}. Its fields are a contract with scripts. Unknown values are
 * null.
 */
public final class StatusJson {
  private StatusJson() {}

  /** The object for a status. */
  public static ObjectNode of(SetStatus status) {
    ObjectNode json = JsonMapper.shared().createObjectNode();
    json.put("set", status.set());
    status.cluster().ifPresent(name -> json.put("cluster", name));
    json.put("healthy", status.healthy());
    var issues = json.putArray("issues");
    status.issues().forEach(issues::add);
    json.put("primary", status.primary().orElse(null));
    ObjectNode config = json.putObject("config");
    status
        .config()
        .ifPresentOrElse(
            version -> config.put("version", version.version()).put("term", version.term()),
            () -> config.putNull("version").putNull("term"));
    var members = json.putArray("members");
    status.members().forEach(member -> put(members.addObject(), member));
    ObjectNode keeper = json.putObject("keeper");
    keeper.put("writer", status.keeper().writer().orElse(null));
    keeper.put("decision", status.keeper().decision());
    keeper.put("reason", status.keeper().reason());
    var processes = json.putArray("processes");
    status.processes().forEach(process -> put(processes.addObject(), process));
    ObjectNode mongodb = json.putObject("mongodb");
    var versions = mongodb.putArray("versions");
    status.mongodb().versions().forEach(versions::add);
    mongodb.put("standIn", status.mongodb().standIn());
    json.set("problems", ProblemJson.of(status.problems()));
    json.set("risks", status.risks().json());
    json.putArray("open").addAll(status.open().stream().map(Exposure::json).toList());
    if (!status.users().isEmpty()) {
      json.set("users", UserOutput.json(status.users()));
    }
    status
        .backup()
        .ifPresent(
            backup ->
                put(
                    json.putObject("backup").put("restoreNeedsAccount", backup.needsAccount()),
                    backup.report()));
    status
        .backup()
        .ifPresent(
            backup -> {
              var warnings = Json.list(Json.with(json, "backup"), "warnings");
              backup
                  .warnings()
                  .forEach(
                      it ->
                          warnings.addObject().put("cause", it.cause()).put("remedy", it.remedy()));
            });
    return json;
  }

  /** The latest seconds that can be restored, and the last proof. */
  public static ObjectNode restorable(Optional<Window> latest, Optional<ProofResult> proved) {
    ObjectNode json = Json.object();
    ObjectNode restorable = json.putObject("restorable");
    latest.ifPresentOrElse(
        window -> restorable.put("from", window.from()).put("to", window.to()),
        () -> restorable.putNull("from").putNull("to"));
    ObjectNode proof = json.putObject("proof");
    proved.ifPresentOrElse(
        last ->
            proof
                .put("ended", last.ended().getEpochSecond())
                .put("seconds", last.took().toSeconds())
                .put("identical", last.fault().isEmpty())
                .put("fault", last.fault()),
        () -> proof.putNull("ended").putNull("seconds").putNull("identical").putNull("fault"));
    return json;
  }

  /** Only a set with backups has this object. Times are seconds since 1970. */
  private static void put(ObjectNode json, BackupReport report) {
    json.setAll(restorable(report.window(), report.proof()));
    json.put("trouble", report.trouble());
    json.put("step", report.progress().step());
    json.put("snapshotFault", report.snapshotFault());
    var earlier = json.putArray("earlier");
    for (EarlierSet set : report.earlier()) {
      earlier
          .addObject()
          .put("id", set.id())
          .put("from", set.seconds().from())
          .put("to", set.seconds().to());
    }
  }

  private static void put(ObjectNode json, SetStatus.MemberStatus member) {
    json.put("id", member.id());
    json.put("host", member.host());
    json.put("pod", member.pod().orElse(null));
    json.put("state", member.state());
    json.put("votes", member.votes());
    json.put("priority", member.priority());
    json.put("health", member.health());
    put(json, "lagSeconds", member.lagSeconds());
  }

  private static void put(ObjectNode json, SetStatus.PodProcess process) {
    json.put("pod", process.pod());
    json.put("container", process.container());
    json.put("pid", process.pid());
    put(json, "rssMiB", process.rssMiB());
    json.put("restarts", process.restarts());
  }

  private static void put(ObjectNode json, String field, OptionalLong value) {
    value.ifPresentOrElse(number -> json.put(field, number), () -> json.putNull(field));
  }
}
