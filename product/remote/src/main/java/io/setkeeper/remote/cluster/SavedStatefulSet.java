package io.setkeeper.remote.cluster;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manifest of a StatefulSet that is replaced, in the ConfigMap {@code NAME-resize}. In between
 * there is no StatefulSet. If the command ends then, the next one creates it from here, and so can
 * a person with kubectl.
 */
public record SavedStatefulSet(Kube kube, Ref statefulSet) {
  private static final String SUFFIX = "-resize";
  private static final ConfigMapStore<ObjectNode> STORE =
      new ConfigMapStore<>(
          ObjectNode.class, "statefulset.json", WellKnownKeys.MANAGED_BY, "setkeeper");

  /** The manifest; empty if nothing is saved. */
  public Optional<ObjectNode> read() {
    return object().flatMap(STORE::parse);
  }

  /** Saves a manifest, in place of an earlier one. */
  public void save(ObjectNode manifest) {
    ObjectNode map = STORE.configMap(ref(), manifest);
    Json.with(map, "data")
        .put("README", "If there is no %s: %s\n".formatted(statefulSet, howToCreate()));
    STORE.save(kube, object(), map);
  }

  /** Deletes what is saved. */
  public void forget() {
    object().ifPresent(object -> kube.delete(ref(), object));
  }

  /** The command by which a person creates the StatefulSet. */
  public String howToCreate() {
    return "kubectl get configmap %s -n %s -o jsonpath='{.data.statefulset\\.json}' | kubectl create -f -"
        .formatted(ref().name(), ref().namespace());
  }

  /** Creates the StatefulSet. The fields' managers are not those of a new object. */
  public void create(JsonNode manifest) {
    ObjectNode fresh = (ObjectNode) manifest.deepCopy();
    Json.with(fresh, "metadata").remove("managedFields");
    kube.create(statefulSet, fresh);
  }

  private Ref ref() {
    return Ref.to(Kind.CONFIG_MAP, statefulSet.namespace(), statefulSet.name() + SUFFIX);
  }

  private Optional<ObjectNode> object() {
    Optional<ObjectNode> found = kube.find(ref());
    if (found.isPresent() && STORE.parse(found.get()).isEmpty()) {
      throw new CommandException(
          "%s in namespace %s has the name under which the StatefulSet would be saved"
              .formatted(ref(), ref().namespace()),
          "Give it another name");
    }
    return found;
  }

  /**
   * The StatefulSets of a namespace that are saved and do not exist: the command that replaces them
   * was interrupted.
   *
   * @param named the only one to look for
   */
  private static List<SavedStatefulSet> missing(
      Kube kube, String namespace, Optional<String> named) {
    List<String> names =
        named
            .map(List::of)
            .orElseGet(() ->
                STORE.list(kube, namespace).stream()
                    .map(object -> Json.name(object).replaceFirst(SUFFIX + "$", ""))
                    .toList());
    return names.stream()
        .map(name -> new SavedStatefulSet(kube, Ref.to(Kind.STATEFUL_SET, namespace, name)))
        .filter(saved -> kube.find(saved.statefulSet()).isEmpty())
        .filter(saved -> kube.find(saved.ref()).flatMap(STORE::parse).isPresent())
        .toList();
  }

  /** Creates the StatefulSets that an interrupted command has left out. */
  public static void createMissing(
      Kube kube, String namespace, Optional<String> named, Consumer<String> out) {
    for (SavedStatefulSet saved : missing(kube, namespace, named)) {
      saved.read().ifPresent(saved::createAgain);
      out.accept(
          "Created %s again, which an earlier call was replacing".formatted(saved.statefulSet()));
    }
  }

  private void createAgain(JsonNode manifest) {
    try {
      create(manifest);
    } catch (ApiException e) {
      throw new CommandException(
          "There is no %s, and it can't be created: %s".formatted(statefulSet, e.getMessage()),
          "Run the same command again; or create it: " + howToCreate());
    }
  }

  /** The refusal for a StatefulSet that is missing because a command was interrupted. */
  public static Optional<CommandException> interrupted(
      Kube kube, String namespace, Optional<String> named) {
    try {
      return missing(kube, namespace, named).stream()
          .findFirst()
          .map(saved ->
              new CommandException(
                  "There is no %s now: its replacement by 'setkeeper resize' was interrupted"
                      .formatted(saved.statefulSet()),
                  "Run the same command again; or create it: " + saved.howToCreate()));
    } catch (ApiException mayNotBeRead) {
      return Optional.empty();
    }
  }
}
