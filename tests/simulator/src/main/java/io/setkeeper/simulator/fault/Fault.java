package io.setkeeper.simulator.fault;

/** The kinds of faults and user changes that a set must survive. */
public enum Fault {
  /** A mongod is killed (SIGKILL). */
  CRASH,
  /** Several mongods are killed at once, or all of them. */
  CRASH_SEVERAL,
  /** A sidecar is killed at any time. */
  SIDECAR_CRASH,
  /** A sidecar is killed right before, during or after one of its actions. */
  SIDECAR_CRASH_IN_ACTION,
  /** A mongod's volume is emptied, within the limit that AcknowledgedWrites describes. */
  WIPE,
  /** A partition splits the pods into two groups that can't reach each other. */
  PARTITION,
  /** No message gets from one pod to another. The opposite direction works. */
  ONE_WAY,
  /** Messages are slow, and some are lost. */
  SLOW_NETWORK,
  /** The API server is down. */
  API_DOWN,
  /** A pod can't reach the API server, or the API server can't reach the pod. */
  API_CUT,
  /** A sidecar's informers receive no updates. */
  STALE_CACHES,
  /** The mongod and the sidecar of a pod freeze. Later they continue with what they knew. */
  FREEZE,
  /** A sidecar freezes. */
  SIDECAR_FREEZE,
  /** A mongod freezes. */
  MONGOD_FREEZE,
  /** A pod is deleted, and comes back under another IP. */
  RESCHEDULE,
  /** A pod's machine loses power. It comes back, or a user force-deletes the pod. */
  MACHINE_OFF,
  /** A pod's node shuts down or evicts the pod. The pod terminates although nobody deleted it. */
  TERMINATED_BY_NODE,
  /** A rollout replaces every pod, one by one. */
  ROLL_OUT,
  /** A rollout with a mistake: the other mongods reject the new ones. Later, a user reverts it. */
  BAD_ROLL_OUT,
  /** Every pod comes back under a new IP at the same time. */
  ALL_ADDRESSES_NEW,
  /** The StatefulSet is scaled, up or down. */
  SCALE,
  /** The StatefulSet is scaled to 0, and back. */
  SCALE_TO_ZERO,
  /** An annotation sets the wanted number of members. */
  SIZE,
  /** The set is paused, and later unpaused. */
  PAUSE,
  /** An annotation changes the settings of a member. */
  MEMBER_ANNOTATION,
  /** A user writes an invalid annotation, and later removes it. */
  BAD_ANNOTATION,
  /** An unused claim is deleted: its pod was scaled down and its member was removed. */
  CLAIM_DELETED,
  /** A majority is lost. It comes back only after a user has ordered the recovery. */
  MAJORITY_LOST,
  /** Every volume is lost, and a user orders a fresh start. */
  ALL_LOST
}
