package io.setkeeper.simulator.kubernetes;

/** The observer of what happens to the pods on their nodes. */
public interface PodEvents {
  /** The pod's mongod has started, for the first time or again. */
  default void mongodStarts(PodRun pod) {}

  /** The pod is gone, and nothing uses its volume any more. */
  default void ended(PodRun pod) {}
}
