package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.manifests.json.Meta;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A member's entry in {@link Annotations#INITIAL_SYNC}. A second annotation marks an entry that
 * {@code replace} has added, so that it never removes one of the user. Pure.
 */
public record SeedExclusion(JsonNode statefulSet, int ordinal) {
  public boolean isListed() {
    return entries().anyMatch(it -> it.equals("all") || it.equals(entry()));
  }

  public boolean isTemporary() {
    return !Meta.annotation(statefulSet, mark()).isEmpty();
  }

  public AnnotationPatch begun() {
    return isListed()
        ? AnnotationPatch.NONE
        : listing(Stream.concat(entries(), Stream.of(entry())))
            .and(AnnotationPatch.set(mark(), "true"));
  }

  public AnnotationPatch ended() {
    return isTemporary()
        ? listing(entries().filter(it -> !it.equals(entry()))).and(AnnotationPatch.remove(mark()))
        : AnnotationPatch.NONE;
  }

  private static AnnotationPatch listing(Stream<String> entries) {
    return AnnotationPatch.setOrRemove(
        Annotations.INITIAL_SYNC, entries.reduce((a, b) -> a + "," + b));
  }

  private Stream<String> entries() {
    String list = Meta.annotation(statefulSet, Annotations.INITIAL_SYNC);
    return Stream.of(list.split(",", -1)).map(String::strip).filter(it -> !it.isEmpty());
  }

  private String entry() {
    return Integer.toString(ordinal);
  }

  private String mark() {
    return Annotations.TEMPORARY_INITIAL_SYNC + ordinal;
  }
}
