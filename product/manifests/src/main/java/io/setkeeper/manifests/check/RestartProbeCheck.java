package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.pod.RestartVolume;
import java.util.stream.Stream;

/** The check that the restart probe can open its pipe. */
final class RestartProbeCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    if (RestartVolume.isMissing(set.template())) {
      return Stream.of(
          CheckCode.RESTART_PROBE.warning(
              set.item(),
              "mongod and the sidecar do not share the volume %s, so a stalled mongod is not restarted"
                  .formatted(RestartVolume.NAME),
              "Add the volume and its mounts: setkeeper modernize"));
    }
    if (Json.text(set.pod(), "runtimeClassName").matches(".*(gvisor|runsc).*")
        && RestartVolume.isReadOnlyIn(set.mongod())) {
      return Stream.of(
          CheckCode.RESTART_PROBE.warning(
              set.item(),
              "gVisor before July 2026 can't open the restart probe's pipe on a read-only mount, so a stalled mongod is not restarted",
              "With such a version, remove readOnly from the mount %s of container %s"
                  .formatted(RestartVolume.NAME, set.mongod().name())));
    }
    return Stream.empty();
  }
}
