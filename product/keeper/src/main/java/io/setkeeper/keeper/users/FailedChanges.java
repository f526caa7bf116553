package io.setkeeper.keeper.users;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.ExponentialBackoff;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.mongodb.StoredUsers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The changes that have failed. Each rests for a while, so that it does not keep the sidecar from
 * the changes after it. The pause doubles, and a corrected declaration ends it.
 */
final class FailedChanges {
  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(Duration.ofSeconds(2), Duration.ofMinutes(5));
  private static final Duration UNTIL_CORRECTED = Duration.ofDays(365);

  private final InstantSource steady;
  private final Map<Principal, Failure> failures = new HashMap<>();
  private List<Declaration> declarations = List.of();

  private record Failure(String why, Instant at, Duration pause) {}

  FailedChanges(InstantSource steady) {
    this.steady = steady;
  }

  void note(Principal principal, Outcome outcome) {
    switch (outcome) {
      case Outcome.Done _ -> failures.remove(principal);
      case Outcome.Stale _ -> {}
      case Outcome.Refused(String why, _) when StoredUsers.isAboutContent(outcome) ->
          failures.put(principal, new Failure(why, steady.instant(), UNTIL_CORRECTED));
      case Outcome.Refused(String why, _) -> add(principal, why);
      case Outcome.Unknown(String why) -> add(principal, why + ". The sidecar tries again");
    }
  }

  private void add(Principal principal, String why) {
    Failure before = failures.get(principal);
    Duration pause = RETRY.after(before == null ? Duration.ZERO : before.pause());
    failures.put(principal, new Failure(why, steady.instant(), pause));
  }

  /** Why the principals rest that do so under these declarations. */
  Map<Principal, String> resting(List<Declaration> now) {
    if (!now.equals(declarations)) {
      declarations = List.copyOf(now);
      failures.clear();
    }
    return failures.entrySet().stream()
        .filter(it -> steady.instant().isBefore(it.getValue().at().plus(it.getValue().pause())))
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().why()));
  }
}
