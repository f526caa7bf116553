package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsTransition;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * How a set is to use TLS.
 *
 * @param secret the Secret with the files; empty to keep those that the template names
 * @param anyClient whether clients need no certificate
 */
record TlsGoal(TlsMode mode, Optional<TlsSecret> secret, boolean anyClient) {
  /** Whether the pods are to get the files of another Secret. */
  boolean hasOtherSecret(PodTemplate template) {
    return secret.isPresent() && !secret.equals(PodTls.of(template).secret());
  }

  /**
   * The uses that lead to the mode. Members with certificates from two Secrets might refuse each
   * other. So all get another Secret while none uses it yet.
   */
  List<TlsUse> uses(PodTemplate template) {
    TlsUse now = PodTls.of(template).use();
    List<TlsUse> uses = TlsTransition.steps(now, mode);
    return now.mode() == TlsMode.ALLOW && mode.connectsWithTls() && hasOtherSecret(template)
        ? Stream.concat(Stream.of(TlsUse.of(TlsMode.ALLOW)), uses.stream()).toList()
        : uses;
  }

  /**
   * The templates that lead there. It is one with the present mode if only the other options
   * differ.
   */
  List<TlsUse> steps(PodTemplate template) {
    List<TlsUse> steps = uses(template);
    return steps.isEmpty() && patch(template, TlsUse.of(mode)).isPresent()
        ? List.of(TlsUse.of(mode))
        : steps;
  }

  /** Whether mongod's options can be changed for one of these steps. */
  boolean canEdit(PodTemplate template, TlsUse use) {
    return new PodTls(use, secret, anyClient).canEdit(template);
  }

  /** The patch for one of these steps; empty if the template is like that already. */
  Optional<ObjectNode> patch(PodTemplate template, TlsUse use) {
    return new PodTls(use, secret, anyClient).patch(template);
  }

  TlsMessages lines(PodTemplate template) {
    boolean hasBackups = template.allContainers().stream().anyMatch(Container::isBackup);
    return new TlsMessages(secret, anyClient, hasBackups);
  }
}
