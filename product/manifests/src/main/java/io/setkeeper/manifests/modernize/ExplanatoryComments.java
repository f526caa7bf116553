package io.setkeeper.manifests.modernize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.FieldComments;
import io.setkeeper.manifests.text.ObjectText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;

/**
 * The comments in the files of a new set or a new part of a sharded cluster. Pure.
 *
 * @param changes what the rules of {@code modernize} have added, with their reasons
 */
public record ExplanatoryComments(List<ObjectChange> changes) {
  private static final String DIVIDER = "---\n";
  private static final JsonPointer ANNOTATIONS = JsonPointer.compile("/metadata/annotations");
  private static final JsonPointer VOLUMES = PodPaths.POD.appendProperty("volumes");
  private static final JsonPointer INIT_CONTAINERS =
      PodPaths.POD.appendProperty(PodPaths.INIT_CONTAINERS);

  /**
   * The text of an object of a replica set, without its divider.
   *
   * @param ofJoin why the set has its options for authentication and TLS, if it joins another
   */
  public String ofReplicaSet(ObjectText object, Optional<String> ofJoin) {
    FieldComments comments = ofMembers(object);
    pod(object).ifPresent(pod -> newSet(comments, pod, ofJoin));
    return text(object, comments);
  }

  /** The same for config servers and shards. */
  public String ofClusterSet(ObjectText object) {
    FieldComments comments = ofMembers(object);
    pod(object).ifPresent(pod -> clusterMembers(comments, pod));
    return text(object, comments);
  }

  /** The same for routers. */
  public String ofRouters(ObjectText object) {
    FieldComments comments = new FieldComments(object);
    pod(object).ifPresent(pod -> routers(comments, pod));
    return text(object, comments);
  }

  /** The reason for an object, as a comment. */
  public static String sentences(String reason) {
    return Stream.of(reason.split("; ", -1))
        .map(
            part -> "# %s%s.\n".formatted(Character.toUpperCase(part.charAt(0)), part.substring(1)))
        .collect(Collectors.joining());
  }

  private static Optional<PodTemplate> pod(ObjectText object) {
    return Optional.of(PodTemplate.of(object.tree()))
        .filter(_ -> object.kind().equals("StatefulSet"));
  }

  private static FieldComments ofMembers(ObjectText object) {
    FieldComments comments = new FieldComments(object);
    pod(object).ifPresent(pod -> members(comments, pod));
    return comments.above(
        PodPaths.SPEC,
        "publishNotReadyAddresses",
        "A member must be reachable before its pod is ready.");
  }

  private String text(ObjectText object, FieldComments comments) {
    String text = comments.text();
    return reason(object) + (text.startsWith(DIVIDER) ? text.substring(DIVIDER.length()) : text);
  }

  private String reason(ObjectText object) {
    String name = "%s %s ".formatted(object.kind(), object.name());
    return changes.stream()
        .filter(change -> change.added().filter(it -> (it + " ").startsWith(name)).isPresent())
        .findFirst()
        .map(change -> sentences(change.why()))
        .orElse("");
  }

  private static JsonPointer server(PodTemplate pod) {
    return pod.server().orElseThrow().container().at();
  }

  private static void members(FieldComments comments, PodTemplate pod) {
    JsonPointer mongod = server(pod);
    comments
        .above(
            PodPaths.POD,
            "terminationGracePeriodSeconds",
            "The time for a primary to step down, and for mongod to shut down.")
        .above(
            PodPaths.POD,
            ServiceAccountToken.AUTOMOUNT,
            "Only the sidecar mounts the ServiceAccount's token.")
        .above(PodPaths.POD, "affinity", "Spreads the members over nodes and zones.")
        .above(
            mongod.appendProperty("command"),
            "--setParameter=oplogNetworkTimeoutBufferSeconds=1",
            "These two parameters let a secondary detect sooner that the primary's node has failed.")
        .above(
            mongod,
            "lifecycle",
            "mongod stops only when the sidecar allows it: after a step-down, or after its removal.")
        .above(
            mongod,
            "terminationMessagePolicy",
            "If mongod fails, the sidecar reads the reason from the pod's status.")
        .above(mongod.head(), "backup", "Takes the backups. It must use the same image as mongod.")
        .above(
            INIT_CONTAINERS,
            "seed",
            "Fills an empty volume from the backups. After you change the container backup, run setkeeper modernize --in-place.");
    if (Json.has(pod.server().orElseThrow().container().tree(), "livenessProbe", "exec")) {
      comments
          .above(
              mongod,
              "livenessProbe",
              "Fails only when the sidecar requests the restart of a stalled mongod. The image needs bash.")
          .above(
              mongod.appendProperty("livenessProbe"),
              "terminationGracePeriodSeconds",
              "A stalled mongod can't shut down, so it is killed.");
    }
  }

