package io.setkeeper.restore.collection;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.cluster.DeploymentClient;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.repository.collection.CollectionName;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The collections of the running deployment. */
public interface LiveCollections {
  /** The names in a database; empty if no primary or router answers. */
  Optional<List<String>> names(String database);

  /** Drops a collection, and returns whether it is gone. */
  boolean drop(CollectionName name);

  /** The access through the primary or a router. It connects for each request. */
  record Remote(MongoDeployment deployment, Supplier<MongodAccess> credentials, InstantSource clock)
      implements LiveCollections {
    @Override
    public Optional<List<String>> names(String database) {
      return send((client, host) -> client.collections(host).names(database));
    }

    @Override
    public boolean drop(CollectionName name) {
      return send((client, host) ->
              Optional.of(client.collections(host).drop(name.database(), name.collection()))
                  .filter(it -> it))
          .isPresent();
    }

    private <T> Optional<T> send(BiFunction<Mongods, HostPort, Optional<T>> request) {
      OperationTarget target =
          new OperationTarget(
              deployment.kube(), deployment.runtime(), deployment.users(), credentials, clock);
      if (deployment instanceof MongoDeployment.Sharded sharded) {
        try (DeploymentClient client = DeploymentClient.asUser(target.of(sharded))) {
          // The first request also opens the connection, and can time out.
          return client.toAnyRouter(request).or(() -> client.toAnyRouter(request));
        }
      }
      try (SetClient client = target.openAsUser(target.access())) {
        return client.toPrimary(client.read(), request);
      }
    }
  }
}
