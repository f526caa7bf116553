package io.setkeeper.status.diagnosis;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.tls.CertificateText;
import java.util.List;
import java.util.Optional;

/**
 * The results of the checks of a running mongod or mongos.
 *
 * @param spec the spec of its pod, which may be older than the StatefulSet's template
 * @param failure why this command could not query it; empty if it could
 * @param certificate the certificate that it presents
 * @param rejectsPassword whether it rejects the password that the sidecar would start with now
 * @param rejectsKeyFile whether it rejects every key that a pod would start with now
 * @param lacksRole whether the sidecar's user may not manage the replica set
 */
record Server(
    String pod,
    PodTemplate spec,
    Optional<Mongod.Unknown> failure,
    Optional<CertificateText> certificate,
    boolean rejectsPassword,
    boolean rejectsKeyFile,
    boolean lacksRole) {

  Server(
      String pod,
      PodTemplate spec,
      Optional<Mongod.Unknown> failure,
      Optional<CertificateText> certificate,
      boolean rejectsPassword,
      boolean rejectsKeyFile) {
    this(pod, spec, failure, certificate, rejectsPassword, rejectsKeyFile, false);
  }

  static List<String> pods(List<Server> servers) {
    return servers.stream().map(Server::pod).toList();
  }

  static String names(List<Server> servers) {
    return String.join(", ", pods(servers));
  }

  boolean isSignedBy(CertificateText ca) {
    return certificate.filter(ca::trusts).isPresent();
  }
}
