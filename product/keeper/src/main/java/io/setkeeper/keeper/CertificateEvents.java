package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.tls.CertificateView;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Events about the certificate of a mongod or a router, which are in the log, too. The same one
 * is repeated once a day, because Kubernetes keeps Events for an hour.
 */
final class CertificateEvents {
  private static final Logger log = LoggerFactory.getLogger(CertificateEvents.class);
  private static final Duration INTERVAL = Duration.ofDays(1);

  private final Consumer<EventRecorder.Note> write;
  private final String server;
  private final String restart;
  private String last = "";
  private Instant repeat = Instant.MIN;

  /**
   * @param write writes an Event; it does not block
   * @param server whose certificate it is, within a sentence
   * @param restart the command that restarts the set's pods
   */
  CertificateEvents(Consumer<EventRecorder.Note> write, String server, String restart) {
    this.server = server;
    this.write = write;
    this.restart = restart;
  }

  /** The command that restarts the pods of a StatefulSet. */
  static String restart(String namespace, String statefulSet) {
    return "kubectl rollout restart -n %s statefulset/%s --field-manager=flux-client-side-apply"
        .formatted(namespace, statefulSet);
  }

  void loaded(CertificateView next) {
    log.info(
        "{} has read its renewed certificate, which is valid until {}", subject(), next.until());
  }

  void untrusted(Instant now) {
    report(
        "certificate-untrusted",
        "The CA in the TLS Secret has not signed the certificate that %s is using. A pod that restarts will fail the TLS handshake with it. Do not restart any pod yet. For the remedy, run setkeeper status"
            .formatted(server),
        now);
  }

  private String subject() {
    return Character.toUpperCase(server.charAt(0)) + server.substring(1);
  }

  /**
   * @param why why it has not been replaced
   */
  void expires(CertificateView served, String why, Instant now) {
    report(
        "certificate-expires",
        "The certificate of %s is valid until %s, and %s. Renew it: setkeeper rotate certificates; or in its Secret, with the same subject, names and CA (docs/security/rotation.md#renew-the-certificate)"
            .formatted(server, served.until(), why),
        now);
  }

  /**
   * @param outcome of mongod's attempt to read the renewed one
   */
  void notLoaded(CertificateView served, Outcome outcome, Instant now) {
    String why =
        switch (outcome) {
          case Outcome.Done done ->
              "its own file has not changed: Kubernetes never updates a mount with subPath";
          case Outcome.Stale(String refusal) -> refusal;
          case Outcome.Refused(String refusal, _) -> refusal;
          case Outcome.Unknown(String silence) -> silence;
        };
    report(
        "certificate-not-loaded",
        "%s has not read its renewed certificate (%s). The old one is valid until %s. If the files in the Secret are right, restart the pods: %s"
            .formatted(subject(), why, served.until(), restart),
        now);
  }

  private void report(String rule, String text, Instant now) {
    if (text.equals(last) && now.isBefore(repeat)) {
      return;
    }
    last = text;
    repeat = now.plus(INTERVAL);
    log.warn("{}", text);
    write.accept(new EventRecorder.Note(true, rule, text));
  }
}
