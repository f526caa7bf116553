package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.ExternalIssuer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.stream.Stream;

/** The rule that mounts the {@link ActiveTlsSecret} of a set with an {@link ExternalIssuer}. */
final class ActiveTls implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    PodTemplate pod = PodTemplate.ofSpec(set.pod());
    return ExternalIssuer.ofUnprotected(set, bundle).stream()
        .filter(_ -> PodTls.mountsWhole(pod, ExternalIssuer.unprotectedSecret(pod).orElseThrow()))
        .map(issuer ->
            PodEditor.step(
                set, PodTls::mountActiveSecret, "mounts the active TLS Secret", issuer.risk()));
  }
}
