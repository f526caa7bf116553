package io.setkeeper.status;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.observe.CoordinatorReport;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ReportClient;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.status.diagnosis.Target;
import io.setkeeper.system.Parallel;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The access to the reports of one replica set's sidecars.
 *
 * @param kube a {@linkplain Kube#caching caching} client
 */
public record SetReports(Kube kube, RuntimeTarget runtime, MongoSet set, InstantSource clock) {
  /** Whether any pod has a report. */
  public boolean exist() {
    return set.pods(kube).stream()
        .anyMatch(it -> !Meta.annotation(it, Annotations.MEMBER_REPORT).isEmpty());
  }

  /**
   * Whether the user lacks a permission that a query of the mongods needs, so that the reports on
   * the pods are all that there is to read.
   *
   * @param given the user's own credentials and TLS settings, which replace the Secrets
   */
  public boolean areOnlySource(MongodAccess given) {
    return kube.listIfAllowed(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace()).isEmpty()
        || (exist()
            && ((given.equals(MongodAccess.OPEN) && deniesSecrets())
                || kube.deniesPortForward(ref(Kind.POD, set.podNames().getFirst()))));
  }

  private boolean deniesSecrets() {
    MongodAccess found = new SidecarSecrets(kube).complete(set, MongodAccess.OPEN);
    boolean isLacking =
        (set.demandsTls() && found.tls().isEmpty())
            || (set.requiresAuth() && found.credentials().isEmpty() && found.keyFile().isEmpty());
    return isLacking
        && new PodReferences(PodTemplate.of(statefulSet()).spec())
            .required()
            .filter(it -> it.kind() == Kind.SECRET)
            .anyMatch(it -> Kube.ifAllowed(() -> kube.find(ref(Kind.SECRET, it.name()))).isEmpty());
  }

  /** A reader of the reports on the pods. */
  public StatusReader published() {
    return reader(onPods());
  }

  /** The coordinator's report, if this set has the config servers. */
  CoordinatorReport coordinator() {
    return members(onPods()).coordinator();
  }

  /**
   * A reader of reports that the sidecars make now. It is empty unless each of them answers, and
   * confirms that its mongod accepts the credentials in the Secrets.
   */
  Optional<StatusReader> requested() {
    List<JsonNode> pods = set.pods(kube);
    Map<String, MemberReport> last = onPods();
    if (pods.isEmpty()
        || !Meta.annotation(statefulSet(), Annotations.EXTERNAL).isEmpty()
        || !pods.stream().allMatch(it -> isWorthAsking(it, last))
        || kube.listIfAllowed(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace()).isEmpty()) {
      return Optional.empty();
    }
    Map<String, MemberReport> current = new HashMap<>();
    // Meanwhile, a reading of the last reports fills the cache with the other objects.
    List<Optional<MemberReport>> answers =
        Parallel.both(
            () -> reader(last).read(), () -> Parallel.map(pods, this::request), (_, all) -> all);
    for (int i = 0; i < pods.size(); i++) {
      if (answers.get(i).isEmpty()) {
        return Optional.empty();
      }
      current.put(Json.name(pods.get(i)), answers.get(i).orElseThrow());
    }
    return Optional.of(reader(current));
  }

  private static boolean isWorthAsking(JsonNode pod, Map<String, MemberReport> last) {
    PodObject object = new PodObject(pod);
    return object.isReady()
        && !object.isTerminating()
        && Meta.annotation(pod, Annotations.CONDITION).isEmpty()
        && last.containsKey(object.name());
  }

  /** A report that lacks a part of the status is of no use. */
  private Optional<MemberReport> request(JsonNode pod) {
    ContainerVariables.Sources objects = SidecarSecrets.readable(kube, set.namespace());
    PodTemplate spec = new PodObject(pod).template(name -> objects.find(Kind.CONFIG_MAP, name));
    Optional<MongodSpec> mongod = spec.server().filter(MongodSpec::showsAllOptions);
    boolean isPrimary = new PodObject(pod).label(Labels.ROLE).equals("primary");
    return mongod
        .flatMap(_ ->
            ReportClient.request(kube, pod, Target.credentialsToCheck(spec, objects, isPrimary)))
        .filter(it -> ReportedMembers.isPrimary(it) == isPrimary)
        .filter(it -> it.details().version().isPresent())
        .filter(it ->
            it.details().certificate().isPresent()
                || !mongod.orElseThrow().tlsMode().connectsWithTls());
  }

  /** The set as the reports on these pods show it. It sends no request. */
  public static Snapshot snapshot(ObjectNode statefulSet, List<JsonNode> pods, Instant now) {
    return new ReportedMembers(
            new StatusReader.ApiObjects(statefulSet, pods, List.of()),
            Optional.empty(),
            ReportedMembers.onPods(pods, now))
        .snapshot();
  }

  private Map<String, MemberReport> onPods() {
    return ReportedMembers.onPods(set.pods(kube), clock.instant());
  }

  private StatusReader reader(Map<String, MemberReport> reports) {
    return new StatusReader(kube, runtime, set, members(reports), clock);
  }

  private ReportedMembers members(Map<String, MemberReport> reports) {
    List<JsonNode> pvcs =
        kube.listIfAllowed(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace()).orElse(List.of());
    return new ReportedMembers(
        new StatusReader.ApiObjects(statefulSet(), set.pods(kube), pvcs),
        kube.findIfAllowed(ref(Kind.CONFIG_MAP, DeclaredSet.recordName(set.name()))),
        reports);
  }

  private ObjectNode statefulSet() {
    return kube.find(set.ref()).orElseThrow(set::gone);
  }

  private Ref ref(Kind kind, String name) {
    return Ref.to(kind, set.namespace(), name);
  }
}
