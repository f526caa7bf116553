package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.RepositoryAddress;
import io.setkeeper.status.backup.StoredSets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A running replica set or sharded cluster whose backups come from a repository that the user
 * names. Only the restoring pods get its credentials.
 *
 * @param live reads the objects
 */
public record RunningSource(
    RestoreSource live,
    StoredChoice choice,
    RepositorySecret credentials,
    Overrides overrides,
    String origin,
    Optional<LeakedCredentials> leaked)
    implements RestoreSource {
  /**
   * Reads the repository.
   *
   * @param address the repository's for the pods
   * @throws CommandException if it lacks the deployment or the target time
   */
  public static RunningSource read(
      MongoDeployment deployment,
      DirectRepositoryReader repository,
      RepositoryAddress address,
      Overrides overrides,
      RestoreRequest request,
      Clock clock,
      Consumer<String> notes)
      throws InterruptedException {
    ReportText text = new ReportText(clock.instant(), clock.getZone());
    StoredChoice choice =
        StoredChoice.read(
            repository.listing(), all -> select(all, deployment), request, text, notes);
    RepositorySecret access =
        RepositorySecret.of(repository, address, deployment.runtime().isLocal(), choice);
    return new RunningSource(
        LiveSource.of(deployment, deployment.environment(), clock, notes),
        choice,
        access.expires() && opensWithoutKeys(deployment, address) ? access.withEmptyKeys() : access,
        overrides,
        "--from " + ShellWord.of(repository.address().toString()) + repository.cutoffOption(),
        choice
            .receivedBefore()
            .flatMap(_ -> deployment.kube().find(deployment.users().ref()))
            .map(LeakedCredentials::of));
  }

  /** Whether it is the deployment's own repository, which its pods open with a cloud identity. */
  private static boolean opensWithoutKeys(MongoDeployment deployment, RepositoryAddress address) {
    try {
      OwnRepository own = OwnRepository.read(deployment.kube(), deployment.users());
      return own.address().equals(address) && own.secret().keys().isEmpty();
    } catch (CommandException unreadable) {
      return false;
    }
  }

  /** The StatefulSets of a repository that belong to a deployment. */
  public static StoredSets select(StoredSets all, MongoDeployment deployment) {
    boolean isSharded = deployment.clusterName().isPresent();
    StoredSets meant =
        (isSharded ? all : all.withoutClusters())
            .only(Optional.of(deployment.namespace()), Optional.of(deployment.name()));
    if (isSharded && meant.cluster().isEmpty()) {
      throw new CommandException(
          "The repository has no sharded cluster '%s'".formatted(deployment.name()),
          "See what it has: setkeeper backup list --from REPOSITORY");
    }
    return meant;
  }

  @Override
  public MongoSet set() {
    return live.set();
  }

  @Override
  public Original read() {
    return live.read();
  }

  @Override
  public Archive archive() {
    return new Archive(
        choice.windows(), true, false, Optional.empty(), choice.cluster(), List.of());
  }

  @Override
  public boolean isSharded() {
    return live.isSharded();
  }

  @Override
  public Original withRepository(Original running, String secret) {
    ObjectNode statefulSet = running.statefulSet().deepCopy();
    SecretsAndConfigMaps contents = new SecretsAndConfigMaps(List.of());
    credentials.useIn(
        BackupContainer.in(statefulSet).orElseThrow(),
        running.template().sidecars(),
        new Entry(Kind.SECRET, secret, ""),
        new PodEntries(PodEditor.of(statefulSet).spec()),
        contents);
    overrides.applyTo(statefulSet, false);
    ObjectNode object = contents.made().getFirst();
    Json.with(object, "metadata").put("namespace", running.set().namespace());
    return new Original(
        running.set(),
        statefulSet,
        Stream.concat(running.around().stream(), Stream.of(Original.manifest(Kind.SECRET, object)))
            .toList(),
        Optional.of(secret));
  }
}