  private static void newSet(FieldComments comments, PodTemplate pod, Optional<String> ofJoin) {
    JsonPointer mongod = server(pod);
    JsonPointer command = mongod.appendProperty("command");
    String restricted = "Required by the Pod Security Standard \"restricted\".";
    claimTemplates(comments)
        .above(
            ANNOTATIONS,
            Annotations.USERS,
            "The Secrets that declare users. After you add one, setkeeper modernize --in-place adds what it needs.")
        .above(
            ANNOTATIONS,
            Annotations.STORAGE_CLASS,
            "The cluster has this StorageClass, so setkeeper check does not look for it in these files.")
        .above(
            ANNOTATIONS,
            Annotations.SANDBOX_BACKUPS,
            "setkeeper up disables backups, so that a local sandbox never writes to their repository.")
        .above(
            PodPaths.SPEC,
            "replicas",
            "The replica set follows this number. Four members survive the loss of only one, like three.")
        .above(PodPaths.POD, "securityContext", "Lets mongod use its volume.")
        .above(mongod, "image", "To change the MongoDB version, run setkeeper upgrade first.")
        .above(mongod, "securityContext", restricted)
        .above(
            command,
            "--setParameter=enableLocalhostAuthBypass=false",
            "Otherwise, whoever can forward a port could create the first user of an empty member.")
        .above(
            command,
            "--keyFile",
            ofJoin.orElse(
                "Members authenticate to each other with the key file, and clients must authenticate too."))
        .above(
            command,
            "--tlsMode",
            ofJoin.orElse("Every client needs TLS, but no certificate of its own."))
        .above(
            VOLUMES,
            "keeper-key",
            "292 is the mode 0444: mongod and the sidecar are different users.");
    if (pod.volume("tls").filter(it -> it.has("projected")).isPresent()) {
      comments.above(VOLUMES, "tls", "The files of the second Secret hide those of the first.");
    }
    for (Container init : pod.initContainers()) {
      if (init.name().equals("key")) {
        comments
            .above(
                INIT_CONTAINERS,
                init.name(),
                "mongod rejects a group-readable key file, such as a mounted Secret, so it gets a private copy.")
            .above(init.at(), "securityContext", restricted);
      }
    }
  }

  private static void clusterMembers(FieldComments comments, PodTemplate pod) {
    claimTemplates(comments)
        .above(
            server(pod).appendProperty("command"),
            "--port",
            "The role changes the default port, and for config servers also the data directory.")
        .above(
            ANNOTATIONS,
            Annotations.USERS,
            "The Secrets that declare the cluster's users. After you add one, run setkeeper modernize --in-place.")
        .above(
            ANNOTATIONS,
            Annotations.SANDBOX_BACKUPS,
            "setkeeper up disables backups, so that a sandbox never writes to their repository.");
  }

  private static FieldComments claimTemplates(FieldComments comments) {
    return comments.above(
        PodPaths.SPEC,
        "volumeClaimTemplates",
        "The volumes outlive the StatefulSet. To change their size or class, run setkeeper resize first.");
  }

  private static void routers(FieldComments comments, PodTemplate pod) {
    comments
        .above(
            PodPaths.POD,
            "terminationGracePeriodSeconds",
            "After SIGTERM, mongos gives its clients 15 seconds to move to another router.")
        .above(PodPaths.POD, "affinity", "Spreads the routers over nodes and zones.")
        .above(
            server(pod),
            "readinessProbe",
            "mongos opens its port only when it has reached the config servers, so it has no liveness probe.");
  }
}
