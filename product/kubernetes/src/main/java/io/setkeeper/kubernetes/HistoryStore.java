package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.history.History;
import io.setkeeper.kubernetes.history.HistoryAnnotation;
import io.setkeeper.kubernetes.history.StoredHistory;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The writer of the {@link HistoryAnnotation} on a set's Lease. */
public final class HistoryStore {
  private final NamespacedApi api;
  private final String name;
  private final InstantSource clock;

  /** A change of the history. */
  @FunctionalInterface
  public interface Change {
    /**
     * The history to write; empty to leave it as it is.
     *
     * @param now by the API server's clock
     */
    Optional<History> of(History stored, Instant now);
  }

  /**
   * @param clock the time of day
   */
  public HistoryStore(KubernetesClient client, SetScope scope, InstantSource clock) {
    this.api = new NamespacedApi(client, scope.namespace());
    this.name = scope.recordName();
    this.clock = clock;
  }

  /** Reads the history, and changes it by compare-and-set. The rest of the Lease stays as it is. */
  public Outcome update(Change change) {
    try {
      Instant asked = clock.instant();
      Lister.Dated answer = api.getDated(Kind.LEASE, name);
      Instant now = now(asked, clock.instant(), answer.date());
      ObjectNode lease =
          answer
              .object()
              .orElseGet(() ->
                  Meta.create(Kind.LEASE.apiVersion(), Kind.LEASE.kind(), api.namespace(), name));
      StoredHistory stored = HistoryAnnotation.read(Meta.annotation(lease, Annotations.HISTORY));
      if (stored instanceof StoredHistory.Newer(int format)) {
        return new Outcome.Refused(
            "it has format %d of a newer version. To begin a new one: kubectl annotate -n %s lease/%s %s-"
                .formatted(format, api.namespace(), name, Annotations.HISTORY));
      }
      Optional<History> next =
          change.of(stored instanceof StoredHistory.Valid(History it) ? it : History.EMPTY, now);
      if (next.isPresent()) {
        Json.with(lease, "spec");
        Json.with(lease, "metadata", "annotations")
            .put(Annotations.HISTORY, HistoryAnnotation.write(next.get(), now));
        var _ =
            answer.object().isPresent()
                ? api.replace(Kind.LEASE, lease)
                : api.create(Kind.LEASE, lease);
      }
      return new Outcome.Done();
    } catch (ApiException e) {
      return e.outcome();
    }
  }

  /**
   * The server's {@code Date} has whole seconds, so this node's clock counts unless it is wrong.
   */
  private static Instant now(Instant asked, Instant answered, Optional<Instant> date) {
    return date.filter(
            it -> answered.isBefore(it.minusMillis(500)) || asked.isAfter(it.plusMillis(1500)))
        .map(it -> it.plusMillis(500))
        .orElse(answered);
  }
}
