package io.setkeeper.operations.resize;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.rule.ClaimClasses;
import io.setkeeper.operations.SetClient;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.problem.Problem;
import io.setkeeper.status.problem.ProblemReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The growth of a volume under its running member. The claim asks for more storage, the driver
 * grows the volume, and the kubelet grows the file system on it. This takes nothing from the set,
 * so it also helps a member that has stopped because its volume is full.
 */
record VolumeGrowth(SetClient changed, WantedVolume wanted) {
  /**
   * How long the kubelet may take to grow a file system that is in use. Some drivers can do that
   * only when a pod starts.
   */
  private static final Duration ONLINE = Duration.ofMinutes(1);

  /** Makes the next step for a volume, and says what it does or waits for. */
  String proceed(MemberVolumes volumes, int ordinal) {
    JsonNode claim = volumes.claim(ordinal).orElseThrow();
    String pod = volumes.pod(ordinal);
    if (WantedVolume.requested(claim).compareTo(wanted.size()) < 0) {
      ask(claim);
      return "Growing the volume of %s from %s to %s"
          .formatted(pod, WantedVolume.requested(claim), wanted.size());
    }
    Optional<Instant> pending = pendingSince(claim);
    if (pending.filter(since -> Instant.now().isAfter(since.plus(ONLINE))).isPresent()
        && volumes.set().status().healthy()) {
      Ref ref = Ref.to(Kind.POD, changed.set().namespace(), pod);
      Optional<ObjectNode> old =
          changed.kube().find(ref).filter(it -> created(it).isBefore(pending.get()));
      if (old.isPresent()) {
        changed.kube().delete(ref, old.get());
        return "Replacing pod %s: its file system grows only when it starts".formatted(pod);
      }
    }
    return new ProblemReader(changed.kube(), changed.place(), changed.set().namespace())
        .ofGrowth(changed.set().name(), claim)
        .map(Problem::cause)
        .map(cause -> "  The claim %s: %s".formatted(Json.name(claim), cause))
        .orElseGet(() -> "  Waiting for the volume of %s to grow".formatted(pod));
  }

  private void ask(JsonNode claim) {
    ObjectNode patch = Json.object();
    patch
        .putObject("metadata")
        .put("resourceVersion", Json.text(claim, "metadata", "resourceVersion"));
    Json.with(patch, "spec", "resources", "requests").put("storage", wanted.size().text());
    String namespace = changed.set().namespace();
    try {
      changed
          .kube()
          .patch(Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, namespace, Json.name(claim)), patch);
    } catch (ApiRefusal e) {
      if (String.valueOf(e.getMessage()).contains("must support resize")) {
        throw impossible(
            ClaimClasses.of(claim).orElse(""),
            changed
                .commands()
                .resize(
                    changed.set().name(), "--storage %s --new-volumes".formatted(wanted.size())));
      }
      throw Quotas.refusal(e, namespace).orElse(e);
    }
  }

  private static Instant created(JsonNode pod) {
    return Instant.parse(Json.text(pod, "metadata", "creationTimestamp"));
  }

  /** Since when only the file system has to grow. */
  private static Optional<Instant> pendingSince(JsonNode claim) {
    return Fields.objects(claim, "status", "conditions").stream()
        .filter(it -> Json.text(it, "type").equals("FileSystemResizePending"))
        .map(it -> Json.text(it, "lastTransitionTime"))
        .filter(time -> !time.isEmpty())
        .map(Instant::parse)
        .findFirst();
  }

  /** The refusal of a StorageClass whose volumes can't grow. */
  static Refusal impossible(String storageClass, String anew) {
    return new Refusal(
        "The volumes of StorageClass %s can't grow: it has no allowVolumeExpansion"
            .formatted(storageClass),
        "If its driver can do it, set allowVolumeExpansion: true there. Otherwise the members can move onto new volumes, one after the other: "
            + anew);
  }
}
