package io.setkeeper.restore.inplace;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.kubernetes.ApiErrors;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.StoredJson;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.InPlaceState.Volume;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.status.problem.InPlaceSwitch;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests of an in-place restore to the API server. */
final class InPlaceClient {
  /** The detail with the {@link InPlaceState}. Another format needs another name. */
  private static final String DETAIL = "inPlace1";

  /**
   * Its name while the restored oplogs are partly restarted. A CLI that knows nothing of that then
   * refuses the state.
   */
  private static final String DETAIL_WITH_OPLOGS = "inPlace2";

  /** The detail with the {@link SwitchUsers}. Another format needs another name. */
  private static final String USERS = "users1";

  /** The detail with the {@link SwitchOplogs}. Another format needs another name. */
  private static final String OPLOGS = "oplogs1";

  private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";

  private final MongoDeployment deployment;
  private final Kube kube;
  private final Wording wording;
  private final RestoreSource source;
  private Optional<ObjectNode> stored = Optional.empty();
  private SwitchUsers users = SwitchUsers.NONE;
  private SwitchOplogs oplogs = SwitchOplogs.NONE;

  InPlaceClient(MongoDeployment deployment, RestoreSource source) {
    this.source = source;
    this.deployment = deployment;
    this.kube = deployment.kube();
    this.wording = InPlaceProcedure.wording(deployment);
  }

  /** A deployment's restores share this ID, so only one of them can create its ConfigMap. */
  private String id() {
    return "in-place-" + deployment.name();
  }

  private Ref ref(Kind kind, String name) {
    return Ref.to(kind, deployment.namespace(), name);
  }

  private Ref stateRef() {
    return InPlaceSwitch.state(deployment.namespace(), deployment.ref());
  }

  /** Reads the state. The next {@link Write.Save} fails if it has changed since. */
  Optional<InPlaceState> state() {
    stored = kube.find(stateRef());
    users =
        detail(USERS)
            .flatMap(it -> StoredJson.read(it, SwitchUsers.class))
            .orElse(SwitchUsers.NONE);
    oplogs =
        detail(OPLOGS)
            .flatMap(it -> StoredJson.read(it, SwitchOplogs.class))
            .orElse(SwitchOplogs.NONE);
    return stored.map(map ->
        RestoreState.of(map)
            .flatMap(it -> it.detail(DETAIL).or(() -> it.detail(DETAIL_WITH_OPLOGS)))
            .flatMap(it -> StoredJson.read(it, InPlaceState.class))
            .orElseThrow(
                () -> new BlockedException(InPlaceReason.UNREADABLE.with(Json.name(map)))));
  }

  /** The users that were read with the state, or were last kept. */
  SwitchUsers users() {
    return users;
  }

  /** Makes the next {@link Write.Save} store these users, unless the state is read again first. */
  void keep(SwitchUsers changed) {
    users = changed;
  }

  /** The same for the oplogs. */
  void keep(SwitchOplogs changed) {
    oplogs = changed;
  }

  SwitchOplogs oplogs() {
    return oplogs;
  }

  /** The API server's time. The clock of the user's machine may be far from those of the nodes. */
  Optional<Instant> serverTime() {
    return kube.serverTime(stateRef());
  }

  /**
   * Reads the recorded PVs, then the PVCs, then the pods. So a PV that was bound meanwhile refuses
   * its patch, and no pod that started before the fence is missed.
   */
  ObservedRestore observe(List<Volume> recorded) {
    String namespace = deployment.namespace();
    List<MongoSet> sets = deployment.replicaSets();
    Map<String, JsonNode> volumes = new HashMap<>();
    Consumer<String> read =
        name -> kube.find(ref(Kind.PERSISTENT_VOLUME, name)).ifPresent(it -> volumes.put(name, it));
    recorded.stream().map(Volume::name).forEach(read);
    List<JsonNode> pvcs = kube.list(Kind.PERSISTENT_VOLUME_CLAIM, namespace);
    pvcs.stream()
        .filter(it ->
            Meta.labels(it).containsKey(InPlaceState.LABEL)
                || sets.stream().anyMatch(set -> set.ownsPvc(Json.name(it))))
        .map(SwitchObjects::volumeName)
        .filter(name -> !name.isEmpty() && !volumes.containsKey(name))
        .forEach(read);
    List<JsonNode> statefulSets = kube.list(Kind.STATEFUL_SET, namespace);
    List<JsonNode> pods = kube.list(Kind.POD, namespace);
    Map<String, JsonNode> maps = new HashMap<>();
    sets.forEach(set ->
        kube.find(ref(Kind.CONFIG_MAP, DeclaredSet.recordName(set.name())))
            .ifPresent(it -> maps.put(set.name(), it)));
    List<MongoSet> routers =
        deployment.statefulSets().stream().filter(it -> !sets.contains(it)).toList();
    return new ObservedRestore(sets, routers, volumes, pvcs, statefulSets, pods, maps);
  }

