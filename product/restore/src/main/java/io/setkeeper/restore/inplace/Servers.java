package io.setkeeper.restore.inplace;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.ToleranceReader;
import io.setkeeper.engine.cluster.UnmanagedParts;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.UserLock;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.operations.inventory.OperationInventory;
import io.setkeeper.operations.inventory.UnfinishedOperation;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.restore.common.RunningUsers;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.StatusReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bson.BsonDocument;

/** What an in-place restore asks of the mongods. They may all be down. */
final class Servers implements AutoCloseable {
  private final MongoDeployment deployment;
  private final Function<MongoSet, MongodAccess> access;
  private final Map<MongoSet, StatusReader> peers = new HashMap<>();
  private Optional<DeploymentReader> health = Optional.empty();
  private Optional<Pod> steppedDown = Optional.empty();
  private Optional<StepReason> warning = Optional.empty();

  private record Primary(Pod pod, Mongod.InSet member) {
    Epoch epoch() {
      return new Epoch(member.term(), member.config().version().version());
    }
  }

  Servers(MongoDeployment deployment, Function<MongoSet, MongodAccess> access) {
    this.deployment = deployment;
    this.access = access;
  }

  DeploymentStatus status() {
    if (health.isEmpty()) {
      health = Optional.of(DeploymentReader.open(deployment, access));
    }
    return health.orElseThrow().read();
  }

  /** What the sets tolerate, as of the last {@link #status}; empty without one. */
  List<StepReason> faultTolerance() {
    return health.map(new ToleranceReader(deployment)::now).orElse(List.of());
  }

  /** Without a primary, another operation can't be finished, and must not prevent the restore. */
  Optional<UnfinishedOperation> otherOperation() {
    DeploymentStatus status = status();
    return OperationInventory.read(deployment, health.orElseThrow(), status).stream()
        .filter(it -> it.progress().blocks(OperationKind.IN_PLACE_RESTORE))
        .filter(it -> it.sets().stream().allMatch(set -> primary(set).isPresent()))
        .findFirst();
  }

  /** The epoch of the replica set or of the config servers; empty without a primary. */
  Optional<Epoch> epoch() {
    return primary(first()).map(Primary::epoch);
  }

  /** The shards and routers that a switch would not stop. */
  List<StepReason> unmanagedParts() {
    return deployment
        .clusterName()
        .flatMap(_ -> primary(first()))
        .flatMap(it -> peer(first()).send(it.pod(), Mongods::registry))
        .map(it ->
            new UnmanagedParts(it, deployment.statefulSets(), deployment.runtime().isLocal()).all())
        .orElse(List.of());
  }

  /**
   * Takes a step towards an epoch. The clients of routers don't see epochs.
   *
   * @param isHealthy until then, the sidecars may be changing the config
   * @return whether nothing is left to do
   */
  boolean raiseEpoch(Epoch required, boolean isHealthy) {
    if (deployment.clusterName().isPresent() || warning.isPresent()) {
      return true;
    }
    Optional<Primary> found = primary(first());
    if (found.isEmpty()) {
      // This saves the wait for the election timeout.
      steppedDown =
          steppedDown.filter(pod -> !(send(pod, Mongods::stepUp) instanceof Outcome.Done));
      return false;
    }
    Primary primary = found.get();
    Outcome outcome;
    if (primary.epoch().term() < required.term()) {
      outcome = send(primary.pod(), (mongods, at) -> mongods.raiseTerm(at, required.term()));
      steppedDown = Optional.of(primary.pod());
    } else if (primary.epoch().version() < required.version()) {
      if (!isHealthy) {
        return false;
      }
      outcome =
          send(primary.pod(), (mongods, at) -> mongods.raiseConfigVersion(at, required.version()));
    } else {
      return true;
    }
    if (outcome instanceof Outcome.Refused(String why, _)) {
      warning = Optional.of(InPlaceReason.RESTART_CLIENTS.with(why));
    }
    return false;
  }

  /** The users of a replica set; empty if no member lists them. */
  Optional<UserSnapshot> users(MongoSet set) {
    var _ = peer(set).read();
    return RunningUsers.read(peer(set));
  }

  /** The keys of the sidecars' users. If their Secret can't be read, it is the command's user. */
  Set<String> sidecarUsers(MongoSet set) {
    ContainerVariables.Sources sources =
        SidecarSecrets.readable(deployment.kube(), set.namespace());
    List<Credentials> own =
        deployment.kube().find(set.ref()).stream()
            .flatMap(it -> PodTemplate.of(it).sidecars().stream())
            .flatMap(it -> SetCredentials.userOf(it, sources).stream())
            .toList();
    return (own.isEmpty() ? access.apply(set).credentials().stream() : own.stream())
        .map(UserSnapshot::key)
        .collect(Collectors.toSet());
  }

  /**
   * Lets the primary lock the revoked users, and returns a line for each; empty if it has not. A
   * user who was locked on the volumes, and no longer is, has got a new password since.
   */
  Optional<List<String>> lock(MongoSet set, SwitchUsers.Part part) {
    Predicate<BsonDocument> isDue =
        it ->
            UserLock.isLockedAhead(it)
                || (part.revoked().contains(UserSnapshot.key(it))
                    && (part.progress() != SwitchUsers.Progress.ON_VOLUMES
                        || UserLock.isLocked(it)));
    return primary(set)
        .flatMap(it ->
            peer(set)
                .send(
                    it.pod(),
                    (mongods, at) ->
                        Replies.answer(() ->
                            mongods.userLock(at).lock(isDue, UserLock.Mode.OPEN).stream()
                                .map(UserLock.Locked::line)
                                .toList())));
  }

  /** What the user must do because the epoch could not be raised. */
  Optional<StepReason> warning() {
    return warning;
  }

  private Outcome send(Pod pod, BiFunction<Mongods, HostPort, Outcome> command) {
    return peer(first())
        .send(pod, (mongods, at) -> Optional.of(command.apply(mongods, at)))
        .orElse(new Outcome.Unknown("no answer"));
  }

  private MongoSet first() {
    return deployment.replicaSets().getFirst();
  }

  private Optional<Primary> primary(MongoSet set) {
    var _ = peer(set).read();
    var snapshot = peer(set).snapshot();
    for (Pod pod : snapshot.pods()) {
      if (snapshot.mongod(pod.name()) instanceof Mongod.InSet member && member.writable()) {
        return Optional.of(new Primary(pod, member));
      }
    }
    return Optional.empty();
  }

  /** Only a client that authenticates with the key file may raise the term. */
  private StatusReader peer(MongoSet set) {
    return peers.computeIfAbsent(
        set,
        _ -> {
          MongodAccess given = access.apply(set);
          Optional<Path> key =
              given
                  .keyFile()
                  .or(() ->
                      given
                          .credentials()
                          .flatMap(_ -> new SidecarSecrets(deployment.kube()).keyFile(set)));
          return StatusReader.open(
              deployment.open(set),
              new MongodAccess(given.credentials().filter(_ -> key.isEmpty()), given.tls(), key));
        });
  }

  /** Closes the connections. The next request opens new ones. */
  @Override
  public void close() {
    health.ifPresent(DeploymentReader::close);
    health = Optional.empty();
    peers.values().forEach(StatusReader::close);
    peers.clear();
  }
}
