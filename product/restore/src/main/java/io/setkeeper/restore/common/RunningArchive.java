package io.setkeeper.restore.common;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.StatusReader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The archive of a running original, which can be asked for its newest writes. */
record RunningArchive(MongoDeployment deployment) {
  /** Asks each replica set. One that can't be reached archives at its usual interval. */
  void request() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      deployment.replicaSets().forEach(set -> threads.execute(() -> request(set)));
    }
  }

  private void request(MongoSet set) {
    try (StatusReader members = StatusReader.open(deployment.open(set))) {
      Snapshot snapshot = members.snapshot();
      for (Pod pod : snapshot.pods()) {
        if (snapshot.mongod(pod.name()) instanceof Mongod.InSet in && in.writable()) {
          var _ = members.send(pod, Mongods::requestArchive);
        }
      }
    } catch (CommandException | ApiException unreachable) {
      // The restore only waits longer.
    }
  }
}
