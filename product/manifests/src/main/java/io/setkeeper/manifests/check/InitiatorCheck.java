package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The check for somebody else who initiates the set or changes its members: a hook, a Job, an init
 * container of an old Helm chart, or the entry point of an image. Two initiators can form two sets.
 */
final class InitiatorCheck implements Check {

  /** Commands and programs that initiate a set or change its members. */
  private static final Pattern INITIATES =
      Pattern.compile(
          "rs\\.(initiate|add|addArb|remove|reconfig)\\s*\\(|replSet(Initiate|Reconfig)|peer-finder");

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return Stream.of(containers(set, scope), hooks(set), jobs(set, scope)).flatMap(found -> found);
  }

  private static Stream<Diagnostic> containers(DeclaredSet set, Scope scope) {
    return set.template().allContainers().stream()
        .filter(container -> !container.isSidecar())
        .filter(container -> initiates(container, set, scope))
        .map(container ->
            finding(
                set.item(),
                "container %s forms the replica set, too, and so there can be two sets"
                    .formatted(container.name()),
                container.hasVariable(MongodSpec.BITNAMI)
                    ? "Migrate it with %s. Or use the official image, mongo, with the command mongod --replSet NAME"
                        .formatted(UnmanagedSets.joinCommand(set.item()))
                    : "Remove that container, or what initiates the set in it"));
  }

  private static boolean initiates(Container container, DeclaredSet set, Scope scope) {
    return container.hasVariable(MongodSpec.BITNAMI)
        || words(container).anyMatch(word -> INITIATES.matcher(word).find())
        || scripts(container, set, scope).anyMatch(script -> INITIATES.matcher(script).find());
  }

  /** The texts of the ConfigMaps from which a container runs scripts. */
  private static Stream<String> scripts(Container container, DeclaredSet set, Scope scope) {
    List<String> words = words(container).toList();
    return container.mounts().stream()
        .filter(m -> words.stream().anyMatch(word -> word.contains(Json.text(m, "mountPath"))))
        .flatMap(mount -> set.template().volume(Json.text(mount, "name")).stream())
        .flatMap(volume ->
            scope
                .objects()
                .find("ConfigMap", Json.text(volume, "configMap", "name"), set.item())
                .stream())
        .flatMap(configMap -> Fields.strings(configMap.tree(), "data").values().stream());
  }

  private static Stream<Diagnostic> hooks(DeclaredSet set) {
    return set.template().allContainers().stream()
        .filter(container ->
            Fields.texts(container.tree(), "lifecycle", "postStart", "exec", "command").stream()
                .anyMatch(word -> INITIATES.matcher(word).find()))
        .map(container ->
            finding(
                set.item(),
                "the postStart hook of container %s forms the replica set, too"
                    .formatted(container.name()),
                "Remove the hook"));
  }

  private static Stream<Diagnostic> jobs(DeclaredSet set, Scope scope) {
    return Stream.of("Job", "CronJob", "Pod", "Deployment")
        .flatMap(kind -> scope.objects().items(kind))
        .filter(job -> scope.objects().together(job, set.item()))
        .filter(job -> mentions(job.tree(), set.name()))
        .map(job ->
            finding(
                job,
                "it forms the replica set of StatefulSet %s, too".formatted(set.name()),
                "Remove it"));
  }

  private static boolean mentions(JsonNode job, String set) {
    String text = job.toString();
    return INITIATES.matcher(text).find() && text.contains(set);
  }

  private static Diagnostic finding(Item item, String problem, String remedy) {
    return CheckCode.SECOND_INITIATOR.error(item, problem, remedy + ": the sidecar forms the set");
  }

  private static Stream<String> words(Container container) {
    return Stream.of("command", "args")
        .flatMap(list -> Fields.texts(container.tree(), list).stream());
  }
}
