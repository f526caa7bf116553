package io.setkeeper.cli.create;

import io.setkeeper.authoring.create.IdentitySetup;
import io.setkeeper.authoring.create.KubernetesFacts;
import io.setkeeper.authoring.create.LiveChecks;
import io.setkeeper.cli.option.BackupKeepOption;
import io.setkeeper.cli.option.KubeconfigOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.BackupOptions;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Spreading;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.server.Dist;
import io.setkeeper.server.manifest.Manifests;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the rules that {@code modernize} and {@code create} apply. */
final class RuleOptions {
  @Mixin private Streams streams = new Streams();

  @Mixin private KubeconfigOption kubeconfig = new KubeconfigOption();

  @Option(
      names = "--sidecar-image",
      paramLabel = "IMAGE",
      description =
          "The sidecar's image. By default, a new sidecar gets the image of this"
              + " release, and an existing one of Setkeeper keeps its image.")
  private Optional<String> image = Optional.empty();

  @Option(
      names = "--backup-image",
      paramLabel = "IMAGE",
      description =
          "The image of the backup process. The default is PREFIX/backup, if the sidecar's image"
              + " is PREFIX/keeper.")
  private Optional<String> backupImage = Optional.empty();

  @Option(
      names = "--kubernetes",
      paramLabel = "VERSION",
      description =
          "The target Kubernetes version, 1.20 or later. From 1.32 on, Setkeeper runs as a"
              + " native sidecar. By default, the result works on every version from 1.21 on.")
  private Optional<String> kubernetes = Optional.empty();

  @Option(
      names = "--context",
      paramLabel = "CONTEXT",
      description = "Takes the target Kubernetes version and the namespace from this context.")
  private Optional<String> context = Optional.empty();

