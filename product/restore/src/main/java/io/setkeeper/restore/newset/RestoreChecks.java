package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.status.backup.BackupVariables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The checks before a restore creates anything. They only read. */
record RestoreChecks(Destination destination, Original original, RestoreRequest request) {

  /**
   * Makes the checks.
   *
   * @return what the user should know
   * @throws BlockedException if one fails
   */
  List<StepReason> pass() {
    original.checkBackups();
    request.into().ifPresent(this::checkNamespace);
    checkRepository();
    boolean hasNoMembers = new StatefulSetObject(original.statefulSet()).replicas() == 0;
    return hasNoMembers && !request.readOnly() && request.replicas().isEmpty()
        ? List.of(RestoreReason.SCALED_TO_ZERO.with(request.members(original.statefulSet())))
        : List.of();
  }

  /**
   * A restore test runs in the old pod. It does not show that a new one can open the repository.
   */
  private void checkRepository() {
    ObjectNode statefulSet = original.statefulSet();
    if (request.serviceAccount().isEmpty()
        && BackupVariables.useCloudIdentity(statefulSet, this::ofRestoredPods, List.of())) {
      checkIdentity(PodTemplate.of(statefulSet));
    }
    Optional<StepReason> lacking =
        new RepositoryFiles(statefulSet, this::ofRestoredPods).obstacle();
    if (lacking.isPresent()) {
      throw new BlockedException(lacking.get());
    }
  }

  /** An identity in the pod template is copied. One on the ServiceAccount is not. */
  private void checkIdentity(PodTemplate pod) {
    String name = original.set().name();
    if (pod.backup().flatMap(BackupIdentity::storage).isEmpty()) {
      throw new BlockedException(RestoreReason.CLOUD_IDENTITY.with(name, pod.serviceAccount()));
    }
    if (request.into().isEmpty()) {
      String trusted = CloudIdentity.restoreNamespace(original.set().namespace());
      throw new BlockedException(RestoreReason.UNTRUSTED_NAMESPACE.with(name, trusted));
    }
  }

  /** An object that the user has prepared is kept, so it wins over the original's. */
  private Optional<ObjectNode> ofRestoredPods(Kind kind, String name) {
    return request
        .into()
        .flatMap(namespace -> destination.find(Ref.to(kind, namespace, name)))
        .or(() -> original.find(kind, name));
  }

  /** Checks a namespace that the user has named. */
  void checkNamespace(String namespace) {
    request
        .serviceAccount()
        .filter(_ -> destination.isRunning())
        .filter(
            account -> destination.find(Ref.to(Kind.SERVICE_ACCOUNT, namespace, account)).isEmpty())
        .ifPresent(account -> {
          throw new BlockedException(RestoreReason.NO_ACCOUNT.with(account, namespace));
        });
    if (destination
        .find(Ref.to(Kind.NAMESPACE, "", namespace))
        .filter(it -> !Json.terminating(it))
        .isPresent()) {
      new PreparedNamespace(destination.kube(), namespace, original.set())
          .check(original.statefulSet());
    }
  }

  /**
   * The check that the restoring container gets the files that restic needs, such as a CA. A
   * running pod keeps a file whose ConfigMap was deleted, so a restore test does not show that.
   * Pure.
   *
   * <p>A file in no volume is in the image. An emptyDir is filled by an init container, and a node
   * or a server has the same files for every namespace.
   *
   * @param sources the objects that the restored pods will have, of any kind
   */
  private record RepositoryFiles(JsonNode statefulSet, ContainerVariables.Sources sources) {
    private static final List<String> VARIABLES =
        List.of(
            "RESTIC_CACERT",
            "RESTIC_TLS_CLIENT_CERT",
            "RESTIC_PASSWORD_FILE",
            "RESTIC_REPOSITORY_FILE",
            "AWS_SHARED_CREDENTIALS_FILE",
            "GOOGLE_APPLICATION_CREDENTIALS");

    /** The first file that would be missing. */
    Optional<StepReason> obstacle() {
      ObjectNode container = BackupContainer.in(statefulSet).orElseThrow();
      Map<String, String> values = BackupVariables.of(container, sources).values();
      for (String variable : VARIABLES) {
        for (String file : values.getOrDefault(variable, "").split(",", -1)) {
          Optional<String> lacking = lacking(container, file.strip());
          if (lacking.isPresent()) {
            return Optional.of(RestoreReason.NO_FILE.with(file.strip(), variable, lacking.get()));
          }
        }
      }
      return Optional.empty();
    }

    /** Where a file comes from, if the restored pods don't have that. */
    private Optional<String> lacking(JsonNode container, String file) {
      return PodTemplate.of(statefulSet)
          .mount(Container.of(container), file)
          .flatMap(it -> lackingInVolume(it.volume(), it.inVolume(file)));
    }

    private Optional<String> lackingInVolume(JsonNode volume, String path) {
      if (volume.has("persistentVolumeClaim")) {
        String pvc = Json.text(volume, "persistentVolumeClaim", "claimName");
        return Optional.of("persistentvolumeclaim/" + pvc)
            .filter(_ -> sources.find(Kind.PERSISTENT_VOLUME_CLAIM, pvc).isEmpty());
      }
      List<? extends JsonNode> parts =
          volume.has("projected")
              ? Fields.objects(volume, "projected", "sources")
              : List.of(volume);
      List<Optional<String>> lacking = parts.stream().map(it -> lackingIn(it, path)).toList();
      return lacking.stream().allMatch(Optional::isPresent)
          ? Optional.of(
              lacking.stream().flatMap(Optional::stream).collect(Collectors.joining(" or ")))
          : Optional.empty();
    }

    private Optional<String> lackingIn(JsonNode part, String path) {
      if (!part.has("secret") && !part.has("configMap")) {
        return Optional.empty();
      }
      Kind kind = part.has("secret") ? Kind.SECRET : Kind.CONFIG_MAP;
      JsonNode source = part.path(kind == Kind.SECRET ? "secret" : "configMap");
      String name = PodReferences.nameIn(source);
      String key =
          Fields.objects(source, "items").stream()
              .filter(item -> Json.text(item, "path").equals(path))
              .map(item -> Json.text(item, "key"))
              .findFirst()
              .orElse(path);
      boolean isThere =
          sources.find(kind, name).stream()
              .flatMap(object -> Stream.of("data", "binaryData", "stringData").map(object::path))
              .anyMatch(entries -> entries.has(key));
      return isThere
          ? Optional.empty()
          : Optional.of("the key %s of %s".formatted(key, Ref.to(kind, "", name)));
    }
  }
}
