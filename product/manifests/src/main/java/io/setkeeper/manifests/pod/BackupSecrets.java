package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The names of the Secrets from which the backup container takes the variables of its repositories.
 * Within a repository, a later Secret overrides an earlier one. Pure.
 *
 * @param second empty without a second repository
 */
public record BackupSecrets(List<String> first, List<String> second) {
  private static final String FIELD = "envFrom";

  /** The prefix of the second repository's variables. */
  public static final String SECOND = "SECOND_";

  /** Those of a StatefulSet. A Secret that the sidecar has too belongs to no repository. */
  public static BackupSecrets of(JsonNode statefulSet) {
    return of(PodTemplate.of(statefulSet));
  }

  public static BackupSecrets of(PodTemplate pod) {
    return new BackupSecrets(names(pod, ""), names(pod, SECOND));
  }

  private static List<String> names(PodTemplate pod, String prefix) {
    return sources(pod)
        .filter(it -> belongs(it, pod, prefix))
        .map(it -> Json.text(it, "secretRef", "name"))
        .toList();
  }

  private static Stream<ObjectNode> sources(PodTemplate pod) {
    return pod.backup().stream().flatMap(it -> Fields.objects(it.tree(), FIELD).stream());
  }

  private static boolean belongs(ObjectNode source, PodTemplate pod, String prefix) {
    return source.has("secretRef")
        && Json.text(source, "prefix").equals(prefix)
        && pod.sidecars().stream()
            .noneMatch(it -> Fields.objects(it.tree(), FIELD).contains(source));
  }

  /**
   * A copy of a StatefulSet's backup container with these Secrets. A member starts without those of
   * the second repository.
   */
  public ObjectNode container(JsonNode statefulSet) {
    ObjectNode container = BackupContainer.in(statefulSet).orElseThrow().deepCopy();
    ArrayNode list = container.putArray(FIELD);
    PodTemplate pod = PodTemplate.of(statefulSet);
    sources(pod)
        .filter(it -> !belongs(it, pod, "") && !belongs(it, pod, SECOND))
        .forEach(list::add);
    first.forEach(name -> list.addObject().set("secretRef", PodEditor.named(name)));
    second.forEach(name ->
        list.addObject()
            .put("prefix", SECOND)
            .set("secretRef", PodEditor.named(name).put("optional", true)));
    return container;
  }

  /** The same change as a strategic merge patch of the pod template. */
  public ObjectNode patch(JsonNode statefulSet) {
    PodEditor patch = PodEditor.of(Json.object());
    patch.containers().add(container(statefulSet).retain("name", FIELD));
    PodTemplate.of(statefulSet)
        .seed()
        .ifPresent(it ->
            patch.initContainers().add(PodEditor.named(it.name()).set(FIELD, ofSeed(statefulSet))));
    return patch.template();
  }

  /** The {@code envFrom} of the {@link SeedContainer} with these Secrets. */
  public JsonNode ofSeed(JsonNode statefulSet) {
    JsonNode sources = container(statefulSet).path(FIELD).deepCopy();
    SeedContainer.makeOptional(sources);
    return sources;
  }
}
