package io.setkeeper.operations.restore;

import io.setkeeper.backup.BackupFailure;
import io.setkeeper.backup.report.ReportText;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Creation;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.backup.BackupContainer;
import io.setkeeper.status.backup.BackupFolder;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * The restore of a replica set into a new one beside it.
 *
 * @param set the original, which stays as it is
 */
public record Restore(Kube kube, MongoSet set, RestoreRequest request, PrintWriter out) {
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final int CONFLICT = 409;

  /** The oplog is archived every minute, so a recent second may take as long to get there. */
  private static final Duration ARCHIVED_WITHIN = Duration.ofMinutes(3);

  /** The source of the seconds that can be restored. */
  private interface Archive {
    List<Window> windows() throws InterruptedException;
  }

  /** The namespace for the restored set. */
  public String namespace() {
    return request.namespace(set, ZoneId.systemDefault());
  }

  private Instant to() {
    return request.to();
  }

  /**
   * Creates the restored set and waits until its first member has the data.
   *
   * @param created receives the new namespace, which the caller deletes if the restore fails
   * @return the restored set
   * @throws Refusal if the time can't be had, or if the restore fails
   */
  public MongoSet run(Consumer<ObjectNode> created) throws InterruptedException {
    ObjectNode original =
        kube.find(Ref.to(Kind.STATEFUL_SET, set.namespace(), set.name())).orElseThrow(set::gone);
    ShardedSet.check(set.name(), MongoSet.template(kube, original));
    if (!BackupContainer.isIn(original)) {
      throw new Refusal(
          "There are no backups of statefulset/%s".formatted(set.name()),
          "Add them: setkeeper up --backup DIR; or on a cluster: setkeeper modernize --backup"
              + " REPOSITORY");
    }
    awaitNoNamespace();
    ReferencedObjects around = new ReferencedObjects(kube, set.namespace());
    around.namePullSecrets(original);
    // Without a primary no process reports, and a report may lack the oldest seconds. Then the
    // restoring pod reads the repository itself.
    if (BackupContainer.folder(original).isPresent() || report().decides(to().getEpochSecond())) {
      awaitArchive(archive(original));
    }
    RestoreManifests restored =
        RestoreManifests.of(set, original, around.of(original), request, ZoneId.systemDefault());
    // Only a sidecar says what the domain of the cluster is.
    ObjectNode withSidecar = restored.statefulSet().deepCopy();
    request.applyTo(restored.statefulSet());
    created.accept(create(restored.inNamespace()));
    new Creation(kube, out::println).create(restored.manifests());
    MongoSet copy = MongoSet.of(kube, withSidecar).orElseThrow();
    int first = Fields.number(original, 0, "spec", "ordinals", "start");
    Ref pod = Ref.to(Kind.POD, restored.namespace(), set.name() + "-" + first);
    new RestoreWatch(kube, pod, out).untilDone();
    return copy;
  }

  /** An earlier restore of the same second may have ended a moment ago. */
  private void awaitNoNamespace() throws InterruptedException {
    Ref ref = Ref.to(Kind.NAMESPACE, "", namespace());
    if (isBeingDeleted(ref)) {
      out.println("Waiting until %s is deleted".formatted(ref));
      out.flush();
      while (isBeingDeleted(ref)) {
        Thread.sleep(PAUSE);
      }
    }
    if (kube.find(ref).isPresent()) {
      throw restoredBefore();
    }
  }

  private boolean isBeingDeleted(Ref ref) {
    return kube.find(ref).filter(it -> Json.has(it, "metadata", "deletionTimestamp")).isPresent();
  }

  /** Creates the namespace before all else. Of two restores of a second, only one can do so. */
  private ObjectNode create(Manifest namespace) {
    try {
      ObjectNode created = kube.createNew(namespace.ref(), namespace.object());
      out.println(namespace.ref() + " created");
      return created;
    } catch (ApiRefusal e) {
      throw e.code() == CONFLICT ? restoredBefore() : e;
    }
  }

  private Refusal restoredBefore() {
    return new Refusal(
        "The namespace %s exists already: this second was restored before".formatted(namespace()),
        "%s; or delete it: kubectl delete namespace %s"
            .formatted(
                request.readOnly()
                    ? "End the other setkeeper at"
                    : "Use it: setkeeper uri -n " + namespace(),
                namespace()));
  }

  /**
   * What can be restored. A sandbox's folder can be read from here. Of any other repository, the
   * process that makes the backups says it.
   */
  private Archive archive(ObjectNode original) {
    return BackupContainer.folder(original)
        .<Archive>map(folder -> () -> windows(folder))
        .orElse(() -> report().windows());
  }

  private BackupReport report() {
    return BackupContainer.report(
        kube.list(Kind.POD, set.namespace()).stream().filter(pod -> set.owns(Json.name(pod))));
  }

  private List<Window> windows(BackupFolder folder) throws InterruptedException {
    try {
      return folder
          .repository(set.namespace() + "/" + set.name(), Environment.ofProcess())
          .list()
          .windows();
    } catch (BackupFailure e) {
      throw folder.refusal(e);
    }
  }

  /** Waits until the repository has the time. */
  private void awaitArchive(Archive archive) throws InterruptedException {
    boolean told = false;
    while (true) {
      List<Window> windows = archive.windows();
      if (windows.stream().anyMatch(window -> window.has(to().getEpochSecond()))) {
        return;
      }
      if (!isOnItsWay(windows)) {
        throw refusal(windows);
      }
      if (!told) {
        told = true;
        out.println("Waiting until the oplog of that second is archived");
        out.flush();
      }
      Thread.sleep(PAUSE.multipliedBy(10));
    }
  }

  /** Whether the second is over, and only the archive of the last minutes is missing. */
  private boolean isOnItsWay(List<Window> windows) {
    Instant now = Instant.now();
    return !windows.isEmpty()
        && to().getEpochSecond() > windows.getLast().to()
        && to().isBefore(now)
        && to().plus(ARCHIVED_WITHIN).isAfter(now);
  }

  private Refusal refusal(List<Window> windows) {
    ReportText text = new ReportText(Instant.now(), ZoneId.systemDefault());
    return new Refusal(
        "%s can't be restored to %s".formatted(set.setName(), text.words(to())),
        text.instead(windows));
  }
}
