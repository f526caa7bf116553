package io.setkeeper.status.diagnosis;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.system.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The reader of the problems with TLS, credentials, missing objects and stranded Jobs. Used by one
 * thread.
 */
public final class DiagnosisReader {
  /**
   * The checks open new connections, so a watch repeats them only this often, or when a pod
   * changes.
   */
  private static final Duration MAX_AGE = Duration.ofSeconds(20);

  private record PodState(String uid, Optional<AccessFailure.Kind> failure) {}

  private final Kube kube;
  private final RemedyCommands commands;
  private List<PodState> checked = List.of();
  private List<String> wereSilent = List.of();
  private List<Diagnostic> problems = List.of();
  private CertificateStatus certificate = CertificateStatus.UNKNOWN;
  private Instant expiry = Instant.MIN;

  /** A reader for one replica set or sharded cluster. It sends no request yet. */
  public DiagnosisReader(Kube kube, RuntimeTarget runtime, String namespace) {
    this.kube = kube;
    this.commands = new RemedyCommands(runtime, namespace);
  }

  /**
   * The problems of StatefulSets that share their Secrets. Objects that the caller may not read are
   * not checked.
   */
  public List<Diagnostic> read(List<MongoSet> sets, List<Target> targets, Instant now) {
    List<Target> reachable = targets.stream().filter(Target::isReachable).toList();
    List<PodState> states =
        reachable.stream().map(it -> new PodState(it.pod().uid(), it.failedStep())).toList();
    List<String> silent =
        targets.stream().filter(Target::isSilent).map(it -> it.pod().name()).toList();
    if (now.isAfter(expiry) || !states.equals(checked) || !silent.equals(wereSilent)) {
      problems = diagnose(sets, reachable, silent, now);
      checked = states;
      wereSilent = silent;
      expiry = now.plus(MAX_AGE);
    }
    return problems;
  }

  /** The certificates as of the last {@link #read}. */
  public CertificateStatus certificate() {
    return certificate;
  }

  private List<Diagnostic> diagnose(
      List<MongoSet> sets, List<Target> targets, List<String> silent, Instant now) {
    ObjectLookup objects =
        new ObjectLookup((kind, name) -> kube.find(Ref.to(kind, commands.namespace(), name)));
    ConfigMaps configMaps = name -> objects.find(Kind.CONFIG_MAP, name);
    List<JsonNode> statefulSets =
        sets.stream()
            .<JsonNode>flatMap(it -> objects.find(Kind.STATEFUL_SET, it.name()).stream())
            .toList();
    if (statefulSets.isEmpty()) {
      return List.of();
    }
    List<Server> servers =
        Parallel.map(
                targets,
                target ->
                    objects
                        .find(Kind.POD, target.pod().name())
                        .map(pod -> target.check(new PodObject(pod).template(configMaps), objects)))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    List<StartingPod> starting =
        silent.stream()
            .flatMap(pod -> objects.find(Kind.POD, pod).map(PodObject::new).stream())
            .flatMap(pod -> StartingPod.ofSilent(pod, configMaps).stream())
            .toList();
    Subject subject = Subject.of(statefulSets.getFirst(), commands);
    Diagnosis diagnosis =
        new Diagnosis(
            subject,
            objects,
            statefulSets.stream()
                .map(it -> new StatefulSetObject(it).template(configMaps))
                .toList(),
            servers,
            starting);
    certificate = diagnosis.certificate(statefulSets.getFirst(), now);
    List<JsonNode> pods = kube.listIfAllowed(Kind.POD, commands.namespace()).orElse(List.of());
    return Stream.concat(
            diagnosis.problems(now).stream(), new StrandedJobs(subject, now).among(pods))
        .toList();
  }
}
