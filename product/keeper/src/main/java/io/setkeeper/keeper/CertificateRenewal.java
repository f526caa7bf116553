package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.ExponentialBackoff;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.observe.CertificateCheck;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A listener that makes this pod's mongod read its renewed certificate, and reports one that
 * expires. It works on a thread of its own, so the control loop never waits for it. From the loop
 * it only learns whether the set may be changed.
 */
final class CertificateRenewal implements ControlLoop.Listener {

  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(Duration.ofMinutes(1), Duration.ofMinutes(10));

  private static final Duration LONGEST_RELOAD_PAUSE = Duration.ofHours(1);

  private final ServedCertificate served;
  private final Supplier<Optional<String>> readActiveCas;
  private final Supplier<Optional<CertificateView>> readFile;
  private final Supplier<Outcome> rotate;
  private final InstantSource clock;
  private final CertificateEvents events;
  private volatile boolean mayChange;

  /** Whether the sidecar has a CA file that can verify the members' certificates. */
  private boolean hasCa;

  private Optional<CertificateView> inFile = Optional.empty();
  private Instant nextAttempt = Instant.MIN;
  private Duration pause = RETRY.first();
  private Optional<String> activeCas = Optional.empty();
  private Instant casChanged = Instant.MIN;
  private Instant nextReload = Instant.MIN;

  /**
   * @param readFile reads the certificate in the sidecar's file; empty if there is none
   * @param readActiveCas reads the sidecar's CA file; empty unless it is from an active TLS Secret
   * @param rotate makes mongod read its own file again
   * @param clock the time of day
   */
  CertificateRenewal(
      ServedCertificate served,
      Supplier<Optional<CertificateView>> readFile,
      Supplier<Optional<String>> readActiveCas,
      Supplier<Outcome> rotate,
      InstantSource clock,
      CertificateEvents events) {
    this.served = served;
    this.readFile = readFile;
    this.readActiveCas = readActiveCas;
    this.rotate = rotate;
    this.clock = clock;
    this.events = events;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    allow(step.snapshot().statefulSet() instanceof StatefulSetView.Known set && !set.paused());
  }

  /** Sets whether the server may be changed. */
  void allow(boolean changes) {
    mayChange = changes;
  }

  /** Starts the thread, which runs until it is interrupted. */
  Thread start() {
    return Thread.ofVirtual().name("certificate").start(this::run);
  }

  private void run() {
    try {
      while (true) {
        check();
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Compares the certificates, and does what is due. */
  void check() {
    Instant now = clock.instant();
    Optional<CertificateView> file = readFile.get();
    if (!file.equals(inFile)) {
      if (inFile.isPresent()
          && !file.flatMap(CertificateView::authority).equals(inFile.get().authority())) {
        var _ = served.readAgain(now); // it was verified with the former CA file
      }
      inFile = file;
      nextAttempt = now;
      pause = RETRY.first();
    }
    Optional<String> cas = readActiveCas.get();
    if (!cas.equals(activeCas)) {
      activeCas = cas;
      casChanged = now;
      nextReload = now;
      var _ = served.readAgain(now);
    }
    served.latest(now).ifPresent(certificate -> act(certificate, now));
  }

  private void act(CertificateView certificate, Instant now) {
    hasCa |= certificate.authority().isPresent();
    if (hasCa && certificate.authority().isEmpty()) {
      events.untrusted(now);
      return;
    }
    if (mayChange && activeCas.isPresent() && inFile.equals(Optional.of(certificate))) {
      reloadCas(now);
    }
    switch (CertificateCheck.of(certificate, inFile, now, activeCas.isPresent())) {
      case CertificateCheck.Valid valid -> {}
      case CertificateCheck.Renewed(CertificateView next) -> {
        if (mayChange && !now.isBefore(nextAttempt) && served.readAgain(now).isPresent()) {
          rotate(certificate, next, now);
        }
      }
      case CertificateCheck.Expires(String why) -> events.expires(certificate, why, now);
    }
  }

  /**
   * A server does not report which CAs it has loaded, and a router gets its files at another time
   * than this sidecar. So the command is repeated, at intervals that double.
   */
  private void reloadCas(Instant now) {
    if (!now.isBefore(nextReload) && rotate.get() instanceof Outcome.Done) {
      nextReload =
          now.plus(
              Collections.min(List.of(Duration.between(casChanged, now), LONGEST_RELOAD_PAUSE)));
    }
  }

  /**
   * Only what mongod serves afterwards shows whether it has the new certificate. A first failure is
   * not reported: the kubelet may update mongod's mount of the Secret a moment after the sidecar's.
   */
  private void rotate(CertificateView old, CertificateView next, Instant now) {
    Outcome outcome = rotate.get();
    if (served.readAgain(now).filter(next::equals).isPresent()) {
      events.loaded(next);
      return;
    }
    if (!pause.equals(RETRY.first())) {
      events.notLoaded(old, outcome, now);
    }
    nextAttempt = now.plus(pause);
    pause = RETRY.after(pause);
  }
}
