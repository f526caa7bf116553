package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.keeper.metrics.VitalsMonitor;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.kubernetes.DiskGrowth;
import io.setkeeper.kubernetes.InformerCache;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.Validity;
import io.setkeeper.mongodb.vitals.VitalsProbe;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The access of the {@link VitalsMonitor} through the sidecar's connection and watches.
 *
 * @param onRefusal called if the pod can't be annotated; the next sample tries again
 */
record SidecarVitalsAccess(
    SidecarSettings settings,
    Mongods mongods,
    InformerCache cluster,
    OwnPod pod,
    Runnable onRefusal)
    implements VitalsMonitor.Access {
  @Override
  public VitalsProbe mongod() {
    return mongods.vitals(settings.ownMongod());
  }

  @Override
  public Optional<Validity> authority() {
    try {
      return mongods
          .trustedCertificates()
          .flatMap(text -> Validity.ofAuthority(new CertificateText("MONGO_TLS_CA", text)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** A sandbox's pods have loopback addresses. */
  @Override
  public Optional<String> exposedVersion() {
    boolean isExposed =
        ownPod()
            .flatMap(it -> new PodObject(it).ip().stream())
            .anyMatch(it -> !it.startsWith("127."));
    return isExposed ? mongods.version(settings.ownMongod()) : Optional.empty();
  }

  private Stream<? extends JsonNode> ownPod() {
    return cluster.objects().pods().stream().filter(it -> Json.name(it).equals(settings.pod()));
  }

  @Override
  public Optional<ObjectNode> statefulSet() {
    return cluster.statefulSet();
  }

  @Override
  public OptionalLong publishedGrowth() {
    return ownPod().flatMapToLong(it -> DiskGrowth.of(it).stream()).findFirst();
  }

  @Override
  public void publishGrowth(OptionalLong bytesPerDay) {
    if (!(pod.publishDiskGrowth(bytesPerDay) instanceof Outcome.Done)) {
      onRefusal.run();
    }
  }
}
