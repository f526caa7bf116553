package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The remedies for a failed mongod, with complete commands for its replica set. Pure. */
record MongodRemedies(SetObjects set, RemedyCommands commands) {
  private static final long GIB = 1L << 30;

  String of(PodObject pod, Diagnostic why) {
    return switch (why.code()) {
      case ExitReason.DAMAGED_DATA -> newData(pod);
      case ExitReason.DISK_FAILURE ->
          "Check the volume and its node, and continue only if the volume is lost\n" + newData(pod);
      case ExitReason.DISK_FULL -> expand(pod).orElse(why.remedy());
      default -> why.remedy();
    };
  }

  private String newData(PodObject pod) {
    if (set.pods().stream()
        .map(PodObject::new)
        .anyMatch(it -> it.isReady() && !it.name().equals(pod.name()))) {
      // A base backup may be a copy of the damaged files.
      return "Give it a new volume, which it fills by initial sync: "
          + commands.setkeeper("replace", "pod/" + pod.name() + " --initial-sync");
    }
    String keep =
        set.replicas() == 1
            ? "Keep its volume, because no other member has the data"
            : "Keep its volume, and bring the other members back first. Continue only if their data is lost too";
    String deployment = new StatefulSetObject(set.statefulSet()).deployment();
    return keep
        + (BackupContainer.in(set.statefulSet()).isPresent()
            ? "\nRestore the backups: " + commands.setkeeper("restore", deployment + " --to latest")
            : "\nSalvage the data with mongod --repair, on a copy of the volume");
  }

  /** Doubles the size of the pod's largest PVC. Empty if it has none. */
  Optional<String> expand(PodObject pod) {
    String suffix = "-" + pod.name();
    List<JsonNode> own = set.pvcs().stream().filter(it -> Json.name(it).endsWith(suffix)).toList();
    return own.stream()
        .max(Comparator.comparing(Pvcs::requested))
        .map(pvc ->
            "%s --storage %dGi%s"
                .formatted(
                    set.name(),
                    Math.ceilDiv(Pvcs.requested(pvc).bytes(), GIB / 2),
                    own.size() == 1 ? "" : " --claim " + Json.name(pvc).replace(suffix, "")))
        .map(arguments -> "Expand the volumes: " + commands.setkeeper("resize", arguments));
  }
}
