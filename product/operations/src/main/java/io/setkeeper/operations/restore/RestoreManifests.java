package io.setkeeper.operations.restore;

import io.setkeeper.backup.agent.Settings;
import io.setkeeper.manifests.backup.BackupContainer;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of a restored replica set. Pure.
 *
 * <p>They are copies of the original's, in a namespace of their own. So no Service, volume or host
 * name of the original can lead to the restored members, or the other way round. The first pod has
 * an init container that restores its volume.
 *
 * @param namespace the new namespace, such as {@code mongo-20261217-140307}
 * @param statefulSet the StatefulSet
 * @param others what its pods need
 */
public record RestoreManifests(String namespace, ObjectNode statefulSet, List<Manifest> others) {
  /** The label of a restored StatefulSet, with the namespace of the original. */
  public static final String LABEL = "setkeeper.io/restored-from";

  /** The name of the init container. */
  static final String RESTORE = "restore";

  /** The sidecar's variables with the namespace. Without them, it takes that of its pod. */
  private static final Set<String> NAMESPACE = Set.of("KUBE_NAMESPACE", "KUBERNETES_NAMESPACE");

  /** The sidecar's variable for certificates of other host names. */
  private static final String OTHER_NAMES = "MONGO_SSL_ALLOW_INVALID_HOSTNAMES";

  /** What a Service needs to give the pods their names. */
  private static final Set<String> OF_HEADLESS =
      Set.of("clusterIP", "selector", "ports", "publishNotReadyAddresses");

  public RestoreManifests {
    others = List.copyOf(others);
  }

  /**
   * Whether the pods of a StatefulSet need an object. The sidecar's record is a ConfigMap that they
   * do not refer to. With a copy of it, the restored members would wait for those of the original.
   */
  static boolean needs(JsonNode original, Ref object) {
    JsonNode pod = Json.at(original, "spec", "template", "spec");
    if (object.type().equals(Kind.CONFIG_MAP)) {
      return refersTo(pod, object.name(), "configMap", "configMapRef", "configMapKeyRef");
    }
    if (object.type().equals(Kind.SECRET)) {
      return refersTo(pod, object.name(), "secret", "secretRef", "secretKeyRef")
          || Fields.objects(pod, "imagePullSecrets").stream()
              .anyMatch(secret -> Json.text(secret, "name").equals(object.name()));
    }
    if (object.type().equals(Kind.SERVICE_ACCOUNT)) {
      // Each namespace gets the account "default" by itself.
      return ReferencedObjects.account(pod).equals(object.name())
          && !object.name().equals("default");
    }
    // Any other Service would lead clients to the copy, or take a port of the nodes.
    return Json.text(original, "spec", "serviceName").equals(object.name());
  }

  private static boolean refersTo(JsonNode pod, String name, String... fields) {
    return Stream.of(fields)
        .flatMap(field -> pod.findValues(field).stream())
        .anyMatch(
            reference ->
                Json.text(reference, "name").equals(name)
                    || Json.text(reference, "secretName").equals(name));
  }

  /**
   * The objects.
   *
   * @param original the StatefulSet, which has a container for backups
   * @param around what its pods need, from its namespace
   * @throws BlockedException if the restored pods would use the volumes of the original's
   */
  static RestoreManifests of(
      MongoSet set, JsonNode original, List<Manifest> around, RestoreRequest request, ZoneId zone) {
    String namespace = request.namespace(set, zone);
    ObjectNode statefulSet = copy(original, Kind.STATEFUL_SET, namespace);
    Json.with(statefulSet, "metadata", "labels").put(LABEL, set.namespace());
    ObjectNode pod = Json.with(statefulSet, "spec", "template", "spec");
    Mongod member = new PodTemplate(pod, ConfigMaps.NONE).member().orElseThrow();
    checkVolumes(original, member);
    pod.set(
        "initContainers",
        initContainers(pod, restore(set, original, member, namespace, request, zone)));
    ArrayNode containers = Json.array();
    Fields.objects(pod, "containers").stream()
        .filter(container -> !BackupContainer.makesBackups(container))
        .forEach(containers::add);
    pod.set("containers", containers);
    new PodTemplate(pod, ConfigMaps.NONE)
        .sidecars()
        .forEach(sidecar -> dropNamespace((ObjectNode) sidecar.tree()));
    if (set.demandsTls() || member.has("--tlsMode", "--sslMode")) {
      acceptOtherNames(pod, set.container());
    }
    if (new StatefulSetObject(statefulSet).replicas() == 0) {
      Json.with(statefulSet, "spec").put("replicas", 1);
    }
    return new RestoreManifests(
        namespace, statefulSet, around.stream().map(it -> copy(it, namespace)).toList());
  }

  /** A claim gets a new volume in each namespace. A folder of a node or of a server is the same. */
  private static void checkVolumes(JsonNode original, Mongod member) {
    List<String> claims =
        new StatefulSetObject(original).claimTemplates().stream().map(Json::name).toList();
    Stream<String> below =
        Fields.objects(member.container().tree(), "volumeMounts").stream()
            .map(mount -> Json.text(mount, "mountPath"))
            .filter(path -> path.startsWith(member.dataFolder() + "/"));
    JsonNode pod = Json.at(original, "spec", "template", "spec");
    if (!Stream.concat(Stream.of(member.dataFolder()), below)
        .flatMap(path -> member.mount(pod, path).stream())
        .allMatch(mount -> claims.contains(Json.text(mount.mount(), "name")))) {
      throw new BlockedException(RestoreReason.SHARED_VOLUME.with());
    }
  }