  VolumePlacement placement(InPlaceState state, ObservedRestore seen) {
    return new VolumePlacement(state, seen, kube.listIfAllowed(Kind.NODE, ""));
  }

  /** What running pods can do without, but new ones need, as far as the user may read it. */
  List<Ref> missingReferences(ObservedRestore seen) {
    return seen.parts()
        .map(it -> PodTemplate.of(seen.statefulSet(it).tree()).spec())
        .flatMap(it -> new PodReferences(it).required())
        .filter(it -> it.kind() != Kind.PERSISTENT_VOLUME_CLAIM)
        .map(it -> ref(it.kind(), it.name()))
        .distinct()
        .filter(it -> Kube.ifAllowed(() -> kube.find(it).isEmpty()).orElse(false))
        .toList();
  }

  /** Sends a patch that the set can do without, and returns a warning if it is rejected. */
  Optional<StepReason> tryPatch(Write.Patch patch) {
    try {
      send(patch);
      return Optional.empty();
    } catch (ApiException e) {
      if (e.isTransient()) {
        throw e;
      }
      return Optional.of(
          InPlaceReason.ATTRIBUTES_REJECTED.with(
              patch.name(), e.getMessage(), ShellWord.of(patch.patch().toString())));
    }
  }

  /** Carries a step out. After a write that finds its object changed, the next step reads again. */
  StepResult perform(InPlaceStep step) {
    for (Write write : step.writes()) {
      try {
        send(write);
      } catch (ApiException e) {
        // A quota counts a deleted PVC for a moment longer.
        if (String.valueOf(e.getMessage()).contains("exceeded quota")) {
          return new StepResult.Waiting(InPlaceReason.QUOTA.with(String.valueOf(e.getMessage())));
        }
        boolean isStale = e.isConflict() || e.isNotFound();
        if (!isStale || write instanceof Write.Save) {
          throw e;
        }
        break;
      }
    }
    return step.writes().isEmpty()
        ? new StepResult.Waiting(step.what())
        : new StepResult.Applied(step.what());
  }

  private void send(Write write) {
    switch (write) {
      case Write.Create(Kind kind, ObjectNode object) ->
          kube.create(ref(kind, Json.name(object)), object);
      case Write.Patch(Kind kind, String name, ObjectNode patch) ->
          kube.patch(ref(kind, name), patch);
      case Write.Delete(Kind kind, JsonNode seen) -> kube.delete(ref(kind, Json.name(seen)), seen);
      case Write.Scale(String name, int replicas) ->
          kube.scale(ref(Kind.STATEFUL_SET, name), replicas);
      case Write.Save(InPlaceState state) -> save(state);
      case Write.Forget() -> kube.delete(stateRef(), stored.orElseThrow());
    }
  }

  /** Makes Kubernetes delete an object with the restore's state. */
  ObjectNode owned(ObjectNode object) {
    Json.list(Json.with(object, "metadata"), "ownerReferences")
        .add(Meta.reference(stored.orElseThrow(), false).put("blockOwnerDeletion", false));
    return object;
  }

  /** The Secret with which the staging pods read a repository that the user has named. */
  Ref credentials(InPlaceState state) {
    return ref(Kind.SECRET, "setkeeper-restore-" + state.id());
  }

  /** See {@link RestoreSource#origin}. It is that of the command which began the restore. */
  String origin() {
    return stored.isPresent() ? detail(RestoreState.ORIGIN).orElse("") : source.origin();
  }

  /** The same for {@link RestoreSource#leaked}. */
  Optional<LeakedCredentials> leaked() {
    return stored.isPresent()
        ? stored.flatMap(RestoreState::of).flatMap(LeakedCredentials::in)
        : source.leaked();
  }

  private Optional<String> detail(String name) {
    return stored.flatMap(RestoreState::of).flatMap(it -> it.detail(name));
  }

