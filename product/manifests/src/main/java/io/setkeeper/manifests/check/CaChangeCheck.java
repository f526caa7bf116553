package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.pod.ExternalIssuer;
import java.util.stream.Stream;

/** The check that a set survives a new CA from its issuer. */
final class CaChangeCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return ExternalIssuer.ofUnprotected(set, scope.objects()).stream()
        .map(it -> CheckCode.CA_CHANGE.warning(set.item(), it.risk(), it.remedy()));
  }
}
