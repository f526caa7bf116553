package io.setkeeper.manifests.desired;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.template.PodPaths;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.Adler32;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What Setkeeper's CronJobs have in common. */
public final class CronJobs {
  /** With {@code "true"} in this annotation, a CronJob does not follow the members' placement. */
  public static final String OWN_PLACEMENT = Annotations.MAINTAIN_PREFIX + "own-placement";

  static final JsonPointer JOB = JsonPointer.compile("/spec/jobTemplate/spec");
  static final JsonPointer POD = JsonPointer.compile("/spec/jobTemplate" + PodPaths.POD);

  /**
   * The grace period of the pods, which is zero. A Job does not finish while its pod is
   * terminating, and only the pod's kubelet ends a grace period. So a pod on a dead node would hold
   * up its CronJob and its volume for good. Without a grace period, the eviction deletes it at
   * once.
   *
   * <p>If the node is only cut off, the pod may still run beside the next one. That of the
   * maintenance acts only through the API server, which rejects the token of a deleted pod. That of
   * a restore test only adds a result to the repository. A pull keeps restic's lock.
   */
  static final String GRACE = "terminationGracePeriodSeconds";

  static final OwnedFields NO_GRACE =
      OwnedFields.ifMissing(
          GRACE + ": 0",
          "a pod on a dead node would never terminate, and no further run would start",
          POD.appendProperty(GRACE));

  private static final List<String> PLACEMENT =
      List.of("/affinity/nodeAffinity", "/imagePullSecrets", "/nodeSelector", "/tolerations");
  private static final int LONGEST_NAME = 52;

  private CronJobs() {}

  /** The name of a CronJob of a set or cluster. A long one is shortened as in the chart. */
  static String name(String owner, String suffix) {
    if (owner.length() + suffix.length() <= LONGEST_NAME) {
      return owner + suffix;
    }
    Adler32 checksum = new Adler32();
    checksum.update(owner.getBytes(StandardCharsets.UTF_8));
    String end = checksum.getValue() + suffix;
    return owner.substring(0, 32 + end.length() <= LONGEST_NAME ? 32 : 29) + end;
  }

  static ObjectNode head(String name, DeclaredSet set, ModernizeOptions options) {
    String version = options.isBefore(KubernetesVersion.v1(21)) ? "batch/v1beta1" : "batch/v1";
    return DesiredObject.head(version, "CronJob", name, set);
  }

  /** The fields with which a pod runs where the members may run, and pulls its image as they do. */
  static ObjectNode placement(DeclaredSet set, Bundle bundle) {
    ObjectNode pod = Json.object();
    if (Json.at(set.pod(), "affinity", "nodeAffinity") instanceof ObjectNode ofMembers) {
      Json.with(pod, "affinity").set("nodeAffinity", ofMembers.deepCopy());
    }
    bundle
        .find("ServiceAccount", new Permissions(set, bundle).serviceAccountName(), set.item())
        .ifPresent(it -> pod.setAll(it.tree().deepCopy().asObject().retain("imagePullSecrets")));
    return pod.setAll(
        set.pod().deepCopy().asObject().retain("imagePullSecrets", "nodeSelector", "tolerations"));
  }

  /** Those fields. One that the members lack stays, because the user may have added it. */
  static OwnedFields ownedPlacement(DeclaredSet set) {
    return new OwnedFields(
        "the node selector, node affinity, tolerations and pull Secrets of " + set.item(),
        "its pods must be able to start where the members do",
        (patch, desired) -> {
          JsonNode existing = patch.original();
          if (existing.at(POD).isObject()
              && !Meta.annotation(existing, OWN_PLACEMENT).equals("true")) {
            PLACEMENT.forEach(it -> patch.copy(JsonPointer.compile(POD + it), desired));
          }
        });
  }
}
