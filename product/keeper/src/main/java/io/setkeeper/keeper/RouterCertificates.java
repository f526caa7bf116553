package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.sharding.ClusterPass;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.observe.PodTransport;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A listener that makes the routers read their renewed certificate. They have no sidecar, and share
 * the Secret with the config servers. So the coordinator does for each what {@link
 * CertificateRenewal} does for its own mongod.
 */
final class RouterCertificates implements ClusterPass.Listener {
  /** The pod, and where its mongos is. */
  private record Key(String uid, Optional<String> address) {}

  private final Supplier<Optional<String>> readActiveCas;
  private final Consumer<EventRecorder.Note> events;
  private final InstantSource clock;
  private Map<Key, CertificateRenewal> renewals = Map.of();

  RouterCertificates(
      Supplier<Optional<String>> readActiveCas,
      Consumer<EventRecorder.Note> events,
      InstantSource clock) {
    this.readActiveCas = readActiveCas;
    this.events = events;
    this.clock = clock;
  }

  @Override
  public void taken(ClusterPass pass) {
    ClusterLayout layout = pass.snapshot().layout();
    boolean paused =
        layout.parts(ClusterRole.CONFIG).stream().anyMatch(it -> it.statefulSet().paused());
    Map<Key, CertificateRenewal> next = new HashMap<>();
    for (ClusterPart part : layout.parts(ClusterRole.ROUTER)) {
      for (Pod pod : part.pods()) {
        if (pod.running() && !pod.terminating()) {
          Key key = new Key(pod.uid(), pod.address());
          CertificateRenewal renewal =
              Objects.requireNonNullElseGet(
                  renewals.get(key), () -> renewal(pass.servers(), part, pod));
          next.put(key, renewal);
          renewal.allow(!paused && !part.statefulSet().paused());
          renewal.check();
        }
      }
    }
    renewals = next;
  }

  @Override
  public void resigned() {
    renewals = Map.of();
  }

  private CertificateRenewal renewal(PodTransport servers, ClusterPart part, Pod pod) {
    return new CertificateRenewal(
        new ServedCertificate(() -> servers.send(part, pod, Mongods::servedCertificate), _ -> {}),
        () -> servers.send(part, pod, (mongods, _) -> mongods.certificateInFile()),
        readActiveCas,
        () ->
            servers
                .send(part, pod, (mongods, at) -> Optional.of(mongods.rotateCertificates(at)))
                .orElseGet(() -> new Outcome.Stale("its pod has no address")),
        clock,
        new CertificateEvents(
            events,
            "router " + pod.name(),
            CertificateEvents.restart(part.statefulSet().namespace(), part.name())));
  }
}
