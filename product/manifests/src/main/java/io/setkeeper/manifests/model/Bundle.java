package io.setkeeper.manifests.model;

import io.setkeeper.manifests.Limits;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ContainerVariables.NoSource;
import io.setkeeper.manifests.model.ContainerVariables.Stored;
import io.setkeeper.manifests.model.ContainerVariables.Variable;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * All of the user's files. Immutable: a step returns a new bundle, which shares everything that was
 * not changed.
 *
 * <p>{@link #items()} and {@link #sets()} begin at the object that was changed last. A rule that is
 * asked again after each step thus continues where it was, and does not search all files again.
 */
public final class Bundle {
  private final List<ParsedFile> files;
  private final String namespace;
  private final Items items;

  /** The replica sets that were looked up, because rules ask for them after each step. */
  private final Map<Item, Optional<DeclaredSet>> sets;

  /** The object that was changed last. */
  private final Optional<Item> last;

  private Bundle(
      List<ParsedFile> files,
      String namespace,
      Items items,
      Map<Item, Optional<DeclaredSet>> sets,
      Optional<Item> last) {
    this.files = files;
    this.namespace = namespace;
    this.items = items;
    this.sets = sets;
    this.last = last;
  }

  /**
   * Bundles files.
   *
   * @param namespace the namespace for objects that name none
   * @throws UnusableManifest for something that is not a Kubernetes object, and for more
   *     StatefulSets than {@link Limits#STATEFUL_SETS}
   */
  public Bundle(List<ParsedFile> files, String namespace) {
    this(List.copyOf(files), namespace, Items.in(files), new HashMap<>(), Optional.empty());
    if (items.of("StatefulSet").size() > Limits.STATEFUL_SETS) {
      throw new UnusableManifest(
          "There are %d StatefulSets: the limit is %d for all files together"
              .formatted(items.of("StatefulSet").size(), Limits.STATEFUL_SETS),
          "Name fewer files at once");
    }
    items.all().forEach(item -> item.check(files.get(item.fileIndex())));
  }

  /** The files, in the order in which they were given. */
  public List<ParsedFile> files() {
    return files;
  }

  /** The objects in the files. The items of a List are returned one by one. */
  public List<Item> items() {
    return Items.from(last, items.all());
  }

  /** The objects of a kind, in their order. */
  public Stream<Item> items(String kind) {
    return items.of(kind).stream();
  }

  /** The object of that kind and name in the same namespace as another object. */
  public Optional<Item> find(String kind, String name, Item like) {
    return items(kind).filter(i -> i.name().equals(name) && together(i, like)).findFirst();
  }

  /** Whether two objects are in the same namespace. */
  public boolean together(Item one, Item other) {
    return namespace(one).equals(namespace(other));
  }

  /** The namespace of an object. */
  public String namespace(Item item) {
    return item.namespace().isEmpty() ? namespace : item.namespace();
  }

  /** The StatefulSets whose pods form replica sets. */
  public Stream<DeclaredSet> sets() {
    return Items.from(last, items.of("StatefulSet")).stream().flatMap(item -> set(item).stream());
  }

  private Optional<DeclaredSet> set(Item statefulSet) {
    return sets.computeIfAbsent(statefulSet, it -> DeclaredSet.of(it, this));
  }

  /** The StatefulSets of routers that have the label of a sharded cluster. */
  public Stream<DeclaredSet> routers() {
    return items("StatefulSet")
        .filter(item -> new StatefulSetObject(item.tree()).cluster().isPresent())
        .filter(item -> set(item).isEmpty())
        .flatMap(item -> DeclaredSet.ofRouters(item, this).stream());
  }

  /** The replica sets, and then the routers. */
  public Stream<DeclaredSet> setsAndRouters() {
    return Stream.concat(sets(), routers());
  }

  /** All parts of the sharded cluster that one of them belongs to; none for a plain set. */
  public Stream<DeclaredSet> clusterOf(DeclaredSet part) {
    return part.cluster().isEmpty()
        ? Stream.empty()
        : setsAndRouters()
            .filter(it -> it.cluster().equals(part.cluster()) && together(it.item(), part.item()));
  }

  /**
   * The objects as their containers see them: variables from the ConfigMaps and Secrets in the
   * files are written out. The result can't be edited.
   */
  public Bundle withVariables() {
    List<List<JsonNode>> trees = new ArrayList<>();
    files.forEach(_ -> trees.add(new ArrayList<>()));
    for (Item item : items.all()) {
      trees
          .get(item.fileIndex())
          .add(item.is("StatefulSet") ? new VariableSources(item, this).inlined() : item.tree());
    }
    List<ParsedFile> read = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      read.add(ParsedFile.ofLive(files.get(i).name(), trees.get(i)));
    }
    return new Bundle(read, namespace, Items.in(read), new HashMap<>(), Optional.empty());
  }

  /** The same bundle, whose objects are in the order of the files. */
  public Bundle inOrder() {
    return new Bundle(files, namespace, items, sets, Optional.empty());
  }

  /**
   * Applies a step.
   *
   * @throws UnusableManifest if this can't be done without changing something else
   */
  public Bundle apply(Step step) {
    List<Edit.Within> within = within(step);
    Item item = within.isEmpty() ? step.item() : edited(step.item(), within);
    Bundle bundle = within.isEmpty() ? this : replace(step.item(), item);
    return bundle.beside(item, step);
  }

  /**
   * Applies steps that were found together, each for another object. For many objects, this is
   * faster than one step after the other.
   *
   * @throws UnusableManifest if this can't be done without changing something else
   */
  public Bundle applyAll(List<Step> steps) {
    Map<ObjectText, ObjectText> edited = new HashMap<>();
    for (Step step : steps) {
      if (!within(step).isEmpty()) {
        edited.put(step.item().text(), edited(step.item(), within(step)).text());
      }
    }
    List<ParsedFile> changed = files.stream().map(file -> file.replace(edited)).toList();
    Bundle bundle =
        new Bundle(changed, namespace, Items.in(changed), new HashMap<>(), Optional.empty());
    for (Step step : steps) {
      if (within(step).isEmpty()) {
        bundle = bundle.beside(step.item(), step);
      }
    }
    return bundle.inOrder();
  }

  private static List<Edit.Within> within(Step step) {
    return step.edits().stream()
        .filter(Edit.Within.class::isInstance)
        .map(Edit.Within.class::cast)
        .toList();
  }

  private Item edited(Item item, List<Edit.Within> edits) {
    ParsedFile file = files.get(item.fileIndex());
    return new Item(item.file(), item.fileIndex(), file.edit(item.text(), edits));
  }

  private Bundle replace(Item item, Item by) {
    sets.remove(item);
    if (item.is("ConfigMap")) {
      sets.clear(); // it may have the config file of a mongod
    }
    ParsedFile file = files.get(item.fileIndex()).replace(item.text(), by.text());
    return new Bundle(with(item, file), namespace, items.replace(item, by), sets, Optional.of(by));
  }

  /** Applies the edits that add or remove whole objects. */
  private Bundle beside(Item item, Step step) {
    Bundle bundle = this;
    for (Edit edit : step.edits()) {
      ParsedFile file = bundle.files.get(item.fileIndex());
      switch (edit) {
        case Edit.AddObjects(var objects) ->
            bundle = bundle.withObjectsOf(file.add(item.text(), objects), item);
        case Edit.Drop drop -> bundle = bundle.withObjectsOf(file.remove(item.text()), item);
        case Edit.Within done -> {}
      }
    }
    return bundle;
  }

  private Bundle withObjectsOf(ParsedFile file, Item item) {
    List<ParsedFile> changed = with(item, file);
    return new Bundle(changed, namespace, Items.in(changed), sets, Optional.of(item));
  }

  private List<ParsedFile> with(Item item, ParsedFile file) {
    List<ParsedFile> changed = new ArrayList<>(files);
    changed.set(item.fileIndex(), file);
    return changed;
  }

  /** The objects of all files, in their order, and also by kind. Immutable. */
  private record Items(List<Item> all, Map<String, List<Item>> byKind) {
    static Items of(List<Item> all) {
      return new Items(all, all.stream().collect(Collectors.groupingBy(Item::kind)));
    }

    /** The objects in files. */
    static Items in(List<ParsedFile> files) {
      List<Item> items = new ArrayList<>();
      for (int i = 0; i < files.size(); i++) {
        for (ObjectText text : files.get(i).objects()) {
          items.add(new Item(files.get(i).name(), i, text));
        }
      }
      return of(items);
    }

    List<Item> of(String kind) {
      return byKind.getOrDefault(kind, List.of());
    }

    /** The same objects with another one in the place of one. */
    Items replace(Item item, Item by) {
      List<Item> now = replaced(all, item, by);
      if (!by.kind().equals(item.kind())) {
        return of(now);
      }
      Map<String, List<Item>> kinds = new HashMap<>(byKind);
      kinds.put(by.kind(), replaced(of(by.kind()), item, by));
      return new Items(now, kinds);
    }

    private static List<Item> replaced(List<Item> items, Item item, Item by) {
      List<Item> now = new ArrayList<>(items);
      now.set(items.indexOf(item), by);
      return now;
    }

    /** Some objects, beginning with one of them. Without that one, they are in their order. */
    static List<Item> from(Optional<Item> first, List<Item> items) {
      int index = first.map(items::indexOf).orElse(0);
      if (index <= 0) {
        return items;
      }
      List<Item> turned = new ArrayList<>(items);
      Collections.rotate(turned, -index);
      return turned;
    }
  }

  /**
   * The ConfigMaps and Secrets from which the containers of a StatefulSet take variables.
   *
   * <p>A Secret gives only the names of its variables, so that no message can show a value.
   */
  private record VariableSources(Item statefulSet, Bundle bundle) {
    /**
     * The StatefulSet with every variable that the files show in the {@code env} of its container.
     */
    JsonNode inlined() {
      JsonNode tree = statefulSet.tree().deepCopy();
      PodTemplate.of(tree).allContainers().forEach(it -> inline(it.tree().asObject()));
      return tree;
    }

    /** A source that the files lack may replace each variable before it. */
    private void inline(ObjectNode container) {
      List<ObjectNode> variables = new ArrayList<>();
      ArrayNode unknown = Json.array();
      for (Variable variable : ContainerVariables.of(container, this::find).all()) {
        switch (variable) {
          case Stored it when it.source().kind() == Kind.CONFIG_MAP ->
              variables.add(literal(it.name(), it.value()));
          case Stored it when it.isOfWholeSource() -> variables.add(hidden(it.name()));
          case NoSource it when it.isOfWholeSource() -> {
            unknown.add(it.entry());
            variables.replaceAll(earlier -> hidden(Json.text(earlier, "name")));
          }
          case Variable it -> variables.add(it.entry());
        }
      }
      if (!variables.isEmpty()) {
        container.putArray("env").addAll(variables);
      }
      if (container.has("envFrom")) {
        container.set("envFrom", unknown);
      }
    }

    /** An object without entries counts as missing, because a controller fills it. */
    private Optional<JsonNode> find(Kind kind, String name) {
      return bundle
          .find(kind.kind(), name, statefulSet)
          .<JsonNode>map(Item::tree)
          .filter(tree -> !tree.path("data").isEmpty() || !tree.path("stringData").isEmpty());
    }

    /** Kubernetes replaces no {@code $(NAME)} in a value from a ConfigMap. */
    private static ObjectNode literal(String name, String value) {
      return Json.object().put("name", name).put("value", value.replace("$", "$$"));
    }

    private static ObjectNode hidden(String name) {
      ObjectNode entry = Json.object().put("name", name);
      entry.putObject("valueFrom");
      return entry;
    }
  }
}
