package io.setkeeper.authoring.checklist;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.status.backup.LastRehearsal;
import io.setkeeper.status.backup.SetBackups;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The items of the checklist about volumes and backups. Pure. */
record StorageItems(DeclaredDeployment of, DeclaredSet set) {
  private static final Verdict NO_BACKUPS = Verdict.unknown("there are no backups");

  /** Quotas, policies and credentials change. */
  private static final Duration REHEARSAL_VALIDITY = Duration.ofDays(90);

  Verdict storageClass() {
    Optional<Verdict> noVolume = of.reported(set, CheckCode.NO_VOLUME, CheckCode.SHARED_CLAIM);
    if (noVolume.isPresent() || set.pvcs().isEmpty()) {
      return noVolume.orElse(Verdict.unknown("the set has no PVC template"));
    }
    if (of.classes().isEmpty()) {
      return Verdict.unknown("StorageClasses can't be listed");
    }
    StorageClasses classes = of.classes().orElseThrow();
    Nodes nodes = of.survey().nodes().orElse(new Nodes(List.of())).accepting(set.pod());
    Optional<JsonNode> found = of.storageClass(set);
    if (found.isEmpty()) {
      return PvcStorageClasses.of(set.pvcs().getFirst())
          .filter(name -> !name.isEmpty())
          .map("the cluster has no StorageClass %s, so new PVCs stay pending"::formatted)
          .or(() -> of.finding(set, CheckCode.STORAGE_CLASS).map(Diagnostic::cause))
          .map(it -> Verdict.unmet(it, otherClass(classes, nodes)).as(CheckCode.STORAGE_CLASS))
          .orElse(Verdict.met("static volumes"));
    }
    String name = Json.name(found.get());
    int zones = nodes.reaching(found.get()).zones();
    return classes
        .fault(found.get(), zones)
        .map(fault ->
            Verdict.unmet(
                name + " " + fault,
                classes.lacksOnlyExpansion(found.get(), zones)
                    ? "kubectl patch storageclass %s -p '{\"allowVolumeExpansion\": true}'%s"
                        .formatted(name, of.commands().cluster())
                    : otherClass(classes, nodes)))
        .orElse(Verdict.met(name));
  }

  private String otherClass(StorageClasses classes, Nodes nodes) {
    Optional<JsonNode> best = classes.best(nodes);
    if (best.isEmpty()) {
      return "Install a CSI driver for disks that can expand, such as EKS's add-on aws-ebs-csi-driver";
    }
    String name = Json.name(best.get());
    String creation =
        classes.all().contains(best.get())
            ? ""
            : "echo '%s' | kubectl create%s -f -\n".formatted(best.get(), of.commands().cluster());
    return creation
        + (of.isApplied(set)
            ? of.commands().operation("resize", set, "--new-volumes --storage-class " + name)
            : of.commands().edit("--storage-class " + name, "storage.className=" + name));
  }

  Verdict growth() {
    JsonNode tree = set.item().tree();
    if (of.storageClass(set).filter(StorageClasses::isStatic).isPresent()) {
      return Verdict.unknown("static volumes can't grow");
    }
    String limit = Meta.annotation(tree, MaintenanceAnnotations.MAX_STORAGE);
    if (!limit.isEmpty() && MaintenanceAnnotations.isScheduled(tree)) {
      return Verdict.met("up to " + limit);
    }
    String size =
        limit.isEmpty()
            ? ClusterDefaults.maxStorage(
                of.sets().stream().mapToLong(it -> BackupDisk.largest(it.pvcs())).max().orElse(0))
            : limit;
    return Verdict.unmet(
        "nothing expands a volume before it is full",
        of.commands().edit("--max-storage " + size, "maintenance.maxStorage=" + size));
  }

  Verdict backups() {
    if (set.template().backup().isEmpty()) {
      String pause = set.replicas() < 3 ? " --backup-pause-writes" : "";
      return Verdict.unmet(
          "backups are disabled",
          "Create a bucket, and put its address in place of REPOSITORY:",
          of.commands().edit("--backup REPOSITORY" + pause, "backup.secret"));
    }
    String trouble = report().trouble();
    return trouble.isEmpty() ? Verdict.met("enabled") : Verdict.unmet(trouble, status());
  }

