package io.setkeeper.restore;

import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.DeploymentSelector;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.restore.collection.CollectionWorker;
import io.setkeeper.restore.collection.LiveCollections;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.inplace.InPlaceProcedure;
import io.setkeeper.restore.inplace.InPlaceRequest;
import io.setkeeper.restore.newset.AbortProcedure;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.restore.newset.StartedRestore;
import io.setkeeper.restore.state.RestoreState;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The procedure that removes an unfinished restore of any mode, from its stored state alone.
 *
 * @param timeout how long to wait for it; empty if the user chooses that
 */
public record RestoreRemoval(Procedure<?> procedure, Wording wording, Optional<Duration> timeout) {
  /**
   * Chooses the procedure, and changes nothing.
   *
   * @param isConfirmed whether to delete a new set to which applications may have written
   */
  public static RestoreRemoval of(
      KubeSession session,
      RestoreState state,
      boolean isConfirmed,
      Function<MongoDeployment, LiveCollections> collections,
      Clock clock) {
    KubeSession home = new KubeSession(session.kube(), session.runtime(), state.namespace());
    DeploymentSelector.Name name =
        DeploymentSelector.Name.parse(Optional.of(state.source()), Optional.empty());
    Wording wording = state.wording(session.runtime());
    return switch (state.mode()) {
      case NEW_SET, AT ->
          new RestoreRemoval(
              new AbortProcedure(new StartedRestore(session.kube(), state), isConfirmed),
              wording,
              Optional.of(RestoreProcedure.TIMEOUT));
      case COLLECTIONS -> {
        DeploymentSelector all = DeploymentSelector.read(home);
        // The set may have been deleted since, or have become a sharded cluster.
        Optional<LiveCollections> live =
            Stream.concat(
                    all.clusters().stream().map(ShardedCluster::name),
                    all.sets().stream().map(MongoSet::name))
                .filter(state.sourceName()::equals)
                .findFirst()
                .map(_ -> all.deployment(new DeploymentSelector.Name(name.value(), false, false)))
                .map(collections);
        yield new RestoreRemoval(
            new CollectionWorker.Removal(new CollectionWorker(session.kube(), state), live),
            wording,
            Optional.of(Duration.ofMinutes(2)));
      }
      case IN_PLACE -> {
        MongoDeployment at = DeploymentSelector.read(home).deployment(name);
        RestoreSource source = LiveSource.of(at, new Environment(Map.of()), clock, _ -> {});
        yield new RestoreRemoval(
            new InPlaceProcedure(
                at, source, set -> at.open(set).access(), new InPlaceRequest.Abort(), false, clock),
            InPlaceProcedure.wording(at),
            Optional.empty());
      }
    };
  }
}
