package io.setkeeper.status.external;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.reconcile.Horizons;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Protection;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The reader of what keeps clients outside the cluster from a set. It reads nothing for a set
 * without horizons or their annotation. Used by one thread.
 */
public final class ExternalWarnings {
  /** A TLS handshake with each member is too much for every read of a watch. */
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final Kube kube;
  private final Function<Pod, Optional<Protection>> ask;
  private final Map<String, Optional<Protection>> answers = new HashMap<>();
  private Instant nextQuestions = Instant.MIN;

  /** Sends no request yet. */
  public ExternalWarnings(Kube kube, Function<Pod, Optional<Protection>> ask) {
    this.kube = kube;
    this.ask = ask;
  }

  /** The warnings, each with its remedy. */
  public List<String> read(JsonNode statefulSet, Snapshot snapshot, Instant now) {
    Optional<String> refusal =
        Horizons.refusal(snapshot).map(why -> "The horizons are not set: " + why);
    if (!(snapshot.ownMongod() instanceof Mongod.InSet own) || own.config().horizons().isEmpty()) {
      boolean hasNames =
          new ExternalServices(new StatefulSetObject(statefulSet))
              .memberNames()
              .pattern()
              .isPresent();
      return Stream.of(
              refusal,
              hasNames ? missingServices(kube, statefulSet) : openServices(statefulSet, snapshot))
          .flatMap(Optional::stream)
          .toList();
    }
    return Stream.of(
            refusal,
            Horizons.missingAnnotation(snapshot)
                .map(it ->
                    "The replica set can't be scaled up until an annotation defines the"
                        + " horizons of new members; "
                        + it),
            unprotected(snapshot, own.config(), now).map(it -> "The set has horizons, but " + it),
            missingServices(kube, statefulSet))
        .flatMap(Optional::stream)
        .toList();
  }

  /** The warning for Services of a set without horizons, if they are left over or expose it. */
  private Optional<String> openServices(JsonNode statefulSet, Snapshot snapshot) {
    ExternalServices pods = new ExternalServices(new StatefulSetObject(statefulSet));
    Optional<String> why =
        pods.access().isPresent() && pods.pattern().isEmpty()
            ? Optional.of("the annotation does not enable external access")
            : snapshot.protections().values().stream()
                .flatMap(it -> it.lack().stream())
                .findFirst()
                .map(it -> "mongod " + it.cause());
    return why.flatMap(text ->
        services(kube, statefulSet)
            .map(pods::open)
            .filter(open -> !open.isEmpty())
            .map(open ->
                ("Services expose the pods externally, although %s. Delete them: kubectl"
                        + " delete service -n %s %s")
                    .formatted(text, Json.namespace(statefulSet), String.join(" ", open))));
  }

  private static Optional<List<JsonNode>> services(Kube kube, JsonNode statefulSet) {
    try {
      return Optional.of(kube.list(Kind.SERVICE, Json.namespace(statefulSet)));
    } catch (ApiException _) {
      return Optional.empty();
    }
  }

  /** The sidecar checks a member only before its address changes, and a new member not at all. */
  private Optional<String> unprotected(Snapshot snapshot, ReplicaSetConfig config, Instant now) {
    if (now.isAfter(nextQuestions)) {
      answers.clear();
      nextQuestions = now.plus(INTERVAL);
    }
    for (Member member : config.members()) {
      Optional<String> objection =
          snapshot
              .pod(member.host())
              .filter(pod -> snapshot.inSet(config, pod).isPresent())
              .flatMap(pod ->
                  answers
                      .computeIfAbsent(pod.name(), _ -> ask.apply(pod))
                      .flatMap(it -> it.objection(pod.name(), member.horizons().values())));
      if (objection.isPresent()) {
        return objection;
      }
    }
    return Optional.empty();
  }

  /**
   * The warning for pods without a Service; empty if there are none, or if the caller may not list
   * Services.
   */
  public static Optional<String> missingServices(Kube kube, JsonNode statefulSet) {
    ExternalServices pods = new ExternalServices(new StatefulSetObject(statefulSet));
    if (pods.pattern().isEmpty()) {
      return Optional.empty();
    }
    List<String> missing =
        services(kube, statefulSet).map(pods::missing).orElse(List.of()).stream()
            .map(pods::pod)
            .toList();
    String remedy =
        Meta.annotation(statefulSet, WellKnownKeys.HELM_RELEASE).isEmpty()
            ? ("Set replicas: %d in the manifests, run setkeeper modernize --in-place"
                    + " %s on them, and apply them")
                .formatted(pods.statefulSet().replicas(), pods.option())
            : "Set the Helm release to %d replicas, too".formatted(pods.statefulSet().replicas());
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "No Service exposes %s externally, so %s. %s"
                .formatted(String.join(", ", missing), pods.effectOfMissing(), remedy));
  }
}
