package io.setkeeper.status.vitals;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.core.vitals.VolumeRollbacks;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The rollbacks that a member's sidecar reports on its pod. Pure.
 *
 * @param container that of mongod; empty if the pod alone does not show it
 */
public record MemberRollbacks(String pod, Optional<String> container, VolumeRollbacks rollbacks) {
  /** How long a rollback is a warning. */
  private static final Duration RECENT = Duration.ofDays(7);

  public static MemberRollbacks of(JsonNode pod) {
    return new MemberRollbacks(
        Json.name(pod),
        new PodObject(pod).template(ConfigMaps.NONE).member().map(it -> it.container().name()),
        RollbackAnnotation.of(pod));
  }

  /** A warning for each pod with a recent rollback. */
  public static List<Diagnostic> warnings(
      List<JsonNode> pods, RemedyCommands commands, Instant now) {
    return pods.stream().flatMap(it -> of(it).warning(commands, now).stream()).toList();
  }

  private Optional<Diagnostic> warning(RemedyCommands commands, Instant now) {
    List<RolledBackWrites> recent = rollbacks.since(now.minus(RECENT));
    if (recent.isEmpty()) {
      return Optional.empty();
    }
    String earlier =
        recent.size() == 1
            ? ""
            : ". The history has " + Plural.of(recent.size() - 1L, "earlier rollback");
    String files =
        recent.stream().anyMatch(RolledBackWrites::hasFiles)
            ? """
            The documents are in %s on its volume. Fetch them: %s
            Read them: find %s -name '*.bson' -exec bsondump {} ';'
            """
                .formatted(rollbacks.directory(), fetch(commands), copy())
            : "mongod saved no documents, as after a delete or a drop\n";
    return Optional.of(
        StatusCode.WRITES_ROLLED_BACK.warning(
            "pod/" + pod,
            "%s lost writes in a failover: %s%s"
                .formatted(pod, recent.getLast().sentence("it"), earlier),
            files
                + "Writes that were acknowledged with w: \"majority\" are not affected:"
                + " docs/operate/troubleshooting.md#writes-were-rolled-back"));
  }

  /** The command that copies the rollback files into the working directory. */
  private String fetch(RemedyCommands commands) {
    if (commands.runtime().isLocal()) {
      return "cp -R %s %s".formatted(ShellWord.of(rollbacks.directory() + "/."), copy());
    }
    return "kubectl cp %s %s%s -n %s%s"
        .formatted(
            ShellWord.of(pod + ":" + rollbacks.directory()),
            copy(),
            container.map(" -c "::concat).orElse(""),
            commands.namespace(),
            commands.runtime().kubectlOptions());
  }

  private String copy() {
    return "rollback-" + pod;
  }
}
