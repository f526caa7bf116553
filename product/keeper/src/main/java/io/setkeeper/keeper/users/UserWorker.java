package io.setkeeper.keeper.users;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.ExponentialBackoff;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.users.UserChange;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.kubernetes.UserReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that reads and changes the users for the control loop. Secrets take requests, and keys
 * take processor time, so a pass only takes the latest result. The thread runs only while this
 * pod's mongod is the primary of a set that declares users.
 */
public final class UserWorker {
  private static final Logger log = LoggerFactory.getLogger(UserWorker.class);

  /**
   * The pause since the last change. Nothing announces a change that a person makes in MongoDB, so
   * it is found within the longest pause.
   */
  private static final ExponentialBackoff PAUSE =
      new ExponentialBackoff(Duration.ofMillis(250), Duration.ofSeconds(15));

  /** How long a pass waits for a change. A step-down may be due. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final Function<Snapshot, Optional<UserTask>> taskOf;
  private final UserAccess access;
  private final Consumer<UserReport> reporter;
  private final Runnable onNews;
  private final Runnable guard;
  private final Semaphore signals = new Semaphore(0);
  private volatile Optional<UserTask> task = Optional.empty();
  private volatile Optional<Result> result = Optional.empty();
  private volatile Optional<Request> request = Optional.empty();

  private volatile Optional<Thread> thread = Optional.empty();

  private record Result(UserTask task, UsersView view) {}

  private record Request(UserChange change, CompletableFuture<Outcome> outcome) {}

  /**
   * @param access opens the access, which calls its argument when a Secret changes
   * @param reporter gets the result of each reading
   * @param onNews wakes the control loop
   * @param guard waits or throws while the sidecar must do nothing
   */
  public UserWorker(
      Function<Snapshot, Optional<UserTask>> taskOf,
      Function<Runnable, UserAccess> access,
      Consumer<UserReport> reporter,
      Runnable onNews,
      Runnable guard) {
    this.taskOf = taskOf;
    this.access = access.apply(signals::release);
    this.reporter = reporter;
    this.onNews = onNews;
    this.guard = guard;
  }

  /** Has the users read again now. */
  public void refresh() {
    signals.release();
  }

  /** Ends the thread. */
  public void stop() {
    thread.ifPresent(Thread::interrupt);
  }

  /** The users for a snapshot. Returns at once. */
  public UsersView view(Snapshot snapshot) {
    Optional<UserTask> now = taskOf.apply(snapshot);
    if (!now.equals(task)) {
      task = now;
      if (thread.isEmpty()) {
        // No virtual thread: deriving keys would hold up those of the probes and the preStop hook.
        thread = Optional.of(Thread.ofPlatform().daemon().name("users").start(this::run));
      }
      signals.release();
    }
    if (now.isEmpty()) {
      return UsersView.NONE;
    }
    if (request.isPresent()) {
      return new UsersView.Pending("the last change is still in progress");
    }
    return result
        .filter(it -> it.task().equals(now.get()))
        .map(Result::view)
        .orElseGet(() -> new UsersView.Pending("the sidecar is reading their Secrets"));
  }

  /** Makes a change. One that takes long continues, and a later view shows its result. */
  public Outcome perform(UserChange change) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    request = Optional.of(new Request(change, outcome));
    signals.release();
    return outcome
        .completeOnTimeout(
            new Outcome.Unknown("it continues in the background"),
            PATIENCE.toMillis(),
            TimeUnit.MILLISECONDS)
        .join();
  }

  private void run() {
    try {
      Duration pause = PAUSE.first();
      while (true) {
        var _ =
            signals.tryAcquire(
                task.isPresent() ? pause.toMillis() : Long.MAX_VALUE, TimeUnit.MILLISECONDS);
        signals.drainPermits();
        guard.run();
        pause = work() ? PAUSE.first() : PAUSE.after(pause);
      }
    } catch (InterruptedException | CancellationException ended) {
      access.release();
    }
  }

  /** Makes the requested change, and reads. Returns whether there is news. */
  private boolean work() {
    Optional<Request> asked = request;
    Optional<UserTask> now = task;
    Optional<Result> before = result;
    Outcome outcome = new Outcome.Stale("this pod's mongod is no longer the primary");
    try {
      if (now.isEmpty()) {
        access.release();
      } else if (asked.isPresent()) {
        outcome = access.perform(now.get(), asked.get().change());
      }
      result = now.map(it -> new Result(it, access.read(it)));
    } catch (RuntimeException e) {
      outcome = new Outcome.Unknown(e.getClass().getName());
      result =
          now.map(it ->
              new Result(
                  it,
                  new UsersView.Unavailable("the sidecar failed to apply the users. See its log")));
      if (!result.equals(before)) {
        // The message is left out: a parser's may quote a Secret.
        log.error(
            "Can't apply the users: {} at {}", e.getClass().getName(), List.of(e.getStackTrace()));
      }
    }
    if (asked.isPresent()) {
      request = Optional.empty();
      asked.get().outcome().complete(outcome);
    }
    boolean isNews = !result.equals(before);
    if (isNews) {
      onNews.run();
    }
    result.ifPresent(it ->
        reporter.accept(new UserReport(it.task().annotations(), it.task().term(), it.view())));
    return isNews;
  }
}
