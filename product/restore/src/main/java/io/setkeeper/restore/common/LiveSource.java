package io.setkeeper.restore.common;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.report.ReplicaSetLineage;
import io.setkeeper.status.backup.BackupDirectory;
import io.setkeeper.status.backup.SetBackups;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A replica set whose StatefulSet exists. Its pods may be down.
 *
 * @param environment the variables for restic, which reads a sandbox's repository
 * @param notes receives what the user should know
 * @param running the deployment whose members may be asked
 */
public record LiveSource(
    Kube kube,
    MongoSet set,
    Environment environment,
    Consumer<String> notes,
    Optional<MongoDeployment> running)
    implements RestoreSource {
  /** A source that asks no member. */
  public LiveSource(Kube kube, MongoSet set, Environment environment, Consumer<String> notes) {
    this(kube, set, environment, notes, Optional.empty());
  }

  /** The source for a replica set or a sharded cluster that exists. */
  public static RestoreSource of(
      MongoDeployment deployment,
      Environment environment,
      InstantSource clock,
      Consumer<String> notes) {
    Kube kube = deployment.kube();
    Optional<MongoDeployment> running = Optional.of(deployment);
    return deployment.select(
        set -> new LiveSource(kube, set, environment, notes, running),
        cluster -> new LiveShardedSource(kube, cluster, clock, notes, running));
  }

  @Override
  public void adapt(ObjectNode object) {
    running.ifPresent(it -> new RunningUsers(it).addTo(object));
  }

  @Override
  public void requestArchive() {
    running.ifPresent(it -> new RunningArchive(it).request());
  }

  @Override
  public Original read() {
    ObjectNode statefulSet = statefulSet();
    new VolumeSizes(statefulSet).growToPvcs(pvcs());
    return withObjects(statefulSet);
  }

  /** The same with unchanged claim templates, even if the PVCs are larger. */
  public Original readAsDeclared() {
    return withObjects(statefulSet());
  }

  private Original withObjects(ObjectNode statefulSet) {
    ReferencedObjects around = new ReferencedObjects(kube, set.namespace());
    around.namePullSecrets(statefulSet);
    List<String> ofRestore =
        PodTemplate.of(statefulSet).initContainers().stream()
            .filter(it -> it.name().equals(RestoringContainer.NAME))
            .flatMap(Container::volumeNames)
            .toList();
    BackupContainer.removeRestore(statefulSet);
    // Without backups, these have credentials that the restore deletes.
    PodEditor.of(statefulSet).removeUnmountedVolumes(ofRestore::contains);
    List<Manifest> needed = around.of(statefulSet);
    return new Original(set, statefulSet, needed)
        .with(needed, around.secrets(Original.relatedSecrets(statefulSet, needed)));
  }

  /** Only a sandbox's repository can be read from here. */
  @Override
  public Archive archive() {
    List<JsonNode> pods = set.pods(kube);
    Optional<BackupDirectory> directory = SetBackups.directory(statefulSet());
    if (directory.isPresent()) {
      Backups backups = backups(directory.get());
      return new Archive(
              backups.clearWindows(),
              true,
              !pods.isEmpty(),
              ReplicaSetLineage.of(backups.restorable()))
          .withUnclear(backups.unclear());
    }
    BackupReport report = SetBackups.report(pods.stream());
    return new Archive(report.windowsOfBoth(), false, !pods.isEmpty(), ReplicaSetLineage.of(report))
        .withUnclear(report.unclear());
  }

  private Backups backups(BackupDirectory directory) {
    try {
      return directory.repository(set.namespace() + "/" + set.name(), environment).list();
    } catch (BackupFailure e) {
      throw directory.refusal(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new BlockedException(RestoreReason.STOPPED.with());
    }
  }

  /** A user who may not list them gets the sizes of the templates. */
  private List<JsonNode> pvcs() {
    Optional<List<JsonNode>> pvcs =
        kube.listIfAllowed(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace());
    if (pvcs.isEmpty()) {
      notes.accept(
          "The new PVCs get the size of the StatefulSet's template, because you lack permission"
              + " to list persistentvolumeclaims in namespace "
              + set.namespace());
    }
    return pvcs.orElse(List.of());
  }

  private ObjectNode statefulSet() {
    return kube.find(set.ref()).orElseThrow(set::gone);
  }
}
