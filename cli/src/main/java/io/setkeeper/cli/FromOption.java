package io.setkeeper.cli;

import io.setkeeper.cli.manifest.Kustomization;
import io.setkeeper.cli.manifest.SetFolder;
import io.setkeeper.cli.manifest.SourceReader;
import io.setkeeper.manifests.template.BackupImageName;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.operations.rebuild.Differences;
import io.setkeeper.operations.restore.RestoreRequest;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.server.Dist;
import io.setkeeper.server.manifest.SourceFile;
import io.setkeeper.status.backup.NamedRepository;
import io.setkeeper.status.backup.RepositoryAddress;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The options of {@code restore} and {@code at} for a set of which only the repository is left. */
final class FromOption {
  /** The help text of {@code --from}. */
  static final String REPOSITORY =
      "The repository: a folder, or an address of restic's such as s3:https://s3.example.org/shop."
          + " The password and the credentials come from restic's variables, such as"
          + " RESTIC_PASSWORD. If it has several StatefulSets, name one, and its old namespace with -n.";

  @Option(
      names = "--from",
      paramLabel = "REPOSITORY",
      description = {
        REPOSITORY,
        "The StatefulSet need not exist. A sandbox is started if none runs."
      })
  private Optional<String> from = Optional.empty();

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE|DIR|-",
      description =
          "With --from: manifests whose objects are taken in place of those that the repository"
              + " describes, or that would be made anew.")
  private List<String> files = List.of();

  @Option(
      names = "--mongod",
      paramLabel = "PATH|VERSION",
      description =
          "With --from: the mongod of a new sandbox. The default is the backups' release.")
  private Optional<String> mongod = Optional.empty();

  @Option(
      names = "--storage-class",
      paramLabel = "CLASS",
      description = "With --from: the StorageClass of the restored volumes on a cluster.")
  private Optional<String> storageClass = Optional.empty();

  @Option(
      names = "--sidecar-image",
      paramLabel = "IMAGE",
      description = "With --from: the sidecar's image on a cluster.")
  private Optional<String> sidecarImage = Optional.empty();

  @Option(
      names = "--backup-image",
      paramLabel = "IMAGE",
      description =
          "With --from: the image of the backup process on a cluster. With --sidecar-image"
              + " FOLDER/keeper, the default is FOLDER/backup.")
  private Optional<String> backupImage = Optional.empty();

  @Option(
      names = "--any-node",
      description =
          "With --from: drops the pods' node selector, affinity, spread constraints, priority class,"
              + " runtime class and scheduler.")
  private boolean anyNode;

  @Option(
      names = "--repository-in-cluster",
      paramLabel = "ADDRESS",
      description =
          "With --from: the repository's address for the pods of a cluster, if it is another one.")
  private Optional<String> inCluster = Optional.empty();

  /**
   * Does the work with the set from the repository, or else with the one that exists.
   *
   * @param words receives lines for the user
   */
  <T> T with(
      SetOption set,
      String rights,
      RestoreRequest request,
      PrintWriter words,
      RestoreOrigin.Work<T> work)
      throws InterruptedException {
    checkPlace(set.place());
    if (from.isEmpty()) {
      return set.withEither(
          rights,
          opened -> work.with(RestoreOrigin.live(opened, words)),
          opened -> work.with(RestoreOrigin.live(opened, words)));
    }
    Differences differences =
        new Differences(
            storageClass,
            sidecarImage,
            backupImage.or(() -> sidecarImage.map(FromOption::backupImageBeside)),
            anyNode);
    Kustomization.refuse(files);
    List<SourceFile> read = SourceReader.read(files);
    // They are not taken unasked, because a rotation outdates them.
    for (String file : SetFolder.unreadSecrets(files, read)) {
      words.printf(
          "%s is not read. To keep its passwords and certificates, add -f %s%n",
          file, ShellWord.of(file));
    }
    List<JsonNode> given =
        read.stream()
            .flatMap(
                file -> ParsedFile.of(file.source().name(), file.source().text()).trees().stream())
            .toList();
    NamedRepository repository = new NamedRepository(from.get(), Environment.ofProcess());
    RestoreFrom restore = RestoreFrom.read(repository, set, given, request, words);
    return set.place().isCluster()
        ? restore.onCluster(set.place(), addressInCluster(repository.address()), differences, work)
        : restore.inSandbox(set.place().state(), mongod, work);
  }

  private static String backupImageBeside(String sidecar) {
    return BackupImageName.beside(sidecar, Dist.ofProcess().version())
        .orElseThrow(
            () ->
                new Refusal(
                    "The name of the backup's image does not follow from --sidecar-image "
                        + sidecar,
                    "Name the image that you pushed: --backup-image IMAGE (docs/deploy/images.md#push-the-images)"));
  }

  private void checkPlace(PlaceOption place) {
    Map<String, Boolean> forCluster =
        Map.of(
            "--storage-class", storageClass.isPresent(),
            "--sidecar-image", sidecarImage.isPresent(),
            "--backup-image", backupImage.isPresent(),
            "--any-node", anyNode,
            "--repository-in-cluster", inCluster.isPresent());
    Map<String, Boolean> all = new TreeMap<>(forCluster);
    all.putAll(Map.of("-f", !files.isEmpty(), "--mongod", mongod.isPresent()));
    all.values().removeIf(isGiven -> !isGiven);
    for (String option : all.keySet()) {
      if (from.isEmpty()) {
        throw new Refusal(option + " needs --from", "Name the repository: --from REPOSITORY");
      }
      if (forCluster.containsKey(option) && !place.isCluster()) {
        throw new Refusal(
            option + " is for a cluster", "Name one: --context CONTEXT; or omit the option");
      }
    }
    if (mongod.isPresent() && place.isCluster()) {
      throw new Refusal("--mongod is for a sandbox", "On a cluster, name an image: --image IMAGE");
    }
  }

  private RepositoryAddress addressInCluster(RepositoryAddress here) {
    if (inCluster.isEmpty() && !here.isReachedByResticAlone()) {
      throw new Refusal(
          "The pods of a cluster can't reach the repository " + here,
          "Name its address for them: --repository-in-cluster ADDRESS; or restore into a sandbox");
    }
    return inCluster.map(RepositoryAddress::new).orElse(here);
  }
}
