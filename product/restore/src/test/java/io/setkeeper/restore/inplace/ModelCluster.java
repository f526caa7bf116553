package io.setkeeper.restore.inplace;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.StoredJson;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.inplace.InPlaceState.Part;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import io.setkeeper.testkit.kubernetes.FakeObjects;
import io.setkeeper.testkit.kubernetes.StatefulSetController;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sets of an in-place restore among {@link FakeObjects}, with a model of the volume controller.
 * It deletes a released PV with its data, and fails as soon as a pod starts in an unsafe way.
 */
final class ModelCluster {
  static final String ID = "a1b2c3";
  private static final String EMPTY = "empty";
  private static final Kind PV = Kind.PERSISTENT_VOLUME;
  private static final Kind PVC = Kind.PERSISTENT_VOLUME_CLAIM;
  private static final Map<Kind, String> COLLECTIONS = new ConcurrentHashMap<>();

  private final List<MongoSet> sets;
  private final List<MongoSet> routers;
  private final FakeObjects objects = new FakeObjects();
  private final StatefulSetController controller = new StatefulSetController(objects, "shop");
  private int counter;
  Optional<InPlaceState> state;

  /** Running sets, each with a PVC that a scale-down has left, and with filled staging volumes. */
  ModelCluster(boolean isSharded) {
    sets =
        isSharded
            ? List.of(
                FakeSet.described("config", "config", 1, "data"),
                FakeSet.described("db", "db", 2, "data"))
            : List.of(FakeSet.described("db", "db", 3, "data"));
    routers = isSharded ? List.of(FakeSet.described("router", "router", 1)) : List.of();
    List<Part> parts =
        parts().map(it -> new Part(Side.RESTORED, it.name(), it.replicas(), "", Map.of())).toList();
    InPlaceState staging =
        new InPlaceState(
            ID,
            new InPlaceState.Target("@9", 9, 0, false),
            InPlacePhase.STAGING,
            Side.PREVIOUS,
            Side.PREVIOUS,
            parts,
            List.of(),
            Epoch.NONE,
            Epoch.NONE);
    state = Optional.of(staging);
    controller.admitting(this::start);
    for (MongoSet part : parts().toList()) {
      ObjectNode spec = add(Kind.STATEFUL_SET, part.name()).putObject("spec");
      spec.withObject("/selector/matchLabels").put("app", "db");
      spec.putObject("persistentVolumeClaimRetentionPolicy").put("whenScaled", "Delete");
      part.claimTemplates()
          .forEach(it ->
              spec.withArray("volumeClaimTemplates")
                  .addObject()
                  .putObject("metadata")
                  .put("name", it));
    }
    for (MongoSet set : sets) {
      IntStream.rangeClosed(0, set.replicas())
          .forEach(i -> provision(newPvc(set.name() + "-" + i, "app", "db"), "previous"));
      StagingSet.pods(set, staging)
          .forEach(pod -> provision(newPvc(pod, InPlaceState.LABEL, ID), "restored"));
      add(Kind.CONFIG_MAP, DeclaredSet.recordName(set.name()))
          .putObject("data")
          .put("replicaSetId", "previous")
          .put("highestId", "7");
    }
    applyManifests();
    settle();
  }

  private Stream<MongoSet> parts() {
    return Stream.concat(sets.stream(), routers.stream());
  }

  private static String collection(Kind kind) {
    return COLLECTIONS.computeIfAbsent(kind, _ -> "/" + kind.path("shop"));
  }

  private static String path(Kind kind, String name) {
    return collection(kind) + "/" + name;
  }

  List<ObjectNode> all(Kind kind) {
    return objects.list(collection(kind));
  }

  ObjectNode get(Kind kind, String name) {
    return objects.get(path(kind, name));
  }

  /** Removes an object at once, whatever its finalizers. */
  void remove(Kind kind, String name) {
    objects.remove(path(kind, name));
  }

  private ObjectNode add(Kind kind, String name) {
    return add(kind, Meta.create("v1", kind.kind(), "shop", name));
  }

