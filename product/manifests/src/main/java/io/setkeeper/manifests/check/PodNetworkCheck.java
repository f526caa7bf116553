package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import java.util.stream.Stream;

/** The check for pods that use the network of their node. */
final class PodNetworkCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return Json.text(set.pod(), "hostNetwork").equals("true")
        ? Stream.of(
            CheckCode.HOST_NETWORK.error(
                set.item(),
                "its pods have hostNetwork: true, so they have the names of their nodes, and the"
                    + " sidecar does not find its own pod",
                "Remove hostNetwork. Clients outside can use a Service, or setkeeper connect"))
        : Stream.empty();
  }
}
