package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.RestartVolume;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.manifests.text.Edit;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;

/**
 * The rule that gives mongod the {@link RestartProbe} and its volume, unless it has a liveness
 * probe of the user's, or the set has turned restarts off.
 *
 * <p>A stalled mongod can't shut down, so the probe has a grace period of its own. Kubernetes 1.20
 * rejects that field, and versions before 1.25 drop it by default. The pod's grace period applies
 * there.
 */
final class MongodLiveness implements Rule.OfSet {
  private static final String PROBE = "livenessProbe";
  private static final String GRACE = "terminationGracePeriodSeconds";
  private static final String SHORT_GRACE = GRACE + ": 1\n";
  private static final KubernetesVersion GRACE_KNOWN = KubernetesVersion.v1(21);
  private static final KubernetesVersion GRACE_ENABLED = KubernetesVersion.v1(25);

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    Container mongod = set.mongod();
    if (RestartVolume.isMissing(set.template())) {
      return Stream.of(
          PodEditor.step(
              set,
              RestartVolume::addTo,
              "volume %s, in memory, for mongod and the sidecar".formatted(RestartVolume.NAME),
              "the sidecar sends its request to the livenessProbe through a pipe in it"));
    }
    if (RestartProbe.isIn(mongod)) {
      return gracePeriod(set, options).stream();
    }
    boolean isOff = Meta.annotation(set.item().tree(), Annotations.STALL_TIMEOUT).equals("off");
    if (mongod.tree().has(PROBE) || isOff) {
      return Stream.empty();
    }
    String grace = options.isBefore(GRACE_ENABLED) ? "" : SHORT_GRACE.indent(2);
    return Stream.of(
        Step.of(
            set.item(),
            PodEditor.addFields(mongod, RestartProbe.YAML + grace),
            "mongod's livenessProbe: bash waits for the sidecar's request",
            "a stalled or hung mongod is restarted, but only when the sidecar requests it"));
  }

  /** Adapts a probe that was written for another version of Kubernetes. */
  private static Optional<Step> gracePeriod(DeclaredSet set, ModernizeOptions options) {
    JsonPointer probe = set.mongod().at().appendProperty(PROBE);
    boolean hasGrace = set.mongod().tree().path(PROBE).has(GRACE);
    if (hasGrace && options.isBefore(GRACE_KNOWN)) {
      return Optional.of(
          Step.of(
              set.item(),
              new Edit.Remove(probe.appendProperty(GRACE)),
              "mongod's livenessProbe without " + GRACE,
              "a probe has this field only from Kubernetes %s on".formatted(GRACE_KNOWN)));
    }
    if (!hasGrace && options.isFor(GRACE_ENABLED)) {
      return Optional.of(
          Step.of(
              set.item(),
              new Edit.Put(probe, SHORT_GRACE, Optional.empty()),
              "mongod's livenessProbe: " + SHORT_GRACE.strip(),
              "a stalled mongod can't shut down, and its clients wait until it is killed"));
    }
    return Optional.empty();
  }
}
