package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.rule.SidecarCredentials;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The check of authentication and TLS: mongod has its files, and the sidecar can connect. */
final class AccessCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    List<Diagnostic> findings = new ArrayList<>();
    MongodSpec member = set.member();
    String container = "container " + member.container().name();
    boolean x509 = member.value("--clusterAuthMode").filter(m -> m.contains("x509")).isPresent();
    if (member.has("--auth") && !member.has("--keyFile") && !x509 && member.gaps().isEmpty()) {
      findings.add(
          CheckCode.KEY_FILE.error(
              set.item(),
              container
                  + ": mongod has --auth and no --keyFile, which a replica set member needs to"
                  + " start with authentication",
              "Put a key into a Secret, mount it, and add --keyFile PATH"));
    }
    member
        .value("--keyFile")
        .filter(path -> !member.mayFind(set.pod(), path))
        .ifPresent(path ->
            findings.add(
                CheckCode.KEY_FILE.warning(
                    set.item(),
                    "%s: no volume has the key file %s: without it mongod does not start"
                        .formatted(container, path),
                    "Mount the Secret with the key there, unless the image has it")));
    set.keeper().ifPresent(sidecar -> findings.addAll(sidecar(set, sidecar)));
    return findings.stream();
  }

  private static List<Diagnostic> sidecar(DeclaredSet set, Container sidecar) {
    List<Diagnostic> findings = new ArrayList<>();
    if (set.member().requiresAuth() && !SidecarCredentials.hasCredentials(sidecar)) {
      findings.add(
          CheckCode.SIDECAR_LOGIN.error(
              set.item(),
              "mongod requires authentication, and container %s has no credentials"
                  .formatted(sidecar.name()),
              "Give it MONGODB_USERNAME and MONGODB_PASSWORD from a Secret, or the key file"
                  + " as SETKEEPER_KEY_FILE"));
    }
    if (set.member().demandsTls() && !SidecarCredentials.hasTls(sidecar)) {
      findings.add(
          CheckCode.SIDECAR_TLS.error(
              set.item(),
              "mongod requires TLS, and container %s does not use it".formatted(sidecar.name()),
              "Set MONGO_SSL_ENABLED to \"true\", and MONGO_TLS_CA to the file with the"
                  + " certificate authority"));
    }
    return findings;
  }
}
