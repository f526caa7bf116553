package io.setkeeper.status.vitals;

import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.MaintenanceDeadline;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The warnings about a set's volumes, oplog and scheduled maintenance. The members have the same
 * data, so each warning names only the one that is worst off. Pure.
 */
record VitalWarnings(JsonNode statefulSet, List<MemberVitals> members, RemedyCommands commands) {
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;
  private static final double NEARLY_FULL = 0.85;
  private static final Duration FULL_SOON = Duration.ofDays(3);

  /** With less free space, mongod refuses to build indexes. */
  private static final long LEAST_FREE = 500 * MIB;

  /** A sandbox has no CronJob, and an initial sync costs little there. */
  List<Diagnostic> all(Instant now) {
    return (commands.runtime().isLocal()
            ? Stream.of(disk(), oplogSettings())
            : Stream.of(disk(), oplogSettings(), oplog(), maintenance(now)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Diagnostic> disk() {
    return members.stream()
        .filter(it -> it.disk().isPresent() && runsOutOfSpace(it, it.disk().get()))
        .min(Comparator.comparingLong(it -> it.disk().orElseThrow().freeBytes()))
        .map(it -> diskWarning(it, it.disk().orElseThrow()));
  }

  /** The limits are those of the alerts, except on a developer's machine. */
  private boolean runsOutOfSpace(MemberVitals member, DiskUse disk) {
    if (commands.runtime().isLocal()) {
      return disk.freeBytes() < LEAST_FREE;
    }
    return disk.fraction() >= NEARLY_FULL
        || member.untilFull().filter(left -> left.compareTo(FULL_SOON) < 0).isPresent();
  }

  private Diagnostic diskWarning(MemberVitals member, DiskUse disk) {
    return StatusCode.DISK_FILLING.warning(
        "pod/" + member.pod(),
        "the disk of %s is %d%% full, with %s free%s"
            .formatted(
                member.pod(),
                Math.round(disk.fraction() * 100),
                SizeText.of(disk.freeBytes()),
                member
                    .untilFull()
                    .map(it -> ", and will be full in about " + MemberVitals.text(it))
                    .orElse("")),
        commands.runtime().isLocal()
            ? "Free space on this machine"
            : member
                .volume()
                .filter(it -> !disk.isShared(it.capacityBytes()))
                .map(this::expansion)
                .orElse(
                    "The data shares its disk, so a larger PVC adds no space. Free space on that disk, or move the data: docs/operate/storage.md#move-to-new-volumes"));
  }

  /** Doubles the largest volume, because none can shrink. */
  private String expansion(MemberVitals.Volume volume) {
    long largest =
        members.stream()
            .flatMap(it -> it.volume().stream())
            .mapToLong(MemberVitals.Volume::capacityBytes)
            .max()
            .orElseThrow();
    boolean hasSeveral = Fields.objects(statefulSet, "spec", "volumeClaimTemplates").size() > 1;
    return "Expand the volumes: "
        + commands.setkeeper(
            "resize",
            "statefulset/%s --storage %dGi%s"
                .formatted(
                    Json.name(statefulSet),
                    Math.ceilDiv(largest, GIB / 2),
                    hasSeveral ? " --claim " + volume.claimTemplate() : ""));
  }

  private Optional<Diagnostic> oplog() {
    return members.stream()
        .filter(it -> it.oplog().filter(this::isShortAsDeclared).isPresent())
        .min(Comparator.comparing(it -> it.oplog().orElseThrow().span()))
        .map(it -> oplogWarning(it.pod(), it.oplog().orElseThrow()));
  }

  /** A larger oplog that is declared, but not applied yet, has a warning of its own. */
  private boolean isShortAsDeclared(OplogWindow oplog) {
    long declared = OplogAnnotations.of(statefulSet).spec().mebibytes().orElse(0L) * MIB;
    return oplog.isShort() && declared <= oplog.maxBytes();
  }

  /** Proposes a size for one day, but at most half of the free space and of the disk. */
  private Diagnostic oplogWarning(String pod, OplogWindow oplog) {
    long room =
        members.stream()
            .flatMap(it -> it.disk().stream())
            .mapToLong(it -> it.freeBytes() / 2)
            .min()
            .orElse(oplog.maxBytes());
    long halfDisk =
        members.stream()
            .flatMap(it -> it.disk().stream())
            .mapToLong(it -> it.totalBytes() / 2)
            .min()
            .orElse(Long.MAX_VALUE);
    long most = Math.min(oplog.maxBytes() + room, halfDisk) / GIB;
    long gibibytes = Math.min(Math.ceilDiv(oplog.bytesFor(Duration.ofDays(1)), GIB), most);
    return StatusCode.OPLOG_SHORT.warning(
        "pod/" + pod,
        "the oplog of %s covers only %s, so a member that is unavailable for longer needs an initial sync"
            .formatted(pod, MemberVitals.text(oplog.span())),
        gibibytes * GIB > oplog.maxBytes()
            ? "Unless a bulk load caused this, enlarge it, also in your manifests (docs/operate/storage.md#enlarge-the-oplog): "
                + KubectlCommands.annotate(
                    commands.namespace(),
                    Json.name(statefulSet),
                    Annotations.OPLOG_SIZE,
                    gibibytes + "Gi")
                + commands.runtime().kubectlOptions()
            : "The volumes have no room for a larger oplog. Unless a bulk load caused this, expand them first: docs/operate/storage.md#expand-the-volumes");
  }

  private Optional<Diagnostic> oplogSettings() {
    OplogAnnotations declared = OplogAnnotations.of(statefulSet);
    return declared.errors().stream()
        .findFirst()
        .map(it -> CheckCode.OPLOG_SETTINGS.warning(it, "Correct or remove it"))
        .or(() ->
            members.stream()
                .flatMap(it ->
                    it.oplog().flatMap(oplog -> notApplied(declared.spec(), it, oplog)).stream())
                .findFirst())
        .or(() ->
            PodTemplate.of(statefulSet)
                .member()
                .flatMap(declared::missingOption)
                .map(it ->
                    CheckCode.OPLOG_SETTINGS.warning(
                        "mongod lacks %s, so it does not start with the declared retention"
                            .formatted(it),
                        "Run setkeeper modernize on your manifests and apply them, or set the chart's oplog.minRetention")));
  }

  private Optional<Diagnostic> notApplied(OplogSpec spec, MemberVitals member, OplogWindow oplog) {
    OplogSpec missing = spec.missingIn(oplog);
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        CheckCode.OPLOG_SETTINGS.warning(
            "pod/" + member.pod(),
            "the oplog of %s does not have %s yet".formatted(member.pod(), missing.text()),
            member.disk().filter(it -> !spec.fits(oplog, it)).isPresent()
                ? "Its disk has too little free space. Expand the volumes, or lower "
                    + Annotations.OPLOG_SIZE
                : "If this lasts, check that the set is not paused and its sidecars are up to date, and read the pod's Events: kubectl describe pod/%s -n %s%s"
                    .formatted(
                        member.pod(), commands.namespace(), commands.runtime().kubectlOptions())));
  }

  /**
   * The schedule may be much younger than the set. The API server records who wrote it, and when.
   */
  private Instant scheduledSince() {
    String field = "f:" + MaintenanceAnnotations.SCHEDULE;
    return Fields.objects(statefulSet, "metadata", "managedFields").stream()
        .filter(it -> Json.has(it, "fieldsV1", "f:metadata", "f:annotations", field))
        .flatMap(it -> MaintenanceAnnotations.time(Json.text(it, "time")).stream())
        .min(Comparator.naturalOrder())
        .orElseGet(() -> Meta.created(statefulSet));
  }

  private Optional<Diagnostic> maintenance(Instant now) {
    if (!MaintenanceAnnotations.isScheduled(statefulSet)) {
      return Optional.empty();
    }
    Optional<Instant> last = MaintenanceAnnotations.lastRun(statefulSet);
    String schedule = Meta.annotation(statefulSet, MaintenanceAnnotations.SCHEDULE);
    if (now.isAfter(MaintenanceDeadline.of(schedule, last.orElseGet(this::scheduledSince)))) {
      return Optional.of(
          StatusCode.MAINTENANCE_OVERDUE.warning(
              "scheduled maintenance has not run "
                  + last.map(it -> "for " + DurationText.age(it, now)).orElse("yet"),
              "Check that its CronJob exists, is not suspended, and can start pods: kubectl get cronjobs,jobs,pods -n %s%s"
                  .formatted(commands.namespace(), commands.runtime().kubectlOptions())));
    }
    String deployment = new StatefulSetObject(statefulSet).deployment();
    return MaintenanceAnnotations.failure(statefulSet)
        .map(why ->
            StatusCode.MAINTENANCE_FAILED.warning(
                "the last maintenance run failed: " + why,
                "After you fix the cause, run it again: "
                    + commands.setkeeper("maintain", deployment)));
  }
}
