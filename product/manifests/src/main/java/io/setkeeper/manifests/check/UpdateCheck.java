package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.RollingUpdate;
import java.util.stream.Stream;

/** The check that a rolling update replaces one pod at a time. */
final class UpdateCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return RollingUpdate.ofSeveralPods(set.item().tree()).stream()
        .map(update ->
            CheckCode.MAX_UNAVAILABLE.warning(
                set.item(),
                ("with maxUnavailable %s, a rolling update may replace %d pods at a time: a"
                        + " wrong image or certificate then stops all of them")
                    .formatted(update.maxUnavailable(), update.pods()),
                "Set spec.updateStrategy.rollingUpdate.maxUnavailable to 1"));
  }
}
