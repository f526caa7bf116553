package io.setkeeper.restore.repository;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.RestoringPod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The update of the storage keys in the Secret that a restore with {@code --from} has lent to its
 * pods. Keys can expire before a long restore finishes, so a command that resumes it passes its own
 * on. Pods that use a cloud identity get them only after they have failed with that.
 *
 * <p>A running restic reads new keys of AWS from their file. Any other pod gets them when it
 * restarts.
 */
public final class StorageKeyRenewal {
  private final Kube kube;
  private final RepositorySecret current;
  private final BooleanSupplier opensRepository;
  private final Set<String> renewed = new HashSet<>();
  private final Set<String> restarted = new HashSet<>();

  /**
   * Sends no request yet.
   *
   * @param current the repository's address for the pods, and the command's keys
   * @param opensRepository tests those keys. Another machine's may be meant for something else.
   */
  public StorageKeyRenewal(Kube kube, RepositorySecret current, BooleanSupplier opensRepository) {
    this.kube = kube;
    this.current = current;
    this.opensRepository = opensRepository;
  }

  /** Renews the keys of the restores in a namespace. No running container is interrupted. */
  public List<StepReason> onResume(String namespace) {
    return renew(namespace, it -> !it.isRunning());
  }

  /** The same after a pod has failed. The result is empty if no other keys are left to try. */
  public List<StepReason> afterFailure(String namespace) {
    return renew(namespace, _ -> true);
  }

  private List<StepReason> renew(String namespace, Predicate<RestoringPod> mayRestart) {
    List<StepReason> lines = new ArrayList<>();
    if (current.keys().isEmpty()) {
      return lines;
    }
    Map<String, List<JsonNode>> bySecret = new TreeMap<>();
    for (JsonNode pod : kube.list(Kind.POD, namespace)) {
      secretOf(pod).ifPresent(it -> bySecret.computeIfAbsent(it, _ -> new ArrayList<>()).add(pod));
    }
    for (Map.Entry<String, List<JsonNode>> each : bySecret.entrySet()) {
      Ref secret = Ref.to(Kind.SECRET, namespace, each.getKey());
      List<JsonNode> failed =
          each.getValue().stream()
              .filter(it -> new RestoringPod(it).failure().isPresent())
              .filter(it -> mayRestart.test(new RestoringPod(it)))
              .toList();
      if (update(secret, !failed.isEmpty())) {
        renewed.add(secret.name());
        lines.add(RestoreReason.KEYS_RENEWED.with(secret.name()));
      }
      for (JsonNode pod : failed) {
        if (renewed.contains(secret.name()) && restarted.add(Json.name(pod))) {
          kube.deleteIfSame(Ref.to(Kind.POD, namespace, Json.name(pod)).path(), pod);
          lines.add(RestoreReason.KEYS_RETRIED.with(Json.name(pod)));
        }
      }
    }
    return lines;
  }

  /** Only such a Secret marks the repository as read-only. */
  private static Optional<String> secretOf(JsonNode pod) {
    return PodTemplate.ofSpec(pod.path("spec")).allContainers().stream()
        .filter(it -> it.name().equals(RestoringContainer.NAME) && !new RestoringPod(pod).isDone())
        .flatMap(it -> SecretEntry.ofVariable(it, List.of(Repository.READ_ONLY)).stream())
        .map(SecretEntry::secret)
        .findFirst();
  }

  private boolean update(Ref ref, boolean hasFailed) {
    Optional<ObjectNode> secret = kube.find(ref);
    if (secret.isEmpty()) {
      return false;
    }
    RepositorySecret stored =
        new RepositorySecret(
            SecretsAndConfigMaps.of(List.of(new Manifest("", ref, secret.get())))
                .values(new Entry(Kind.SECRET, ref.name(), "")),
            Map.of());
    if (!stored.address().equals(current.address())
        || (stored.keys().isEmpty() && !hasFailed)
        || Set.copyOf(stored.keys()).equals(Set.copyOf(current.keys()))
        || !opensRepository.getAsBoolean()) {
      return false;
    }
    ObjectNode patch = Kube.patchOf(secret.get());
    ObjectNode data = patch.putObject("data");
    stored.keyEntries().keySet().forEach(data::putNull);
    current
        .keyEntries()
        .forEach((key, value) -> data.put(key, SecretsAndConfigMaps.encoded(value)));
    kube.patch(ref, patch);
    return true;
  }
}
