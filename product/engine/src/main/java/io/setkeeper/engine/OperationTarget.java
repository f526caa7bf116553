package io.setkeeper.engine;

import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.status.StatusReader;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * The set that an operation changes, and everything else that the operation gets from its caller.
 *
 * @param login the user's login and TLS settings; they are read only if the set needs them
 */
public record OperationTarget(
    Kube kube, Place place, MongoSet set, Supplier<MongodAccess> login, InstantSource clock) {

  /** The user's settings, as far as the set's mongods use them. */
  public MongodAccess access() {
    return place.access(set, login);
  }

  /**
   * Opens a client of the set.
   *
   * @throws IllegalArgumentException if a file that {@code access} names is not valid
   */
  public SetClient open(MongodAccess access) {
    return new SetClient(kube, set, new StatusReader(kube, place, set, access, clock));
  }

  /** Opens a client of the set with settings that are the user's. */
  public SetClient openAsUser(MongodAccess access) {
    try {
      return open(access);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  public StatefulSetPatches patches() {
    return new StatefulSetPatches(kube, set.ref());
  }

  /** Reads the maintenance policy. */
  public MaintenancePolicy policy() {
    return MaintenanceAnnotations.policy(kube.find(set.ref()).orElseThrow(set::gone));
  }

  /** Reads the pod template, with mongod's config file if that is in a ConfigMap. */
  public PodTemplate template() {
    return MongoSet.template(kube, kube.find(set.ref()).orElseThrow(set::gone));
  }
}
