package io.setkeeper.core.plan.sharding;

/** The steps of a {@link Conversion}, in their order. Each can be repeated. */
public enum ConversionStep {
  /**
   * Marks the StatefulSet. From now on, objects with the names of the new parts are this
   * conversion's.
   */
  BEGIN,
  /** Issues the certificate again, with the names of the cluster. */
  EXTEND_CERTIFICATE,
  /** Creates the config servers, with a hold, and the routers. */
  CREATE_PARTS,
  /** Copies users and defaults, and replaces the pods by those of a shard. */
  GIVE_ROLE,
  /** Copies what has changed since, and removes the hold. */
  ADMIT,
  /** Moves the declared users to the config servers, writes the manifests, and removes the mark. */
  MOVE_USERS
}
