package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.controller.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The init containers of a pod, which run one after the other. One with {@code restartPolicy:
 * Always} is a native sidecar: the next container starts as soon as the sidecar has started, and
 * the sidecar runs until the pod's containers have ended.
 */
final class InitContainers {
  private static final Logger LOG = LoggerFactory.getLogger(InitContainers.class);

  /**
   * An init container.
   *
   * @param up opens when the container has started, has ended for good, or need not be waited for
   *     any more
   */
  private record One(ContainerRunner runner, boolean sidecar, CountDownLatch up) {}

  private final String pod;
  private final List<One> all = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  /**
   * Init containers that have not been started yet.
   *
   * @param restart the restart policy of the plain init containers
   * @param changed called after each change of a snapshot
   */
  InitContainers(PodIdentity pod, ContainerRunner.Restart restart, Runnable changed) {
    this.pod = pod.key();
    for (ObjectNode container : Fields.objects(pod.pod(), "spec", "initContainers")) {
      boolean sidecar = isSidecar(container);
      CountDownLatch up = new CountDownLatch(1);
      List<ContainerRunner> self = new ArrayList<>();
      self.add(
          new ContainerRunner(
              pod,
              container,
              sidecar ? ContainerRunner.Restart.ALWAYS : restart,
              () -> {
                changed.run();
                if (self.getFirst().snapshot().started()) {
                  up.countDown();
                }
              }));
      all.add(new One(self.getFirst(), sidecar, up));
    }
  }

  /** Whether an init container is a native sidecar. */
  static boolean isSidecar(ObjectNode container) {
    return Json.text(container, "restartPolicy").equals("Always");
  }

  List<ContainerRunner> runners() {
    return all.stream().map(One::runner).toList();
  }

  /** The plain init containers, which must end before the pod's containers start. */
  List<ContainerRunner> plain() {
    return all.stream().filter(one -> !one.sidecar).map(One::runner).toList();
  }

  /**
   * Runs the init containers in order.
   *
   * @return whether the pod's containers may start
   */
  boolean run() throws InterruptedException {
    for (One one : all) {
      if (one.sidecar) {
        threads.add(Threads.start(pod, () -> runSidecar(one)));
        one.up.await();
        if (!one.runner.snapshot().started()) {
          return false;
        }
      } else if (!one.runner.run()) {
        return false;
      }
    }
    return true;
  }

  /** Stops waiting for sidecars that have not started, because the pod is terminating. */
  void waitNoMore() {
    all.forEach(one -> one.up.countDown());
  }

  private void runSidecar(One one) throws InterruptedException {
    try {
      one.runner.run();
    } catch (RuntimeException e) {
      LOG.error("sidecar of pod {} failed", pod, e);
    } finally {
      one.up.countDown();
    }
  }

  /**
   * Stops the sidecars in reverse order, and waits until they have ended.
   *
   * @param left returns the remaining grace period
   */
  void end(Supplier<Duration> left) throws InterruptedException {
    for (One one : all.reversed()) {
      if (one.sidecar) {
        one.runner.stop(left.get(), true);
      }
    }
    Threads.join(threads);
  }
}
