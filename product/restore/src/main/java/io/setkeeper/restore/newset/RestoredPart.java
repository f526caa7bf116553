package io.setkeeper.restore.newset;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreRequest;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** One StatefulSet that a restore creates: a replica set, or routers, which have no data. Pure. */
record RestoredPart(Original original, RestoreManifests manifests, RestoreRequest request) {

  boolean hasData() {
    return original.template().member().isPresent();
  }

  /** The objects with the changes that the user has requested. */
  RestoreManifests requested() {
    ObjectNode statefulSet = manifests.statefulSet().deepCopy();
    request.applyTo(statefulSet);
    return new RestoreManifests(manifests.namespace(), statefulSet, manifests.others());
  }

  /**
   * The Secret with the user's credentials for the repository, which a healthy set does not need.
   */
  Optional<Ref> credentials() {
    return original.credentials().map(name -> Ref.to(Kind.SECRET, manifests.namespace(), name));
  }
}
