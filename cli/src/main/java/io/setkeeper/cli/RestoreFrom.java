package io.setkeeper.cli;

import io.setkeeper.backup.history.Description;
import io.setkeeper.backup.history.StoredSet;
import io.setkeeper.backup.report.ReportText;
import io.setkeeper.backup.report.Succession;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.operations.PrivateFolder;
import io.setkeeper.operations.rebuild.ClusterFit;
import io.setkeeper.operations.rebuild.Differences;
import io.setkeeper.operations.rebuild.LostSet;
import io.setkeeper.operations.rebuild.Rebuild;
import io.setkeeper.operations.rebuild.Rebuilt;
import io.setkeeper.operations.rebuild.RepositorySecret;
import io.setkeeper.operations.restore.RestoreRequest;
import io.setkeeper.operations.restore.RestoreTarget;
import io.setkeeper.operations.restore.RestoredHosts;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ClusterNetwork;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.status.backup.NamedRepository;
import io.setkeeper.status.backup.RepositoryAddress;
import io.setkeeper.status.backup.StoredSets;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The front end of a restore from a repository alone. It checks the second, the objects and the
 * release before it starts a sandbox or creates anything.
 *
 * @param second the second to restore, which the repository has
 */
record RestoreFrom(
    NamedRepository repository,
    StoredSet stored,
    LostSet lost,
    long second,
    RestoreRequest request,
    PrintWriter words) {
  private static final String RIGHTS =
      "get, create and delete on namespaces; and in the new one get, list and create on"
          + " statefulsets.apps, services, configmaps, secrets, serviceaccounts, roles,"
          + " rolebindings and networkpolicies, delete on secrets, get on pods/log, all that the"
          + " sidecar may do (docs/access.md), "
          + ClusterRights.TO_READ;

  /**
   * Reads the repository.
   *
   * @param given the objects from the user's files
   * @throws Refusal if it lacks the StatefulSet or the second
   */
  static RestoreFrom read(
      NamedRepository repository,
      SetOption set,
      List<JsonNode> given,
      RestoreRequest request,
      PrintWriter words)
      throws InterruptedException {
    StoredSet stored =
        new StoredSets(repository.address().toString(), repository.sets())
            .only(set.place().givenNamespace(), set.named())
            .one();
    long second = second(stored, request.to());
    if (request.to() instanceof RestoreTarget.Latest) {
      whichSet(stored, request.readOnly(), new ReportText(Instant.now(), ZoneId.systemDefault()))
          .ifPresent(words::println);
    }
    Optional<Description> description = stored.descriptionFor(second);
    Optional<String> content =
        description.isPresent()
            ? Optional.of(content(repository::read, stored, description.get(), words))
            : Optional.empty();
    return new RestoreFrom(
        repository, stored, LostSet.of(stored, content, given), second, request, words);
  }

  /** Reads a description from the repository. */
  @FunctionalInterface
  interface Contents {
    String read(Description description) throws InterruptedException;
  }

  /** The content of a description, with the volumes of its set's last one if they are larger. */
  static String content(
      Contents repository, StoredSet stored, Description description, PrintWriter words)
      throws InterruptedException {
    String content = repository.read(description);
    Description last = stored.descriptionsOf(description.set()).last().orElse(description);
    try {
      return last.digest().equals(description.digest())
          ? content
          : LostSet.withVolumesOf(repository.read(last), content);
    } catch (Refusal e) {
      words.println(e.what());
      words.println("The volumes get the size that they had at the restored second");
      return content;
    }
  }

  /** Says of which replica set the latest second is, or refuses to choose. */
  private static Optional<String> whichSet(StoredSet stored, boolean isToRead, ReportText text) {
    Optional<Succession> sets = Succession.of(stored.backups().restorable());
    if (sets.isPresent() && sets.get().isYoung(text.now())) {
      throw new Refusal(sets.get().problem(text), sets.get().choice(text, isToRead));
    }
    return sets.map(it -> it.note(text, isToRead));
  }

  private static long second(StoredSet stored, RestoreTarget target) {
    List<Window> windows = stored.backups().windows();
    if (windows.isEmpty()) {
      throw new Refusal(
          "The repository has no complete backup of statefulset/" + stored.name(),
          "See what it has: setkeeper backups --from REPOSITORY");
    }
    if (!(target instanceof RestoreTarget.Second(Instant at))) {
      return windows.getLast().to();
    }
    if (windows.stream().noneMatch(window -> window.has(at.getEpochSecond()))) {
      ReportText text = new ReportText(Instant.now(), ZoneId.systemDefault());
      throw new Refusal(
          "statefulset/%s can't be restored to %s".formatted(stored.name(), text.words(at)),
          text.instead(windows));
    }
    return at.getEpochSecond();
  }

  /** Does the work on a cluster. */
  <T> T onCluster(
      PlaceOption place,
      RepositoryAddress address,
      Differences differences,
      RestoreOrigin.Work<T> work)
      throws InterruptedException {
    checkImage();
    return place.with(
        RIGHTS,
        at -> {
          boolean ipv6 = new ClusterNetwork(at.kube()).beginsWithIpv6();
          Rebuilt rebuilt = rebuild(existing(at.kube()), address, differences, false, ipv6);
          new ClusterFit(at.kube()).check(rebuilt.original().statefulSet());
          return run(at, rebuilt, work);
        });
  }

  /** A name such as {@code mongo} may stand for a newer release by now. The pod checks that. */
  private void checkImage() {
    Optional<MongoVersion> needed =
        request
            .image()
            .map(ImageVersion::of)
            .orElseGet(lost::releaseOfImage)
            .flatMap(release -> stored.copyFor(second).flatMap(it -> it.needsInsteadOf(release)));
    if (needed.isPresent()) {
      throw new Refusal(
          "The copy for that second needs MongoDB " + needed.get(),
          "Name an image of that release: --image mongo:" + needed.get());
    }
  }

  /**
   * Does the work in a sandbox.
   *
   * @param mongod the value of {@code --mongod}
   */
  <T> T inSandbox(StateOption state, Optional<String> mongod, RestoreOrigin.Work<T> work)
      throws InterruptedException {
    Function<List<JsonNode>, Rebuilt> beside =
        objects -> rebuild(objects, repository.address(), Differences.NONE, true, false);
    if (request.into().isEmpty()) {
      var _ = beside.apply(List.of()); // it may refuse
    }
    FittingSandbox sandbox =
        new FittingSandbox(
            state,
            mongod,
            stored.copyFor(second).orElseThrow(),
            stored.releaseFor(second, lost.releaseOfImage()),
            words);
    return sandbox.with(request.readOnly(), at -> run(at, beside.apply(existing(at.kube())), work));
  }

  /** What the pods may refer to in the namespace that the user has prepared. */
  private List<JsonNode> existing(Kube kube) {
    List<JsonNode> objects = new ArrayList<>();
    for (Kind kind : List.of(Kind.SECRET, Kind.CONFIG_MAP, Kind.PERSISTENT_VOLUME_CLAIM)) {
      request.into().stream()
          .flatMap(namespace -> kube.list(kind, namespace).stream())
          // The items of a list don't say what they are.
          .forEach(
              it ->
                  objects.add(
                      ((ObjectNode) it)
                          .put("apiVersion", kind.apiVersion())
                          .put("kind", kind.kind())));
    }
    return objects;
  }

  private Rebuilt rebuild(
      List<JsonNode> existing,
      RepositoryAddress address,
      Differences differences,
      boolean isLocal,
      boolean ipv6) {
    Instant at = Instant.ofEpochSecond(second);
    Rebuild.Wish wish =
        new Rebuild.Wish(
            isLocal,
            ipv6,
            differences,
            new RepositorySecret(
                repository.variablesFor(address, isLocal), repository.filesFor(address, isLocal)),
            Environment.ofProcess(),
            set ->
                List.of(
                    RestoredHosts.wildcard(set, request, at, ZoneId.systemDefault()), "localhost"),
            Instant.now());
    return new Rebuild(lost.beside(existing), wish).with(stored.backups().windows());
  }

  private <T> T run(PlaceOption.Opened at, Rebuilt rebuilt, RestoreOrigin.Work<T> work)
      throws InterruptedException {
    if (!rebuilt.notes().leftOut().isEmpty()) {
      words.printf(
          "Left out, because %s: container %s%n",
          at.place().isLocal()
              ? "the sandbox can't run it"
              : "what it refers to is not in the files (-f)",
          String.join(", container ", rebuilt.notes().leftOut()));
    }
    try (PrivateFolder folder = PrivateFolder.create()) {
      return work.with(
          new RestoreOrigin(
              new SetOption.Opened(at.kube(), at.place(), rebuilt.set()),
              rebuilt,
              () -> at.place().access(rebuilt.set(), () -> rebuilt.access(folder)).onLoopback(),
              restored -> hints(at.place(), rebuilt, restored)));
    }
  }

  private List<String> hints(Place place, Rebuilt rebuilt, MongoSet restored) {
    Function<SecretEntry, String> command =
        entry ->
            "kubectl%s -n %s get secret %s -o jsonpath='{.data.%s}' | base64 -d"
                .formatted(
                    place.kubectlOptions(),
                    restored.namespace(),
                    entry.secret(),
                    entry.key().replace(".", "\\."));
    List<String> lines = new ArrayList<>();
    rebuilt
        .notes()
        .password()
        .map(command)
        .ifPresent(
            it ->
                lines.add(
                    "The user %s has a new password. To read it: %s"
                        .formatted(rebuilt.user().orElse(""), it)));
    rebuilt
        .notes()
        .authority()
        .filter(_ -> !place.isLocal())
        .map(command)
        .ifPresent(it -> lines.add("The members have certificates of a new CA. To read it: " + it));
    if (!request.readOnly()) {
      lines.add(
          "This replica set has no backups. Its state: setkeeper status"
              + place.options(restored.namespace()));
    }
    return lines;
  }
}
