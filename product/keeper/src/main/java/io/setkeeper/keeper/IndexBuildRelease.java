package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.vitals.CommitQuorum;
import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.vitals.IndexBuildCommands;
import io.setkeeper.observe.AddressResolver;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that finishes the {@linkplain CommitQuorum#isOrphaned orphaned} index builds of this
 * pod's primary. Only a reconfig orphans a build. So the thread looks when its mongod has become
 * primary or has a new config, and then until no build is left. Otherwise it sends nothing.
 */
final class IndexBuildRelease implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(IndexBuildRelease.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final String RULE = "index-build";

  private record Primary(Snapshot snapshot, Mongod.InSet own) {}

  private final Supplier<IndexBuildCommands> mongod;
  private final Function<HostPort, List<IndexBuild>> buildsAt;
  private final Consumer<EventRecorder.Note> events;
  private final Semaphore changes = new Semaphore(0);

  /** Empty while the set is paused or unknown, or its config is not committed. */
  private volatile Optional<Primary> primary = Optional.empty();

  private List<IndexBuild> suspects = List.of();
  private String reported = "";

  /**
   * @param buildsAt asks another member; returns none if that fails
   */
  IndexBuildRelease(
      Supplier<IndexBuildCommands> mongod,
      Function<HostPort, List<IndexBuild>> buildsAt,
      Consumer<EventRecorder.Note> events) {
    this.mongod = mongod;
    this.buildsAt = buildsAt;
    this.events = events;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    see(step.snapshot());
  }

  void see(Snapshot snapshot) {
    Optional<Primary> before = primary;
    primary =
        snapshot.statefulSet() instanceof StatefulSetView.Known set
                && !set.paused()
                && snapshot.ownMongod() instanceof Mongod.InSet own
                && own.writable()
                && own.committed()
            ? Optional.of(new Primary(snapshot, own))
            : Optional.empty();
    if (!primary.map(it -> it.own().config()).equals(before.map(it -> it.own().config()))) {
      changes.release();
    }
  }

  /** Starts the thread, which runs until it is interrupted. */
  Thread start() {
    return Thread.ofVirtual().name("index-builds").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        changes.acquire();
        do {
          // A failover must not compete with these commands.
          Thread.sleep(INTERVAL);
          changes.drainPermits();
        } while (check());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether to look again. Every build looks orphaned for a moment before its commit, so it
   * must do so twice.
   */
  boolean check() {
    try {
      Optional<Primary> seen = primary;
      Optional<List<IndexBuild>> builds = seen.flatMap(_ -> mongod.get().list());
      List<IndexBuild> before = suspects;
      suspects = builds.map(it -> orphaned(seen.orElseThrow(), it)).orElse(List.of());
      suspects.stream()
          .filter(it -> before.stream().anyMatch(it::isSameAs) && primary.isPresent())
          .forEach(this::release);
      return seen.isPresent() && builds.filter(List::isEmpty).isEmpty();
    } catch (RuntimeException e) {
      log.error("Unexpected error while checking the index builds", e);
      return false;
    }
  }

  private List<IndexBuild> orphaned(Primary seen, List<IndexBuild> builds) {
    Map<Integer, List<IndexBuild>> answers = new HashMap<>(Map.of(seen.own().selfId(), builds));
    Function<Member, List<IndexBuild>> once =
        member -> answers.computeIfAbsent(member.id(), _ -> ask(seen, member));
    return builds.stream()
        .filter(it -> it.isBuilt() && CommitQuorum.of(it, seen.own().config(), once).isOrphaned())
        .toList();
  }

  private List<IndexBuild> ask(Primary seen, Member member) {
    if (seen.own().peer(member.id()).filter(it -> it.healthy() && !it.stalled()).isEmpty()) {
      return List.of();
    }
    return buildsAt.apply(
        seen.snapshot()
            .pod(member.host())
            .flatMap(AddressResolver.POD_ADDRESS::to)
            .orElse(member.host()));
  }

  private void release(IndexBuild build) {
    switch (mongod.get().recount(build)) {
      case Outcome.Done _ ->
          report(
              false,
              "Finishing the index build of %s: it waited for a member that was removed or lost its vote"
                  .formatted(build.title()));
      case Outcome.Refused(String why, _) ->
          report(true, "Can't finish the index build of %s: %s".formatted(build.title(), why));
      case Outcome.Stale _, Outcome.Unknown _ -> {}
    }
  }

  private void report(boolean isWarning, String text) {
    if (!text.equals(reported)) {
      reported = text;
      log.info("{}", text);
      events.accept(new EventRecorder.Note(isWarning, RULE, text));
    }
  }
}
