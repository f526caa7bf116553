package io.setkeeper.operations.login;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.PodLists;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volumes, the variables and the init container by which pods get the entries of a {@link
 * LoginSecret}. They are those of Setkeeper's chart, in its order. Pure.
 */
record LoginFiles(String secret, KeyDelivery delivery) {
  private static final String MONGOD_FOLDER = "/etc/mongod/key";
  private static final String CLIENT_FOLDER = "/etc/setkeeper/key";
  private static final String SECRET_FOLDER = "/etc/secret";

  /** mongod's key file. */
  static final String KEY_FILE = MONGOD_FOLDER + "/key";

  /** The name of mongod's volume, and of the init container that fills it. */
  private static final String KEY = "key";

  private static final String CLIENT_KEY = "keeper-key";
  private static final Set<String> NAMES = Set.of(KEY, CLIENT_KEY);
  private static final Set<String> FOLDERS = Set.of(MONGOD_FOLDER, CLIENT_FOLDER);
  private static final String MOUNTS = "volumeMounts";
  private static final Set<String> VARIABLES =
      Set.of(
          "MONGODB_USERNAME",
          "MONGO_USERNAME",
          "MONGODB_PASSWORD",
          "MONGO_PASSWORD",
          "MONGODB_DATABASE",
          "MONGO_AUTH_SOURCE",
          "MONGO_AUTH_MECHANISM",
          "SETKEEPER_KEY_FILE");

  /** The containers that connect to the mongods. */
  static List<Container> clients(PodTemplate pod) {
    return pod.allContainers().stream().filter(it -> it.isKnownSidecar() || it.isBackup()).toList();
  }

  /** The names that these parts need, and that other parts of a pod without a login have. */
  static List<String> takenNames(PodTemplate pod) {
    return Stream.concat(
            Fields.objects(pod.spec(), "volumes").stream()
                .map(LoginFiles::name)
                .filter(NAMES::contains),
            pod.allContainers().stream().map(Container::name).filter(KEY::equals))
        .distinct()
        .toList();
  }

  /** Adds them to the tree of a pod. */
  void addTo(PodTemplate pod) {
    JsonNode mongod = pod.member().orElseThrow().container().tree();
    insert(mongod, MOUNTS, PodLists.mount(KEY, MONGOD_FOLDER));
    for (Container client : clients(pod)) {
      insert(client.tree(), MOUNTS, PodLists.mount(CLIENT_KEY, CLIENT_FOLDER));
      remove(client.tree(), "env", it -> VARIABLES.contains(name(it)));
      edit(client.tree(), "env", list -> PodLists.addAccess(list, variables()));
    }
    volumes().forEach(volume -> insert(pod.spec(), "volumes", volume));
    if (delivery != KeyDelivery.MOUNT) {
      String sidecar = pod.sidecars().getFirst().name();
      edit(
          pod.spec(),
          "initContainers",
          list -> PodLists.addBefore(list, copier(mongod), PodLists.BACKUP_PROGRAM, sidecar));
    }
  }

  /** Removes them from the tree of a pod. A volume that another container mounts stays. */
  static void removeFrom(PodTemplate pod) {
    Predicate<ObjectNode> isOurs = mount -> FOLDERS.contains(Json.text(mount, "mountPath"));
    remove(pod.member().orElseThrow().container().tree(), MOUNTS, isOurs);
    for (Container client : clients(pod)) {
      remove(client.tree(), MOUNTS, isOurs);
      remove(client.tree(), "env", it -> VARIABLES.contains(name(it)));
    }
    remove(
        pod.spec(),
        "initContainers",
        it -> name(it).equals(KEY) && Fields.texts(it, "command").contains(KEY_FILE));
    List<String> mounted =
        pod.allContainers().stream()
            .flatMap(it -> Fields.objects(it.tree(), MOUNTS).stream())
            .map(LoginFiles::name)
            .toList();
    remove(pod.spec(), "volumes", it -> NAMES.contains(name(it)) && !mounted.contains(name(it)));
  }

  private List<ObjectNode> variables() {
    return List.of(
        variable("MONGODB_USERNAME", LoginSecret.USERNAME),
        variable("MONGODB_PASSWORD", LoginSecret.PASSWORD),
        PodLists.variable("SETKEEPER_KEY_FILE", CLIENT_FOLDER + "/key"));
  }

  private ObjectNode variable(String name, String entry) {
    ObjectNode variable = Json.object().put("name", name);
    Json.with(variable, "valueFrom", "secretKeyRef").put("name", secret).put("key", entry);
    return variable;
  }

  private List<ObjectNode> volumes() {
    ObjectNode copy = Json.object().put("name", KEY);
    copy.putObject("emptyDir").put("medium", "Memory");
    return List.of(
        delivery == KeyDelivery.MOUNT ? volume(KEY, 0400) : copy, volume(CLIENT_KEY, 0444));
  }

  private ObjectNode volume(String name, int mode) {
    ObjectNode volume = Json.object().put("name", name);
    ObjectNode source =
        volume.putObject("secret").put("secretName", secret).put("defaultMode", mode);
    source.putArray("items").addObject().put("key", LoginSecret.KEY).put("path", "key");
    return volume;
  }

  private ObjectNode copier(JsonNode mongod) {
    ObjectNode init =
        ((ObjectNode) mongod)
            .deepCopy()
            .retain("image", "imagePullPolicy", "resources", "securityContext")
            .put("name", KEY);
    delivery.command(SECRET_FOLDER + "/key", KEY_FILE).forEach(init.putArray("command")::add);
    init.putArray(MOUNTS)
        .add(PodLists.mount(CLIENT_KEY, SECRET_FOLDER))
        .add(PodLists.mount(KEY, MONGOD_FOLDER).without("readOnly"));
    return init;
  }

  private static void insert(JsonNode parent, String property, ObjectNode added) {
    edit(parent, property, list -> PodLists.addBefore(list, added, "tls", PodLists.BACKUP_PROGRAM));
  }

  private static void remove(JsonNode parent, String property, Predicate<ObjectNode> which) {
    edit(parent, property, list -> list.removeIf(which));
  }

  private static void edit(JsonNode parent, String property, Consumer<List<ObjectNode>> change) {
    List<ObjectNode> list = Fields.objects(parent, property);
    change.accept(list);
    if (list.isEmpty()) {
      ((ObjectNode) parent).remove(property);
    } else {
      ((ObjectNode) parent).putArray(property).addAll(list);
    }
  }

  private static String name(JsonNode element) {
    return Json.text(element, "name");
  }
}
