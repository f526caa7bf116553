package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The problem of a StatefulSet that an in-place restore has stopped. Scaling it up would start no
 * member.
 */
public final class InPlaceSwitch {
  /** The key in the restore's ConfigMap. Its value is blank unless volumes are being switched. */
  public static final String KEY = "switchingTo";

  private InPlaceSwitch() {}

  /**
   * Whether a restore is filling new volumes for a set, given the StatefulSets of its namespace.
   */
  public static boolean isStaging(String set, List<JsonNode> statefulSets) {
    return statefulSets.stream()
        .anyMatch(it ->
            Meta.labels(it).containsKey(Labels.IN_PLACE_RESTORE)
                && Json.name(it).startsWith(set + "-restore-"));
  }

  /**
   * What is restored together with a StatefulSet: {@code statefulset/shop} or {@code cluster/shop}.
   */
  public static String restored(StatefulSetObject set) {
    return set.cluster().map("cluster/"::concat).orElse("statefulset/" + set.name());
  }

  /** The ConfigMap that exists while its in-place restore is unfinished. */
  public static Ref state(String namespace, String restored) {
    return Ref.to(
        Kind.CONFIG_MAP,
        namespace,
        "setkeeper-restore-in-place-" + restored.substring(restored.indexOf('/') + 1));
  }

  /** The problem; empty if no switch is in progress, or if the user may not read its state. */
  static Optional<Diagnostic> read(Kube kube, StatefulSetObject set, RemedyCommands commands) {
    String object = restored(set);
    try {
      return kube.find(state(commands.namespace(), object))
          .map(it -> Json.text(it, "data", KEY))
          .filter(it -> !it.isEmpty())
          .map(it -> problem(object, it.equals("previous"), commands));
    } catch (ApiException notAllowed) {
      return Optional.empty();
    }
  }

  private static Diagnostic problem(String object, boolean isBack, RemedyCommands commands) {
    return StatusCode.IN_PLACE_SWITCH.error(
        object,
        "it is stopped while an in-place restore switches its volumes. All volumes are retained, even if their PVCs are Terminating or Lost",
        "If the restore was interrupted, resume it: "
            + commands.setkeeper("restore", object + " --in-place" + (isBack ? " --back" : "")));
  }
}
