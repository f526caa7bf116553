package io.setkeeper.status.diagnosis;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.mongodb.tls.Validity;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The warnings about a certificate or a CA that expires soon. One that is renewed automatically
 * gets a warning only when its renewal is late. Pure.
 *
 * @param tls empty if the members' files do not come from Secrets
 */
record CertificateExpiry(
    Subject subject, JsonNode statefulSet, Optional<TlsProblems> tls, List<Server> servers) {
  private static final Duration NOTICE = Duration.ofDays(30);
  private static final Duration CA_NOTICE = Duration.ofDays(365);

  CertificateStatus status(Instant now) {
    Optional<Validity> served =
        servers.stream()
            .flatMap(it -> it.certificate().stream())
            .map(it -> Validity.of(it.certificates().getFirst()))
            .min(Comparator.comparing(Validity::until));
    Optional<Validity> authority =
        tls.flatMap(it -> it.read(it.ca())).flatMap(Validity::ofAuthority);
    return new CertificateStatus(
        served.map(Validity::until),
        Stream.of(
                served
                    .filter(it -> expiresWithin(it, notice(it), now))
                    .map(it ->
                        StatusCode.CERTIFICATE_EXPIRING.warning(
                            cause("certificate", it, now), renewal(it))),
                authority
                    .filter(it -> expiresWithin(it, caNotice(it), now))
                    .map(it -> StatusCode.CA_EXPIRING.warning(cause("CA", it, now), replacement())))
            .flatMap(Optional::stream)
            .toList());
  }

  /** What has expired already is a problem, not a warning. */
  private static boolean expiresWithin(Validity validity, Duration notice, Instant now) {
    return now.isBefore(validity.until()) && now.plus(notice).isAfter(validity.until());
  }

  /** Both maintenance and cert-manager renew a certificate when a third of its life is left. */
  private Duration notice(Validity served) {
    if (hasOwnCa() && MaintenanceAnnotations.isScheduled(statefulSet)) {
      return shorter(
          NOTICE, MaintenanceAnnotations.policy(statefulSet).certificateLifetime().dividedBy(6));
    }
    return managedCertificate().isPresent() || isSecretForbidden()
        ? shorter(NOTICE, served.lifetime().dividedBy(6))
        : NOTICE;
  }

  private Duration caNotice(Validity authority) {
    return hasOwnCa() ? CA_NOTICE : shorter(CA_NOTICE, authority.lifetime().dividedBy(4));
  }

  private static String cause(String what, Validity validity, Instant now) {
    return "the members' %s expires in %s, at %s"
        .formatted(what, DurationText.age(now, validity.until()), validity.until());
  }

  private String renewal(Validity served) {
    if (isSecretForbidden()) {
      return "Have it renewed: docs/security/rotation.md";
    }
    if (isSwitchPending()) {
      return "Finish the switch to the new CA: docs/security/tls.md#when-the-issuers-ca-changes";
    }
    if (isRenewedInSecret(served)) {
      return "The Secret has a renewed one. If the members do not load it within minutes, see docs/security/rotation.md#if-the-certificate-is-not-loaded";
    }
    RemedyCommands commands = subject.commands();
    return managedCertificate()
        .map(name ->
            "See why cert-manager has not renewed it: kubectl describe certificate %s -n %s%s"
                .formatted(name, commands.namespace(), commands.runtime().kubectlOptions()))
        .orElseGet(() ->
            hasOwnCa()
                ? "Renew it: " + subject.command("rotate certificates")
                : "Get a new one from its CA, and install it: "
                    + subject.command("rotate certificates")
                    + " --certificate FILE --key FILE");
  }

  private boolean isSwitchPending() {
    return tls.flatMap(
            it -> it.active().flatMap(active -> it.objects().find(Kind.SECRET, active.name())))
        .filter(it -> !Meta.annotation(it, Annotations.TLS_SWITCH_AT).isEmpty())
        .isPresent();
  }

  private boolean isRenewedInSecret(Validity served) {
    try {
      return tls.flatMap(it -> it.read(it.certificate()))
          .filter(it -> Validity.of(it.certificates().getFirst()).until().isAfter(served.until()))
          .isPresent();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private String replacement() {
    if (tls.flatMap(TlsProblems::active).isPresent() && managedCertificate().isPresent()) {
      return "Renew the issuer's CA, and then the certificate: cmctl renew %s -n %s%s"
          .formatted(
              managedCertificate().orElseThrow(),
              subject.commands().namespace(),
              subject.commands().runtime().kubectlOptions());
    }
    String page = "docs/security/rotation.md#replace-the-ca";
    return hasOwnCa()
        ? "Clients will need the new CA (%s). Replace it: %s --new-ca"
            .formatted(page, subject.command("rotate certificates"))
        : "Replace it: " + page;
  }

  /** Who renews the certificate is then unknown. */
  private boolean isSecretForbidden() {
    return tls.filter(it -> it.objects().isUnreadable(Kind.SECRET, it.certificate().secret()))
        .isPresent();
  }

  private boolean hasOwnCa() {
    return tls.flatMap(TlsProblems::ownCa).isPresent();
  }

  /** The name of cert-manager's Certificate that fills the Secret. */
  private Optional<String> managedCertificate() {
    return tls.flatMap(it -> it.objects().find(Kind.SECRET, it.certificate().secret()))
        .map(secret -> Meta.annotation(secret, WellKnownKeys.CERTIFICATE_NAME))
        .filter(name -> !name.isEmpty());
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