  /** A copy of the data goes to a node's disk, unless the pod that makes it has a volume. */
  Verdict backupSpace() {
    Optional<Container> backup = set.template().backup();
    if (backup.isEmpty()) {
      return NO_BACKUPS;
    }
    JsonNode container = backup.get().tree();
    boolean isInMember =
        BackupDisk.isOnNode(set.pod(), container)
            && !backup.get().hasVariable(SnapshotObjects.CLASS)
            && BackupDisk.needsCopy(
                BackupContainer.hasRestoreTest(container), set.mongod().image());
    boolean isInJob =
        of.restoreTestPod()
            .filter(pod -> BackupDisk.isOnNode(pod, pod.path("containers").path(0)))
            .isPresent();
    if (!isInMember && !isInJob) {
      return Verdict.met("no copy of the data goes to a node's disk");
    }
    long data = BackupDisk.largest(set.pvcs());
    String size = BackupDisk.volumeForCopy(data).text();
    String remedy =
        isInMember
            ? of.commands().edit("--backup-work-volume " + size, "backup.workVolume.size=" + size)
            : of.commands()
                .edit("--restore-test-volume " + size, "backup.restoreTestJob.volumeSize=" + size);
    return of.nodes(set)
        .map(nodes ->
            nodes
                .lackOfDisk(data)
                .map(it -> Verdict.unmet(it, remedy))
                .orElse(Verdict.met("the nodes' disks are large enough")))
        .orElse(Verdict.NO_NODES);
  }

  Verdict restoreTest() {
    Optional<JsonNode> container = set.template().backup().map(Container::tree);
    if (container.isEmpty()) {
      return NO_BACKUPS;
    }
    if (!BackupContainer.hasRestoreTest(container.get())
        && !BackupContainer.hasRestoreTestJob(container.get())) {
      return Verdict.unknown("turned off, so an isolated repository must test the backups");
    }
    if (!of.survey().objects().containsKey("Pod")) {
      return Verdict.unknown("pods can't be listed");
    }
    return report()
        .restoreTest()
        .map(it ->
            it.fault().isEmpty()
                ? Verdict.met("passed at " + it.ended().truncatedTo(ChronoUnit.SECONDS))
                : Verdict.unmet("failed: " + it.fault(), status()))
        .orElse(Verdict.unknown(of.isApplied(set) ? "none has finished yet" : "not applied yet"));
  }

  Verdict secondRepository() {
    if (set.template().backup().isEmpty()) {
      return NO_BACKUPS;
    }
    if (!BackupSecrets.of(set.template()).second().isEmpty()) {
      return Verdict.met("");
    }
    String secret = set.backupSecret() + "-second";
    return Verdict.unmet(
        "the backups would be lost with their bucket",
        "Create the Secret %s for another bucket (docs/backup/repositories.md), and run:"
            .formatted(secret),
        "setkeeper backup copy %s --to %s%s"
            .formatted(of.commands().arguments(), secret, of.commands().updating()));
  }

  Verdict rehearsal() {
    if (set.template().backup().isEmpty()) {
      return NO_BACKUPS;
    }
    Optional<List<JsonNode>> leases =
        Optional.ofNullable(of.survey().objects().get(Kind.LEASE.kind()));
    if (leases.isEmpty() || !of.isApplied(set)) {
      return Verdict.unknown(of.isApplied(set) ? "its Lease can't be read" : "not applied yet");
    }
    String name = LastRehearsal.lease("", of.name()).name();
    Optional<LastRehearsal> last =
        leases.get().stream()
            .filter(it -> Json.name(it).equals(name))
            .findFirst()
            .flatMap(LastRehearsal::in);
    Instant now = of.survey().time();
    String text = last.map(it -> it.text(now)).orElse("none is recorded");
    return last.filter(it -> it.hasPassed() && it.finished().plus(REHEARSAL_VALIDITY).isAfter(now))
            .isPresent()
        ? Verdict.met(text)
        : Verdict.unmet(text, "setkeeper rehearse " + of.commands().arguments());
  }

  private BackupReport report() {
    return SetBackups.report(of.pods(set).stream());
  }

  private String status() {
    return "setkeeper status " + of.commands().arguments();
  }
}
