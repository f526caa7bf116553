package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** The writer of a replica set's record and Lease. */
public final class StateWriter {
  private static final String UNWRITTEN = "the state ConfigMap can't be written: ";

  private final NamespacedApi api;
  private final SetScope scope;
  private final InformerCache cluster;
  private final String pod;
  private final InstantSource clock;

  /**
   * @param pod the sidecar's own pod
   */
  public StateWriter(
      KubernetesClient client,
      SetScope scope,
      InformerCache cluster,
      String pod,
      InstantSource clock) {
    this.api = new NamespacedApi(client, scope.namespace());
    this.scope = scope;
    this.cluster = cluster;
    this.pod = pod;
    this.clock = clock;
  }

  /**
   * Writes the state ConfigMap. Creates it if {@code from} is {@link PersistedState.None}, and
   * otherwise replaces exactly {@code from}.
   */
  public Outcome record(PersistedState from, PersistedState to) {
    if (to instanceof PersistedState.Initiated set && set.replicaSetId().isEmpty()) {
      return new Outcome.Refused(
          "the set's config has no settings.replicaSetId, which the state ConfigMap needs: the set was initiated before MongoDB 3.2, and Setkeeper can't manage it");
    }
    try {
      ObjectNode written =
          switch (from) {
            case PersistedState.None none ->
                api.create(Kind.CONFIG_MAP, StateConfigMaps.write(scope, to, Optional.empty()));
            case PersistedState.Initiating before -> replace(before.resourceVersion(), to);
            case PersistedState.Initiated before -> replace(before.resourceVersion(), to);
            case PersistedState.Unknown(String why) -> throw new IllegalArgumentException(why);
          };
      cluster.wrote(StateConfigMaps.read(written));
      return new Outcome.Done();
    } catch (ApiException e) {
      return e.outcome();
    }
  }

  /** Writes the state ConfigMap again, and initiates the set only if that succeeded. */
  public Outcome initiate(PersistedState.Initiating record, Supplier<Outcome> initiation) {
    return switch (record(record, record)) {
      case Outcome.Done done -> initiation.get();
      case Outcome.Stale stale -> stale;
      case Outcome.Refused(String why, _) -> new Outcome.Refused(UNWRITTEN + why);
      case Outcome.Unknown(String why) -> new Outcome.Refused(UNWRITTEN + why);
    };
  }

  private ObjectNode replace(String resourceVersion, PersistedState to) throws ApiException {
    return api.replace(
        Kind.CONFIG_MAP, StateConfigMaps.write(scope, to, Optional.of(resourceVersion)));
  }

  /** Takes the Lease or renews it. Stale if another pod holds it. */
  public Outcome takeLease() {
    try {
      Optional<ObjectNode> before = api.get(Kind.LEASE, scope.recordName());
      if (cluster.measured(Leases.read(before), clock.instant()) instanceof LeaseView.Held held
          && !held.pod().equals(pod)
          && clock.instant().isBefore(held.until())) {
        return new Outcome.Stale(held.pod() + " holds the Lease until " + held.until());
      }
      ObjectNode lease = Leases.taken(scope, before, pod, clock.instant());
      if (before.isPresent()) {
        api.replace(Kind.LEASE, lease);
      } else {
        api.create(Kind.LEASE, lease);
      }
      return new Outcome.Done();
    } catch (ApiException e) {
      return e.outcome();
    }
  }
}
