package io.setkeeper.status;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.backup.BackupLoss;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.Integrity;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.risk.MissingSafeguards;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code status}. Its fields are a contract with scripts. Unknown values are
 * null.
 */
public final class StatusJson {
  private StatusJson() {}

  static ObjectNode of(StatusSnapshot set) {
    ObjectNode json = set.vitals().addTo(of(set.status()));
    set.status()
        .versionWarning()
        .ifPresent(it -> Json.list(json, "warnings").add(Problems.json(it)));
    return json;
  }

  /** The object for a status. */
  public static ObjectNode of(SetStatus status) {
    ObjectNode json = Json.object();
    json.put("set", status.set());
    status.cluster().ifPresent(name -> json.put("cluster", name));
    json.put("healthy", status.healthy());
    status.issues().forEach(json.putArray("issues")::add);
    json.put("primary", status.primary().orElse(null));
    ObjectNode config = json.putObject("config");
    config.put("version", status.config().map(it -> it.version()).orElse(null));
    config.put("term", status.config().map(it -> it.term()).orElse(null));
    json.set("members", Json.MAPPER.valueToTree(status.members()));
    ObjectNode keeper = json.putObject("keeper");
    keeper.put("writer", status.keeper().writer().orElse(null));
    keeper.put("decision", status.keeper().decision());
    keeper.put("reason", status.keeper().reason());
    json.set("processes", Json.MAPPER.valueToTree(status.processes()));
    json.set("mongodb", Json.MAPPER.valueToTree(status.mongodb()));
    json.putArray("problems").addAll(status.problems().stream().map(Problems::json).toList());
    json.set("risks", status.risks().json());
    json.putArray("open").addAll(status.open().stream().map(MissingSafeguards::json).toList());
    if (!status.users().isEmpty()) {
      json.set("users", UserOutput.json(status.users()));
    }
    status.syncs().forEach(it -> Json.list(json, "seeding").add(it.json()));
    status.migration().ifPresent(it -> json.set("migration", it.json()));
    status.standby().ifPresent(it -> json.set("standby", it.json()));
    status.backup().ifPresent(backup -> put(json.putObject("backup"), backup));
    return json;
  }

  /** The latest seconds that can be restored, and the last restore test. */
  public static ObjectNode restorable(
      Optional<Window> latest, Optional<RestoreTestResult> restoreTest) {
    ObjectNode json = Json.object();
    ObjectNode restorable = json.putObject("restorable");
    latest.ifPresentOrElse(
        window -> restorable.put("from", window.from()).put("to", window.to()),
        () -> restorable.putNull("from").putNull("to"));
    return json.set("proof", restoreTest(restoreTest));
  }

  /** The last restore test. Without one, its fields are null. */
  public static ObjectNode restoreTest(Optional<RestoreTestResult> last) {
    return Json.object()
        .put("ended", last.map(it -> it.ended().getEpochSecond()).orElse(null))
        .put("seconds", last.map(it -> it.took().toSeconds()).orElse(null))
        .put("identical", last.map(it -> it.fault().isEmpty()).orElse(null))
        .put("fault", last.map(RestoreTestResult::fault).orElse(null));
  }

  private static ObjectNode loss(BackupLoss loss, BackupReport report) {
    ObjectNode json =
        Json.object()
            .put("noticed", loss.noticed().getEpochSecond())
            .put("traced", loss.isTraced());
    loss.what().forEach(json.putArray("what")::add);
    json.set("times", windows(loss.times()));
    return json.set("notInSecond", loss.notInSecond(report).map(StatusJson::windows).orElse(null));
  }

  private static ArrayNode windows(List<Window> all) {
    return Json.array()
        .addAll(
            all.stream()
                .map(it -> Json.object().put("from", it.from()).put("to", it.to()))
                .toList());
  }

  /** Only a set with backups has this object. Times are seconds since 1970. */
  private static void put(ObjectNode json, BackupStatus backup) {
    BackupReport report = backup.report();
    json.put("restoreNeedsAccount", backup.needsAccount());
    json.setAll(restorable(report.window(), report.restoreTest()));
    if (report.isRestoreTestDisabled()) {
      json.put("proofDisabled", true);
    }
    json.put("trouble", report.trouble());
    json.put("step", report.progress().step());
    report.progress().pause().ifPresent(it -> json.put("pauseMillis", it.toMillis()));
    if (!report.progress().fallback().isEmpty()) {
      json.put("fallback", report.progress().fallback());
    }
    report.progress().awaited().ifPresent(it -> json.put("restoreTestDue", it.state()));
    json.put("snapshotFault", report.snapshotFault());
    report
        .second()
        .ifPresent(it ->
            json.putObject("second")
                .put("repository", it.address())
                .put("pending", it.pending())
                .put("fault", it.fault())
                .setAll(restorable(it.window(), Optional.empty()).retain("restorable")));
    report.recovery().ifPresent(it -> json.set("recovery", recovery(it)));
    report.integrity().ifPresent(it -> json.set("integrity", integrity(it, report.at())));
    json.put("seen", report.seen().map(Instant::getEpochSecond).orElse(null));
    json.set("loss", report.loss().map(it -> loss(it, report)).orElse(null));
    var earlier = json.putArray("earlier");
    for (EarlierSet set : report.earlier()) {
      earlier
          .addObject()
          .put("id", set.id())
          .put("from", set.seconds().from())
          .put("to", set.seconds().to());
    }
    json.putArray("warnings").addAll(backup.warnings().stream().map(Problems::json).toList());
  }

  /** The estimated duration of a restore. */
  public static ObjectNode recovery(RecoveryTime time) {
    return Json.object()
        .put("seconds", time.estimate().toSeconds())
        .put("replaySeconds", time.replay().toSeconds())
        .put("targetSeconds", time.target().map(Duration::toSeconds).orElse(null))
        .put("measured", time.isMeasured());
  }

  private static ObjectNode integrity(Integrity state, Instant at) {
    ObjectNode json =
        Json.object()
            .put("checked", state.checked().map(Instant::getEpochSecond).orElse(null))
            .put("percent", state.percent(at))
            .put("damage", state.damage().map(Integrity.Damage::text).orElse(null));
    var affected = json.putArray("affected");
    for (Integrity.Affected each :
        state.damage().flatMap(Integrity.Damage::affected).orElse(List.of())) {
      affected
          .addObject()
          .put("of", each.of())
          .put("from", each.times().from())
          .put("to", each.times().to());
    }
    return json;
  }
}
