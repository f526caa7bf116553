package io.setkeeper.restore.repository;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.files.Kustomization;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.ClusterNetwork;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.RepositoryAddress;
import io.setkeeper.status.backup.StoredSets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a repository and the user's files have of a lost replica set or sharded cluster. It checks
 * the time, the objects and the MongoDB version before anything is started or created.
 *
 * @param lost one for each of the chosen sets
 */
public record StoredDeployment(
    DirectRepositoryReader repository,
    StoredChoice choice,
    List<LostSet> lost,
    RestoreRequest request,
    Environment environment,
    Instant now) {

  /**
   * Reads the repository.
   *
   * @param given the objects from the user's files
   * @throws CommandException if it lacks the StatefulSet or the second
   */
  public static StoredDeployment read(
      DirectRepositoryReader repository,
      UnaryOperator<StoredSets> select,
      List<JsonNode> given,
      RestoreRequest request,
      Environment environment,
      Instant now,
      Consumer<String> notes)
      throws InterruptedException {
    ReportText text = new ReportText(now, ZoneId.systemDefault());
    StoredChoice choice = StoredChoice.read(repository.listing(), select, request, text, notes);
    if (choice.receivedBefore().isPresent()
        && request.backups() == RestoreRequest.BackupMode.SEPARATE) {
      throw new CommandException(
          "--backups separate would write to the isolated repository",
          "Omit it. The restored set makes no backups until you give it a new repository");
    }
    List<LostSet> lost = new ArrayList<>();
    for (StoredSet stored : choice.sets()) {
      Optional<Description> description = stored.descriptionFor(choice.second());
      Optional<String> content =
          description.isPresent()
              ? Optional.of(content(repository::read, stored, description.get(), notes))
              : Optional.empty();
      lost.add(LostSet.of(stored, content, given));
    }
    return new StoredDeployment(repository, choice, lost, request, environment, now);
  }

  /** Reads a description from the repository. */
  interface DescriptionReader {
    String read(Description description) throws InterruptedException;
  }

  /** The content of a description, with the volumes of its set's last one if they are larger. */
  static String content(
      DescriptionReader repository,
      StoredSet stored,
      Description description,
      Consumer<String> notes)
      throws InterruptedException {
    String content = repository.read(description);
    Description last = stored.descriptionsOf(description.set()).last().orElse(description);
    try {
      return last.digest().equals(description.digest())
          ? content
          : LostSet.withVolumesOf(repository.read(last), content);
    } catch (CommandException e) {
      notes.accept(e.what());
      notes.accept("The volumes get the size that they had at the target time");
      return content;
    }
  }

  /** A name such as {@code mongo} may stand for a newer release by now. The pod checks that. */
  public void checkImage() {
    Optional<MongoVersion> needed =
        request
            .image()
            .map(ImageVersion::of)
            .orElseGet(lost.getFirst()::releaseOfImage)
            .flatMap(release -> baseBackup().flatMap(it -> it.needsInsteadOf(release)));
    if (needed.isPresent()) {
      throw new CommandException(
          "The base backup for the target time needs MongoDB " + needed.get(),
          "Specify an image of that version: --mongodb-image mongo:" + needed.get());
    }
  }

  /** What the set may use in the namespace that the user has prepared. */
  private List<JsonNode> existing(Kube kube) {
    return request.into().stream()
        .flatMap(namespace ->
            Stream.of(
                    Kind.SECRET, Kind.CONFIG_MAP, Kind.PERSISTENT_VOLUME_CLAIM, Kind.NETWORK_POLICY)
                .flatMap(kind -> typed(kind, kube.list(kind, namespace))))
        .toList();
  }

  /** The items of a list don't say what they are. */
  private static Stream<JsonNode> typed(Kind kind, List<JsonNode> items) {
    return items.stream()
        .map(it -> it.asObject().put("apiVersion", kind.apiVersion()).put("kind", kind.kind()));
  }

  /** The CA and the certificate in the original namespace, whose clients trust that CA. */
  private List<JsonNode> survivingCertificates(Kube kube, List<JsonNode> existing) {
    Optional<String> members =
        PodTemplate.of(lost.getFirst().statefulSet())
            .serverFile("--tlsCertificateKeyFile")
            .map(SecretEntry::secret)
            .filter(name ->
                !request.readOnly()
                    && lost.getFirst().beside(existing).given(Kind.SECRET, name).isEmpty());
    List<JsonNode> secrets =
        members
            .flatMap(_ -> kube.listIfAllowed(Kind.SECRET, originalNamespace()))
            .orElse(List.of());
    List<JsonNode> pair =
        typed(Kind.SECRET, secrets)
            .filter(it -> List.of(members.orElseThrow(), owner() + "-ca").contains(Json.name(it)))
            .toList();
    return pair.size() == 2 ? pair : List.of();
  }

  public String originalNamespace() {
    return choice.sets().getFirst().namespace();
  }

  /** The name of the StatefulSet or the sharded cluster. */
  public String owner() {
    return choice
        .cluster()
        .map(it -> it.topology().cluster())
        .orElse(choice.sets().getFirst().name());
  }

  private String namespace() {
    return request.namespace(
        owner(), Instant.ofEpochSecond(choice.second()), ZoneId.systemDefault());
  }

  /**
   * The StatefulSets whose backups the restore would continue, for a {@link HistoryWatch}. It will
   * refuse a namespace that has one of them.
   */
  public List<String> continuedHistories(Kube kube) {
    List<String> names = choice.sets().stream().map(StoredSet::name).toList();
    boolean continues =
        backups() == RestoreRequest.BackupMode.ON
            && choice.receivedBefore().isEmpty()
            && names.stream()
                .allMatch(it -> kube.find(Ref.to(Kind.STATEFUL_SET, namespace(), it)).isEmpty());
    return continues ? names.stream().map(it -> namespace() + "/" + it).toList() : List.of();
  }

  /** The same restore with backups to a separate repository. */
  public StoredDeployment separated() {
    return new StoredDeployment(
        repository,
        choice,
        lost,
        request.withBackups(RestoreRequest.BackupMode.SEPARATE),
        environment,
        now);
  }

  private RestoreRequest.BackupMode backups() {
    return request.wantsBackups() ? request.backups() : RestoreRequest.BackupMode.OFF;
  }

  /** The base backup that limits the MongoDB version. */
  public Optional<BaseBackup> baseBackup() {
    return choice.oldest().copyFor(choice.second());
  }

  /** The MongoDB version that ran at the target time, if it is known. */
  public Optional<MongoVersion> version() {
    return choice.oldest().releaseFor(choice.second(), lost.getFirst().releaseOfImage());
  }

  /**
   * The objects for a Kubernetes cluster, whose pods reach the repository at this address.
   *
   * @param allowsNewCa whether a new CA may replace one that Setkeeper has not created
   */
  public RepositorySource forKubernetes(
      Kube kube,
      RepositoryAddress address,
      Overrides overrides,
      boolean allowsNewCa,
      Consumer<String> warnings) {
    boolean ipv6 = new ClusterNetwork(kube).beginsWithIpv6();
    List<JsonNode> existing = new ArrayList<>(existing(kube));
    existing.addAll(survivingCertificates(kube, existing));
    RepositorySource source = build(existing, address, overrides, false, ipv6);
    overrides.updateNote(lost.getFirst().statefulSet()).ifPresent(warnings);
    checkScheduling(kube, source, warnings);
    if (!allowsNewCa && !request.readOnly() && namespace().equals(originalNamespace())) {
      source
          .sets()
          .getFirst()
          .notes()
          .authority()
          .flatMap(it ->
              new IssuerCheck(
                      lost.getFirst(),
                      it.secret(),
                      kube.findAt("/apis/cert-manager.io/v1").isPresent())
                  .check())
          .ifPresent(warnings);
    }
    return source;
  }

  /** The objects for a sandbox, which need not run yet. */
  public RepositorySource forSandbox(Optional<Kube> kube) {
    List<JsonNode> existing = kube.map(this::existing).orElse(List.of());
    return build(existing, repository.address(), Overrides.NONE, true, false);
  }

  /**
   * The objects for a set that takes no credential from the original, the user's files, the
   * namespace or this command's environment. It makes no backups.
   *
   * @param isPrepared whether an object in the namespace is one that the set may use
   * @param access how the restoring pods open the repository
   */
  public RepositorySource withNewCredentials(
      Kube kube,
      boolean isLocal,
      Predicate<JsonNode> isPrepared,
      RepositorySecret access,
      Overrides overrides,
      Consumer<String> warnings) {
    List<JsonNode> existing = existing(kube).stream().filter(isPrepared).toList();
    boolean ipv6 = !isLocal && new ClusterNetwork(kube).beginsWithIpv6();
    SetRebuilder.Options options =
        new SetRebuilder.Options(
            isLocal,
            ipv6,
            overrides,
            access,
            new Environment(Map.of()),
            this::hosts,
            now,
            RestoreRequest.BackupMode.OFF);
    Set<String> secrets = credentials();
    List<LostSet> all = lost.stream().map(it -> it.beside(existing).without(secrets)).toList();
    RepositorySource source = RepositorySource.of(choice.windows(), choice.cluster(), all, options);
    if (!isLocal) {
      overrides.updateNote(lost.getFirst().statefulSet()).ifPresent(warnings);
      checkScheduling(kube, source, warnings);
    }
    return source;
  }

  /** See {@link LostSet#credentials}. */
  public Set<String> credentials() {
    return lost.stream().flatMap(it -> it.credentials().stream()).collect(Collectors.toSet());
  }

  private static void checkScheduling(
      Kube kube, RepositorySource source, Consumer<String> warnings) {
    source.sets().stream()
        .flatMap(it -> new SchedulingCheck(kube).check(it.original().statefulSet()).stream())
        .distinct()
        .forEach(warnings);
  }

  private RepositorySource build(
      List<JsonNode> existing,
      RepositoryAddress address,
      Overrides differences,
      boolean isLocal,
      boolean ipv6) {

    SetRebuilder.Options options =
        new SetRebuilder.Options(
            isLocal,
            ipv6,
            differences,
            preferringIdentity(RepositorySecret.of(repository, address, isLocal, choice), isLocal),
            environment,
            this::hosts,
            now,
            // A sandbox never writes to a repository that it has only been given to read.
            isLocal ? RestoreRequest.BackupMode.OFF : backups(),
            request.serviceAccount().isPresent() && !request.keepsStorageKeys());
    List<LostSet> all = lost.stream().map(it -> it.beside(existing)).toList();
    return RepositorySource.of(choice.windows(), choice.cluster(), all, options);
  }

  /**
   * An identity outlasts keys that expire. It trusts only namespaces that the user knows, and no
   * isolated repository trusts it.
   */
  private RepositorySecret preferringIdentity(RepositorySecret access, boolean isLocal) {
    boolean mayWork =
        !isLocal
            && request.into().isPresent()
            && choice.receivedBefore().isEmpty()
            && PodTemplate.of(lost.getFirst().statefulSet())
                .backup()
                .filter(access::isOpenedByIdentityOf)
                .isPresent();
    return mayWork && access.expires() ? access.withEmptyKeys() : access;
  }

  private List<String> hosts(MongoSet set) {
    Optional<String> cluster = choice.cluster().map(it -> it.topology().cluster());
    return RepositorySource.certificateNames(set, cluster, lost, namespace());
  }

  /** Reads the objects in the user's files. */
  public static List<JsonNode> readFiles(List<String> files, Consumer<String> notes) {
    Kustomization.refuse(
        files,
        "Render it, and name the result with -f: kubectl kustomize %s > rendered.yaml"::formatted);
    List<SourceFile> read = SourceReader.read(files);
    // They are not taken unasked, because a rotation outdates them.
    for (String file : ManifestDirectory.unreadSecrets(files, read)) {
      notes.accept(
          "%s is not read. To keep its passwords and certificates, add -f %s"
              .formatted(file, ShellWord.of(file)));
    }
    return read.stream()
        .flatMap(file -> ParsedFile.of(file.source().name(), file.source().text()).trees().stream())
        .toList();
  }

  /** The repository's address for the pods of a Kubernetes cluster. */
  public static RepositoryAddress addressInCluster(
      RepositoryAddress here, Optional<String> inCluster) {
    if (inCluster.isEmpty() && !here.isReachedByResticAlone()) {
      throw new CommandException(
          "The pods of a cluster can't reach the repository " + here,
          "Specify its address for them: --repository-in-cluster ADDRESS; or restore into a"
              + " sandbox");
    }
    return inCluster.map(RepositoryAddress::new).orElse(here);
  }
}
