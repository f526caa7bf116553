package io.setkeeper.manifests.template;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A container of a pod.
 *
 * @param list {@code containers} or {@code initContainers}
 * @param index its index in that list
 */
public record Container(String list, int index, JsonNode tree) {
  /** A container whose place in its pod does not matter. */
  public static Container of(JsonNode tree) {
    return new Container("containers", 0, tree);
  }

  /** The containers in a list of a pod's spec. */
  static List<Container> all(JsonNode pod, String list) {
    List<Container> found = new ArrayList<>();
    JsonNode containers = pod.path(list);
    for (int i = 0; i < containers.size(); i++) {
      found.add(new Container(list, i, containers.get(i)));
    }
    return found;
  }

  /** The container's path in its StatefulSet. */
  public JsonPointer at() {
    return PodPaths.POD.appendProperty(list).appendIndex(index);
  }

  /** The container's name. */
  public String name() {
    return Json.text(tree, "name");
  }

  /** The container's image. */
  public String image() {
    return Json.text(tree, "image");
  }

  /** The entries of its {@code env}. */
  public List<ObjectNode> env() {
    return Fields.objects(tree, "env");
  }

  /** The entries of its {@code volumeMounts}. */
  public List<ObjectNode> mounts() {
    return Fields.objects(tree, PodPaths.MOUNTS);
  }

  /** The names of the volumes that it mounts. */
  public Stream<String> volumeNames() {
    return mounts().stream().map(mount -> Json.text(mount, "name"));
  }

  /** The paths at which it mounts volumes. */
  public Stream<String> mountPaths() {
    return mounts().stream().map(mount -> Json.text(mount, "mountPath"));
  }

  /** Whether it is an init container that keeps running. */
  public boolean isNativeSidecar() {
    return Json.text(tree, "restartPolicy").equals("Always");
  }

  /** Whether the container replaces the entry point of its image. */
  public boolean hasCommand() {
    return !Fields.texts(tree, "command").isEmpty();
  }

  /** The value of an environment variable, if it is written in the manifest itself. */
  public Optional<String> variable(String name) {
    return Optional.ofNullable(environment().get(name)).filter(value -> !value.isEmpty());
  }

  /** The value of the first of these variables that has one in the manifest itself. */
  public Optional<String> variable(List<String> names) {
    return names.stream().flatMap(name -> variable(name).stream()).findFirst();
  }

  /**
   * Whether the container has an environment variable of this name, wherever its value comes from.
   */
  public boolean hasVariable(String variable) {
    return env().stream().anyMatch(e -> Json.text(e, "name").equals(variable));
  }

  /** Whether the container may have variables that its manifest does not name. */
  public boolean mayHaveMoreVariables() {
    return !tree.path("envFrom").isEmpty();
  }

  /** The environment variables whose values are written in the manifest itself. */
  Map<String, String> environment() {
    Map<String, String> values = new HashMap<>();
    for (JsonNode entry : env()) {
      String name = Json.text(entry, "name");
      if (!Json.has(entry, "valueFrom")) {
        Argument value = expanded(Json.text(entry, "value"), values, new Origin.Item("env", 0));
        if (value.known()) {
          values.put(name, value.text());
          continue;
        }
      }
      values.remove(name);
    }
    return values;
  }

  /** The words of {@code command}, then those of {@code args}, as the container gets them. */
  List<Argument> arguments() {
    Map<String, String> environment = environment();
    List<Argument> arguments = new ArrayList<>();
    for (String from : List.of("command", "args")) {
      List<String> texts = Fields.texts(tree, from);
      for (int i = 0; i < texts.size(); i++) {
        arguments.add(expanded(texts.get(i), environment, new Origin.Item(from, i)));
      }
    }
    return arguments;
  }

  private static Argument expanded(String text, Map<String, String> environment, Origin origin) {
    return new Argument(
        VariableReferences.expand(text, environment),
        VariableReferences.areKnown(text, environment),
        origin);
  }

  /** Whether the container runs mongod, as far as its own entry in the manifest shows. */
  public boolean runsMongod() {
    return !isSidecar()
        && !isBackup()
        && MongodCommand.of(this, path -> Optional.empty()).isPresent();
  }

