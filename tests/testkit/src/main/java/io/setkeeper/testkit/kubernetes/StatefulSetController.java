package io.setkeeper.testkit.kubernetes;

import static io.setkeeper.testkit.kubernetes.FakeObjects.isTerminating;
import static io.setkeeper.testkit.kubernetes.FakeObjects.metadata;
import static io.setkeeper.testkit.kubernetes.FakeObjects.name;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fake StatefulSet controller of one namespace, which also does the work of the kubelet and of
 * PVC protection. It runs only when a test calls it. Pods start in parallel and are ready at once.
 * The revisions of a StatefulSet are named {@code a}, {@code b} and so on.
 */
public final class StatefulSetController {
  /** The finalizer that keeps a PVC while a pod mounts it. */
  public static final String PVC_PROTECTION = "kubernetes.io/pvc-protection";

  private static final String REVISION = "controller-revision-hash";

  private final FakeObjects objects;
  private final String sets;
  private final String pods;
  private final String pvcs;
  private final Map<String, List<JsonNode>> templates = new HashMap<>();
  private Predicate<String> isHeld = _ -> false;
  private Predicate<ObjectNode> isAdmitted = _ -> true;
  private Predicate<JsonNode> fails = _ -> false;

  public StatefulSetController(FakeObjects objects, String namespace) {
    this.objects = objects;
    sets = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets";
    pods = "/api/v1/namespaces/" + namespace + "/pods";
    pvcs = "/api/v1/namespaces/" + namespace + "/persistentvolumeclaims";
  }

  /** Leaves the pods and PVCs with these names as they are. */
  public void holding(Predicate<String> names) {
    isHeld = names;
  }

  /** Passes each new pod to a hook, which may change it, or refuse it for now. */
  public void admitting(Predicate<ObjectNode> hook) {
    isAdmitted = hook;
  }

  /** Makes these pods not ready, which halts a rolling update. */
  public void failing(Predicate<JsonNode> failingPods) {
    fails = failingPods;
  }

  /** The revision of a pod. */
  public static String revision(JsonNode pod) {
    return pod.path("metadata").path("labels").path(REVISION).asString("");
  }

  /** Runs until nothing is left to do. */
  public void settle() {
    objects.settle(this::sync);
  }

  /** Makes at most one step for each pod and PVC. */
  public void sync() {
    objects.list(sets).forEach(this::syncSet);
    objects.list(pvcs).stream().filter(it -> !isHeld.test(name(it))).forEach(this::protect);
  }

  private void syncSet(ObjectNode set) {
    if (isTerminating(set)) {
      Stream.concat(objects.list(pods).stream(), objects.list(pvcs).stream())
          .forEach(it -> own(set, it, false));
      removeFinalizer(sets, set, "orphan");
      return;
    }
    String revision = updateRevision(set);
    int replicas = replicas(set);
    int end = podsOf(set).stream().mapToInt(it -> ordinal(it) + 1).reduce(replicas, Math::max);
    for (int ordinal = 0; ordinal < end; ordinal++) {
      String name = name(set) + "-" + ordinal;
      if (!isHeld.test(name)) {
        syncPod(set, name, ordinal < replicas);
      }
    }
    List<ObjectNode> present = podsOf(set);
    List<ObjectNode> outdated =
        present.stream().filter(it -> !revision(it).equals(revision)).toList();
    boolean isAvailable =
        present.size() == replicas && present.stream().allMatch(StatefulSetController::isReady);
    ObjectNode status = set.withObjectProperty("status");
    status.put("updateRevision", revision).put("updatedReplicas", present.size() - outdated.size());
    if (!status.has("currentRevision") || (isAvailable && outdated.isEmpty())) {
      status.put("currentRevision", revision);
    }
    JsonNode strategy = set.path("spec").path("updateStrategy");
    if (isAvailable && !strategy.path("type").asString("").equals("OnDelete")) {
      outdated.stream()
          .filter(it -> ordinal(it) >= strategy.at("/rollingUpdate/partition").asInt(0))
          .max(Comparator.comparingInt(StatefulSetController::ordinal))
          .filter(it -> !isHeld.test(name(it)))
          .ifPresent(it -> objects.delete(pods + "/" + name(it)));
    }
  }

  private void syncPod(ObjectNode set, String name, boolean isWanted) {
    String path = pods + "/" + name;
    ObjectNode pod = objects.find(path).orElse(null);
    if (pod == null) {
      if (isWanted) {
        start(set, name);
      }
    } else if (isTerminating(pod)) {
      objects.remove(path);
      if (!isWanted && deletesPvcs(set, "whenScaled")) {
        pvcsOf(pod).forEach(it -> objects.delete(pvcs + "/" + name(it)));
      }
    } else if (!isWanted) {
      objects.delete(path);
    } else {
      own(set, pod, true);
      pvcsOf(pod).forEach(it -> own(set, it, deletesPvcs(set, "whenDeleted")));
      if (fails.test(pod)) {
        pod.withObject("/status/conditions/0").put("status", "False");
      }
    }
  }

