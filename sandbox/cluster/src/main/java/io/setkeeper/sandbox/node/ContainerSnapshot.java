package io.setkeeper.sandbox.node;

import java.util.Optional;

/**
 * A snapshot of a container.
 *
 * @param name the container's name in the pod
 * @param image the image's name, as the pod gives it
 * @param imageId the program that runs for this image; empty before it is known
 * @param state the current state
 * @param last the end of the previous run
 * @param restarts the number of restarts
 * @param started whether the container runs and its startup probe, if any, has succeeded
 * @param ready whether the readiness probe succeeds; without such a probe, whether the container
 *     has started
 */
record ContainerSnapshot(
    String name,
    String image,
    String imageId,
    ContainerState state,
    Optional<ContainerState.Terminated> last,
    int restarts,
    boolean started,
    boolean ready) {

  /** The snapshot of a container that has not been started. */
  static ContainerSnapshot fresh(String name, String image) {
    return new ContainerSnapshot(
        name,
        image,
        "",
        new ContainerState.Waiting("ContainerCreating", ""),
        Optional.empty(),
        0,
        false,
        false);
  }

  ContainerSnapshot identified(String id) {
    return new ContainerSnapshot(name, image, id, state, last, restarts, started, ready);
  }

  ContainerSnapshot with(ContainerState next) {
    return new ContainerSnapshot(name, image, imageId, next, last, restarts, false, false);
  }

  ContainerSnapshot with(boolean isStarted, boolean isReady) {
    return new ContainerSnapshot(name, image, imageId, state, last, restarts, isStarted, isReady);
  }

  /**
   * The snapshot of a container that will be restarted. The end of this run becomes its last state.
   */
  ContainerSnapshot again(ContainerState.Terminated ended, ContainerState next) {
    return new ContainerSnapshot(
        name, image, imageId, next, Optional.of(ended), restarts, false, false);
  }

  /** The snapshot after a restart. A run that never started is not counted. */
  ContainerSnapshot restarted(boolean ran) {
    int count = ran ? restarts + 1 : restarts;
    return new ContainerSnapshot(name, image, imageId, state, last, count, started, ready);
  }
}
