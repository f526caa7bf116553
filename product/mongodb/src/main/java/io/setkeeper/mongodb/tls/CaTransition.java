package io.setkeeper.mongodb.tls;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The decision of how a set's active TLS files follow those that an issuer has written. Pure, apart
 * from the probe that the caller supplies.
 *
 * <p>Kubelets deliver a Secret at different times, and a pod may restart at any moment. So servers
 * with two consecutive versions of the files must accept each other. With the certificate's CA
 * before the slash, and the trusted CAs after it:
 *
 * <pre>
 * A/A → A/AB → B/AB → B/B
 * </pre>
 *
 * The first step is always safe. Each other one is taken only when a peer with the next version has
 * connected to every server. A sidecar and a backup container share their server's volume, so their
 * files are never older than the server's.
 *
 * <p>Clients can't be probed, and most read their CA file once. They get half of the old
 * certificate's remaining time, up to a week. Shortly before it expires, a majority of the servers
 * is enough, because otherwise one dead node would stop all of them.
 *
 * @param switchAt when the clients' time is over, or {@code now}; empty if it has not begun
 * @param host the name of a member, which the next certificate must cover if the active one does
 */
public record CaTransition(TlsFiles issued, TlsFiles active, String switchAt, String host) {
  private static final Duration LONGEST_DELAY = Duration.ofDays(7);
  private static final Duration LONGEST_MARGIN = Duration.ofDays(1);

  /** What to do next. */
  public sealed interface Step {}

  /** Nothing is due. */
  public record Rest() implements Step {}

  /** A step is due, but not possible. */
  public record Blocked(String why) implements Step {}

  /** A change of the active files. */
  public record Write(Change change, TlsFiles files, Optional<Instant> switchAt) implements Step {}

  /** The kinds of change. */
  public enum Change {
    /** The first files, a renewal by the same CA, or a replacement for files that can't be used. */
    COPY,
    TRUST_NEW_CA,
    USE_NEW_CA,
    DROP_OLD_CA
  }

  /** The probe of all members and routers. */
  @FunctionalInterface
  public interface Servers {
    /** Whether a peer with these files can connect, by pod. Empty if the pods are unknown. */
    Map<String, Boolean> accept(TlsFiles peer);
  }

  public Step next(Servers servers, Instant now) {
    if (issued.equals(active) && switchAt.isEmpty()) {
      return new Rest();
    }
    boolean coversHost = active.fault(List.of(host), now).isEmpty();
    Optional<String> fault = issued.fault(coversHost ? List.of(host) : List.of(), now);
    if (fault.isPresent()) {
      return new Blocked("the issued files can't be used: " + fault.get());
    }
    if (!coversHost && active.fault(List.of(), now).isPresent()) {
      return write(Change.COPY, issued);
    }
    CertificateText both = active.ca().with(issued.ca());
    TlsFiles next = new TlsFiles(issued.certificate(), both);
    boolean isTrusted = active.ca().contains(issued.ca());
    if (!issued
        .certificate()
        .view(both)
        .authority()
        .equals(active.certificate().view(both).authority())) {
      return isTrusted && !switchAt.isEmpty()
          ? useNewCa(next, servers, now)
          : trustNewCa(both, now);
    }
    if (!isTrusted
        || !switchAt.isEmpty()
        || !issued.certificate().text().equals(active.certificate().text())) {
      return write(Change.COPY, issued.ca().contains(both) ? issued : next);
    }
    return issued.ca().contains(both) ? new Rest() : dropOldCa(servers);
  }

  private Step trustNewCa(CertificateText both, Instant now) {
    Duration half = Duration.between(now, active.validUntil()).dividedBy(2);
    Instant time = now.plus(Collections.min(List.of(half, LONGEST_DELAY)));
    return new Write(
        Change.TRUST_NEW_CA,
        new TlsFiles(active.certificate(), both),
        Optional.of(time.truncatedTo(ChronoUnit.SECONDS)));
  }

  private Step useNewCa(TlsFiles next, Servers servers, Instant now) {
    boolean isUrgent = isUrgent(now);
    try {
      if (!isUrgent && !switchAt.equals("now") && now.isBefore(Instant.parse(switchAt))) {
        return new Rest();
      }
    } catch (DateTimeParseException e) {
      return new Blocked(
          "its annotation switch-at is '%s'. Use now, or a time such as 2030-01-31T12:00:00Z"
              .formatted(switchAt));
    }
    Map<String, Boolean> answers = servers.accept(next);
    boolean hasMajority = failing(answers).size() * 2 < answers.size();
    return hasMajority && (isUrgent || failing(answers).isEmpty())
        ? write(Change.USE_NEW_CA, next)
        : blocked(answers, "do not trust the new CA");
  }

  /** Whether the active certificate is about to expire. */
  public boolean isUrgent(Instant now) {
    Instant end = active.validUntil();
    Duration tenth =
        Duration.between(active.certificate().view(active.ca()).from(), end).dividedBy(10);
    return now.isAfter(end.minus(Collections.min(List.of(tenth, LONGEST_MARGIN))));
  }

  private Step dropOldCa(Servers servers) {
    Map<String, Boolean> answers = servers.accept(issued);
    return !answers.isEmpty() && failing(answers).isEmpty()
        ? write(Change.DROP_OLD_CA, issued)
        : blocked(answers, "still use the old CA");
  }

  private static Step write(Change change, TlsFiles files) {
    return new Write(change, files, Optional.empty());
  }

  private static Step blocked(Map<String, Boolean> answers, String what) {
    return new Blocked(
        answers.isEmpty()
            ? "the pods can't be listed"
            : "these pods are unreachable, or %s: %s. Restart them one at a time"
                .formatted(what, String.join(", ", failing(answers))));
  }

  private static List<String> failing(Map<String, Boolean> answers) {
    return answers.entrySet().stream()
        .filter(it -> !it.getValue())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
