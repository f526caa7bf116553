package io.setkeeper.manifests.modernize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.text.ObjectText;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The comments for what the rules of {@code modernize} have added to a new set. Pure.
 *
 * @param fields the comment for each field or option that gets one
 */
public record ExplanatoryComments(List<ObjectChange> changes, Map<String, String> fields) {
  private static final Pattern FIELD =
      Pattern.compile(
          "(?m)^( +)(?:- )?(name: backup(?=\n +image)|livenessProbe:(?=\n +exec)|terminationGracePeriodSeconds: 1$|[\\w./]+(?=:)|\"--port|\"--setParameter=oplogNetwork)");

  private static final String SEED =
"""
$1# Fills an empty volume from the backups. After you change the container backup, run setkeeper modernize --in-place.
$0\
""";
  private static final Pattern SEED_NAME = Pattern.compile("(?m)^( +)- name: seed$");

  /** For a replica set. */
  public static final Map<String, String> OF_SETS =
      Map.of(
          "publishNotReadyAddresses",
          "A member must be reachable before its pod is ready.",
          "terminationGracePeriodSeconds",
          "The time for a primary to step down, and for mongod to shut down.",
          "automountServiceAccountToken",
          "Only the sidecar mounts the ServiceAccount's token.",
          "affinity",
          "Spreads the members over nodes and zones.",
          "\"--setParameter=oplogNetwork",
          "These two parameters let a secondary detect sooner that the primary's node has"
              + " failed.",
          "livenessProbe:",
          "Fails only when the sidecar requests the restart of a stalled mongod. The image needs bash.",
          "terminationGracePeriodSeconds: 1",
          "A stalled mongod can't shut down, so it is killed.",
          "lifecycle",
          "mongod stops only when the sidecar allows it: after a step-down, or after its"
              + " removal.",
          "terminationMessagePolicy",
          "If mongod fails, the sidecar reads the reason from the pod's status.",
          "name: backup",
          "Takes the backups. It must use the same image as mongod.");

  /** For config servers and shards. */
  public static final Map<String, String> OF_CLUSTER_SETS =
      Stream.of(
              OF_SETS,
              Map.of(
                  "\"--port",
                  "The role changes the default port, and for config servers also the data"
                      + " directory.",
                  Annotations.USERS,
                  "The Secrets that declare the cluster's users. After you add one, run setkeeper modernize --in-place.",
                  Annotations.SANDBOX_BACKUPS,
                  "setkeeper up disables backups, so that a sandbox never writes to their"
                      + " repository.",
                  "volumeClaimTemplates",
                  "The volumes outlive the StatefulSet. To change their size or class, run setkeeper resize first."))
          .flatMap(it -> it.entrySet().stream())
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  /** For routers. */
  public static final Map<String, String> OF_ROUTERS =
      Map.of(
          "terminationGracePeriodSeconds",
              "After SIGTERM, mongos gives its clients 15 seconds to move to another router.",
          "affinity", "Spreads the routers over nodes and zones.",
          "readinessProbe",
              "mongos opens its port only when it has reached the config servers, so it has no liveness probe.");

  /** The text of an object without its divider, with the reasons for it and for its fields. */
  public String addTo(ObjectText object) {
    String name = "%s %s ".formatted(object.kind(), object.name());
    String head =
        changes.stream()
            .filter(change -> change.added().filter(it -> (it + " ").startsWith(name)).isPresent())
            .findFirst()
            .map(change -> sentences(change.why()))
            .orElse("");
    return head
        + FIELD
            .matcher(SEED_NAME.matcher(object.text().replaceFirst("^---\n", "")).replaceFirst(SEED))
            .replaceAll(field ->
                fields.containsKey(field.group(2)) && !object.kind().equals("CronJob")
                    ? "$1# " + fields.get(field.group(2)) + "\n$0"
                    : "$0");
  }

  private static String sentences(String reason) {
    return Stream.of(reason.split("; ", -1))
        .map(
            part -> "# %s%s.\n".formatted(Character.toUpperCase(part.charAt(0)), part.substring(1)))
        .collect(Collectors.joining());
  }
}
