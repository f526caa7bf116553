package io.setkeeper.operations.login;

import io.setkeeper.core.plan.LoginMode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.operations.PodLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The patch of a pod template that gives its pods another login mode. A present key file stays.
 * Pure.
 */
final class LoginPatch {
  private static final String KEY_FILE = "--keyFile";
  private static final String TRANSITION = "--transitionToAuth";

  /** They contradict the transition, or each other. A key file implies {@code --auth}. */
  private static final Set<String> SWITCHES = Set.of(TRANSITION, "--auth", "--noauth");

  private static final Set<String> OF_MEMBERS = Set.of(KEY_FILE, "--clusterAuthMode");

  /** The chart writes the key file after the last of these. */
  private static final Set<String> BEFORE = Set.of("--bind_ip", "--bind_ip_all", "--setParameter");

  private LoginPatch() {}

  /** The mode of a template, or of a pod. */
  static LoginMode modeOf(PodTemplate pod) {
    return pod.member().map(Mongod::loginMode).orElse(LoginMode.OFF);
  }

  /** The entry of a Secret that is its key file; empty if it has none, or has it from elsewhere. */
  static Optional<SecretEntry> keyOf(PodTemplate pod) {
    return pod.member()
        .flatMap(
            mongod ->
                mongod
                    .value(KEY_FILE)
                    .flatMap(path -> SecretEntry.ofFile(pod.spec(), mongod.container(), path)));
  }

  /** Whether mongod's options for a mode can be written in the StatefulSet. */
  static boolean canEdit(PodTemplate template, LoginMode mode) {
    return edited(template, mode).isPresent();
  }

  /** The patch, if {@link #canEdit}. */
  static ObjectNode of(PodTemplate template, LoginMode mode, LoginFiles files) {
    PodTemplate next = new PodTemplate(template.spec().deepCopy(), template.configMaps());
    ObjectNode mongod = (ObjectNode) next.member().orElseThrow().container().tree();
    mongod.setAll((ObjectNode) edited(template, mode).orElseThrow().deepCopy());
    if (mode == LoginMode.OFF) {
      LoginFiles.removeFrom(next);
    } else if (modeOf(template) == LoginMode.OFF) {
      files.addTo(next);
    }
    ObjectNode patch = Json.object();
    for (String list : List.of("initContainers", "containers", "volumes")) {
      PodLists.replace(
          Json.with(patch, "spec"), list, template.spec(), Fields.objects(next.spec(), list));
    }
    return patch;
  }

  private static Optional<JsonNode> edited(PodTemplate template, LoginMode mode) {
    Mongod mongod = template.member().orElseThrow();
    Predicate<String> removed =
        flag -> SWITCHES.contains(flag) || (mode == LoginMode.OFF && OF_MEMBERS.contains(flag));
    if (!mongod.showsAllOptions()
        || mongod.options().stream()
            .anyMatch(it -> it.isFromConfigFile() && removed.test(it.flag()))) {
      return Optional.empty();
    }
    List<List<String>> added = new ArrayList<>();
    if (mode != LoginMode.OFF && mongod.loginMode() == LoginMode.OFF) {
      added.add(List.of(KEY_FILE, LoginFiles.KEY_FILE));
    }
    if (mode == LoginMode.TRANSITION) {
      added.add(List.of(TRANSITION));
    }
    return new OptionEditor(template, mongod)
        .replace(removed, added, mongod.has(KEY_FILE) ? Set.of(KEY_FILE) : BEFORE);
  }
}
