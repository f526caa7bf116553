package io.setkeeper.repository.report;

import io.setkeeper.mongodb.backup.UnclearTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.Limit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The refusal of a target time that could mean two replica sets. Pure.
 *
 * @param problem one sentence, without a final period
 * @param choice the target times that work instead, in every command
 */
public record HistoryChoice(String problem, String choice) {
  /**
   * The refusal of a target; empty if it leaves no doubt.
   *
   * @param windows the seconds that can be restored without a choice
   * @param isSharded the parts of a cluster have an ID each, so only another time helps
   */
  public static Optional<HistoryChoice> of(
      Limit target,
      List<Window> windows,
      List<UnclearTime> unclear,
      boolean isSharded,
      ReportText text) {
    Limit time = new Limit(target.second(), target.increment());
    if (isSharded && target.set().isPresent()) {
      return Optional.of(
          new HistoryChoice(
              "The ID of one replica set can't select the data of a sharded cluster",
              "Specify only the target time: " + time.argument()));
    }
    List<UnclearTime> covering =
        unclear.stream().filter(it -> it.seconds().has(time.second())).toList();
    if (covering.isEmpty() || isChosen(target, covering)) {
      return Optional.empty();
    }
    List<String> choices = new ArrayList<>();
    if (!isSharded) {
      covering.forEach(
          it -> choices.add("%1$s/%2$s for the data of %2$s".formatted(time.argument(), it.set())));
    }
    windows.reversed().stream()
        .filter(it -> it.to() < time.second())
        .findFirst()
        .ifPresent(it -> choices.add(quoted(it.to(), text) + ", the last clear time before it"));
    windows.stream()
        .filter(it -> it.from() > time.second())
        .findFirst()
        .ifPresent(it -> choices.add(quoted(it.from(), text) + ", the first clear time after it"));
    List<String> sets =
        covering.stream()
            .flatMap(it -> Stream.concat(Stream.of(it.set()), it.rivals().stream()))
            .distinct()
            .toList();
    return Optional.of(
        new HistoryChoice(
            "The target time %s could mean the replica set %s, which have different data"
                .formatted(text.words(time), String.join(" or ", sets)),
            choices.isEmpty()
                ? "Delete the backups of the replica sets that you don't need (docs/concepts/backups.md#backups-of-an-earlier-replica-set)"
                : "Specify one of these target times: " + String.join("; ", choices)));
  }

  /** Whether a target names a replica set that covers it in one of these times. */
  public static boolean isChosen(Limit target, List<UnclearTime> unclear) {
    return unclear.stream()
        .anyMatch(
            it -> it.seconds().has(target.second()) && target.set().equals(Optional.of(it.set())));
  }

  private static String quoted(long second, ReportText text) {
    return "'%s'".formatted(text.words(Instant.ofEpochSecond(second)));
  }
}