  private ObjectNode add(Kind kind, ObjectNode object) {
    if (kind == PVC) {
      Json.list(Json.with(object, "metadata"), "finalizers")
          .add(StatefulSetController.PVC_PROTECTION);
      phase(object, "Pending");
    }
    return objects.create(collection(kind), object);
  }

  private ObjectNode newPvc(String pod, String label, String value) {
    ObjectNode pvc = add(PVC, "data-" + pod);
    Json.with(pvc, "metadata", "labels").put(label, value);
    return pvc;
  }

  /** Gives a PVC a new PV with this data. */
  void provision(ObjectNode pvc, String data) {
    ObjectNode volume = add(PV, "pv-" + ++counter).put("content", data);
    Json.with(volume, "spec").put("persistentVolumeReclaimPolicy", "Delete");
    bind(pvc, volume);
  }

  /** What Argo CD or {@code kubectl apply} does. */
  void applyManifests() {
    parts().forEach(it -> send(new Write.Scale(it.name(), it.replicas())));
  }

  ObservedRestore observe() {
    Map<String, JsonNode> maps = new HashMap<>();
    for (MongoSet set : sets) {
      String path = path(Kind.CONFIG_MAP, DeclaredSet.recordName(set.name()));
      objects.find(path).ifPresent(_ -> maps.put(set.name(), objects.read(path)));
    }
    return new ObservedRestore(
        sets,
        routers,
        list(PV).stream().collect(Collectors.toMap(Json::name, it -> it)),
        list(PVC),
        list(Kind.STATEFUL_SET),
        list(Kind.POD),
        maps);
  }

  private List<JsonNode> list(Kind kind) {
    return objects.readAll(collection(kind));
  }

  /** Applies a write, unless its precondition fails. */
  void send(Write write) {
    switch (write) {
      case Write.Create(Kind kind, ObjectNode object) -> {
        if (accepts("create", path(kind, Json.name(object)), object)) {
          add(kind, object);
        }
      }
      case Write.Patch(Kind kind, String name, ObjectNode patch) -> {
        assertThat(Json.version(patch)).as("the version that was read").isPositive();
        if (accepts("patch", path(kind, name), patch)) {
          objects.patch(path(kind, name), patch);
        }
      }
      case Write.Delete(Kind kind, JsonNode seen) -> {
        String path = path(kind, Json.name(seen));
        objects
            .find(path)
            .filter(it -> Json.uid(it).equals(Json.uid(seen)))
            .ifPresent(_ -> objects.delete(path));
      }
      case Write.Scale(String name, int replicas) ->
          Json.with(get(Kind.STATEFUL_SET, name), "spec").put("replicas", replicas);
      case Write.Save(InPlaceState next) ->
          state =
              Optional.of(
                  StoredJson.read(Json.MAPPER.writeValueAsString(next), InPlaceState.class)
                      .orElseThrow());
      case Write.Forget() -> state = Optional.empty();
    }
  }

  /** A write may come too late, but it must be valid. */
  private boolean accepts(String verb, String path, JsonNode body) {
    Optional<ApiResponse> refusal = objects.refusal(verb, path, body);
    refusal.ifPresent(it -> assertThat(it.code()).as(it.body()).isIn(404, 409));
    return refusal.isEmpty();
  }

  /** Runs the controllers until they have nothing left to do. */
  void settle() {
    objects.settle(this::runControllers);
  }

  /** Runs each controller once, on all objects. */
  void runControllers() {
    controllers(() -> true).forEach(Runnable::run);
  }

  /** Runs the controllers in a random order, each on some of its objects. */
  void runControllers(Random random) {
    List<Runnable> all = new ArrayList<>(controllers(() -> random.nextInt(3) == 0));
    Collections.shuffle(all, random);
    all.forEach(Runnable::run);
  }