  private static ObjectNode restore(
      MongoSet set,
      JsonNode original,
      Mongod member,
      String namespace,
      RestoreRequest request,
      ZoneId zone) {
    int first = new StatefulSetObject(original).firstOrdinal();
    ObjectNode restore =
        BackupContainer.restoring(
            RESTORE,
            original,
            member,
            Map.of(
                // The user reads the times that it prints, and may type one of them.
                "TZ",
                zone.getId(),
                Settings.OF,
                set.namespace() + "/" + set.name(),
                Settings.RESTORE_TO,
                Long.toString(request.to().getEpochSecond()),
                Settings.READ_ONLY,
                Boolean.toString(request.readOnly()),
                Settings.RESTORE_AS,
                "%s-%d.%s.%s.svc.%s:%d"
                    .formatted(
                        set.name(), first, set.service(), namespace, set.domain(), set.port())));
    restore.putArray("args").add(RESTORE);
    restore.put("terminationMessagePolicy", "FallbackToLogsOnError");
    // The sidecars write their record as soon as there is a set. From then on, a new volume must
    // not get the old data again.
    Json.list(restore, "env")
        .addObject()
        .put("name", Settings.RECORDED)
        .putObject("valueFrom")
        .putObject("configMapKeyRef")
        .put("name", set.name() + "-setkeeper")
        .put("key", "state")
        .put("optional", true);
    return restore;
  }

  /**
   * Adds the restore to the init containers. It comes after those that prepare the volumes, and
   * before native sidecars.
   */
  private static ArrayNode initContainers(JsonNode pod, ObjectNode restore) {
    Map<Boolean, List<ObjectNode>> isSidecar =
        Fields.objects(pod, "initContainers").stream()
            .collect(
                Collectors.partitioningBy(c -> Json.text(c, "restartPolicy").equals("Always")));
    return Json.array()
        .addAll(isSidecar.getOrDefault(false, List.of()))
        .add(restore)
        .addAll(isSidecar.getOrDefault(true, List.of()));
  }

  /** The certificates have the names of the original's members. */
  private static void acceptOtherNames(ObjectNode pod, String mongod) {
    Fields.objects(pod, "containers").stream()
        .filter(container -> Json.text(container, "name").equals(mongod))
        .forEach(
            container ->
                Json.list(container, container.path("args").isEmpty() ? "command" : "args")
                    .add("--tlsAllowInvalidHostnames"));
    new PodTemplate(pod, ConfigMaps.NONE)
        .sidecars()
        .forEach(
            sidecar -> {
              ArrayNode variables = Json.list((ObjectNode) sidecar.tree(), "env");
              variables.removeIf(variable -> Json.text(variable, "name").equals(OTHER_NAMES));
              variables.addObject().put("name", OTHER_NAMES).put("value", "true");
            });
  }

  private static void dropNamespace(ObjectNode sidecar) {
    if (sidecar.path("env") instanceof ArrayNode variables) {
      variables.removeIf(variable -> NAMESPACE.contains(Json.text(variable, "name")));
    }
  }

  /** What a user would write in a file. */
  private static ObjectNode copy(JsonNode original, Kind type, String namespace) {
    ObjectNode copy = ((ObjectNode) original).deepCopy();
    copy.remove("status");
    ObjectNode metadata =
        Json.object().put("name", Json.name(original)).put("namespace", namespace);
    if (Json.has(original, "metadata", "labels")) {
      metadata.set("labels", Json.at(original, "metadata", "labels").deepCopy());
    }
    copy.set("metadata", metadata);
    copy.put("apiVersion", type.apiVersion()).put("kind", type.kind());
    if (type.equals(Kind.SERVICE)) {
      ObjectNode spec = Json.with(copy, "spec").retain(OF_HEADLESS).put("clusterIP", "None");
      Fields.objects(spec, "ports").forEach(port -> port.remove("nodePort"));
    }
    return copy;
  }

  /** The same object for the new namespace. */
  private static Manifest copy(Manifest original, String namespace) {
    Kind type = original.ref().type();
    ObjectNode copy = copy(original.object(), type, namespace);
    if (type.equals(Kind.NAMESPACE)) {
      ObjectNode metadata = copy.putObject("metadata").put("name", namespace);
      ObjectNode labels = metadata.putObject("labels");
      Fields.strings(original.object(), "metadata", "labels").entrySet().stream()
          .filter(label -> label.getKey().startsWith(ReferencedObjects.POD_SECURITY))
          .forEach(label -> labels.put(label.getKey(), label.getValue()));
      copy.remove("spec");
    }
    copy.remove("secrets"); // tokens of a service account, which Kubernetes makes
    Fields.objects(copy, "subjects").stream()
        .filter(subject -> Json.text(subject, "kind").equals("ServiceAccount"))
        .forEach(subject -> subject.put("namespace", namespace));
    return manifest(type, copy);
  }

  private static Manifest manifest(Kind type, ObjectNode object) {
    return new Manifest(
        "the original's copy", Ref.to(type, Json.namespace(object), Json.name(object)), object);
  }

  /** The namespace, which is created first. */
  Manifest inNamespace() {
    return others.stream()
        .filter(RestoreManifests::isNamespace)
        .findFirst()
        .orElseGet(() -> manifest(Kind.NAMESPACE, Meta.create("v1", "Namespace", "", namespace)));
  }

  private static boolean isNamespace(Manifest manifest) {
    return manifest.ref().type().equals(Kind.NAMESPACE);
  }

  /** All objects in the namespace, in the order of their creation. */
  List<Manifest> manifests() {
    return Stream.concat(
            others.stream().filter(it -> !isNamespace(it)),
            Stream.of(manifest(Kind.STATEFUL_SET, statefulSet)))
        .toList();
  }
}
