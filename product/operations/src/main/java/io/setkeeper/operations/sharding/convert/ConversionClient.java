package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.users.Principal;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.mongodb.ShardCommands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.StatusReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The connections to a set that becomes a shard, and to the cluster that forms around it. */
final class ConversionClient implements AutoCloseable {
  private final OperationTarget target;
  private final SetClient own;
  private final ClusterStatusReader cluster;

  ConversionClient(OperationTarget target) {
    MongoSet set = target.set();
    this.target = target;
    this.own = target.openAsUser(target.access());
    this.cluster =
        target.reader(
            ShardedCluster.of(target.kube(), set)
                .orElse(new ShardedCluster(set.namespace(), set.name(), List.of())),
            this::access);
  }

  /** New config servers know only the sidecar's user. */
  private MongodAccess access(MongoSet part) {
    MongodAccess given = target.access(part);
    return new MongodAccess(
        sidecarCredentials().or(given::credentials), given.tls(), given.keyFile());
  }

  /**
   * The sidecar's user; empty if the set has no authentication, or if its Secrets do not show one.
   */
  Optional<Credentials> sidecarCredentials() {
    return SetCredentials.of(
            target.template(), SidecarSecrets.readable(target.kube(), target.set().namespace()))
        .user()
        .filter(_ -> target.set().requiresAuth());
  }

  SetClient set() {
    return own;
  }

  ClusterStatusReader cluster() {
    return cluster;
  }

  /** Asks the set's primary. */
  <T> Optional<T> ask(Function<ShardCommands, Optional<T>> request) {
    return toPrimary(own.observer(), request);
  }

  /** Asks the primary of the config servers, as of the cluster's last read. */
  <T> Optional<T> ask(MongoSet config, Function<ShardCommands, Optional<T>> request) {
    return toPrimary(cluster.reader(config), request);
  }

  private static <T> Optional<T> toPrimary(
      StatusReader set, Function<ShardCommands, Optional<T>> request) {
    return set.snapshot()
        .selfPod()
        .flatMap(pod -> set.send(pod, (mongods, at) -> request.apply(mongods.shard(at))));
  }

  /** Sends a command to a router, and returns what to wait for if it fails. */
  Optional<StepReason> tell(Function<ShardCommands, Outcome> command) {
    return failure(cluster.send((mongods, at) -> Optional.of(command.apply(mongods.shard(at)))));
  }

  /**
   * Gives the cluster the set's users, roles and defaults. A sidecar creates its user only in a set
   * without any, so that comes first.
   *
   * @return what to wait for; empty if the cluster has them
   */
  Optional<StepReason> copyGlobals(MongoSet config) {
    Optional<Principal> sidecar =
        sidecarCredentials().map(it -> Principal.user(it.user(), it.authSource()));
    if (ask(config, ShardCommands::globals)
        .filter(it -> sidecar.stream().allMatch(it::has))
        .isEmpty()) {
      return Optional.of(ConversionReason.AWAIT_AUTH.with());
    }
    return ask(ShardCommands::globals)
        .map(wanted ->
            failure(ask(config, it -> Optional.of(it.copyPrincipals(wanted, sidecar))))
                .or(() -> tell(it -> it.copyConcerns(wanted))))
        .orElse(Optional.of(ConversionReason.USERS_UNREADABLE.with()));
  }

  private static Optional<StepReason> failure(Optional<Outcome> outcome) {
    return switch (outcome.orElse(new Outcome.Unknown("no answer"))) {
      case Outcome.Done _ -> Optional.empty();
      case Outcome.Stale(String why) -> Optional.of(ConversionReason.COMMAND_FAILS.with(why));
      case Outcome.Refused(String why, _) -> Optional.of(ConversionReason.COMMAND_FAILS.with(why));
      case Outcome.Unknown(String why) -> Optional.of(ConversionReason.COMMAND_FAILS.with(why));
    };
  }

  @Override
  public void close() {
    own.close();
    cluster.close();
  }
}
