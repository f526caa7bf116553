package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.history.History;
import io.setkeeper.kubernetes.history.HistoryAnnotation;
import io.setkeeper.kubernetes.history.StoredHistory;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The reader of a StatefulSet's problems. Used by one thread. */
public final class ProblemReader {
  /** As many lines as a program may print after the reason for its end. */
  private static final int LOG_LINES = 500;

  private final Kube kube;
  private final RuntimeTarget runtime;
  private final String namespace;
  private final Map<ContainerProblems.Run, String> logs = new HashMap<>();

  /** A reader for the StatefulSets of a namespace. */
  public ProblemReader(Kube kube, RuntimeTarget runtime, String namespace) {
    this.kube = kube;
    this.runtime = runtime;
    this.namespace = namespace;
  }

  /** The problems of a StatefulSet's own objects: PVCs, pods and containers. */
  public List<Diagnostic> of(SetObjects set, Instant now) {
    return set.replicas() == 0
        ? stopped(set, List.of())
        : present(set, ofObjects(set, List.of(), now));
  }

  /**
   * The problems of a replica set.
   *
   * @param decision what the sidecar does now
   * @param formed whether the set is initiated
   * @param snapshot what the members reported
   * @param isTooStale asks a member whether it has fallen off the oplog
   */
  public List<Diagnostic> of(
      MongoSet mongo,
      String decision,
      boolean formed,
      Snapshot snapshot,
      Function<Pod, Optional<Boolean>> isTooStale,
      Instant now) {
    Stream<Diagnostic> stale =
        StaleMembers.of(
            snapshot,
            pod -> isTooStale.apply(pod).orElse(false),
            new RemedyCommands(runtime, namespace));
    return SetObjects.read(kube, namespace, mongo.name())
        .map(set ->
            set.replicas() == 0
                ? stopped(set, snapshot.pvcs())
                : present(
                    set,
                    Stream.of(
                            stale,
                            ofObjects(set, ofNodes(set, snapshot, now), now),
                            refusal(set, mongo, decision, formed))
                        .flatMap(it -> it)))
        .orElseGet(List::of);
  }

  private List<Diagnostic> present(SetObjects set, Stream<Diagnostic> found) {
    AppliedRemedies applied = new AppliedRemedies(set, new RemedyCommands(runtime, namespace));
    return Problems.rootCauses(found.map(applied::update));
  }

  /** The reason why the volume of a StatefulSet's PVC does not grow; empty if none is known. */
  public Optional<Diagnostic> ofGrowth(String statefulSet, JsonNode pvc) {
    return SetObjects.read(kube, namespace, statefulSet)
        .flatMap(set -> PvcProblems.ofGrowth(set, pvc));
  }

  private List<Diagnostic> stopped(SetObjects set, List<Pvc> pvcs) {
    RemedyCommands commands = new RemedyCommands(runtime, namespace);
    return List.of(
        InPlaceSwitch.read(kube, new StatefulSetObject(set.statefulSet()), commands)
            .orElseGet(() -> StoppedSets.of(set.statefulSet(), history(set), pvcs, commands)));
  }

  private History history(SetObjects set) {
    Ref lease = Ref.to(Kind.LEASE, namespace, DeclaredSet.recordName(Json.name(set.statefulSet())));
    try {
      String stored =
          kube.find(lease).map(it -> Meta.annotation(it, Annotations.HISTORY)).orElse("");
      return HistoryAnnotation.read(stored) instanceof StoredHistory.Valid(History it)
          ? it
          : History.EMPTY;
    } catch (ApiException notAllowed) {
      return History.EMPTY;
    }
  }

  private Stream<Diagnostic> refusal(
      SetObjects set, MongoSet mongo, String decision, boolean formed) {
    return new RefusalProblems(set, mongo, runtime.domain()).of(decision, formed).stream();
  }

  /** The node of a sandbox is this machine. */
  private List<Diagnostic> ofNodes(SetObjects set, Snapshot snapshot, Instant now) {
    if (runtime.isLocal()) {
      return List.of();
    }
    Set<String> heard =
        snapshot.pods().stream()
            .filter(pod -> NodeFailure.isHeard(snapshot, pod))
            .map(Pod::name)
            .collect(Collectors.toSet());
    NodeProblems nodes =
        new NodeProblems(
            set, kube::findIfAllowed, heard, new RemedyCommands(runtime, namespace), now);
    return set.pods().stream().flatMap(pod -> nodes.of(pod).stream()).toList();
  }

  /** The status of a pod on a failed node is out of date, and its log can't be read. */
  private Stream<Diagnostic> ofObjects(SetObjects set, List<Diagnostic> ofNodes, Instant now) {
    List<JsonNode> pods =
        set.pods().stream()
            .filter(
                pod -> ofNodes.stream().noneMatch(it -> it.object().equals(SetObjects.name(pod))))
            .toList();
    RemedyCommands commands = new RemedyCommands(runtime, namespace);
    ContainerProblems containers = new ContainerProblems(set, this::log, commands);
    ConditionProblems conditions = new ConditionProblems(set, commands);
    ProbeProblems probes = new ProbeProblems(set, commands, now);
    return Stream.of(
            ofNodes.stream(),
            PvcProblems.of(set),
            PodProblems.missing(set).stream(),
            pods.stream().flatMap(pod -> PodProblems.unscheduled(set, pod, commands).stream()),
            pods.stream().map(PodObject::new).flatMap(pod -> conditions.of(pod).stream()),
            pods.stream().flatMap(containers::of),
            pods.stream()
                .flatMap(pod ->
                    NetworkProblems.of(set, pod).map(Stream::of).orElseGet(() -> probes.of(pod))))
        .flatMap(problems -> problems);
  }

  private String log(ContainerProblems.Run run) {
    return logs.computeIfAbsent(run, this::read);
  }

  private String read(ContainerProblems.Run run) {
    try {
      return kube.lastLines(Ref.to(Kind.POD, namespace, run.pod()), run.container(), LOG_LINES);
    } catch (ApiException notAllowed) {
      return "";
    }
  }
}
