package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.controller.Note;
import io.setkeeper.sandbox.controller.Threads;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.DeleteOptions;
import io.setkeeper.sandbox.store.Part;
import io.setkeeper.sandbox.store.StatusException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The runner of one pod. It runs the init containers and then the containers until the pod is
 * deleted, and updates the pod's status. It starts only after an earlier pod of the same name is
 * gone.
 */
final class PodRunner {
  private static final Logger LOG = LoggerFactory.getLogger(PodRunner.class);

  private final PodIdentity pod;
  private final NodeContext context;
  private final InitContainers init;
  private final List<ContainerRunner> containers = new ArrayList<>();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final CountDownLatch cleared = new CountDownLatch(1);
  private Optional<Instant> deadline = Optional.empty();
  private boolean terminating;
  private boolean quiet;

  PodRunner(PodIdentity pod) {
    this.pod = pod;
    this.context = pod.context();
    ContainerRunner.Restart restart =
        switch (Json.text(pod.pod(), "spec", "restartPolicy")) {
          case "Never" -> ContainerRunner.Restart.NEVER;
          case "OnFailure" -> ContainerRunner.Restart.ON_FAILURE;
          default -> ContainerRunner.Restart.ALWAYS;
        };
    // An init container must end. With the policy Always it is restarted only until it succeeds.
    ContainerRunner.Restart first =
        restart == ContainerRunner.Restart.ALWAYS ? ContainerRunner.Restart.ON_FAILURE : restart;
    init = new InitContainers(pod, first, this::publish);
    Fields.objects(pod.pod(), "spec", "containers")
        .forEach(c -> containers.add(new ContainerRunner(pod, c, restart, this::publish)));
  }

  String uid() {
    return pod.uid();
  }

  /** The pod's namespace/name. */
  String key() {
    return pod.key();
  }

  /** Starts the pod in the background, once the earlier pods of its name have ended. */
  void start(List<CountDownLatch> before) {
    Thread.ofVirtual().name(pod.key()).start(() -> run(before));
  }

  /** A latch that opens when the pod was deleted, its processes have ended and its data is gone. */
  CountDownLatch cleared() {
    return cleared;
  }

