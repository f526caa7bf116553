package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.TreeDiff;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The editor of a pod template. Its result is the edited object itself, a {@link #patch} for the
 * API server, or the {@link #edits} of a YAML text.
 */
public final class PodEditor {
  private static final List<String> CONTAINERS = List.of("containers", PodPaths.INIT_CONTAINERS);

  private final ObjectNode template;
  private final JsonNode original;
  private final ConfigMaps configMaps;

  private PodEditor(ObjectNode template, ConfigMaps configMaps) {
    this.template = template;
    this.original = template.deepCopy();
    this.configMaps = configMaps;
  }

  /** Edits a StatefulSet, or a patch of one, in place. */
  public static PodEditor of(ObjectNode statefulSet) {
    return new PodEditor(Json.with(statefulSet, "spec", "template"), ConfigMaps.NONE);
  }

  /** Edits a pod's spec in place. */
  public static PodEditor of(PodTemplate pod) {
    return new PodEditor(Json.object().set("spec", pod.spec()), pod.configMaps());
  }

  /** Edits a copy of a StatefulSet. */
  public static PodEditor ofCopy(JsonNode statefulSet) {
    return of(statefulSet.deepCopy().asObject());
  }

  /** Edits a copy of a pod's spec. */
  public static PodEditor ofCopy(PodTemplate pod) {
    return of(new PodTemplate(pod.spec().deepCopy(), pod.configMaps()));
  }

  /** A view of the edited pod. Editing one of its containers changes the pod. */
  public PodTemplate pod() {
    return new PodTemplate(spec(), configMaps);
  }

  /** The whole template, with its metadata. */
  public ObjectNode template() {
    return template;
  }

  public ObjectNode spec() {
    return Json.with(template, "spec");
  }

  public ObjectNode labels() {
    return Json.with(template, "metadata", "labels");
  }

  public ObjectNode annotations() {
    return Json.with(template, "metadata", "annotations");
  }

  public NamedList containers() {
    return new NamedList(spec(), "containers");
  }

  public NamedList initContainers() {
    return new NamedList(spec(), PodPaths.INIT_CONTAINERS);
  }

  public NamedList volumes() {
    return new NamedList(spec(), "volumes");
  }

  /** The environment variables of a container. */
  public static NamedList env(JsonNode container) {
    return new NamedList(container.asObject(), "env");
  }

  /** The volume mounts of a container. */
  public static NamedList mounts(JsonNode container) {
    return new NamedList(container.asObject(), PodPaths.MOUNTS);
  }

  /** Removes those of the volumes with a matching name that no container mounts. */
  public void removeUnmountedVolumes(Predicate<String> names) {
    List<String> mounted = pod().allContainers().stream().flatMap(Container::volumeNames).toList();
    volumes().remove(names.and(name -> !mounted.contains(name)));
  }

  /**
   * Replaces options of mongod or mongos; see {@link OptionEditor#replace}.
   *
   * @return false, without a change, if that can't be done safely
   */
  public boolean replaceOptions(
      Predicate<String> flags, List<List<String>> added, Set<String> after) {
    MongodSpec server = pod().server().orElseThrow();
    Optional<JsonNode> edited = new OptionEditor(pod(), server).replace(flags, added, after);
    edited.ifPresent(it -> server.container().tree().asObject().setAll(it.asObject()));
    return edited.isPresent();
  }

  /** The edits of the StatefulSet's text. They keep its comments and its formatting. */
  public List<Edit.Within> edits() {
    return TreeDiff.between(PodPaths.TEMPLATE, original, template);
  }

  /** A change of a set's pods, as a step of {@code modernize}. */
  public static Step step(DeclaredSet set, Consumer<PodEditor> change, String what, String why) {
    PodEditor editor = ofCopy(set.item().tree());
    change.accept(editor);
    return new Step(set.item(), List.copyOf(editor.edits()), what, why);
  }

  /** The edit that adds YAML, which may have comments, to a container, before its mounts. */
  public static Edit.Within addFields(Container container, String yaml) {
    return new Edit.Put(container.at(), yaml, Optional.of(PodPaths.MOUNTS));
  }

  /** The same for a pod, before its containers. */
  public static Edit.Within addFields(PodTemplate pod, String yaml) {
    return new Edit.Put(
        PodPaths.POD, yaml, CONTAINERS.reversed().stream().filter(pod.spec()::has).findFirst());
  }

  /**
   * A strategic merge patch of the template with the changed volumes, and with the changed images,
   * commands, variables and mounts of its containers. A list of containers that has gained or lost
   * one is replaced as a whole.
   */
  public ObjectNode patch() {
    ObjectNode patch = patchOfWholeLists();
    ObjectNode lists = Json.with(patch, "spec");
    for (String list : CONTAINERS) {
      NamedList before = new NamedList(original.path("spec").asObject(), list);
      NamedList after = new NamedList(spec(), list);
      if (lists.has(list) && before.names().equals(after.names())) {
        ArrayNode changes = lists.putArray(list);
        for (int i = 0; i < after.items().size(); i++) {
          changes.add(containerPatch(before.items().get(i), after.items().get(i)));
        }
        if (changes.removeIf(it -> it.size() == 1).isEmpty()) {
          lists.remove(list);
        }
      }
    }
    return patch;
  }

  /** The same with every changed list of containers as a whole. */
  ObjectNode patchOfWholeLists() {
    ObjectNode lists = Json.object();
    CONTAINERS.forEach(list -> replaceList(lists, list, original.path("spec"), spec()));
    replaceList(lists, "volumes", original.path("spec"), spec());
    return Json.object().set("spec", lists);
  }

  private static ObjectNode containerPatch(JsonNode before, JsonNode after) {
    ObjectNode patch = named(Json.text(after, "name"));
    Stream.of("image", "command", "args")
        .filter(field -> !after.path(field).equals(before.path(field)))
        .forEach(field -> patch.set(field, after.get(field)));
    replaceList(patch, "env", before, after);
    replaceList(patch, PodPaths.MOUNTS, before, after);
    return patch;
  }

  /** A merge would put new items first, and another order restarts the pods at the next apply. */
  private static void replaceList(ObjectNode patch, String list, JsonNode before, JsonNode after) {
    List<ObjectNode> items = Fields.objects(after, list);
    if (items.equals(Fields.objects(before, list))) {
      return;
    }
    // Where there is no list yet, Kubernetes would take the directive for its first item.
    if (!items.isEmpty() && !before.path(list).isEmpty()) {
      items.addFirst(Json.object().put("$patch", "replace"));
    }
    patch.set(list, items.isEmpty() ? patch.nullNode() : Json.array().addAll(items));
  }

  /** A new item for a {@link NamedList}. */
  public static ObjectNode named(String name) {
    return Json.object().put("name", name);
  }

  public static ObjectNode variable(String name, String value) {
    return named(name).put("value", value);
  }

  public static ObjectNode secretVariable(String name, String secret, String key) {
    return named(name)
        .set("valueFrom", Json.object().set("secretKeyRef", named(secret).put("key", key)));
  }

  public static ObjectNode mount(String volume, String path) {
    return named(volume).put("mountPath", path);
  }

  public static ObjectNode readOnlyMount(String volume, String path) {
    return mount(volume, path).put("readOnly", true);
  }

  public static ObjectNode emptyDir(String name) {
    return named(name).set("emptyDir", Json.object());
  }

  /** A volume with these keys of a Secret, or with all of them if none is given. */
  public static ObjectNode secretVolume(
      String name, String secret, Optional<Integer> mode, String... keys) {
    ObjectNode source = Json.object().put("secretName", secret);
    mode.ifPresent(it -> source.put("defaultMode", it));
    for (String key : keys) {
      Json.list(source, "items").addObject().put("key", key).put("path", key);
    }
    return named(name).set("secret", source);
  }

  /** A list of containers, volumes, mounts or variables. Its first item creates it. */
  public record NamedList(ObjectNode parent, String field) {
    public List<ObjectNode> items() {
      return Fields.objects(parent, field);
    }

    public List<String> names() {
      return items().stream().map(it -> Json.text(it, "name")).toList();
    }

    /** Appends an item. */
    public NamedList add(ObjectNode item) {
      Json.list(parent, field).add(item);
      return this;
    }

    /** Appends an item, and removes the others of its name. */
    public NamedList put(ObjectNode item) {
      return remove(Json.text(item, "name")::equals).add(item);
    }

    /** Adds an item before the first one with a matching name, or else at the end. */
    public void addBefore(Predicate<String> names, ObjectNode item) {
      Json.list(parent, field)
          .insert((int) names().stream().takeWhile(names.negate()).count(), item);
    }

    /** Adds items after the last one with one of these names, or else at the start. */
    public void addAfter(Collection<String> names, List<ObjectNode> items) {
      int at = names.stream().mapToInt(names()::lastIndexOf).max().orElse(-1) + 1;
      items.reversed().forEach(item -> Json.list(parent, field).insert(at, item));
    }

    /** Replaces all items. */
    public NamedList set(Collection<? extends JsonNode> items) {
      parent.putArray(field).addAll(items);
      return this;
    }

    /** Removes the items with a matching name. */
    public NamedList remove(Predicate<String> names) {
      return removeIf(item -> names.test(Json.text(item, "name")));
    }

    public NamedList removeIf(Predicate<JsonNode> unwanted) {
      if (parent.path(field) instanceof ArrayNode items) {
        items.removeIf(unwanted);
      }
      return this;
    }

    /** Removes the list itself if it has no items, as the API server does. */
    public void omitIfEmpty() {
      if (parent.path(field).isEmpty()) {
        parent.remove(field);
      }
    }
  }
}
