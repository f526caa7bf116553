package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import java.util.Optional;

/** The sidecar process of a pod, as its node sees it. */
public interface Sidecar {
  /** Ends the process at once, whatever it is doing. */
  void kill();

  /** Freezes the process, as SIGSTOP or a hanging machine does. */
  void freeze();

  /** Lets the process continue what it was doing, with what it knew. */
  void thaw();

  /** Returns whether the process is alive and not frozen. */
  boolean runs();

  /** Returns whether its watches are connected, so that it knows what the API server has. */
  boolean isUpToDate();

  /** Answers the preStop hook: whether this pod's mongod may shut down now. */
  boolean mayStopMongod();

  /** Returns whether the process keeps running although its pod is terminating. */
  boolean holdsPod();

  /** Answers the readiness probe. */
  boolean ready();

  /** Returns whether it has labelled its pod as the primary. */
  boolean isPrimary();

  /** Returns the condition that it has published on its pod. */
  Optional<MemberCondition> condition();

  /** Returns the failovers that it has published on its pod. */
  DiskFailovers diskFailovers();

  /** The factory for the sidecars of pods. */
  interface Starter {
    /**
     * Starts a sidecar.
     *
     * @param failProbe fails the restart probe of the pod's mongod
     */
    Sidecar start(PodRun pod, Runnable failProbe);

    /** Reports that the mongod process of a pod has ended. Connections to it break. */
    void mongodEnded(String pod);
  }
}
