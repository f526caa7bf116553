package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.sandbox.controller.Note;
import io.setkeeper.sandbox.controller.Signal;
import io.setkeeper.sandbox.controller.Threads;
import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.sandbox.image.ImageLauncher;
import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.sandbox.image.SharedProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The runner of one container. It starts the container, restarts it according to the pod's restart
 * policy and with the kubelet's back-off, and stops it. One thread calls {@link #run}; other
 * threads may call all other methods.
 */
final class ContainerRunner {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerRunner.class);

  /**
   * The least time between the preStop hook and SIGKILL: the kubelet's {@code
   * minimumGracePeriodInSeconds}.
   */
  private static final Duration LEAST_AFTER_HOOK = Duration.ofSeconds(2);

  private static final int MESSAGE_BYTES = 2048;
  private static final int MESSAGE_LINES = 80;

  /** The restart policy of a container. */
  enum Restart {
    ALWAYS,
    ON_FAILURE,
    NEVER
  }

  private final PodIdentity pod;
  private final ObjectNode container;
  private final Restart restart;
  private final Runnable changed;
  private final LogFile log;
  private final Signal wake = new Signal();
  private Optional<RunningContainer> process = Optional.empty();
  private ContainerSnapshot snapshot;
  private boolean stopping;
  private volatile Optional<ImageLauncher.Archiver> archiver = Optional.empty();
  private Map<String, String> environment = Map.of();
  private volatile Optional<Path> restartPipe = Optional.empty();

  /**
   * A runner that has not started its container yet.
   *
   * @param changed called after each change of the snapshot
   */
  ContainerRunner(PodIdentity pod, ObjectNode container, Restart restart, Runnable changed) {
    this.pod = pod;
    this.container = container;
    this.restart = restart;
    this.changed = changed;
    this.snapshot = ContainerSnapshot.fresh(name(), Json.text(container, "image"));
    this.log = new LogFile(workDirectory(), pod.context().settings().logLimit());
  }

  private String name() {
    return Json.text(container, "name");
  }

  private Path workDirectory() {
    return pod.directory().resolve(name());
  }

  /** Present if the container was started, and archives the oplog. */
  Optional<ImageLauncher.Archiver> archiver() {
    return archiver;
  }

  synchronized ContainerSnapshot snapshot() {
    return snapshot;
  }

  private synchronized boolean stopping() {
    return stopping;
  }

  private void update(ContainerSnapshot next) {
    synchronized (this) {
      snapshot = next;
    }
    changed.run();
  }

  /**
   * Runs the container until it has ended and will not be restarted, or until it is stopped.
   *
   * @return whether it ended with exit code 0
   */
  boolean run() throws InterruptedException {
    Backoff backoff = Backoff.NONE;
    while (!stopping()) {
      Instant started = pod.context().clock().instant();
      Optional<ContainerState.Terminated> ended = once();
      if (ended.isPresent() && !again(ended.get())) {
        update(snapshot().with(ended.get()));
        return ended.get().exitCode() == 0;
      }
      Duration ran = Duration.between(started, pod.context().clock().instant());
      if (ended.isEmpty()) {
        // The container could not be started, so its first retry waits too.
        backoff = backoff.after(Duration.ZERO);
        pause(backoff);
      } else {
        crashed(ended.get(), backoff);
        pause(backoff);
        backoff = backoff.after(ran);
      }
      update(snapshot().restarted(ended.isPresent()));
    }
    return false;
  }

  private boolean again(ContainerState.Terminated ended) {
    return !stopping()
        && switch (restart) {
          case ALWAYS -> true;
          case ON_FAILURE -> ended.exitCode() != 0;
          case NEVER -> false;
        };
  }

  private void crashed(ContainerState.Terminated ended, Backoff backoff) {
    ContainerSnapshot now = snapshot();
    if (backoff.delay().isZero()) {
      update(now.again(ended, ended));
      return;
    }
    String who =
        "restarting failed container=%s pod=%s_%s(%s)"
            .formatted(name(), Json.name(pod.pod()), Json.namespace(pod.pod()), pod.uid());
    String message = "back-off %s %s".formatted(text(backoff.delay()), who);
    update(now.again(ended, new ContainerState.Waiting("CrashLoopBackOff", message)));
    say(Note.Type.Warning, "BackOff", "Back-off " + who);
  }

  private static String text(Duration delay) {
    long minutes = delay.toMinutes();
    return (minutes > 0 ? minutes + "m" : "") + delay.toSecondsPart() + "s";
  }

  private void pause(Backoff backoff) throws InterruptedException {
    if (!backoff.delay().isZero()) {
      wake.await(Optional.of(Instant.now().plus(backoff.delay())));
    }
  }

  /** Runs the container once. Returns nothing if it could not be started. */
  private Optional<ContainerState.Terminated> once() throws InterruptedException {
    Optional<RunningContainer> begun = begin();
    if (begun.isEmpty()) {
      return Optional.empty();
    }
    Instant started = pod.context().clock().instant();
    long pid = begun.get().pid();
    boolean probed = container.has("startupProbe") || container.has("readinessProbe");
    update(
        snapshot()
            .with(new ContainerState.Running(started, pid))
            .with(!container.has("startupProbe"), !probed));
    say(Note.Type.Normal, "Started", "Started container " + name());
    Probes probes = Probes.start(container, target(), this::observed, this::kill);
    int exit = begun.get().waitFor();
    probes.close();
    Instant finished = pod.context().clock().instant();
    LOG.info("{} {} (process {}) exited with code {}", pod.key(), name(), pid, exit);
    return Optional.of(new ContainerState.Terminated(exit, message(exit), started, finished, pid));
  }

  /** Takes the termination message that the process has written, so the next run has none. */
  private String message(int exit) {
    Path file = workDirectory().resolve(ContainerRequest.TERMINATION_LOG);
    try {
      String written = Files.readString(file);
      Files.delete(file);
      return written;
    } catch (IOException _) {
      return failureMessage(exit);
    }
  }

  /**
   * The end of the log after a failure, if the container asks for it. The kubelet does the same.
   */
  private String failureMessage(int exit) {
    boolean isWanted =
        Json.text(container, "terminationMessagePolicy").equals("FallbackToLogsOnError");
    return isWanted && exit != 0 && !stopping() ? log.tail(MESSAGE_BYTES, MESSAGE_LINES) : "";
  }

  private ActionTarget target() {
    return new ActionTarget(
        pod.pod(), pod.address(), environment, workDirectory(), restartPipe, pod.context());
  }

  private void observed(boolean started, boolean ready) {
    ContainerSnapshot now = snapshot();
    boolean running = now.state() instanceof ContainerState.Running;
    if (running && (now.started() != started || now.ready() != ready)) {
      update(now.with(started, ready));
    }
  }

  /** Starts the process. If that fails, the container's state has the reason. */
  private Optional<RunningContainer> begin() {
    String image = Json.text(container, "image");
    Container read = new Container("containers", 0, container);
    Optional<ImageLauncher> known =
        pod.context().settings().images().stream()
            .filter(i -> i.matches(read))
            .findFirst()
            .map(i -> i.of(read));
    if (known.isEmpty()) {
      noImage(image);
      return Optional.empty();
    }
    try {
      ContainerRequest request = pod.request(container);
      identify(known.get());
      archiver = known.get().archiver(request);
      if (archiver.isPresent()) {
        FinalArchives.reset(pod, archiver.get());
      }
      Launch plain = known.get().launch(request);
      Programs.check(plain.command().getFirst()); // a lookup wrapper would hide the error
      Launch launch = pod.context().lookup().apply(plain, pod.context().names().files());
      launch.warnings().forEach(w -> say(Note.Type.Warning, "NotAsGiven", w));
      environment = launch.environment();
      restartPipe = request.mounted(RestartProbe.DIRECTORY + "/" + RestartProbe.PIPE);
      return start(launch, known.get().shared(request));
    } catch (ConfigMissingException e) {
      failed("CreateContainerConfigError", e);
    } catch (CannotRunException e) {
      failed("CreateContainerError", e);
    } catch (IOException | UncheckedIOException e) {
      failed("RunContainerError", e);
    }
    return Optional.empty();
  }

  private synchronized void identify(ImageLauncher image) {
    snapshot = snapshot.identified(image.id());
  }

  private synchronized Optional<RunningContainer> start(
      Launch launch, Optional<SharedProgram> shared) throws IOException {
    if (!stopping) {
      Path directory = workDirectory();
      process =
          Optional.of(
              shared.isPresent()
                  ? SharedContainer.start(shared.get(), launch.environment(), directory, log)
                  : ContainerProcess.start(launch, directory, log, pod.context().processes()));
    }
    return stopping ? Optional.empty() : process;
  }

  private void noImage(String image) {
    String known =
        String.join(
            ", ", pod.context().settings().images().stream().map(ImageLauncher::name).toList());
    String why =
        "the sandbox can't run image \"%s\": it runs programs of this machine instead of containers, and supports only %s; use one of these images, or a real cluster"
            .formatted(image, known);
    say(Note.Type.Warning, "Failed", "Failed to pull image \"%s\": %s".formatted(image, why));
    update(
        snapshot()
            .with(
                new ContainerState.Waiting(
                    "ImagePullBackOff",
                    "Back-off pulling image \"%s\": ErrImagePull: %s".formatted(image, why))));
  }

  private void failed(String reason, Exception why) {
    String message = Optional.ofNullable(why.getMessage()).orElse(why.toString());
    update(snapshot().with(new ContainerState.Waiting(reason, message)));
    say(Note.Type.Warning, "Failed", "container %s: %s".formatted(name(), message));
  }

  /** Retries at once if the container is waiting for a ConfigMap or Secret, which may exist now. */
  void nudge() {
    boolean waits =
        snapshot().state() instanceof ContainerState.Waiting waiting
            && waiting.reason().equals("CreateContainerConfigError");
    if (waits) {
      wake.raise();
    }
  }

  /**
   * Kills the container after a failed liveness or startup probe, so that it is restarted. Does
   * nothing in a terminating pod, where the kubelet stops probing too.
   */
  private void kill(String kind, Probe probe) {
    if (stopping()) {
      return;
    }
    say(
        Note.Type.Normal,
        "Killing",
        "Container %s failed %s probe, will be restarted".formatted(name(), kind));
    Threads.run(() -> end(probe.grace().orElseGet(pod::grace), true));
  }

  private synchronized Optional<RunningContainer> current() {
    return process.filter(RunningContainer::alive);
  }

  /** Prevents any further restart. */
  void noMore() {
    synchronized (this) {
      stopping = true;
    }
    wake.raise();
  }

  /** Stops the container for good. */
  void stop(Duration grace, boolean hooks) throws InterruptedException {
    noMore();
    end(grace, hooks);
  }

  /**
   * Ends the process. Runs the preStop hook, sends SIGTERM, and sends SIGKILL when the grace period
   * is over. The hook's time counts towards the grace period, but the process always gets 2 s after
   * the hook.
   *
   * <p>Without hooks, all pods of the sandbox are ending. No member then has to wait for another to
   * take over.
   */
  private void end(Duration grace, boolean hooks) throws InterruptedException {
    Optional<RunningContainer> current = current();
    if (current.isEmpty()) {
      return;
    }
    if (grace.isZero()) {
      current.get().end(grace);
      return;
    }
    Instant deadline = Instant.now().plus(grace);
    if (hooks) {
      preStop(grace);
    } else {
      current.get().hurry();
    }
    Duration left = Duration.between(Instant.now(), deadline);
    current.get().end(left.compareTo(LEAST_AFTER_HOOK) < 0 ? LEAST_AFTER_HOOK : left);
  }

  private void preStop(Duration grace) {
    if (Json.at(container, "lifecycle", "preStop") instanceof ObjectNode hook) {
      Action.of(hook, container)
          .run(target(), grace)
          .ifPresent(
              why -> say(Note.Type.Warning, "FailedPreStopHook", "PreStopHook failed: " + why));
    }
  }

  private void say(Note.Type type, String reason, String message) {
    LOG.debug("{}: {}", Meta.key(pod.pod()), message);
    pod.context().say(pod.pod(), name(), type, reason, message);
  }
}
