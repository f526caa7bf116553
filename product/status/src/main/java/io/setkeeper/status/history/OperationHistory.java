package io.setkeeper.status.history;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.history.Mark;
import io.setkeeper.kubernetes.HistoryStore;
import io.setkeeper.kubernetes.SetScopes;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.Ref;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** The writer of what a command or the maintenance has done into a set's history. */
public record OperationHistory(Kube kube, Ref statefulSet, InstantSource clock) {
  private static final int ATTEMPTS = 3;

  /** The history of a replica set, or of a sharded cluster's config servers. */
  public static OperationHistory of(MongoDeployment deployment, InstantSource clock) {
    return new OperationHistory(deployment.kube(), deployment.users().ref(), clock);
  }

  /**
   * Adds an entry, and returns whether it is stored.
   *
   * @param id an entry with the same one is not added again
   */
  public boolean add(String id, String what, String why, boolean isWarning) {
    Optional<ObjectNode> object = kube.find(statefulSet);
    if (object.isEmpty()) {
      return false;
    }
    HistoryStore store =
        new HistoryStore(kube.client(), SetScopes.of(new StatefulSetObject(object.get())), clock);
    HistoryStore.Change change =
        (stored, now) ->
            Optional.of(
                stored.with(
                    List.of(
                        Mark.of(now, Mark.Kind.OPERATION, "", what, why)
                            .warning(isWarning)
                            .named(id))));
    // A sidecar may write at the same moment.
    return IntStream.range(0, ATTEMPTS).anyMatch(_ -> store.update(change) instanceof Outcome.Done);
  }

  /** Adds an entry, and returns the warning for the user if it is not stored. */
  public Optional<String> addOrWarn(String id, String what, String why) {
    return add(id, what, why, false)
        ? Optional.empty()
        : Optional.of(
            "Warning: setkeeper history will not show this. That needs get and update on leases.coordination.k8s.io");
  }
}
