package io.setkeeper.rehearsal;

import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.DeploymentSelector;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.repository.OwnRepository;
import io.setkeeper.restore.repository.RebuiltSet;
import io.setkeeper.restore.repository.RepositorySecret;
import io.setkeeper.restore.repository.RepositorySource;
import io.setkeeper.restore.repository.RunningSource;
import io.setkeeper.restore.repository.StoredDeployment;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.RepositoryAddress;
import io.setkeeper.status.backup.StoredSets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The reader of a {@link CopySource}. It refuses a copy that would share a credential with its
 * original, and changes nothing.
 */
record CopySourceReader(
    KubeSession at, BackupChoice choice, RehearsalRequest request, Consumer<String> notes) {
  /**
   * Reads the repository.
   *
   * @param selected the running deployment; empty if the user has named the repository
   */
  CopySource read(Optional<MongoDeployment> selected, PrivateDirectory files)
      throws InterruptedException {
    Environment environment = at.runtime().environment();
    Optional<OwnRepository> own =
        selected
            .map(it -> OwnRepository.read(at.kube(), it.users()))
            .map(it -> request.keep() ? it.withoutKeys() : it);
    DirectRepositoryReader repository =
        own.isPresent()
            ? new DirectRepositoryReader(
                own.get().address().text(), own.get().environment(environment, files))
            : new DirectRepositoryReader(
                choice.from().orElseThrow(), environment, choice.receivedBefore());
    boolean isLocal = at.runtime().isLocal();
    RepositoryAddress address =
        isLocal
            ? repository.address()
            : StoredDeployment.addressInCluster(repository.address(), choice.inCluster());
    List<String> keys =
        new RepositorySecret(
                repository.variablesFor(address, isLocal), repository.filesFor(address, isLocal))
            .keys();
    if (request.keep()
        && keys.isEmpty()
        && address.directory().isEmpty()
        && address.text().equals(address.toString())) {
      throw needsReadOnlyKeys("this command's environment has none");
    }
    StoredDeployment read = readRepository(repository, selected);
    Optional<MongoDeployment> original =
        selected.or(() -> find(read).filter(it -> isOriginal(it, read)));
    if (request.keep() && original.filter(it -> hasAnyOf(it, keys)).isPresent()) {
      throw needsReadOnlyKeys(
          "those in this command's environment are the set's own, which can write");
    }

    if (request.keep() && selected.isEmpty() && !keys.isEmpty()) {
      notes.accept(
          "Note: the copy has this command's storage keys during its restore. Use keys that may only read");
    }

    RepositorySecret access = RepositorySecret.of(repository, address, isLocal, read.choice());
    String trusted = CloudIdentity.restoreNamespace(read.originalNamespace());
    Optional<String> identity =
        PodTemplate.of(read.lost().getFirst().statefulSet())
            .backup()
            .flatMap(BackupIdentity::storage);
    boolean hasIdentity = identity.isPresent();
    boolean runsWithoutKeys =
        !request.keep() && own.filter(it -> it.secret().keys().isEmpty()).isPresent();
    // An Azure identity can't let a namespace only read, so it trusts this one only on request.
    boolean needsGrant = identity.equals(Optional.of("azure:"));
    boolean prefersIdentity =
        runsWithoutKeys && (!needsGrant || choice.restore().into().isPresent());
    boolean mayUseIdentity =
        identity.filter(address.text()::startsWith).isPresent()
            && !request.keep()
            && (keys.isEmpty() || prefersIdentity);
    String namespace =
        choice
            .restore()
            .into()
            .orElse(
                mayUseIdentity
                    ? trusted
                    : CopyPlace.usualNamespace(read.originalNamespace(), read.owner()));
    CopyPlace place = new CopyPlace(namespace, read.originalNamespace(), reference(read));
    checkNamespace(place, hasIdentity && namespace.equals(trusted));
    boolean usesIdentity =
        (mayUseIdentity && namespace.equals(trusted))
            || (runsWithoutKeys && choice.restore().serviceAccount().isPresent());
    if (hasIdentity && !usesIdentity && !request.keep()) {
      notes.accept(
          "Note: the pods' cloud identity is not tested. For that, omit --from"
              + (needsGrant
                  ? ", let it trust the namespace %s, and add --into %<s".formatted(trusted)
                  : " and --into"));
    } else if (needsGrant && usesIdentity && choice.restore().into().isEmpty()) {
      notes.accept(
          "Note: the restore fails unless the cloud identity trusts the namespace %s: docs/backup/cloud-identity.md#restore"
              .formatted(trusted));
    } else if (runsWithoutKeys && !usesIdentity && !keys.isEmpty()) {
      notes.accept(
          "Note: the pods get this command's storage keys. To test an identity instead: --service-account NAME");
    }
    if (request.keep()) {
      read.lost().forEach(it -> BackupIdentity.removeFrom(PodEditor.of(it.statefulSet())));
    }

    StoredDeployment stored =
        new StoredDeployment(
            repository,
            read.choice(),
            read.lost(),
            choice.restore().withInto(Optional.of(namespace)),
            environment,
            read.now());
    if (!isLocal) {
      stored.checkImage();
    }
    RepositorySecret lent = usesIdentity ? access.withoutKeys() : access;
    RepositorySource rebuilt =
        stored.withNewCredentials(
            at.kube(),
            isLocal,
            it -> !place.owns(it) && !Meta.kind(it).equals(Kind.NETWORK_POLICY.kind()),
            lent,
            choice.overrides(),
            notes);
    rebuilt.leftOut(isLocal).ifPresent(notes);
    rebuilt.sets().stream().limit(1).forEach(CopySourceReader::checkNewCredentials);
    CopySource source =
        new CopySource(
            place,
            stored,
            rebuilt,
            lent,
            original,
            choice.overrides().anyNode(),
            request.scrub().isPresent());
    checkNoForeignObjects(source);
    noteGivenSecrets(source);
    if (request.keep()
        && request.scrub().isPresent()
        && !DataSteps.requiresAuth(source.read().template())) {
      throw new CommandException(
          "%s does not require authentication, so applications could connect before the script has finished"
              .formatted(place.source()),
          "Enable it first: setkeeper auth on");
    }
    if (request.scrub().isPresent()) {
      rebuilt.sets().forEach(it -> checkCanGrow(it.original()));
    }
    return source;
  }

  private static void checkCanGrow(Original set) {
    if (!set.sidecarsAddMembers()) {
      throw new CommandException(
          "The sidecars of %s have no key file, so they can't add the members that get the scrubbed data"
              .formatted(set.set().name()),
          "Give them the variable %s: docs/security/authentication.md"
              .formatted(SidecarContract.KEY_FILE));
    }
  }

  private StoredDeployment readRepository(
      DirectRepositoryReader repository, Optional<MongoDeployment> selected)
      throws InterruptedException {
    notes.accept("Reading the repository " + repository.address());
    UnaryOperator<StoredSets> select =
        all ->
            selected
                .map(it -> RunningSource.select(all, it))
                .orElseGet(() -> choice.select().apply(all));
    List<JsonNode> given = StoredDeployment.readFiles(choice.files(), _ -> {});
    try {
      return StoredDeployment.read(
          repository,
          select,
          given,
          choice.restore(),
          at.runtime().environment(),
          Instant.now(),
          notes);
    } catch (CommandException e) {
      boolean mayBeInternal =
          selected.isPresent()
              && repository.address().text().matches(".*//[^/.]+(\\.[^/.]+\\.svc[^/]*|:\\d+)?/.*");
      throw mayBeInternal
          ? e.withAdvice(
              "If only pods reach that address, forward its port, and add --from LOCAL_ADDRESS --repository-in-cluster ADDRESS",
              false)
          : e;
    }
  }

  private static String reference(StoredDeployment stored) {
    return (stored.choice().cluster().isPresent() ? "cluster/" : "statefulset/") + stored.owner();
  }

  private Optional<MongoDeployment> find(StoredDeployment stored) {
    KubeSession home = new KubeSession(at.kube(), at.runtime(), stored.originalNamespace());
    try {
      return Kube.ifAllowed(() ->
          DeploymentSelector.read(home)
              .deployment(
                  DeploymentSelector.Name.parse(Optional.of(reference(stored)), Optional.empty())));
    } catch (CommandException runsElsewhere) {
      return Optional.empty();
    }
  }

  /** Another Kubernetes cluster may have an unrelated set of the same name. */
  private boolean isOriginal(MongoDeployment found, StoredDeployment stored) {
    Ref state =
        Ref.to(Kind.CONFIG_MAP, found.namespace(), DeclaredSet.recordName(found.users().name()));
    return at.kube()
        .findIfAllowed(state)
        .map(it -> Json.text(it, "data", "replicaSetId"))
        .filter(stored.choice().sets().getFirst().sets()::contains)
        .isPresent();
  }

  /** Only a write would show that keys can't write, and a rehearsal makes none. */
  private boolean hasAnyOf(MongoDeployment original, List<String> keys) {
    try {
      return !Collections.disjoint(
          OwnRepository.read(at.kube(), original.users()).secret().keys(), keys);
    } catch (CommandException unreadable) {
      return false;
    }
  }

  private static CommandException needsReadOnlyKeys(String problem) {
    return new CommandException(
        "--keep needs storage keys that may only read the repository, and " + problem,
        "Set them as for restic, such as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. The copy has them only during its restore");
  }

  private void checkNamespace(CopyPlace place, boolean isTrusted) {
    String remedy = "Choose another one: --into NAMESPACE";
    if (place.namespace().equals(place.sourceNamespace())) {
      throw new CommandException(
          "The copy can't be in the namespace %s, where the original's applications would find it"
              .formatted(place.namespace()),
          remedy);
    }
    if (request.keep() && isTrusted) {
      throw new CommandException(
          "A kept copy can't be in the namespace %s, which the backups' cloud identity trusts"
              .formatted(place.namespace()),
          remedy);
    }
  }

  /** The sets of a sharded cluster share these, so the first one has made them. */
  private static void checkNewCredentials(RebuiltSet set) {
    MongodSpec mongod = set.original().template().member().orElseThrow();
    List<LeakedCredentials.Part> replaced = set.notes().replaced();
    List<String> shared = new ArrayList<>();
    if (mongod.has("--keyFile") && !replaced.contains(LeakedCredentials.Part.KEY_FILE)) {
      shared.add("key file");
    }
    if (!set.credentials().containsKey("MONGO_AUTH_MECHANISM")
        && set.user().isPresent()
        && !replaced.contains(LeakedCredentials.Part.SIDECAR_PASSWORD)) {
      shared.add("sidecar's password");
    }
    if (mongod.has("--tlsCertificateKeyFile", "--sslPEMKeyFile")
        && !replaced.contains(LeakedCredentials.Part.CA)) {
      shared.add("certificate");
    }
    if (!shared.isEmpty()) {
      throw new CommandException(
          "The copy would have the original's %s, because its pods don't take that from a Secret"
              .formatted(String.join(" and ", shared)),
          "Pass a StatefulSet with such a Secret for the copy: -f FILE|DIR");
    }
  }

  private void noteGivenSecrets(CopySource source) {
    Set<String> given =
        source.stored().lost().stream()
            .flatMap(it -> it.given().stream())
            .filter(it -> Meta.kind(it).equals(Kind.SECRET.kind()))
            .map(Json::name)
            .collect(Collectors.toCollection(TreeSet::new));
    given.removeAll(source.stored().credentials());
    given.retainAll(
        source.parts().stream()
            .flatMap(it -> it.around().stream())
            .map(Manifest::ref)
            .filter(it -> it.type() == Kind.SECRET)
            .map(Ref::name)
            .toList());
    if (!given.isEmpty()) {
      notes.accept(
          "Note: the copy gets these Secrets from your files: " + String.join(", ", given));
    }
  }

  /**
   * A restore keeps existing objects. These could have the original's keys, or admit its clients.
   */
  private void checkNoForeignObjects(CopySource source) {
    CopyPlace place = source.place();
    Set<String> credentials = source.stored().credentials();
    Stream<Ref> planned =
        source.parts().stream()
            .flatMap(it -> Stream.concat(it.around().stream(), it.related().stream()))
            .map(Manifest::ref);
    Stream<Ref> connections =
        UserAnnotations.of(Fields.strings(source.read().statefulSet(), "metadata", "annotations"))
            .connections()
            .stream()
            .map(it -> place.ref(Kind.SECRET, it));
    List<String> foreign =
        Stream.concat(planned, connections)
            .filter(it ->
                it.type() == Kind.NETWORK_POLICY
                    || (it.type() == Kind.SECRET && credentials.contains(it.name())))
            .map(it -> place.ref(it.type(), it.name()))
            .distinct()
            .filter(ref -> at.kube().find(ref).filter(it -> !place.owns(it)).isPresent())
            .map(Ref::toString)
            .toList();
    if (!foreign.isEmpty()) {
      throw new CommandException(
          "The namespace %s has %s, which no rehearsal of %s from namespace %s has created"
              .formatted(
                  place.namespace(),
                  String.join(", ", foreign),
                  place.source(),
                  place.sourceNamespace()),
          "The copy needs its own. Choose another namespace: --into NAMESPACE");
    }
  }
}
