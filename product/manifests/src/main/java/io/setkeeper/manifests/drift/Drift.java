package io.setkeeper.manifests.drift;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.desired.OwnedFields;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.desired.RestoreTestFields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Patch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An object in a file, with the patch that gives it an aspect of the live object.
 *
 * @param live the object in the Kubernetes cluster
 */
public record Drift(Aspect aspect, Item item, JsonNode live, Patch patch) {
  /** The manifests of a live StatefulSet and of its Secrets, whether they differ or not. */
  public static List<Drift> of(
      Aspect aspect, Bundle files, JsonNode statefulSet, LiveNamespace live) {
    List<Drift> found = new ArrayList<>();
    for (Item item : manifests(files, statefulSet)) {
      found.add(
          new Drift(
              aspect, item, statefulSet, StatefulSetPatch.of(aspect, item.tree(), statefulSet)));
    }
    for (Item item : restoreTests(files, statefulSet)) {
      restoreTest(aspect, item, statefulSet).ifPresent(found::add);
    }
    for (Item item : secrets(aspect, files, statefulSet, live)) {
      if (!SecretPatch.isConcealed(item.tree())) {
        live.find(Kind.SECRET, item.name())
            .ifPresent(it ->
                found.add(new Drift(aspect, item, it, SecretPatch.of(aspect, item.tree(), it))));
      }
    }
    return found;
  }

  /** In a sharded cluster, the CronJob follows the config servers. */
  private static List<Item> restoreTests(Bundle files, JsonNode statefulSet) {
    Optional<String> name =
        RestoreTestCronJob.nameFor(statefulSet)
            .filter(
                _ -> !PodTemplate.of(statefulSet).role().equals(Optional.of(ClusterRole.SHARD)));
    return beside(files, "CronJob", statefulSet)
        .filter(it -> name.equals(Optional.of(it.name())))
        .toList();
  }

  private static Optional<Drift> restoreTest(Aspect aspect, Item cronJob, JsonNode statefulSet) {
    if (aspect != Aspect.VERSION && aspect != Aspect.REPOSITORIES) {
      return Optional.empty();
    }
    OwnedFields fields =
        aspect == Aspect.VERSION ? RestoreTestFields.IMAGE : RestoreTestFields.SECRETS;
    Patch patch = fields.compare(cronJob.tree(), RestoreTestCronJob.imageAndSecrets(statefulSet));
    return Optional.of(new Drift(aspect, cronJob, statefulSet, patch));
  }

  /** Whether the patch may be written. A Secret with dummy values is probably in Git. */
  public boolean isWritable() {
    return !item.is("Secret") || !SecretPatch.replacesDummy(patch);
  }

  /** The manifests of a live StatefulSet. Correct files have one. */
  public static List<Item> manifests(Bundle files, JsonNode statefulSet) {
    return beside(files, "StatefulSet", statefulSet)
        .filter(it -> it.name().equals(Json.name(statefulSet)))
        .toList();
  }

  /**
   * The manifests of the Secrets of an aspect. No Secret is read unless the files have some data.
   */
  public static List<Item> secrets(
      Aspect aspect, Bundle files, JsonNode statefulSet, LiveNamespace live) {
    List<Item> all =
        beside(files, "Secret", statefulSet)
            .filter(it -> it.tree().has("data") || it.tree().has("stringData"))
            .toList();
    List<String> names = all.isEmpty() ? List.of() : SecretPatch.names(aspect, statefulSet, live);
    return all.stream().filter(it -> names.contains(it.name())).toList();
  }

  static Stream<Item> beside(Bundle files, String kind, JsonNode live) {
    return files.items(kind).filter(it -> files.namespace(it).equals(Json.namespace(live)));
  }
}
