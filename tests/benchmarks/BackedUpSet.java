import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The example's replica set with backups. Its last member is the one that is copied.
 *
 * <p>The repository and the VolumeSnapshotClass are keys of the backups' Secret, so a change needs
 * a restart of the backup processes, but not of the mongods.
 */
record BackedUpSet(Harness harness, ClusterSet cluster, int members) {
  static final String REPOSITORY = "RESTIC_REPOSITORY";
  static final String SNAPSHOT_CLASS = "SETKEEPER_BACKUP_SNAPSHOT_CLASS";
  static final String SNAPSHOTS = "snapshots";
  private static final String MOUNT = "/repositories";
  private static final String WORK = "backup-work";
  private static final int QUIET_CHECKS = 3;

  /** Creates it with repository 0, and waits for the base backup of the empty set. */
  void create() throws Exception {
    List<String> options =
        List.of(
            "--storage-class=" + SNAPSHOTS,
            "--backup=" + repository(0),
            "--backup-snapshots=" + SNAPSHOTS);
    cluster.create(cluster.recipe(options, this::changed));
    awaitArchived(Instant.EPOCH);
  }

  static String repository(int number) {
    return MOUNT + "/" + number;
  }

  private StatefulSet changed(StatefulSet set) {
    set.getSpec().setReplicas(members);
    if (members == 2) {
      set.getMetadata()
          .getAnnotations()
          .put("setkeeper.io/member-1", "{\"votes\": 0, \"priority\": 0}");
    }
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    pod.getContainers()
        .getFirst()
        .getCommand()
        .addAll(List.of("--oplogSize=1000", "--wiredTigerCacheSizeGB=1"));
    useWorkDisk(pod);
    pod.getVolumes().add(onNode("repositories", BackupDisks.REPOSITORIES));
    pod.getContainers()
        .getLast()
        .getVolumeMounts()
        .add(new VolumeMountBuilder().withName("repositories").withMountPath(MOUNT).build());
    return set;
  }

  /** Moves the backups' work directory to {@link BackupDisks}. */
  static void useWorkDisk(PodSpec pod) {
    pod.getVolumes().removeIf(volume -> volume.getName().equals(WORK));
    pod.getVolumes().add(onNode(WORK, BackupDisks.WORK));
    Container backup = pod.getContainers().getLast();
    backup.getEnv().removeIf(it -> it.getName().matches(SNAPSHOT_CLASS + "|.*_DISK_LIMIT"));
    backup
        .getEnv()
        .add(
            new EnvVarBuilder()
                .withName("POD_UID")
                .withNewValueFrom()
                .withNewFieldRef("v1", "metadata.uid")
                .endValueFrom()
                .build());
    backup.getVolumeMounts().stream()
        .filter(mount -> mount.getName().equals(WORK))
        .forEach(mount -> mount.setSubPathExpr("$(POD_UID)"));
  }

  private static Volume onNode(String name, String directory) {
    return new VolumeBuilder().withName(name).withNewHostPath(directory, "Directory").build();
  }

  String uri() {
    return cluster.uri(members);
  }

  String copiedPod() {
    return "mongo-" + (members - 1);
  }

  List<Pod> pods(String namespace) {
    return cluster.kubernetes().pods().inNamespace(namespace).list().getItems();
  }

  /** The backup processes of the copied member and of a snapshot's pod. */
  List<BackupProcess> copying() {
    return BackupProcess.in(
        pods(cluster.namespace()).stream()
            .filter(it -> it.getMetadata().getName().matches(copiedPod() + "|mongo-snapshot")));
  }

  /** What the present backup process of the copied member has logged since then. */
  BackupLog log(Instant since) {
    return BackupLog.of(
        cluster
            .kubernetes()
            .pods()
            .inNamespace(cluster.namespace())
            .withName(copiedPod())
            .inContainer("backup")
            .getLog(),
        since);
  }

  /** Gives the backup processes other variables, and waits for their successors. */
  void restartWith(Map<String, String> variables) throws Exception {
    cluster
        .kubernetes()
        .secrets()
        .inNamespace(cluster.namespace())
        .withName("mongo-backup")
        .edit(secret -> new SecretBuilder(secret).addToStringData(variables).build());
    // The kubelet learns of it by a watch.
    Thread.sleep(1000);
    List<BackupProcess> former = BackupProcess.in(pods(cluster.namespace()).stream());
    former.forEach(it -> it.process().destroy());
    harness.await(
        "new backup processes",
        () ->
            BackupProcess.in(pods(cluster.namespace()).stream()).stream()
                    .filter(it -> !former.contains(it))
                    .count()
                == members);
  }

  /** Waits for the mongod that opens a base backup, and for restic's prune after it. */
  void awaitIdle() throws Exception {
    int[] quiet = {0};
    harness.await(
        "an idle backup process",
        Command.LONGEST,
        () -> {
          quiet[0] = copying().stream().allMatch(BackupProcess::isIdle) ? quiet[0] + 1 : 0;
          return quiet[0] == QUIET_CHECKS;
        });
  }

  /** Waits until this second can be restored. */
  void awaitArchived(Instant second) throws Exception {
    harness.await("the archive", () -> archived().getEpochSecond() >= second.getEpochSecond());
  }

  /** The last second that can be restored, as the pods report it. */
  Instant archived() {
    return Instant.ofEpochSecond(
        pods(cluster.namespace()).stream()
            .map(it -> it.getMetadata().getAnnotations().getOrDefault("setkeeper.io/backup", "{}"))
            .flatMap(it -> JsonMapper.shared().readTree(it).path("windows").valueStream())
            .mapToLong(window -> window.path("to").asLong())
            .max()
            .orElse(-1));
  }

  /** Runs {@code setkeeper} for this set, and returns its output. */
  String setkeeper(String... arguments) throws Exception {
    Stream<String> where =
        Stream.of("--kubeconfig", System.getenv("KUBECONFIG"), "-n", cluster.namespace());
    return Command.run(
        Stream.of(Stream.of("./setkeeper"), Stream.of(arguments), where)
            .flatMap(part -> part)
            .toArray(String[]::new));
  }
}
