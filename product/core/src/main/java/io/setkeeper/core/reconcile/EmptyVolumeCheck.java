package io.setkeeper.core.reconcile;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.util.Optional;

/**
 * The check that no volume of the StatefulSet holds a replica-set config, so that an initiation
 * can't form a second set. A volume may hold a config if its mongod does not answer, or if its pod
 * does not exist.
 *
 * <p>In a set that requires authentication, a new mongod has no user yet. MongoDB's localhost
 * exception then lets in only the sidecar in the same pod, and allows it createUser, grantRole,
 * addShard, replSetInitiate and replSetGetStatus, but not to list databases (recorded:
 * with_keyfile; source: authorization_session_impl.cpp, getDefaultPrivileges; serverStatus is
 * allowed on arbiters only).
 *
 * <ul>
 *   <li>So such a mongod is known to have no config and no user, and nothing was written to it
 *       while authentication was required. It may still have data from before that: its content is
 *       {@link Mongod.Contents#UNSEEN}.
 *   <li>That is enough for the mongod that initiates the set, because it keeps its data.
 *   <li>It is not enough for any other mongod. A member that is added runs an initial sync and
 *       loses its data, and no mongod from 4.0 on refuses that (source: replSetHeartbeat, which
 *       reports whether there is data in protocol version 0 only).
 *   <li>No other source knows more than the sidecar in the same pod, for example a label on the
 *       pod. Only authentication with the set's key file works before there is a user.
 * </ul>
 */
final class EmptyVolumeCheck {
  /** The reason why the content is not known, and the remedy. */
  static final String UNSEEN_REMEDY =
      "it has no user yet, so the sidecars can't check its volume; give every sidecar the mongods' key file (SETKEEPER_KEY_FILE)";

  private EmptyVolumeCheck() {}

  /** The first volume that may hold a config, as the reason to wait; empty if there is none. */
  static Optional<String> mayHoldAConfig(Snapshot snapshot) {
    return unlistedPvcs(snapshot)
        .or(() -> unseenPvc(snapshot))
        .or(() ->
            snapshot.pods().stream()
                .flatMap(pod -> mayHoldAConfig(snapshot, pod).stream())
                .findFirst());
  }

  /** The first PVC whose volume can't be checked, because its pod does not exist. */
  static Optional<String> unseenPvc(Snapshot snapshot) {
    return snapshot.pvcs().stream()
        .filter(pvc -> snapshot.pod(pvc.ordinal()).isEmpty())
        .findFirst()
        .map(pvc ->
            ("the pod of PVC %s does not exist yet, so its volume can't be checked for a"
                    + " replica-set config; if the pod will not be created, scale up so that it"
                    + " can be checked, or delete the PVC if you don't need its data")
                .formatted(pvc.name()));
  }

  /** Why the PVCs are not known; empty if they are. */
  static Optional<String> unlistedPvcs(Snapshot snapshot) {
    return snapshot.pvcs().stream()
        .filter(pvc -> !pvc.listed())
        .map(pvc ->
            "the PVCs can't be listed, and any of them may hold a replica-set config: "
                + pvc.name())
        .findFirst();
  }

  private static Optional<String> mayHoldAConfig(Snapshot snapshot, Pod pod) {
    return switch (snapshot.mongod(pod.name())) {
      case Mongod.Uninitiated(var contents, var setName) -> mayHaveData(snapshot, pod, contents);
      case Mongod.Unknown(String why, boolean refused, _) ->
          Optional.of("%s does not answer yet (%s)".formatted(pod.name(), why));
      case Mongod.Removed removed -> Optional.of(pod.name() + " already has a replica-set config");
      case Mongod.InSet in -> Optional.of(pod.name() + " is already a member of a replica set");
    };
  }

  private static Optional<String> mayHaveData(
      Snapshot snapshot, Pod pod, Mongod.Contents contents) {
    return switch (contents) {
      case NOTHING -> Optional.empty();
      case DATA -> Optional.of(pod.name() + " already has data");
      case UNSEEN ->
          Optional.of("%s may have data: %s".formatted(pod.name(), UNSEEN_REMEDY))
              .filter(why -> !pod.name().equals(snapshot.self()));
    };
  }
}
