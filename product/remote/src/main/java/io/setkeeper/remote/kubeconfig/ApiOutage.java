package io.setkeeper.remote.kubeconfig;

import io.setkeeper.system.ShutdownSignal;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * The decision whether a client waits for an API server that is unavailable. Thread-safe.
 *
 * <p>It waits only for a server that has answered before, so a wrong address fails at once. After
 * it has given up, further requests also fail at once, until one gets an answer.
 *
 * <p>A starting API server denies requests until it has loaded its RBAC rules. So a denial counts
 * as an outage if the same read was allowed before. A new request that is denied shortly after an
 * outage is repeated, too.
 */
public final class ApiOutage {
  /** The status code that stands for a request without a response. */
  static final int NO_RESPONSE = 0;

  static final int TOO_MANY_REQUESTS = 429;

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration PATIENCE_AT_EXIT = Duration.ofSeconds(5);
  private static final Duration RECOVERY = Duration.ofSeconds(20);

  private final InstantSource clock;
  private final Map<String, Boolean> wasAllowed = new HashMap<>();
  private Optional<Consumer<String>> notices = Optional.empty();
  private IntPredicate canRecover = _ -> true;
  private boolean hasAnswered;
  private Instant recoveredAt = Instant.MIN;

  ApiOutage(InstantSource clock) {
    this.clock = clock;
  }

  /** Enables the waiting. The consumer receives a line at the start of each outage. */
  public synchronized void rideOut(Consumer<String> out) {
    notices = Optional.of(out);
  }

  /**
   * Enables the waiting for a server on this machine. Only a request without a response is
   * repeated, and only while the server is running.
   */
  public synchronized void rideOutTimeouts(Consumer<String> out, BooleanSupplier isRunning) {
    rideOut(out);
    assumeReachable();
    canRecover = code -> code == NO_RESPONSE && isRunning.getAsBoolean();
  }

  /** Waits for the first answer too, because the address is known to be right. */
  public synchronized void assumeReachable() {
    hasAnswered = true;
  }

  public synchronized boolean isRiddenOut() {
    return notices.isPresent();
  }

  /** Whether the server was unavailable a moment ago, so that other failures may be its effects. */
  public synchronized boolean isRecent() {
    return clock.instant().isBefore(recoveredAt);
  }

  Instant now() {
    return clock.instant();
  }

  /**
   * Records the outcome of an attempt, and returns whether to repeat the request.
   *
   * @param request its method and path
   * @param since the time of its first attempt
   */
  synchronized boolean repeats(String request, int code, Instant since) {
    boolean isDenied = code == HttpURLConnection.HTTP_FORBIDDEN;
    boolean isUnavailable =
        code == NO_RESPONSE
            || code == TOO_MANY_REQUESTS
            || (code >= HttpURLConnection.HTTP_INTERNAL_ERROR
                && code != HttpURLConnection.HTTP_NOT_IMPLEMENTED)
            || (isDenied && request.startsWith("GET") && wasAllowed.getOrDefault(request, false));
    Duration waited = Duration.between(since, now());
    if (isUnavailable) {
      hasAnswered &= waited.compareTo(ShutdownSignal.received() ? PATIENCE_AT_EXIT : PATIENCE) < 0;
      if (hasAnswered && canRecover.test(code)) {
        announce(code);
        return true;
      }
    } else if (isDenied
        && isRecent()
        && wasAllowed.getOrDefault(request, true)
        && waited.compareTo(PATIENCE) < 0) {
      return true;
    } else {
      hasAnswered = true;
    }
    if (isDenied || !isUnavailable) {
      wasAllowed.put(request, !isDenied);
    }
    return false;
  }

  private void announce(int code) {
    if (!isRecent()) {
      String line =
          "The API server is unavailable (%s). Retrying for up to %d minutes"
              .formatted(
                  code == NO_RESPONSE ? "no response" : "status " + code, PATIENCE.toMinutes());
      notices.ifPresent(out -> out.accept(line));
    }
    recoveredAt = now().plus(RECOVERY);
  }
}
