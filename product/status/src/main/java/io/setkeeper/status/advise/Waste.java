package io.setkeeper.status.advise;

import io.setkeeper.core.state.SizeText;
import io.setkeeper.status.advise.RankedFinding.Rank;
import io.setkeeper.status.advise.query.CollectionFacts;
import io.setkeeper.status.advise.query.ExistingIndex;
import io.setkeeper.status.advise.query.RedundantIndexes;
import io.setkeeper.status.advise.query.RedundantIndexes.Redundant;
import io.setkeeper.status.advise.query.SlowShape;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** The indexes that no query needs, and the free space in the data files. Pure. */
final class Waste {
  /** A weekly job must have had its turn. */
  private static final Duration UNUSED_FOR = Duration.ofDays(7);

  private static final long NOTICEABLE_BYTES = 100L << 20;

  private Waste() {}

  /** An index that replaces a redundant one is not unused: it is about to get those queries. */
  static List<RankedFinding> indexes(
      CollectionUse use, List<SlowShape> shapes, AdviceCommands commands, Instant now) {
    CollectionFacts facts = use.facts();
    List<RankedFinding> found = new ArrayList<>();
    List<ExistingIndex> mentioned = new ArrayList<>();
    for (Redundant it : RedundantIndexes.of(facts)) {
      if (!use.everywhere().contains(it.coveredBy())) {
        continue;
      }
      mentioned.addAll(List.of(it.index(), it.coveredBy()));
      String why = "is a prefix of " + it.coveredBy().name();
      found.add(
          index(
              AdviceCode.INDEX_REDUNDANT,
              facts,
              it.index(),
              why,
              obstacle(use, it.index(), shapes, now),
              commands));
    }
    for (ExistingIndex index : use.idle()) {
      Duration idle = idle(use, index, now);
      if (idle.compareTo(UNUSED_FOR) >= 0 && !facts.requires(index) && !mentioned.contains(index)) {
        String why = "has not been used on any member for %d days".formatted(idle.toDays());
        found.add(
            index(
                AdviceCode.INDEX_UNUSED,
                facts,
                index,
                why,
                obstacle(use, index, shapes, now),
                commands));
      }
    }
    return found;
  }

  private static Duration idle(CollectionUse use, ExistingIndex index, Instant now) {
    return use.idle().contains(index)
        ? Duration.between(index.since().orElse(now), now)
        : Duration.ZERO;
  }

  /**
   * Why no command removes an index: a query could fail without it. The log has only the hints of
   * slow queries, but the index's counters include all of them.
   */
  private static Optional<String> obstacle(
      CollectionUse use, ExistingIndex index, List<SlowShape> shapes, Instant now) {
    if (index.isHidden()) {
      return Optional.empty();
    }
    if (index.type() == ExistingIndex.Type.TEXT || index.type() == ExistingIndex.Type.GEO) {
      return Optional.of(
          "%s fail without it. Hide it only if your application has none"
              .formatted(
                  index.type() == ExistingIndex.Type.TEXT
                      ? "Queries with $text"
                      : "Queries with $near or $geoNear"));
    }
    boolean isHinted =
        shapes.stream()
            .filter(it -> it.query().namespace().equals(use.facts().namespace()))
            .filter(it -> it.plans().keySet().stream().anyMatch(index::isIn))
            .anyMatch(it -> it.query().mayHaveHint());
    if (isHinted) {
      return Optional.of(
          "A slow query seems to name it in a hint, and would fail without it. Remove that hint first");
    }
    return idle(use, index, now).compareTo(UNUSED_FOR) >= 0
        ? Optional.empty()
        : Optional.of(
            "It may be in use, and a query that names it in a hint would fail without it. If your application has no such hint, hide it with hideIndex()");
  }

  /** The note on indexes that look unused, but have not been watched for long enough. */
  static Optional<String> undecided(List<CollectionUse> collections, Instant now) {
    long count =
        collections.stream()
            .flatMap(use -> use.idle().stream().filter(it -> !use.facts().requires(it)))
            .filter(it -> it.since().orElse(now).plus(UNUSED_FOR).isAfter(now))
            .count();
    return Optional.of(count)
        .filter(it -> it > 0)
        .map(it ->
            "%s had no use, but for less than a week, because a restart resets the counters"
                .formatted(it == 1 ? "1 index has" : it + " indexes have"));
  }

  private static RankedFinding index(
      AdviceCode code,
      CollectionFacts facts,
      ExistingIndex index,
      String why,
      Optional<String> obstacle,
      AdviceCommands commands) {
    String name = StringNode.valueOf(index.name()).toString();
    return Rank.WASTE.of(
        (double) index.bytes(),
        code,
        "collection/" + facts.namespace(),
        "the index %s of %s %s. It takes %s, and slows down writes"
            .formatted(index.name(), facts.namespace(), why, SizeText.of(index.bytes())),
        obstacle.orElse(
            index.isHidden()
                ? "It is already hidden. If nothing has become slower, drop it"
                : "Hide it, unless a rarer job names it in a hint. unhideIndex undoes that at once. Drop it if nothing becomes slower"),
        obstacle.isPresent()
            ? List.of()
            : List.of(
                commands.mongosh(
                    facts.script(index.isHidden() ? "dropIndex" : "hideIndex", name))));
  }

  /** Updates reuse a part of the free space, so only half of the files or more is waste. */
  static Optional<RankedFinding> space(SetSample set) {
    record Files(String pod, boolean isPrimary, long free, long total) {}
    List<Files> sparse =
        set.servers().stream()
            .map(it -> {
              List<JsonNode> stats = set.spaces().getOrDefault(it.pod(), List.of());
              return new Files(
                  it.pod(),
                  it.isPrimary(),
                  sum(stats, "totalFreeStorageSize"),
                  sum(stats, "totalSize"));
            })
            .filter(it -> it.free() >= Math.max(NOTICEABLE_BYTES, it.total() / 2))
            .sorted(Comparator.comparing(Files::isPrimary))
            .toList();
    if (sparse.isEmpty()) {
      return Optional.empty();
    }
    Files worst = sparse.stream().max(Comparator.comparingLong(Files::free)).orElseThrow();
    AdviceCommands commands = set.commands();
    boolean canReplace = set.dataMembers() >= 3;
    return Optional.of(
        Rank.WASTE.of(
            (double) worst.free(),
            AdviceCode.SPACE_RECLAIMABLE,
            "statefulset/" + commands.statefulSet(),
            "%s of the %s of data files on %s is free space"
                .formatted(SizeText.of(worst.free()), SizeText.of(worst.total()), worst.pod()),
            "New data reuses it. To give it back, "
                + (canReplace
                    ? "replace the members in turn. Only an initial sync writes compact files"
                    : "run MongoDB's compact for the large collections, on each member"),
            sparse.stream()
                .filter(_ -> canReplace)
                .map(it -> commands.setkeeper("replace pod/%s --initial-sync".formatted(it.pod())))
                .toList()));
  }

  private static long sum(List<JsonNode> stats, String field) {
    return stats.stream().mapToLong(it -> (long) it.path(field).asDouble(0)).sum();
  }
}