  /** Creates a pod's missing PVCs, and the pod unless one of them is terminating. */
  private void start(ObjectNode set, String name) {
    ObjectNode pod = set.withObject("/spec/template").deepCopy();
    metadata(pod).put("name", name).set("namespace", set.at("/metadata/namespace"));
    pod.withObject("/metadata/labels").put(REVISION, updateRevision(set));
    pod.withObjectProperty("spec").put("nodeName", "node-" + ordinal(pod));
    for (JsonNode template : set.at("/spec/volumeClaimTemplates")) {
      String pvc = name(template) + "-" + name;
      pod.withArray("/spec/volumes")
          .addObject()
          .put("name", name(template))
          .putObject("persistentVolumeClaim")
          .put("claimName", pvc);
      if (objects.find(pvcs + "/" + pvc).isEmpty()) {
        ObjectNode created = template.deepCopy().asObject();
        metadata(created)
            .put("name", pvc)
            .set("labels", set.withObject("/spec/selector/matchLabels").deepCopy());
        created.putObject("status").put("phase", "Pending");
        protect(objects.create(pvcs, created));
      }
    }
    ObjectNode status = pod.putObject("status").put("phase", "Running").put("podIP", "127.0.0.1");
    status
        .putArray("conditions")
        .addObject()
        .put("type", "Ready")
        .put("status", fails.test(pod) ? "False" : "True");
    for (JsonNode container : pod.at("/spec/containers")) {
      status
          .withArrayProperty("containerStatuses")
          .addObject()
          .put("name", container.path("name").asString())
          .put("ready", true)
          .withObject("/state/running");
    }
    own(set, pod, true);
    if (pvcsOf(pod).noneMatch(FakeObjects::isTerminating) && isAdmitted.test(pod)) {
      objects.create(pods, pod);
    }
  }

  private void protect(ObjectNode pvc) {
    if (!isTerminating(pvc)) {
      ArrayNode finalizers = metadata(pvc).withArrayProperty("finalizers");
      if (finalizers.valueStream().noneMatch(it -> it.asString().equals(PVC_PROTECTION))) {
        finalizers.add(PVC_PROTECTION);
      }
    } else if (objects.list(pods).stream().flatMap(this::pvcsOf).noneMatch(pvc::equals)) {
      removeFinalizer(pvcs, pvc, PVC_PROTECTION);
    }
  }

  private void removeFinalizer(String collection, ObjectNode object, String finalizer) {
    ObjectNode patch = object.objectNode();
    metadata(patch).putArray("$deleteFromPrimitiveList/finalizers").add(finalizer);
    objects.patch(collection + "/" + name(object), patch);
  }

  /** Makes a StatefulSet the owner of an object that has none, or releases the object. */
  private static void own(ObjectNode set, ObjectNode object, boolean isOwner) {
    JsonNode uid = metadata(set).path("uid");
    JsonNode owners = metadata(object).path("ownerReferences");
    if (isOwner && owners.isEmpty()) {
      metadata(object)
          .putArray("ownerReferences")
          .addObject()
          .put("kind", "StatefulSet")
          .put("name", name(set))
          .put("controller", true)
          .set("uid", uid);
    } else if (!isOwner && owners.path(0).path("uid").equals(uid)) {
      metadata(object).remove("ownerReferences");
    }
  }

  private String updateRevision(ObjectNode set) {
    List<JsonNode> known = templates.computeIfAbsent(name(set), _ -> new ArrayList<>());
    JsonNode template = set.withObjectProperty("spec").withObjectProperty("template");
    if (!known.contains(template)) {
      known.add(template.deepCopy());
    }
    return Character.toString('a' + known.indexOf(template));
  }

  private List<ObjectNode> podsOf(ObjectNode set) {
    String prefix = name(set) + "-";
    return objects.list(pods).stream()
        .filter(it -> name(it).startsWith(prefix) && name(it).lastIndexOf('-') < prefix.length())
        .toList();
  }

  private Stream<ObjectNode> pvcsOf(JsonNode pod) {
    return pod.path("spec").path("volumes").findValuesAsString("claimName").stream()
        .flatMap(it -> objects.find(pvcs + "/" + it).stream());
  }

  private static int replicas(JsonNode set) {
    return set.path("spec").path("replicas").asInt(1);
  }

  /** The number at the end of a pod's name. */
  private static int ordinal(JsonNode pod) {
    return Integer.parseInt(name(pod).substring(name(pod).lastIndexOf('-') + 1));
  }

  private static boolean deletesPvcs(JsonNode set, String when) {
    return set.path("spec")
        .path("persistentVolumeClaimRetentionPolicy")
        .path(when)
        .asString("")
        .equals("Delete");
  }

  private static boolean isReady(JsonNode pod) {
    return !isTerminating(pod) && pod.at("/status/conditions/0/status").asString("").equals("True");
  }
}