  private List<Runnable> controllers(Supplier<Boolean> hasTime) {
    controller.holding(_ -> !hasTime.get());
    return List.of(
        controller::sync,
        () ->
            all(Kind.POD).stream()
                .filter(it -> isRouter(it) && !Json.terminating(it) && hasTime.get())
                .forEach(router ->
                    running().stream().findFirst().ifPresent(it -> router.put("content", it))),
        () -> all(PVC).stream().filter(_ -> hasTime.get()).forEach(this::syncPvc),
        () -> {
          List<String> claimUids = all(PVC).stream().map(Json::uid).toList();
          all(PV).stream().filter(_ -> hasTime.get()).forEach(it -> syncVolume(it, claimUids));
        });
  }

  private boolean isRouter(JsonNode pod) {
    return routers.stream().anyMatch(it -> it.owns(Json.name(pod)));
  }

  /** Starts a member with the data of its PVC, once that is bound. */
  private boolean start(ObjectNode pod) {
    if (isRouter(pod)) {
      return true;
    }
    ObjectNode pvc = get(PVC, "data-" + Json.name(pod));
    if (!SwitchObjects.isIn("Bound", pvc)) {
      return false;
    }
    String data = Json.text(get(PV, SwitchObjects.volumeName(pvc)), "content");
    String name = DeclaredSet.recordName(Json.name(pod).replaceFirst("-\\d+$", ""));
    ObjectNode map =
        Json.with(
            objects.find(path(Kind.CONFIG_MAP, name)).orElseGet(() -> add(Kind.CONFIG_MAP, name)),
            "data");
    Json.preset(map, "replicaSetId", data);
    pod.put("content", data);
    assertThat(data)
        .as("the data of " + Json.name(pod))
        .isNotEqualTo(EMPTY)
        .isEqualTo(Json.text(map, "replicaSetId"));
    assertThat(running()).as("the data of all pods").allMatch(data::equals);
    return true;
  }

  /** The data of each running member, and the data that each router has seen. */
  List<String> running() {
    return contents(Kind.POD);
  }

  /** The data of each PV. */
  List<String> stored() {
    return contents(PV);
  }

  private List<String> contents(Kind kind) {
    return all(kind).stream().flatMap(it -> Fields.optional(it, "content").stream()).toList();
  }

  private void syncPvc(ObjectNode pvc) {
    String wanted = SwitchObjects.volumeName(pvc);
    boolean isPending = SwitchObjects.isIn("Pending", pvc);
    Optional<ObjectNode> volume =
        (wanted.isEmpty() ? all(PV).stream() : objects.find(path(PV, wanted)).stream())
            .filter(it -> Json.text(it, "spec", "claimRef", "name").equals(Json.name(pvc)))
            .filter(it -> !wanted.isEmpty() || !Json.has(it, "spec", "volumeAttributesClassName"))
            .filter(it ->
                SwitchObjects.boundUid(it).equals(Json.uid(pvc))
                    || (isPending
                        && SwitchObjects.isIn("Available", it)
                        && SwitchObjects.boundUid(it).isEmpty()))
            .findFirst();
    if (volume.isPresent()) {
      bind(pvc, volume.get());
    } else if (wanted.isEmpty()) {
      provision(pvc, EMPTY);
    } else if (!isPending) {
      phase(pvc, "Lost");
    }
  }

  private void syncVolume(ObjectNode volume, List<String> claimUids) {
    if (SwitchObjects.boundUid(volume).isEmpty()) {
      phase(volume, "Available");
    } else if (!claimUids.contains(SwitchObjects.boundUid(volume))) {
      phase(volume, "Released");
      if (SwitchObjects.reclaimPolicy(volume).equals("Delete")) {
        remove(PV, Json.name(volume));
      }
    }
  }

  private static void bind(ObjectNode pvc, ObjectNode volume) {
    Json.with(volume, "spec", "claimRef").put("name", Json.name(pvc)).put("uid", Json.uid(pvc));
    Json.with(pvc, "spec").put("volumeName", Json.name(volume));
    phase(pvc, "Bound");
    phase(volume, "Bound");
  }

  private static void phase(ObjectNode object, String phase) {
    Json.with(object, "status").put("phase", phase);
  }
}