  /** Whether the container runs mongos, as far as its own entry in the manifest shows. */
  public boolean runsMongos() {
    return MongodCommand.ofRouter(this, path -> Optional.empty()).isPresent();
  }

  /**
   * Whether the container makes backups, or restores one. It has mongod's image, because only the
   * same mongod can open the files, and runs another program.
   */
  public boolean isBackup() {
    return hasVariable(SidecarContract.BACKUP_OF);
  }

  /** Whether the container seeds an empty member. It also counts as {@link #isBackup}. */
  public boolean isSeed() {
    return hasVariable(SidecarContract.SEED_UID);
  }

  /** Whether the container copies the program of the backup process into a volume. */
  public boolean installsBackup() {
    List<String> args = Fields.texts(tree, "args");
    return args.equals(List.of("install", "/program"))
        || (args.contains("install")
            && ("/" + ImageName.repository(image())).endsWith("/setkeeper/backup"));
  }

  /**
   * Whether the container manages a replica set: an old sidecar under any name, or Setkeeper's. A
   * sidecar under an unknown name is recognized by its variable for the pods' labels. Other
   * containers may get the pod's own labels in a variable of the same name, but not as a literal.
   */
  public boolean isSidecar() {
    return isKnownSidecar()
        || (variable(SidecarContract.POD_LABELS).isPresent() && !runsAnotherProgram());
  }

  /** Whether the container is certainly a sidecar: Setkeeper's, or an old one by its image. */
  public boolean isKnownSidecar() {
    return KnownImages.isOldSidecar(image()) || isSetkeeper();
  }

  /** Whether the container is Setkeeper's sidecar, whatever its image is called. */
  public boolean isSetkeeper() {
    return (KnownImages.isSetkeeper(image()) || SidecarMarks.areIn(this))
        && !KnownImages.isOldSidecar(image())
        && !runsAnotherProgram();
  }

  private boolean runsAnotherProgram() {
    return isBackup()
        || installsBackup()
        || KnownImages.isMongod(image())
        || MongodCommand.of(this, path -> Optional.empty()).isPresent();
  }

  /**
   * The marks of Setkeeper's sidecar in a container. Users push its image under names of their own.
   *
   * <p>The chart, the manifests and {@code modernize} write these marks. No old sidecar has one,
   * because those serve no HTTP. A sidecar does not start beside a second one, so a mark must be
   * something that other programs don't have: {@code /readyz} alone is none.
   */
  private static final class SidecarMarks {
    private static final String NAME = "setkeeper";
    private static final String PORT = Integer.toString(SidecarContract.HTTP_PORT);

    private SidecarMarks() {}

    /** Whether the container has one of the marks. */
    static boolean areIn(Container container) {
      return hasPort(container.tree())
          || hasProbe(container.tree())
          || (SidecarContract.POD_LABELS.stream().anyMatch(container::hasVariable)
              && hasNameOrSetting(container));
    }

    private static boolean hasPort(JsonNode container) {
      return Fields.objects(container, "ports").stream()
          .anyMatch(port -> Json.text(port, "name").equals(NAME));
    }

    private static boolean hasProbe(JsonNode container) {
      JsonNode request = Json.at(container, "readinessProbe", "httpGet");
      String named = Json.text(request, "port");
      String number =
          Fields.objects(container, "ports").stream()
              .filter(port -> Json.text(port, "name").equals(named))
              .map(port -> Json.text(port, "containerPort"))
              .findFirst()
              .orElse(named);
      return Json.text(request, "path").equals("/readyz") && number.equals(PORT);
    }

    /** The marks of a sidecar that listens on another port, or on none. */
    private static boolean hasNameOrSetting(Container container) {
      return container.name().equals(NAME)
          || ImageName.lastPart(container.image()).equals("keeper")
          || SidecarContract.VARIABLES.stream()
              .filter(variable -> variable.startsWith("SETKEEPER_"))
              .anyMatch(container::hasVariable);
    }
  }
}
