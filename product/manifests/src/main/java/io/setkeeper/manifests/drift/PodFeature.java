package io.setkeeper.manifests.drift;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.manifests.text.TreeDiff;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The items in the lists of a pod template that belong to one feature. They are copied to the
 * positions that they have in the live template, because another order would restart the pods.
 *
 * @param options matches a part of mongod's options
 * @param variables matches the names of variables
 * @param names the names of volumes and init containers
 */
record PodFeature(Pattern options, Predicate<String> variables, Set<String> names) {
  static final PodFeature TLS =
      new PodFeature(
          Pattern.compile("--(tls|ssl)"),
          it -> it.matches("MONGO_(SSL|TLS).*"),
          Set.of(PodTls.VOLUME));
  static final PodFeature AUTHENTICATION =
      new PodFeature(
          Pattern.compile("--(keyFile|transitionToAuth|auth|noauth|clusterAuthMode)\\b"),
          it -> it.matches("MONGO(DB)?_(USERNAME|PASSWORD|DATABASE|AUTH_.*)|SETKEEPER_KEY_FILE"),
          PodAuthentication.VOLUMES);
  static final PodFeature SHARDING =
      new PodFeature(Pattern.compile("--(shardsvr|port)\\b"), _ -> false, Set.of());

  void copy(JsonNode live, Patch patch) {
    PodTemplate running = PodTemplate.of(live);
    // First, because it moves containers. One that exists keeps its image and its resources.
    if (!initContainers(running).equals(initContainers(PodTemplate.of(patch.result())))) {
      copyNamed(patch, PodPaths.POD, PodPaths.INIT_CONTAINERS, running.spec(), names::contains);
    }
    copyNamed(patch, PodPaths.POD, "volumes", running.spec(), names::contains);
    for (Container declared : PodTemplate.of(patch.result()).allContainers()) {
      running.allContainers().stream()
          .filter(it -> it.name().equals(declared.name()))
          .findFirst()
          // One that is not applied yet must not keep the mount of a removed volume.
          .or(() -> running.backup().filter(_ -> declared.isSeed()))
          .ifPresent(it -> copyContainer(patch, declared.at(), it));
    }
  }

  private List<String> initContainers(PodTemplate pod) {
    return pod.initContainers().stream().map(Container::name).filter(names::contains).toList();
  }

  private void copyContainer(Patch patch, JsonPointer at, Container live) {
    if (live.isSidecar() || live.isBackup()) {
      copyNamed(patch, at, "env", live.tree(), variables);
    } else if (live.runsMongod() || live.runsMongos()) {
      for (String list : List.of("command", "args")) {
        copyOptions(patch, at.appendProperty(list), live.tree().path(list));
      }
    } else {
      return;
    }
    copyNamed(patch, at, PodPaths.MOUNTS, live.tree(), names::contains);
  }

  private static void copyNamed(
      Patch patch, JsonPointer parent, String list, JsonNode live, Predicate<String> isOwn) {
    List<ObjectNode> declared = Fields.objects(patch.result().at(parent), list);
    List<ObjectNode> running =
        Fields.objects(live, list).stream()
            .map(ServerDefaults::without)
            // The file may have a placeholder for a password, so its own entry stays.
            .flatMap(item ->
                InlineCredentials.isIn(item)
                    ? declared.stream().filter(it -> it.path("name").equals(item.path("name")))
                    : Stream.of(item))
            .map(item ->
                declared.stream()
                    .filter(it -> Json.same(ServerDefaults.without(it), item))
                    .findFirst()
                    .orElse(item))
            .toList();
    patch.set(
        parent.appendProperty(list),
        merge(declared, running, TreeDiff::identity, it -> isOwn.test(TreeDiff.identity(it))));
  }

  /** A shell script counts as the value of {@code -c}, so it is copied as a whole. */
  private void copyOptions(Patch patch, JsonPointer at, JsonNode live) {
    List<List<JsonNode>> declared = byOption(patch.result().at(at));
    List<List<JsonNode>> running = byOption(live);
    List<String> own =
        Stream.concat(declared.stream(), running.stream())
            .filter(it -> options.matcher(it.toString()).find())
            .map(PodFeature::flag)
            .toList();
    patch.set(
        at,
        merge(declared, running, List::toString, it -> own.contains(flag(it))).stream()
            .flatMap(List::stream)
            .toList());
  }

  private static List<List<JsonNode>> byOption(JsonNode words) {
    List<List<JsonNode>> groups = new ArrayList<>();
    for (JsonNode word : words) {
      if (groups.isEmpty() || word.asString("").startsWith("-")) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(word);
    }
    return groups;
  }

  private static String flag(List<JsonNode> option) {
    String first = option.getFirst().asString("");
    return first.startsWith("-") ? first : "";
  }

  /** The declared list with the feature's live items, each after the item that it follows there. */
  private static <T> List<T> merge(
      List<T> declared, List<T> live, Function<T, String> identity, Predicate<T> isOwn) {
    Predicate<T> counts = isOwn.or(it -> declared.contains(it) && live.contains(it));
    if (declared.stream().filter(counts).toList().equals(live.stream().filter(counts).toList())) {
      return declared;
    }
    List<T> merged = new ArrayList<>(declared);
    merged.removeIf(isOwn);
    int next = 0;
    for (T item : live) {
      if (isOwn.test(item)) {
        merged.add(next++, item);
      } else {
        next += merged.stream().skip(next).map(identity).toList().indexOf(identity.apply(item)) + 1;
      }
    }
    return merged;
  }
}
