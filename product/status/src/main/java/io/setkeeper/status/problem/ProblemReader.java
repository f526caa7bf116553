package io.setkeeper.status.problem;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.remote.cluster.Ref;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The reader of a StatefulSet's problems. Used by one thread. */
public final class ProblemReader {
  /** As many lines as a program may print after the reason for its end. */
  private static final int LOG_LINES = 500;

  private final Kube kube;
  private final Place place;
  private final String namespace;
  private final Map<ContainerProblems.Run, String> logs = new HashMap<>();

  /** A reader for the StatefulSets of a namespace. */
  public ProblemReader(Kube kube, Place place, String namespace) {
    this.kube = kube;
    this.place = place;
    this.namespace = namespace;
  }

  /** The problems of a StatefulSet's own objects: claims, pods and containers. */
  public List<Problem> of(SetObjects set) {
    return ofObjects(set).toList();
  }

  /**
   * The problems of a replica set.
   *
   * @param decision what the sidecar does now
   * @param formed whether the set is initiated
   */
  public List<Problem> of(MongoSet mongo, String decision, boolean formed) {
    return SetObjects.read(kube, namespace, mongo.name())
        .map(set -> Stream.concat(ofObjects(set), refusal(set, mongo, decision, formed)).toList())
        .orElseGet(List::of);
  }

  /** The reason why the volume of a StatefulSet's claim does not grow; empty if none is known. */
  public Optional<Problem> ofGrowth(String statefulSet, JsonNode claim) {
    return SetObjects.read(kube, namespace, statefulSet)
        .flatMap(set -> ClaimProblems.ofGrowth(set, claim));
  }

  private Stream<Problem> refusal(SetObjects set, MongoSet mongo, String decision, boolean formed) {
    return new RefusalProblems(set, mongo, place.domain()).of(decision, formed).stream();
  }

  private Stream<Problem> ofObjects(SetObjects set) {
    Commands commands = new Commands(place, namespace);
    ContainerProblems containers = new ContainerProblems(set, this::log, commands);
    ProbeProblems probes = new ProbeProblems(set, commands);
    return Stream.of(
            ClaimProblems.of(set),
            PodProblems.missing(set, commands).stream(),
            set.pods().stream()
                .flatMap(pod -> PodProblems.unscheduled(set, pod, commands).stream()),
            set.pods().stream().flatMap(containers::of),
            set.pods().stream().flatMap(probes::of))
        .flatMap(problems -> problems);
  }

  private String log(ContainerProblems.Run run) {
    return logs.computeIfAbsent(run, this::read);
  }

  private String read(ContainerProblems.Run run) {
    try {
      return kube.lastLines(Ref.to(Kind.POD, namespace, run.pod()), run.container(), LOG_LINES);
    } catch (ApiRefusal notAllowed) {
      return "";
    }
  }
}
