package io.setkeeper.core.plan.storage;

/** One change while a member is replaced. */
public enum ReplaceStep {
  /** Records which PVCs and which pod are to go, and asks the sidecars to take the vote. */
  TAKE_VOTE,
  /** Deletes the PVCs and the pod of the member without a vote. */
  DELETE_VOLUME,
  /** Removes the deleted pod without its kubelet, so that Kubernetes lets the PVCs go. */
  FORCE_DELETE_POD,
  /** Lets the member vote again, as soon as it is caught up. */
  RETURN_VOTE,
  /** Removes what the first step has recorded. */
  END
}
