package io.setkeeper.simulator.kubernetes;

/** The observer of rolling updates that create pods whose members can't join the set. */
public interface RollOuts {
  /** An observer that does nothing. */
  RollOuts UNSEEN =
      new RollOuts() {
        @Override
        public void stopsAt(PodRun pod) {}

        @Override
        public void goesOnPast(PodRun pod) {}
      };

  /** The update waits, because such a pod is not ready. */
  void stopsAt(PodRun pod);

  /**
   * The update replaces the next pod, although the sidecar of such a pod had enough time to notice.
   */
  void goesOnPast(PodRun pod);
}
