package io.setkeeper.manifests.drift;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Patch;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The copy of an {@link Aspect} from a live StatefulSet to its manifest. It depends on these two
 * alone, so it is right after any step of an operation, whichever command made that step. All other
 * fields stay, including edits that have not been applied yet.
 */
public final class StatefulSetPatch {
  private static final String ANNOTATIONS = "/metadata/annotations";
  private static final String TEMPLATE = PodPaths.TEMPLATE.toString();

  private final Patch patch;
  private final JsonNode live;

  private StatefulSetPatch(JsonNode declared, JsonNode live) {
    this.patch = new Patch(declared);
    this.live = live;
  }

  /** The patch of a manifest. */
  public static Patch of(Aspect aspect, JsonNode declared, JsonNode live) {
    return new StatefulSetPatch(declared, live).copy(aspect);
  }

  private Patch copy(Aspect aspect) {
    switch (aspect) {
      case REPLICAS -> copyField(JsonPointer.compile("/spec/replicas"));
      case VERSION -> version();
      case STORAGE -> storage();
      case TLS -> PodFeature.TLS.copy(live, patch);
      case AUTHENTICATION -> PodFeature.AUTHENTICATION.copy(live, patch);
      case SHARDING -> sharding();
      case JOIN ->
          patch.refresh(
              ANNOTATIONS,
              key ->
                  JoinObjects.annotationsOf(patch.original()).contains(key)
                      && JoinObjects.areGoneFrom(live),
              live);
      case REPOSITORIES -> repositories();
      case KEY_FILE -> rotation("key-file");
      case PASSWORD -> rotation("password");
      case CERTIFICATES -> rotation("certificates");
      case USER_PASSWORDS -> {}
    }
    return patch;
  }

  private void copyField(JsonPointer field) {
    patch.set(field, live.at(field));
  }

  private void rotation(String subject) {
    patch.refresh(TEMPLATE + ANNOTATIONS, (Annotations.ROTATE_PREFIX + subject)::equals, live);
  }

  private void repositories() {
    BackupSecrets secrets = BackupSecrets.of(live);
    PodTemplate.of(patch.original())
        .backup()
        .filter(_ -> !secrets.first().isEmpty() || !secrets.second().isEmpty())
        .ifPresent(it -> {
          boolean isSame = secrets.equals(BackupSecrets.of(patch.original()));
          JsonNode wanted = isSame ? it.tree() : secrets.container(patch.original());
          patch.set(it.at().appendProperty("envFrom"), wanted.path("envFrom"));
          PodTemplate.of(patch.original())
              .seed()
              .ifPresent(seed ->
                  patch.set(
                      seed.at().appendProperty("envFrom"),
                      isSame ? seed.tree().path("envFrom") : secrets.ofSeed(patch.original())));
        });
  }

  private void version() {
    patch.refresh(
        ANNOTATIONS,
        key -> key.equals(Annotations.COMPATIBILITY) || key.startsWith(Annotations.UPGRADE_PREFIX),
        live);
    List<String> names =
        Stream.of(live, patch.original())
            .flatMap(it -> PodTemplate.of(it).withServerImage().stream())
            .map(Container::name)
            .toList();
    for (Container container : PodTemplate.of(patch.original()).allContainers()) {
      PodTemplate.of(live).withServerImage().stream()
          .findFirst()
          .filter(_ -> names.contains(container.name()))
          .ifPresent(
              it -> patch.set(container.at().appendProperty("image"), it.tree().path("image")));
    }
  }

  private void storage() {
    List<ObjectNode> declared = new StatefulSetObject(patch.original()).claimTemplates();
    for (int i = 0; i < declared.size(); i++) {
      for (ObjectNode pvc : new StatefulSetObject(live).claimTemplates()) {
        if (Json.name(pvc).equals(Json.name(declared.get(i)))) {
          storage("/spec/volumeClaimTemplates/" + i, declared.get(i), pvc);
        }
      }
    }
  }

  private void storage(String at, JsonNode declared, JsonNode pvc) {
    String size = "/spec/resources/requests/storage";
    // The API server rewrites a size such as 0.5Gi.
    boolean isSame = bytes(declared.at(size)).equals(bytes(pvc.at(size)));
    patch.set(JsonPointer.compile(at + size), (isSame ? declared : pvc).at(size));
    for (JsonPointer field :
        List.of(
            JsonPointer.compile("/spec/storageClassName"),
            JsonPointer.compile(ANNOTATIONS).appendProperty(WellKnownKeys.BETA_STORAGE_CLASS))) {
      if (!declared.at(field).isNull() || !pvc.at(field).isMissingNode()) {
        patch.set(JsonPointer.compile(at).append(field), pvc.at(field));
      }
    }
  }

  private static Optional<Long> bytes(JsonNode size) {
    return Quantity.parse(size.asString("")).map(Quantity::bytes);
  }

  private void sharding() {
    if (new StatefulSetObject(live).cluster().isEmpty()) {
      return;
    }
    PodFeature.SHARDING.copy(live, patch);
    for (String owner : List.of("", TEMPLATE)) {
      copyField(JsonPointer.compile(owner + "/metadata/labels").appendProperty(Labels.CLUSTER));
    }
    if (PodTemplate.of(live).role().equals(Optional.of(ClusterRole.SHARD))) {
      Set<String> keys =
          new HashSet<>(
              UserAnnotations.of(Fields.strings(patch.original(), "metadata", "annotations"))
                  .texts()
                  .keySet());
      keys.addAll(List.of(Annotations.COMPATIBILITY, Annotations.DIRECT_CLIENTS));
      patch.refresh(ANNOTATIONS, keys::contains, live);
    }
  }
}
