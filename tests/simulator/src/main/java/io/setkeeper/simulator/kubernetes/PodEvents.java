package io.setkeeper.simulator.kubernetes;

/** The observer of what happens to the pods on their nodes. */
public interface PodEvents {
  /** The pod's mongod has started, for the first time or again. */
  default void mongodStarts(PodRun pod) {}

  /** The pod is gone, and nothing uses its volume any more. */
  default void ended(PodRun pod) {}

  /** A rolling update waits, because this pod's member can't join the set and it is not ready. */
  default void stopsAt(PodRun pod) {}

  /**
   * A rolling update replaces the next pod, although this pod's member can't join the set and its
   * sidecar had enough time to notice.
   */
  default void continuesPast(PodRun pod) {}
}