  private void run(List<CountDownLatch> before) {
    try {
      for (CountDownLatch other : before) {
        other.await();
      }
      prepare();
      publish();
      context.names().refresh();
      if (init.run()) {
        runAll();
      }
      init.end(this::left);
      publish();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (UncheckedIOException | IOException e) {
      LOG.warn("pod {} does not start: {}", pod.key(), e.getMessage());
      context.say(
          pod.pod(),
          Note.Type.Warning,
          "FailedCreatePodSandBox",
          "the pod's directory can't be made: " + e.getMessage());
    } finally {
      ended.countDown();
    }
  }

  private void prepare() throws IOException {
    new PodData(pod.directory()).deleteCopies(pod.pod());
    String account = Fields.optional(pod.pod(), "spec", "serviceAccountName").orElse("default");
    String namespace = Json.namespace(pod.pod());
    Credentials credentials = context.settings().credentials();
    Path directory = pod.serviceAccount();
    PodDirectories.file(directory.resolve("token"), credentials.token(namespace, account), 0600);
    PodDirectories.file(directory.resolve("ca.crt"), credentials.certificate(), 0644);
    PodDirectories.file(directory.resolve("namespace"), namespace, 0644);
  }

  private void runAll() throws InterruptedException {
    Threads.join(
        containers.stream().map(one -> Threads.start(pod.key(), () -> runOne(one))).toList());
  }

  private void runOne(ContainerRunner one) throws InterruptedException {
    try {
      one.run();
    } catch (RuntimeException e) {
      LOG.error("container of pod {} failed", pod.key(), e);
    }
  }

  /** Updates the pod's status from the state of its containers. */
  private synchronized void publish() {
    if (quiet) {
      return;
    }
    try {
      context.store().change(Kinds.POD, pod.pod(), Part.STATUS, this::status);
    } catch (StatusException e) {
      LOG.debug("status of {}: {}", pod.key(), e.getMessage());
    }
  }

  private void status(ObjectNode stored) {
    if (Json.uid(stored).equals(pod.uid())) {
      stored.set(
          "status",
          PodStatus.of(
              stored,
              pod.address(),
              context.address(),
              init.runners().stream().map(ContainerRunner::snapshot).toList(),
              containers.stream().map(ContainerRunner::snapshot).toList(),
              context.clock().instant()));
    }
  }

  /** Retries the containers that wait for a ConfigMap or Secret, after one of them has changed. */
  void nudge() {
    all().forEach(ContainerRunner::nudge);
  }

  /** Updates the pod's copies of a Secret that has changed, as the kubelet does. */
  synchronized void update(ObjectNode secret) {
    if (!terminating && Json.namespace(secret).equals(Json.namespace(pod.pod()))) {
      pod.update(Json.name(secret));
    }
  }

  private List<ContainerRunner> all() {
    return Stream.concat(init.runners().stream(), containers.stream()).toList();
  }

  /**
   * Ends the pod in the background, with the grace period of its deletion. Deletes the Pod object
   * when all processes have ended.
   */
  void terminate(Duration grace) {
    synchronized (this) {
      if (terminating) {
        return;
      }
      terminating = true;
    }
    Thread.ofVirtual()
        .name("end " + pod.key())
        .start(() -> {
          containers.stream()
              .map(ContainerRunner::snapshot)
              .filter(s -> s.state() instanceof ContainerState.Running)
              .forEach(s -> killing(s.name()));
          if (!grace.isZero() && FinalArchives.isSetStopping(pod)) {
            archive();
          }
          stopAll(grace, true);
          clear();
          gone();
        });
  }

  private void killing(String container) {
    context.say(
        pod.pod(), container, Note.Type.Normal, "Killing", "Stopping container " + container);
  }

  private void gone() {
    try {
      context.store().delete(Kinds.POD, pod.pod(), DeleteOptions.NOW.onlyUid(pod.uid()));
    } catch (StatusException e) {
      LOG.debug("pod {} is gone already: {}", pod.key(), e.getMessage());
    }
  }

  /** Kills all processes, because the Pod object is gone. */
  void kill() {
    stopAll(Duration.ZERO, false);
    clear();
  }

  /** Deletes the pod's own data, once. A later pod of the same name begins only after that. */
  private synchronized void clear() {
    if (cleared.getCount() > 0) {
      try {
        new PodData(pod.directory()).delete();
      } catch (IOException e) {
        LOG.warn("the data of pod {} can't be deleted: {}", pod.key(), e.getMessage());
      } finally {
        cleared.countDown();
      }
    }
  }

  /** Ends all processes because the server is stopping. The pod's status is no longer updated. */
  void close() {
    synchronized (this) {
      quiet = true;
      terminating = true;
    }
    archive();
    stopAll(pod.grace(), false);
  }

  /** Lets the backup container archive the end of the oplog while mongod still runs. */
  private void archive() {
    containers.stream()
        .filter(it -> it.archiver().isPresent())
        .forEach(backup -> Threads.run(() -> FinalArchives.run(pod, backup)));
  }

  /**
   * Stops all containers. Native sidecars end after the others, which {@link #run} ensures. Without
   * a grace period they end at the same time.
   */
  private void stopAll(Duration grace, boolean hooks) {
    synchronized (this) {
      deadline = Optional.of(Instant.now().plus(grace));
    }
    all().forEach(ContainerRunner::noMore);
    init.waitNoMore();
    List<ContainerRunner> first =
        grace.isZero() ? all() : Stream.concat(init.plain().stream(), containers.stream()).toList();
    List<Thread> threads =
        first.stream().map(one -> Threads.start(pod.key(), () -> one.stop(grace, hooks))).toList();
    try {
      Threads.join(threads);
      ended.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The part of the grace period that is left for native sidecars. */
  private synchronized Duration left() {

    Duration left = deadline.map(at -> Duration.between(Instant.now(), at)).orElse(pod.grace());
    return left.isNegative() ? Duration.ZERO : left;
  }
}
