package io.setkeeper.status.diagnosis;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.ExternalIssuer;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsFiles;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The warning about a CA change that is in progress, or that a set would not survive. Pure. */
record IssuerWarning(RemedyCommands commands, ObjectLookup objects, PodTemplate template) {
  private static final Duration FIRST_COPY = Duration.ofMinutes(15);

  Optional<Diagnostic> at(Instant now) {
    return ExternalIssuer.unprotectedSecret(template)
        .flatMap(name -> objects.find(Kind.SECRET, name))
        .flatMap(ExternalIssuer::ofSecret)
        .map(it -> CheckCode.CA_CHANGE.warning(it.risk(), it.remedy()))
        .or(() ->
            ActiveTlsSecret.of(template)
                .flatMap(
                    it -> unfilled(it, now).or(() -> unusable(it, now)).or(() -> pending(it))));
  }

  private Optional<Diagnostic> unfilled(ActiveTlsSecret active, Instant now) {
    boolean isEmpty =
        objects
            .find(Kind.SECRET, active.name())
            .filter(it ->
                files(active.name()).isEmpty() && now.isAfter(Meta.created(it).plus(FIRST_COPY)))
            .isPresent();
    return Optional.of(
            CheckCode.CA_CHANGE.warning(
                "secret/" + active.name(),
                "the Secret %s is missing or empty, so a new CA would split the set"
                    .formatted(active.name()),
                "Apply the manifests again, with the sidecar image of this Setkeeper version"))
        .filter(_ -> isEmpty || objects.isMissing(Kind.SECRET, active.name()));
  }

  private Optional<Diagnostic> unusable(ActiveTlsSecret active, Instant now) {
    return files(active.name())
        .filter(it -> it.fault(List.of(), now).isEmpty())
        .flatMap(_ -> files(active.issued()))
        .flatMap(it -> it.fault(List.of(), now))
        .map(why ->
            StatusCode.CERTIFICATE_NOT_ACTIVATED.warning(
                "secret/" + active.issued(),
                "the members keep their previous certificate, because they can't use Secret %s: %s"
                    .formatted(active.issued(), why),
                "Check its issuer: " + kubectl("describe certificate")));
  }

  private Optional<Diagnostic> pending(ActiveTlsSecret active) {
    return objects
        .find(Kind.SECRET, active.name())
        .map(it -> Meta.annotation(it, Annotations.TLS_SWITCH_AT))
        .filter(time -> !time.isEmpty())
        .map(time ->
            time.equals("now")
                ? StatusCode.CA_SWITCH_PENDING.warning(
                    "the members switch to a new CA as soon as all of them trust it",
                    "If this takes more than 15 minutes, read why: "
                        + kubectl("get events --field-selector reason=CertificateNotActivated"))
                : StatusCode.CA_SWITCH_PENDING.warning(
                    "the members switch to a new CA at %s, and clients must have loaded the current ca.crt of their connection Secret by then"
                        .formatted(time),
                    "Restart the clients. Then you can switch earlier: "
                        + kubectl(
                            "annotate secret %s %s=now --overwrite"
                                .formatted(active.name(), Annotations.TLS_SWITCH_AT))));
  }

  private Optional<TlsFiles> files(String secret) {
    Function<String, Optional<CertificateText>> entry =
        key ->
            objects.text(new SecretEntry(secret, key)).map(text -> new CertificateText(key, text));
    return entry
        .apply(TlsSecret.CERTIFICATE)
        .flatMap(certificate -> entry.apply(TlsSecret.CA).map(ca -> new TlsFiles(certificate, ca)));
  }

  private String kubectl(String words) {
    return "kubectl %s -n %s%s"
        .formatted(words, commands.namespace(), commands.runtime().kubectlOptions());
  }
}
