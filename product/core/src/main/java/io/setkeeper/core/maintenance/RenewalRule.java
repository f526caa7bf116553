package io.setkeeper.core.maintenance;

import io.setkeeper.core.maintenance.MaintenanceState.Certificate;
import io.setkeeper.core.maintenance.MaintenanceState.Server;
import io.setkeeper.core.maintenance.MaintenanceTask.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The rule that renews the certificate when a third of its life is left.
 *
 * <p>The successor has the same CA and subject, and all the names. Servers and clients accept both
 * certificates, so servers may load it in any order, or be down. A renewal therefore waits neither
 * for a healthy set nor for another operation. The CA is never replaced, because a person must
 * first give the new one to the clients.
 *
 * <p>The sidecars load the certificate. Where that fails, the pods restart one at a time before
 * theirs expires. A server with an expired one can't accept connections, so the set would never
 * become healthy, and its pod restarts without waiting for that.
 */
final class RenewalRule {
  private static final Duration CA_NOTICE = Duration.ofDays(365);
  private static final Duration CA_LAST_NOTICE = Duration.ofDays(30);

  /** The time in which the kubelet updates a mounted Secret, and the sidecar loads it. */
  private static final Duration LOAD_TIME = Duration.ofMinutes(3);

  /** The time after which the sidecar's retries are not expected to succeed. */
  private static final Duration RETRY_TIME = Duration.ofHours(1);

  private RenewalRule() {}

  static List<MaintenanceTask> decide(Certificate certificate, boolean mayRestart, Instant now) {
    String set = certificate.statefulSet();
    List<MaintenanceTask> tasks = new ArrayList<>();
    certificate
        .caUntil()
        .filter(now.plus(CA_NOTICE)::isAfter)
        .ifPresent(until ->
            tasks.add(
                new MaintenanceTask.Report(
                    set,
                    now.plus(CA_LAST_NOTICE).isAfter(until) ? Level.FAILURE : Level.WARNING,
                    MaintenanceReason.CA_EXPIRES.with(until))));
    if (now.isBefore(certificate.renewalTime())) {
      tasks.add(
          new MaintenanceTask.Report(
              set,
              Level.INFO,
              MaintenanceReason.CERTIFICATE_VALID.with(
                  certificate.until(), certificate.renewalTime())));
    } else if (canBeExtended(certificate, now)) {
      tasks.add(new MaintenanceTask.Renew(set, MaintenanceReason.RENEW.with(certificate.until())));
      return tasks;
    }
    if (now.isBefore(certificate.until())) {
      tasks.addAll(load(certificate, mayRestart, now));
    }
    return tasks;
  }

  /** A certificate can't outlive its CA. Without a CA, the attempt fails and names the remedy. */
  private static boolean canBeExtended(Certificate certificate, Instant now) {
    return certificate
        .caUntil()
        .map(it -> it.isAfter(certificate.until()) && it.isAfter(now))
        .orElse(true);
  }

  private static List<MaintenanceTask> load(
      Certificate certificate, boolean mayRestart, Instant now) {
    String set = certificate.statefulSet();
    List<MaintenanceTask> expired =
        certificate.outdated().stream()
            .filter(it -> now.isAfter(it.until()))
            .map(it -> restart(set, it))
            .toList();
    if (!expired.isEmpty()) {
      return now.isBefore(certificate.issued().plus(LOAD_TIME))
          ? List.of(
              new MaintenanceTask.Report(set, Level.WAITING, MaintenanceReason.LOADING.with()))
          : expired;
    }
    if (certificate.outdated().isEmpty() || now.isBefore(certificate.issued().plus(RETRY_TIME))) {
      return List.of();
    }
    MaintenanceTask restart = restart(set, certificate.outdated().getLast());
    return List.of(
        mayRestart
            ? restart
            : new MaintenanceTask.Report(
                set, Level.WARNING, MaintenanceReason.NOT_STEADY.with(restart.why())));
  }

  private static MaintenanceTask restart(String set, Server server) {
    return new MaintenanceTask.Restart(
        set, server.pod(), MaintenanceReason.RESTART_TO_LOAD.with(server.pod(), server.until()));
  }
}
