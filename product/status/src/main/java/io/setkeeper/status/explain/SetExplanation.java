package io.setkeeper.status.explain;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.migration.SourceDryRun;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The explanation of a replica set's state and of its next step.
 *
 * @param runtime where the set runs: a sandbox's directory, or a context and its API server
 * @param at the time of the explanation
 * @param namespace the StatefulSet's namespace
 * @param statefulSet the StatefulSet's name
 * @param setName the replica set's name
 * @param paused whether an annotation pauses the set; the explanation shows what would happen
 *     without it
 * @param explanation the next step as the sidecar whose decision counts would take it
 */
public record SetExplanation(
    String runtime,
    Instant at,
    String namespace,
    String statefulSet,
    String setName,
    boolean paused,
    DryRun explanation) {

  /** Explains a snapshot that was taken from outside. The StatefulSet in it is known or absent. */
  public static SetExplanation of(
      String runtime,
      Instant at,
      String namespace,
      String statefulSet,
      String setName,
      Snapshot observed) {
    return of(runtime, at, namespace, statefulSet, setName, observed, List.of());
  }

  /** Does the same with the decisions on the pods, which a migration needs. */
  public static SetExplanation of(
      String runtime,
      Instant at,
      String namespace,
      String statefulSet,
      String setName,
      Snapshot observed,
      List<PodInfo> pods) {
    Policy policy = Policy.of(setName);
    boolean paused = observed.statefulSet().paused();
    Snapshot unpaused =
        observed.statefulSet() instanceof StatefulSetView.Known s
            ? observed.withStatefulSet(unpaused(s))
            : observed;
    DryRun explanation = SourceDryRun.ofSet(unpaused, pods, policy, at);
    return new SetExplanation(runtime, at, namespace, statefulSet, setName, paused, explanation);
  }

  /** The same StatefulSet without the annotation that pauses the set. */
  private static StatefulSetView unpaused(StatefulSetView.Known set) {
    return set.withAnnotations(set.annotations().withPaused(false));
  }

  /** The snapshot that is explained. */
  public Snapshot snapshot() {
    return explanation.snapshot();
  }

  /** The pod whose sidecar takes the next step; empty if there is no pod. */
  public Optional<String> sidecar() {
    return Optional.of(SourceDryRun.sidecar(snapshot())).filter(it -> !it.isEmpty());
  }

  /** The next step, and the reason for it. */
  public Reason reason() {
    return explanation.decision().reason();
  }

  /** The present quorum; empty if no member reports it. */
  public Optional<Quorum> before() {
    return reason().before().or(() -> seen().map(in -> Quorum.of(in.config(), in)));
  }

  /** The quorum after the step; empty if the step does not change it. */
  public Optional<Quorum> after() {
    return reason().after();
  }

  /**
   * The config to show: that of the deciding sidecar's mongod, or else the newest one that is
   * known.
   */
  public Optional<ReplicaSetConfig> config() {
    return StateText.config(snapshot().ownMongod())
        .or(() ->
            snapshot().mongods().values().stream()
                .flatMap(mongod -> StateText.config(mongod).stream())
                .max(Comparator.comparing(ReplicaSetConfig::version, ConfigVersion.OLDEST_FIRST)));
  }

  /** The pod of a member, found by its name or by its address. */
  public Optional<Pod> pod(Member member) {
    HostPort host = member.host();
    return snapshot()
        .pod(host)
        .or(() -> snapshot().pods().stream().filter(pod -> pod.isAt(host)).findFirst());
  }

  /** Whether a member is named by its pod's address, which ends with the pod. */
  public boolean isNamedByAddress(Member member) {
    return snapshot().pod(member.host()).isEmpty() && pod(member).isPresent();
  }

  /**
   * The members as the deciding sidecar's mongod sees them; empty if that mongod is not in a
   * replica set.
   */
  public Optional<Mongod.InSet> seen() {
    return snapshot().ownMongod() instanceof Mongod.InSet in ? Optional.of(in) : Optional.empty();
  }
}
