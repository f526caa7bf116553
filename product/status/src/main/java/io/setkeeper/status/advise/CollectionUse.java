package io.setkeeper.status.advise;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.advise.SetSample.CollectionSample;
import io.setkeeper.status.advise.query.CollectionFacts;
import io.setkeeper.status.advise.query.ExistingIndex;
import io.setkeeper.status.advise.query.IndexCollation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A collection as all members of a deployment have it. Pure.
 *
 * @param everywhere the indexes that each member that was read has
 * @param idle the indexes that every member has reported, and none has used since it began to count
 */
record CollectionUse(
    CollectionFacts facts, List<ExistingIndex> everywhere, List<ExistingIndex> idle) {
  /**
   * All collections of these sets.
   *
   * @param isWhole whether no other shard has the collections
   */
  static List<CollectionUse> of(List<SetSample> sets, boolean isWhole) {
    Map<String, List<CollectionSample>> all = new TreeMap<>();
    Set<String> incomplete = new HashSet<>();
    for (SetSample set : sets) {
      set.collections().stream()
          .collect(groupingBy(CollectionSample::namespace))
          .forEach((namespace, samples) -> {
            all.computeIfAbsent(namespace, _ -> new ArrayList<>()).addAll(samples);
            if (samples.size() != set.dataMembers()) {
              incomplete.add(namespace);
            }
          });
    }
    // A shard that was not read, or only in part, may have any collection.
    for (SetSample set : sets) {
      if (set.dataMembers() > 0 && !set.unread().isEmpty()) {
        Set<String> read =
            set.collections().stream().map(CollectionSample::namespace).collect(toSet());
        all.keySet().stream().filter(it -> !read.contains(it)).forEach(incomplete::add);
      }
    }
    boolean isAllRead = isWhole && sets.stream().allMatch(it -> it.dataMembers() >= 0);
    return all.entrySet().stream()
        .map(it -> merged(it.getValue(), isAllRead && !incomplete.contains(it.getKey())))
        .toList();
  }

  private static CollectionUse merged(List<CollectionSample> samples, boolean isComplete) {
    List<ExistingIndex> indexes = new ArrayList<>();
    List<ExistingIndex> everywhere = new ArrayList<>();
    List<ExistingIndex> idle = new ArrayList<>();
    Map<String, List<JsonNode>> byName =
        samples.stream()
            .flatMap(it -> it.indexes().stream())
            .collect(groupingBy(it -> Json.text(it, "name"), TreeMap::new, toList()));
    byName.forEach((name, stats) -> {
      Optional<Instant> since =
          stats.stream().anyMatch(it -> it.has("building"))
              ? Optional.empty()
              : stats.stream()
                  .map(it -> Instant.parse(Json.text(it, "accesses", "since", "$date")))
                  .max(Comparator.naturalOrder());
      long bytes = sum(samples, it -> it.path("indexSizes").path(name));
      ExistingIndex index =
          ExistingIndex.of(stats.getFirst().path("spec"), bytes, since, arrays(samples, name));
      indexes.add(index);
      if (stats.size() != samples.size()) {
        return;
      }
      everywhere.add(index);
      if (isComplete && stats.stream().allMatch(it -> Json.number(it, 1, "accesses", "ops") == 0)) {
        idle.add(index);
      }
    });
    CollectionSample first = samples.getFirst();
    return new CollectionUse(
        new CollectionFacts(
            first.namespace(),
            Json.text(first.entry(), "type"),
            sum(samples, it -> it.path("count")),
            sum(samples, it -> it.path("size")),
            IndexCollation.of(first.entry().path("options").path("collation")),
            samples.stream()
                .map(CollectionSample::shardKey)
                .max(Comparator.comparingInt(List::size))
                .orElseThrow(),
            indexes),
        everywhere,
        idle);
  }

  /** The catalog has a byte for each part of a field's path, which is 1 if it has been an array. */
  private static Optional<List<String>> arrays(List<CollectionSample> samples, String index) {
    List<JsonNode> entries =
        samples.stream()
            .flatMap(it -> it.multikey().stream())
            .filter(it -> Json.text(it, "name").equals(index))
            .toList();
    List<String> arrays = new ArrayList<>();
    for (JsonNode entry : entries) {
      for (Map.Entry<String, JsonNode> field : entry.path("multikeyPaths").properties()) {
        byte[] flags = Base64.getDecoder().decode(Json.text(field.getValue(), "$binary", "base64"));
        List<String> parts = List.of(field.getKey().split("\\.", -1));
        IntStream.range(0, Math.min(flags.length, parts.size()))
            .filter(i -> flags[i] != 0)
            .forEach(i -> arrays.add(String.join(".", parts.subList(0, i + 1))));
      }
    }
    // Old indexes don't record their paths.
    boolean isKnown =
        !entries.isEmpty()
            && (!arrays.isEmpty()
                || entries.stream().noneMatch(it -> it.path("multikey").asBoolean(true)));
    return isKnown ? Optional.of(List.copyOf(arrays)) : Optional.empty();
  }

  private static long sum(List<CollectionSample> samples, Function<JsonNode, JsonNode> figure) {
    return samples.stream().mapToLong(it -> figure.apply(it.sizes()).asLong(0)).sum();
  }
}
