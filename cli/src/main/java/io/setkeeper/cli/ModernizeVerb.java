package io.setkeeper.cli;

import io.setkeeper.cli.manifest.Kustomization;
import io.setkeeper.cli.manifest.SourceReader;
import io.setkeeper.cli.manifest.SourceWriter;
import io.setkeeper.manifests.check.Finding;
import io.setkeeper.manifests.model.BackupWish;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.modernize.Joined;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Note;
import io.setkeeper.manifests.modernize.Report;
import io.setkeeper.manifests.modernize.Result;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.remote.Refusal;
import io.setkeeper.server.Dist;
import io.setkeeper.server.manifest.Manifests;
import io.setkeeper.server.manifest.SourceFile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper modernize}. */
@Command(
    name = "modernize",
    description = {
      "Updates the manifests of a MongoDB replica set for current Kubernetes versions, and replaces"
          + " the old sidecar with Setkeeper. Everything else stays as it is, comments included.",
      "Writes the result to standard output, and each change with its reason to standard error."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, also if nothing had to be changed",
      "1:success, but the result has errors that only you can correct",
      "2:failed; nothing was written"
    })
final class ModernizeVerb implements Callable<Integer> {
  private static final int PASSWORD_BYTES = 24;

  @Mixin private Streams streams = new Streams();
  @Mixin private KubeconfigOption kubeconfig = new KubeconfigOption();

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|FOLDER|-",
      description =
          "The files that belong together. A folder stands for its YAML and JSON files, - for"
              + " standard input.")
  private List<String> paths = List.of();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FOLDER",
      description = "Writes the files there, under the same names. None of them may exist yet.")
  private Optional<Path> folder = Optional.empty();

  @Option(names = "--in-place", description = "Overwrites the files themselves.")
  private boolean inPlace;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description =
          "The sidecar's image. By default, Setkeeper's sidecar keeps its image, and a new one gets"
              + " setkeeper/keeper with this version.")
  private Optional<String> image = Optional.empty();

  @Option(
      names = "--backup-image",
      paramLabel = "IMAGE",
      description =
          "The image of the backup process. The default is FOLDER/backup, if the sidecar's image is"
              + " FOLDER/keeper.")
  private Optional<String> backupImage = Optional.empty();

  @Option(
      names = "--kubernetes",
      paramLabel = "VERSION",
      description =
          "The target version, 1.20 or later. From 1.32 on, Setkeeper runs as a native sidecar. By"
              + " default, the result works on every version from 1.21 on.")
  private Optional<String> kubernetes = Optional.empty();

  @Option(
      names = "--context",
      paramLabel = "CONTEXT",
      description = "Takes the target version and the namespace from this context.")
  private Optional<String> context = Optional.empty();

  @Option(
      names = "--storage-class",
      paramLabel = "NAME",
      description =
          "The StorageClass of the claims. Required if the cluster no longer provisions the present"
              + " one, such as kubernetes.io/rbd from 1.31 on.")
  private Optional<String> storageClass = Optional.empty();

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAMESPACE",
      description = "The namespace of objects that name none. The RoleBinding has to name it.")
  private Optional<String> namespace = Optional.empty();

  @Option(
      names = "--backup",
      paramLabel = "REPOSITORY",
      description =
          "Adds backups into this repository of restic, such as"
              + " s3:https://s3.example.org/bucket.")
  private Optional<String> backup = Optional.empty();

  @Mixin private BackupKeepOption keep = new BackupKeepOption();

  @Option(
      names = "--backup-ca",
      paramLabel = "SECRET",
      description = "The Secret whose key ca.crt has the private CA of the backups' storage.")
  private Optional<String> backupCa = Optional.empty();

  @Option(
      names = "--backup-snapshots",
      paramLabel = "CLASS",
      description =
          "Takes the backups from snapshots of this VolumeSnapshotClass, so that a member is locked"
              + " only for seconds. The pods' account may then create pods.")
  private Optional<String> snapshotClass = Optional.empty();

  @Mixin private NetworkOptions network = new NetworkOptions();

  @Option(
      names = "--report",
      paramLabel = "text|full|json",
      description =
          "The report on standard error: a summary, each change with its reason, or everything as"
              + " JSON.")
  private Report.Format report = Report.Format.text;

  @Override
  public Integer call() {
    checkOptions();
    Map<Boolean, List<SourceFile>> read =
        SourceReader.read(paths).stream()
            .collect(Collectors.partitioningBy(file -> Kustomization.is(file.path())));
    List<SourceFile> manifests = read.getOrDefault(false, List.of());
    Result result =
        Modernizer.modernize(manifests.stream().map(SourceFile::source).toList(), options());
    write(manifests, read.getOrDefault(true, List.of()), result.files());
    PrintWriter err = streams.err();
    Report.lines(withRemarks(result, manifests), report).forEach(err::println);
    return result.findings().stream().anyMatch(Finding::isError) ? ExitCode.FAULTY : ExitCode.OK;
  }

  /**
   * Writes the result.
   *
   * @param others the kustomizations beside the manifests. They stay as they are, and are no
   *     objects that kubectl could apply.
   */
  private void write(List<SourceFile> manifests, List<SourceFile> others, List<Source> texts) {
    if (inPlace) {
      SourceWriter.replace(manifests, texts);
    } else if (folder.isPresent()) {
      SourceWriter.write(
          folder.get(),
          Stream.concat(manifests.stream(), others.stream()).toList(),
          Stream.concat(texts.stream(), others.stream().map(SourceFile::source)).toList());
    } else {
      streams.print(Joined.of(texts));
    }
  }

  /** The result with notes on files whose encoding is a guess. */
  private static Result withRemarks(Result result, List<SourceFile> files) {
    Stream<Note> remarks =
        files.stream()
            .flatMap(
                file ->
                    file.remark().stream()
                        .map(r -> new Note(file.source().name(), "line " + r.line(), r.what())));
    return new Result(
        result.files(),
        result.changes(),
        Stream.concat(remarks, result.notes().stream()).toList(),
        result.findings());
  }

  private void checkOptions() {
    if (inPlace && folder.isPresent()) {
      throw new Refusal("--in-place and --output can't be combined", "Give one of them");
    }
    if (paths.contains("-") && (inPlace || folder.isPresent())) {
      throw new Refusal(
          "Standard input can't be combined with --in-place or --output",
          "Omit these options, or name files");
    }
    if (kubernetes.isPresent() && context.isPresent()) {
      throw new Refusal(
          "--kubernetes and --context both set the target version", "Give one of them");
    }
    for (Optional<String> name : List.of(storageClass, namespace, snapshotClass)) {
      if (name.isPresent() && !name.get().matches("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")) {
        throw new Refusal(
            "'%s' is not a valid Kubernetes name".formatted(name.get()),
            "Use lower-case letters, digits, '-' and '.'");
      }
    }
    if (backup.filter(String::isBlank).isPresent()) {
      throw new Refusal(
          "--backup names no repository",
          "Name one as restic does, such as s3:https://s3.example.org/bucket");
    }
    if (backup.isEmpty() && (keep.value().isPresent() || backupCa.isPresent())) {
      throw new Refusal(
          "--backup-keep and --backup-ca need --backup",
          "Name the repository: --backup REPOSITORY");
    }
    if (backupCa.filter(name -> !name.matches("[a-z0-9]([-.a-z0-9]*[a-z0-9])?")).isPresent()) {
      throw new Refusal(
          "--backup-ca: '%s' is not the name of a Secret".formatted(backupCa.get()),
          "Create one: kubectl create secret generic NAME --from-file=ca.crt=FILE");
    }
    image.ifPresent(name -> checkImage("--image", name));
    backupImage.ifPresent(name -> checkImage("--backup-image", name));
  }

  private static void checkImage(String option, String name) {
    if (!name.matches("[\\w./:@-]+")) {
      throw new Refusal(
          "'%s' is not an image name".formatted(name), "Use %s NAME:TAG".formatted(option));
    }
  }

  private ModernizeOptions options() {
    Optional<ClusterFacts> cluster =
        context.isPresent() || kubeconfig.file().isPresent()
            ? Optional.of(ClusterFacts.ask(kubeconfig.file(), context, storageClass))
            : Optional.empty();
    String sidecar = image.orElseGet(() -> "setkeeper/keeper:" + Dist.ofProcess().version());
    return new ModernizeOptions(
        sidecar,
        image.isPresent(),
        kubernetes.map(KubernetesVersion::parse).or(() -> cluster.map(ClusterFacts::version)),
        storageClass,
        namespace
            .or(() -> cluster.map(ClusterFacts::namespace))
            .orElse(Manifests.DEFAULT_NAMESPACE),
        backup.map(
            repository ->
                new BackupWish(
                    repository, newPassword(), Dist.ofProcess().version(), keep.value(), backupCa)),
        snapshotClass,
        backupImage,
        network.wish(cluster));
  }

  private static String newPassword() {
    byte[] random = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(random);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }
}
