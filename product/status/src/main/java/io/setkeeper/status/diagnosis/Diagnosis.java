package io.setkeeper.status.diagnosis;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.vitals.CertificateStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The problems with TLS, credentials and missing objects. Most of them leave a running replica set
 * healthy, and take effect when a pod restarts. Pure.
 *
 * @param templates the pod templates of the StatefulSets
 */
record Diagnosis(
    Subject subject,
    ObjectLookup objects,
    List<PodTemplate> templates,
    List<Server> servers,
    List<StartingPod> starting) {
  /** The problems, causes before their effects. */
  List<Diagnostic> problems(Instant now) {
    List<TlsProblems> tls =
        templates.stream()
            .flatMap(it -> TlsProblems.of(subject, objects, it, servers, starting).stream())
            .distinct()
            .toList();
    List<Diagnostic> causes =
        Stream.of(
                missing(tls),
                tls.stream().flatMap(it -> it.problem(now).stream()),
                keyFile().stream(),
                password().stream(),
                role().stream())
            .flatMap(it -> it)
            .distinct()
            .toList();
    return Stream.concat(
            causes.stream(), servers.stream().flatMap(it -> unqueried(it, causes).stream()))
        .toList();
  }

  /** When the certificates expire, given the StatefulSet that has the maintenance policy. */
  CertificateStatus certificate(JsonNode statefulSet, Instant now) {
    Optional<TlsProblems> tls =
        TlsProblems.of(subject, objects, templates.getFirst(), servers, starting);
    CertificateStatus status =
        new CertificateExpiry(subject, statefulSet, tls, servers).status(now);
    Optional<Diagnostic> issuer =
        new IssuerWarning(subject.commands(), objects, templates.getFirst()).at(now);
    return new CertificateStatus(
        status.expiry(), Stream.concat(issuer.stream(), status.warnings().stream()).toList());
  }

  /** A sandbox starts pods without their ServiceAccount. */
  private Stream<Diagnostic> missing(List<TlsProblems> tls) {
    return templates.stream()
        .flatMap(Dependency::of)
        .filter(it -> it.kind() != Kind.SERVICE_ACCOUNT || !subject.commands().runtime().isLocal())
        .flatMap(it ->
            it
                .fault(objects)
                .map(why ->
                    StatusCode.DEPENDENCY_MISSING.error(
                        it.object(), why + ", so pods that need it can't start", restore(it, tls)))
                .stream());
  }

  private static String restore(Dependency missing, List<TlsProblems> tls) {
    return tls.stream()
        .filter(
            it -> missing.kind() == Kind.SECRET && it.certificate().secret().equals(missing.name()))
        .flatMap(it -> it.reissue().stream())
        .findFirst()
        .orElse(
            "Apply its manifest again, with the values that the pods last used. Do not restart any pod until then");
  }

  private Optional<Diagnostic> keyFile() {
    List<Server> rejecting = servers.stream().filter(Server::rejectsKeyFile).toList();
    return rejecting.stream()
        .findFirst()
        .flatMap(it -> it.spec().serverFile("--keyFile"))
        .map(entry ->
            StatusCode.KEY_FILE_REJECTED.error(
                "secret/" + entry.secret(),
                "its key file is rejected by %s, so a pod that starts with it can't authenticate there"
                    .formatted(Server.names(rejecting)),
                (rejecting.size() * 2 < servers.size()
                        ? "Restart the pods that use a key that is not in the Secret: "
                        : "To avoid downtime, restore the previous key file in the Secret, and run this command again\nOr switch to the new key. This causes a short downtime: ")
                    + subject
                        .commands()
                        .restartMembers(Server.pods(rejecting), rejecting.getFirst().spec())));
  }

  private Optional<Diagnostic> password() {
    return servers.stream().filter(Server::rejectsPassword).findFirst().map(this::password);
  }

  /** A rotation authenticates with the key file, so it does not need the current password. */
  private Diagnostic password(Server server) {
    Container sidecar = server.spec().sidecars().getFirst();
    Optional<SecretEntry> entry = SecretEntry.ofPassword(sidecar);
    boolean canRotate =
        entry.isPresent() && sidecar.hasVariable("SETKEEPER_KEY_FILE") && !server.rejectsKeyFile();
    return StatusCode.PASSWORD_REJECTED.error(
        entry.map(it -> "secret/" + it.secret()).orElse("pod/" + server.pod()),
        "MongoDB on %s rejects the sidecar's password".formatted(server.pod()),
        canRotate
            ? repair(server)
            : "Set the sidecar's MONGODB_PASSWORD to the password that its user has in MongoDB, and restart the pods one at a time");
  }

  private Optional<Diagnostic> role() {
    return servers.stream()
        .filter(Server::lacksRole)
        .findFirst()
        .map(it ->
            StatusCode.SIDECAR_ROLE_MISSING.error(
                "statefulset/" + statefulSetOf(it),
                "the sidecar's user has lost the role root",
                repair(it)));
  }

  private String repair(Server server) {
    String name = statefulSetOf(server);
    boolean isPaused =
        objects
            .find(Kind.STATEFUL_SET, name)
            .filter(
                it -> AnnotationReader.read(Fields.strings(it, "metadata", "annotations")).paused())
            .isPresent();
    String resume = "annotate statefulset %s %s-".formatted(name, Annotations.PAUSED);
    return isPaused
        ? "The sidecar does not restore its user while the set is paused. Resume it: "
            + subject.commands().kubectl(resume)
        : "The sidecar restores a user that was dropped or replaced within seconds. If this lasts, set a new password in both MongoDB and the Secret: "
            + subject.command("rotate password");
  }

  private static String statefulSetOf(Server server) {
    return server.pod().replaceFirst("-[0-9]+$", "");
  }

  private static Optional<Diagnostic> unqueried(Server server, List<Diagnostic> causes) {
    return server
        .failure()
        .flatMap(failure ->
            AccessFailure.kindOf(failure)
                .map(kind ->
                    StatusCode.UNREADABLE
                        .error(
                            "pod/" + server.pod(),
                            "the server is running, but this command can't query it, because "
                                + kind.text(),
                            causes.isEmpty()
                                ? settings(kind)
                                : "Fix %s first".formatted(causes.getFirst().object()))
                        .withLog(causes.isEmpty() ? List.of(failure.why()) : List.of())));
  }

  private static String settings(AccessFailure.Kind kind) {
    String variables =
        switch (kind) {
          case TLS -> "MONGO_SSL_ENABLED, MONGO_TLS_CA and MONGO_TLS_CERT";
          case AUTHENTICATION -> "MONGODB_USERNAME and MONGODB_PASSWORD";
        };
    return "Check %s in this command's environment. If they are unset, it uses the pods' Secrets, and needs permission to read them"
        .formatted(variables);
  }
}
