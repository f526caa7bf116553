package io.setkeeper.rehearsal;

import io.setkeeper.engine.OperationTarget;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.DeploymentSelector;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.view.StatusWatch;
import io.setkeeper.system.DurationText;
import io.setkeeper.system.Poll;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * A copy whose StatefulSets exist. Its credentials come from its own Secrets, and never from the
 * command's environment, which may have the original's.
 *
 * @param timeout how long to wait for it
 */
record RunningCopy(
    CopyPlace place,
    MongoDeployment deployment,
    MongodAccess access,
    Duration timeout,
    PrintWriter progress) {
  /**
   * Reads the StatefulSets.
   *
   * @throws CommandException if one is not the rehearsal's. No fault may hit any other set.
   */
  static RunningCopy open(KubeSession at, CopyPlace place, Duration timeout, PrintWriter progress) {
    KubeSession home = new KubeSession(at.kube(), at.runtime(), place.namespace());
    MongoDeployment found =
        DeploymentSelector.read(home)
            .deployment(
                DeploymentSelector.Name.parse(Optional.of(place.source()), Optional.empty()));
    for (MongoSet set : found.statefulSets()) {
      if (at.kube().find(set.ref()).filter(place::owns).isEmpty()) {
        throw CopyRemoval.notOurs(place, set.name());
      }
    }
    return new RunningCopy(place, found, at.runtime().ownAccess(found.users()), timeout, progress);
  }

  Kube kube() {
    return deployment.kube();
  }

  boolean isLocal() {
    return deployment.runtime().isLocal();
  }

  /** The replica sets with the applications' data: all but the config servers. */
  List<MongoSet> dataSets() {
    return deployment.select(List::of, ShardedCluster::shards);
  }

  ObjectNode statefulSet(MongoSet set) {
    return kube().find(set.ref()).orElseThrow(set::gone);
  }

  /** The copy, or one of its sets, as the target of an operation. */
  OperationTarget target(MongoDeployment part) {
    return OperationTarget.of(part, () -> MongodAccess.OPEN, InstantSource.system());
  }

  StatusSnapshot status(MongoSet set) {
    try (StatusReader reader = StatusReader.open(deployment.open(set), access)) {
      return reader.read();
    }
  }

  /** The status of a set, once it is healthy and has a primary. */
  StatusSnapshot healthyStatus(MongoSet set) throws InterruptedException {
    Poll poll = Poll.of(Duration.ofSeconds(1), timeout);
    StatusSnapshot status = status(set);
    while (!status.healthy()) {
      if (!poll.pause()) {
        throw CommandException.notHealthy(
            "statefulset/%s is not healthy: %s".formatted(set.name(), status.obstacle()), "");
      }
      status = status(set);
    }
    return status;
  }

  /** Waits until the whole copy is healthy, or throws a {@link CommandException} with the cause. */
  void awaitHealthy(Duration limit) throws InterruptedException {
    StatusWatch.untilHealthy(deployment, access, limit, () -> false, progress);
  }

  /** Waits for a condition, or throws a {@link CommandException} with what has not happened. */
  void await(String failure, BooleanSupplier condition) throws InterruptedException {
    if (!Poll.of(Duration.ofMillis(500), timeout).until(condition)) {
      throw CommandException.notHealthy(
          "%s after %s".formatted(failure, DurationText.exact(timeout)),
          "Wait longer: --timeout TIME");
    }
  }
}