  @Option(
      names = "--storage-class",
      paramLabel = "NAME",
      description =
          "The StorageClass of the PVCs. By default, new PVCs get the cluster's default class,"
              + " and existing ones keep theirs.")
  private Optional<String> storageClass = Optional.empty();

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "The namespace of new objects, and of those that name none.")
  private Optional<String> namespace = Optional.empty();

  @Option(
      names = "--backup",
      paramLabel = "REPOSITORY",
      description =
          "Enables backups to this restic repository, such as s3:https://s3.example.org/bucket.")
  private Optional<String> backup = Optional.empty();

  @Mixin private BackupKeepOption keep = new BackupKeepOption();

  @Option(
      names = "--backup-ca",
      paramLabel = "SECRET",
      description = "The Secret whose key ca.crt has the private CA of the backups' storage.")
  private Optional<String> backupCa = Optional.empty();

  @Option(
      names = "--backup-identity",
      paramLabel = "IDENTITY",
      description =
          "Lets the backups open their storage without keys, and prints the commands that allow it: "
              + CloudIdentity.FORMS
              + ".")
  private Optional<String> backupIdentity = Optional.empty();

  @Option(
      names = "--backup-snapshots",
      paramLabel = "CLASS",
      description =
          "Takes the backups from snapshots of this VolumeSnapshotClass, so that a member is"
              + " locked only for seconds. The pods' ServiceAccount may then create pods.")
  private Optional<String> snapshotClass = Optional.empty();

  @Option(
      names = "--backup-work-volume",
      paramLabel = "SIZE",
      description =
          "Gives each pod a temporary volume of this size for copies of the data. With none, they use the node's disk. The default for new backups that need one is 1.5 times a data volume of more than 20Gi, and otherwise none.")
  private Optional<String> workVolume = Optional.empty();

  @Option(
      names = "--no-restore-test",
      description =
          "Turns the restore test off, for backups that are tested at an isolated repository.")
  private boolean noRestoreTest;

  @Option(
      names = "--restore-test-job",
      description =
          "Runs the restore test in a CronJob, so that the members need less memory, and from MongoDB 7.0 on no work volume. That is the default for new backups of MongoDB 7.0 or later, unless they have VolumeSnapshots or a work volume.")
  private boolean restoreTestJob;

  @Option(
      names = "--restore-test-volume",
      paramLabel = "SIZE",
      description =
          "The size of that CronJob's volume. With none, it uses a node's disk. The default is 1.5 times a data volume of more than 20Gi, and otherwise none.")
  private Optional<String> restoreTestVolume = Optional.empty();

  @Option(
      names = "--backup-pause-writes",
      description =
          "Lets base backups briefly pause the writes while the set has only one or two members.")
  private boolean pausesWrites;

  @Option(
      names = "--spread",
      paramLabel = "preferred|required",
      description =
          "With required, a pod stays pending unless each member gets its own node, in three zones. Before Kubernetes 1.28, that also needs --kubernetes or --context. By default, new rules are preferred, and existing ones are kept.")
  private Optional<Spreading> spread = Optional.empty();

  @Mixin private NetworkOptions network = new NetworkOptions();
  @Mixin private MaintenancePolicyOptions maintenance = new MaintenancePolicyOptions();
  @Mixin private OplogOptions oplog = new OplogOptions();

  /** The options that name the cluster in a command, with a space before each. */
  String cluster() {
    return kubeconfig
            .file()
            .map(file -> " --kubeconfig " + ShellWord.of(file.toString()))
            .orElse("")
        + context.map(name -> " --context " + ShellWord.of(name)).orElse("");
  }

  /** Refuses values that can't be used. */
  void check() {
    if (kubernetes.isPresent() && context.isPresent()) {
      throw new CommandException(
          "--kubernetes and --context both set the target version", "Use only one of them");
    }
    for (Optional<String> name : List.of(storageClass, namespace, snapshotClass)) {
      if (name.isPresent() && !name.get().matches("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")) {
        throw new CommandException(
            "'%s' is not a valid Kubernetes name".formatted(name.get()),
            "Use lower-case letters, digits, '-' and '.'");
      }
    }
    if (backup.filter(String::isBlank).isPresent()) {
      throw new CommandException(
          "--backup names no repository",
          "Specify a restic repository, such as s3:https://s3.example.org/bucket");
    }
    if (backup.isEmpty() && (keep.value().isPresent() || backupCa.isPresent())) {
      throw new CommandException(
          "--backup-keep and --backup-ca need --backup",
          "Specify the repository: --backup REPOSITORY");
    }
    if (backupCa.filter(name -> !name.matches("[a-z0-9]([-.a-z0-9]*[a-z0-9])?")).isPresent()) {
      throw new CommandException(
          "--backup-ca: '%s' is not the name of a Secret".formatted(backupCa.get()),
          "Create one: kubectl create secret generic NAME --from-file=ca.crt=FILE");
    }
    var _ = identity();
    workVolume.ifPresent(size -> checkVolume("--backup-work-volume", size));
    restoreTestVolume.ifPresent(size -> checkVolume("--restore-test-volume", size));
    if (noRestoreTest && (restoreTestJob || restoreTestVolume.isPresent())) {
      throw new CommandException(
          "--no-restore-test contradicts --restore-test-job and --restore-test-volume",
          "Omit one of them");
    }
    image.ifPresent(name -> checkImage("--sidecar-image", name));
    backupImage.ifPresent(name -> checkImage("--backup-image", name));
  }

  private static void checkVolume(String option, String size) {
    if (!size.equals("none")
        && Quantity.parse(size).filter(it -> it.bytes() >= 1L << 30).isEmpty()) {
      throw new CommandException(
          "%s: '%s' is not a size of at least 1Gi".formatted(option, size),
          "Specify a size such as 100Gi, or none");
    }
  }

  static void checkImage(String option, String name) {
    if (!name.matches("[\\w./:@-]+")) {
      throw new CommandException(
          "'%s' is not an image name".formatted(name), "Use %s NAME:TAG".formatted(option));
    }
  }

  private boolean namesCluster() {
    return context.isPresent() || kubeconfig.file().isPresent();
  }

  /** The checks of files against the cluster. Empty if the options name none. */
  Optional<LiveChecks> liveChecks(List<Source> files, String defaultNamespace) {
    return kubeContext().map(it -> LiveChecks.of(it, files, defaultNamespace));
  }

  /** Why files may not run on the cluster, if the options name one. */
  List<Diagnostic> warnings(List<Source> files, String defaultNamespace) {
    return liveChecks(files, defaultNamespace).map(LiveChecks::warnings).orElse(List.of());
  }

  /** The cluster that the options name, if any. */
  Optional<KubeContext> kubeContext() {
    return namesCluster()
        ? Optional.of(KubeContext.read(kubeconfig.file(), context, streams.environment()))
        : Optional.empty();
  }

  /** What the options ask for. If they name a cluster, it is read. */
  ModernizeOptions options(boolean isNewSet) {
    if (isNewSet && backupImage.isPresent() && backup.isEmpty()) {
      throw new CommandException(
          "--backup-image needs --backup", "Specify the repository: --backup REPOSITORY");
    }
    Optional<KubernetesFacts> cluster =
        kubeContext().map(it -> KubernetesFacts.ask(it, storageClass));
    String sidecar = image.orElseGet(() -> Dist.ofProcess().sidecarImage());
    return new ModernizeOptions(
        sidecar,
        image.isPresent(),
        kubernetes.map(KubernetesVersion::parse).or(() -> cluster.map(KubernetesFacts::version)),
        storageClass,
        namespace
            .or(() -> cluster.map(KubernetesFacts::namespace))
            .orElse(Manifests.DEFAULT_NAMESPACE),
        backup.map(repository ->
            new BackupOptions(
                repository,
                RandomSecrets.password(),
                ImageName.isPinned(sidecar) && ImageName.tag(sidecar).isEmpty()
                    ? Dist.ofProcess().version()
                    : ImageName.tag(sidecar),
                keep.value(),
                backupCa)),
        snapshotClass,
        backupImage,
        network.wish(cluster),
        workVolume.map(it -> Quantity.parse(it).orElse(BackupDisk.NO_VOLUME)),
        maintenance.options(isNewSet),
        oplog.annotations(),
        noRestoreTest,
        restoreTestJob,
        restoreTestVolume.map(it -> Quantity.parse(it).orElse(BackupDisk.NO_VOLUME)),
        pausesWrites,
        spread,
        identity());
  }

  private Optional<CloudIdentity> identity() {
    if (backupIdentity.isEmpty()) {
      return Optional.empty();
    }
    CloudIdentity identity =
        CloudIdentity.parse(backupIdentity.get())
            .orElseThrow(() ->
                new CommandException(
                    "--backup-identity can't be '%s'".formatted(backupIdentity.get()),
                    "Use " + CloudIdentity.FORMS));
    backup.ifPresent(repository -> IdentitySetup.requireFit(identity, repository));
    return Optional.of(identity);
  }

  /** The commands that let the sets of these files use the cloud identity, if there is one. */
  Optional<String> identitySetup(List<Source> files, String defaultNamespace) {
    return identity()
        .map(it -> IdentitySetup.of(it, backup, Source.bundle(files, defaultNamespace), cluster()))
        .map(IdentitySetup::text);
  }
}
