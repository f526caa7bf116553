package io.setkeeper.backup.agent;

import io.setkeeper.core.backup.OplogEnd;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * The end of writes in a replica set that is shutting down. It freezes the secondaries, steps the
 * primary down, and waits until a majority has the last entry. The freeze expires by itself, and a
 * restart ends it. Several pods may do this at once.
 *
 * <p>It changes nothing unless the terminating pods are a majority, because members outside the
 * StatefulSet could keep the set running.
 */
final class WriteStop {
  /** Long enough for the next pod to terminate and renew the freeze. */
  static final Duration FREEZE = Duration.ofSeconds(30);

  private static final Duration CATCH_UP = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final Mongods mongods;
  private final HostPort own;
  private final Set<HostPort> others;
  private final ReplicaSetConfig config;
  private final Set<HostPort> frozen = ConcurrentHashMap.newKeySet();

  /**
   * The state of the set afterwards.
   *
   * @param newest the newest entry of any member
   * @param stoppedAt present if that entry is the last one, and both a majority and this pod's
   *     mongod have it
   */
  record Result(OpTime newest, Optional<Instant> stoppedAt) {}

  /** Takes the addresses of this pod's mongod, and of those in the other pods. */
  WriteStop(Mongods mongods, HostPort own, Set<HostPort> others, ReplicaSetConfig config) {
    this.mongods = mongods;
    this.own = own;
    this.others = others;
    this.config = config;
  }

  Result run() throws InterruptedException {
    Poll poll = Poll.of(PAUSE, others.size() + 1 >= config.majority() ? CATCH_UP : Duration.ZERO);
    while (true) {
      Map<HostPort, Mongod.InSet> members = ask();
      OplogEnd end = new OplogEnd(config, List.copyOf(members.values()));
      boolean isHere =
          Optional.ofNullable(members.get(own))
              .filter(it -> it.applied().equals(end.newest()))
              .isPresent();
      if (freezable(members).allMatch(frozen::contains) && end.isSettled() && isHere) {
        return new Result(end.newest(), Optional.of(Instant.now()));
      }
      if (end.hasMajority()) {
        boolean isFirst = frozen.isEmpty();
        freezable(members).filter(it -> !frozen.contains(it)).forEach(this::freeze);
        if (isFirst && !frozen.isEmpty()) {
          // Connecting may have used up the time.
          poll = Poll.of(PAUSE, CATCH_UP);
        }
      }
      if (!poll.pause()) {
        return new Result(end.newest(), Optional.empty());
      }
    }
  }

  /** The primary comes last, so that no other member takes over. */
  private static Stream<HostPort> freezable(Map<HostPort, Mongod.InSet> members) {
    return members.entrySet().stream()
        .filter(it -> it.getValue().state().readable())
        .sorted(Comparator.comparing(it -> it.getValue().state() == MemberState.PRIMARY))
        .map(Map.Entry::getKey);
  }

  private void freeze(HostPort member) {
    if (mongods.freeze(member, FREEZE) instanceof Outcome.Done) {
      frozen.add(member);
    }
  }

  private Map<HostPort, Mongod.InSet> ask() {
    Map<HostPort, Mongod.InSet> members = new ConcurrentHashMap<>();
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      Stream.concat(Stream.of(own), others.stream())
          .forEach(address ->
              each.execute(() -> ask(address).ifPresent(it -> members.put(address, it))));
    }
    return members;
  }

  private Optional<Mongod.InSet> ask(HostPort address) {
    return mongods.ask(address) instanceof Mongod.InSet in
            && in.config().replicaSetId().equals(config.replicaSetId())
        ? Optional.of(in)
        : Optional.empty();
  }
}