  private void save(InPlaceState state) {
    if (!origin().isEmpty()
        && detail(RestoreState.PODS).isPresent()
        && state.phase() != InPlacePhase.STAGING) {
      kube.find(credentials(state))
          .ifPresent(it -> kube.deleteIfSame(credentials(state).path(), it));
    }
    String goal = state.phase().isMovingVolumes() ? state.goal().word() : "";
    new RestoreStore(kube).replace(stored, describe(state), Map.of(InPlaceSwitch.KEY, goal));
  }

  /** The state, with what {@code status} shows of it. */
  private RestoreState describe(InPlaceState state) {
    String forward = "restore --in-place";
    String back = forward + " --back";
    Map<String, String> details =
        new HashMap<>(
            Map.of(
                oplogs.isPartial() ? DETAIL_WITH_OPLOGS : DETAIL,
                Json.MAPPER.writeValueAsString(state),
                RestoreState.TARGET,
                state.target().requested(),
                "stage",
                wording.of(InPlacePlan.stage(state))));
    details.put(RestoreState.ORIGIN, origin());
    if (!users.parts().isEmpty()) {
      details.put(USERS, Json.MAPPER.writeValueAsString(users));
    }
    if (!oplogs.equals(SwitchOplogs.NONE)) {
      details.put(OPLOGS, Json.MAPPER.writeValueAsString(oplogs));
    }
    leaked().ifPresent(it -> details.put(LeakedCredentials.DETAIL, it.json()));
    if (state.phase() == InPlacePhase.STAGING) {
      details.put(
          RestoreState.PODS,
          deployment.replicaSets().stream()
              .flatMap(it -> StagingSet.pods(it, state).stream().limit(1))
              .collect(Collectors.joining(",")));
    } else if (!state.phase().isBeforeSwitch()) {
      details.put(
          "undo",
          state.goal() == Side.RESTORED && state.phase() != InPlacePhase.DISCARDING ? back : "");
    }
    String command =
        switch (state.phase()) {
          case STAGING, READY -> forward;
          case STOPPING, RESERVING, BINDING, STARTING ->
              state.goal() == Side.RESTORED ? forward : back;
          case SWITCHED, DISCARDING -> forward + " --finish";
        };

    String namespace = deployment.namespace();
    return new RestoreState(
        id(),
        RestoreState.Mode.IN_PLACE,
        namespace,
        deployment.ref(),
        namespace,
        state.target().point().second(),
        List.of(command.split(" ", -1)),
        List.of(),
        details);
  }

  /** The permissions that a switch would lack while the set is stopped. */
  List<String> missingPermissions() {
    return Stream.of(
            denied(Kind.PERSISTENT_VOLUME, "", "get", "patch"),
            denied(Kind.PERSISTENT_VOLUME_CLAIM, "", "create", "patch", "delete"),
            denied(Kind.CONFIG_MAP, "", "create", "patch", "delete"),
            denied(Kind.STATEFUL_SET, "", "create", "patch", "delete"),
            denied(Kind.STATEFUL_SET, "scale", "get", "update"),
            denied(Kind.POD, "", "delete"),
            source.origin().isEmpty()
                ? Stream.<String>empty()
                : denied(Kind.SECRET, "", "get", "create", "delete"))
        .flatMap(Function.identity())
        .toList();
  }

  private Stream<String> denied(Kind kind, String subresource, String... verbs) {
    return Stream.of(verbs)
        .filter(verb -> !isAllowed(kind, subresource, verb))
        .map(verb ->
            verb + " on " + kind.resource() + (subresource.isEmpty() ? "" : "/" + subresource));
  }

  private boolean isAllowed(Kind kind, String subresource, String verb) {
    ObjectNode review =
        Json.object()
            .put("apiVersion", "authorization.k8s.io/v1")
            .put("kind", "SelfSubjectAccessReview");
    Json.with(review, "spec", "resourceAttributes")
        .put("namespace", ref(kind, "").namespace())
        .put("group", kind.group())
        .put("resource", kind.plural())
        .put("subresource", subresource)
        .put("verb", verb);
    try {
      return Fields.flag(
          Json.parse(kube.client().raw(REVIEWS, "POST", review.toString())), "status", "allowed");
    } catch (KubernetesClientException e) {
      throw ApiErrors.of(e);
    }
  }
}
