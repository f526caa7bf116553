package io.setkeeper.repository.isolated;

import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The signs that the source of a pull has stopped or was tampered with. They only warn, and keep
 * backups from expiring. No safety rests on them, because an intruder can avoid them all.
 *
 * @param refused the objection to each snapshot that is not copied, by its ID
 */
public record SourceCheck(
    CopyPlan.Side source,
    SortedMap<String, String> refused,
    CopyPlan.Side own,
    PullState state,
    Instant now) {
  /** Longer than a rolling restart or a failover interrupts the oplog archive. */
  private static final Duration SILENCE = Duration.ofMinutes(15);

  private static final Duration WITHOUT_BASE_BACKUP = Duration.ofDays(3);
  private static final Duration SHORTEST_RETENTION = Duration.ofHours(1);
  private static final int MOST_NAMED = 3;
  private static final int MOST_ACKNOWLEDGED = 200;

  /** The state with what this listing shows. The first suspicion stays until it is acknowledged. */
  public PullState next() {
    Map<String, Duration> periods = new HashMap<>(state.periods());
    periods().forEach((of, it) -> periods.merge(of, it, (a, b) -> a.compareTo(b) > 0 ? a : b));
    return new PullState(
        state.suspicion().or(() -> suspicion().map(it -> new PullState.Suspicion(now, it))),
        periods,
        state.acknowledged(),
        state.checked(),
        state.damage(),
        state.kept());
  }

  /** The state in which the source, as it is now, counts as normal. */
  public PullState acknowledged() {
    Map<String, List<Window>> lost = new HashMap<>();
    Map<String, Duration> periods = periods();
    own.sets().forEach(it -> lost.put(it.of(), lost(it, periods)));
    return new PullState(
        Optional.empty(),
        periods,
        new PullState.Acknowledged(
            now, lost, refused.keySet().stream().limit(MOST_ACKNOWLEDGED).toList()),
        state.checked(),
        state.damage(),
        state.kept());
  }

  private Optional<String> suspicion() {
    List<String> signs = new ArrayList<>();
    for (StoredSet stored : own.sets()) {
      List<Window> accepted = state.acknowledged().lost().getOrDefault(stored.of(), List.of());
      for (Window lost : Window.without(lost(stored, state.periods()), accepted).reversed()) {
        signs.add("it has lost backups of %s %s".formatted(stored.of(), words(lost)));
      }
    }
    refused.forEach((id, why) -> {
      if (!state.acknowledged().refused().contains(id)) {
        signs.add("its snapshot %.8s %s".formatted(id, why));
      }
    });
    if (signs.isEmpty()) {
      return Optional.empty();
    }
    int more = signs.size() - MOST_NAMED;
    return Optional.of(
        String.join("; ", signs.stream().limit(MOST_NAMED).toList())
            + (more > 0 ? "; and %d more signs".formatted(more) : ""));
  }

  /** The times and base backups that the source had, and that no retention would have deleted. */
  private List<Window> lost(StoredSet stored, Map<String, Duration> periods) {
    long begin = now.minus(periods.getOrDefault(stored.of(), SHORTEST_RETENTION)).getEpochSecond();
    List<Window> lost = new ArrayList<>();
    for (String set : stored.sets()) {
      Backups had = stored.backups().only(set);
      Backups has = source.of(stored.of()).backups().only(set);
      List<BaseBackup> left = has.copies();
      // A retention also keeps the last two base backups, at any age.
      long kept = left.size() < 2 ? 0 : Math.min(begin, left.get(left.size() - 2).at().seconds());
      List<Window> gone = new ArrayList<>(Window.without(had.windows(), has.windows()));
      had.copies().stream()
          .map(BaseBackup::at)
          .filter(at -> left.stream().noneMatch(it -> it.at().equals(at)))
          .forEach(at -> gone.add(new Window(at.seconds(), at.seconds())));
      lost.addAll(Window.without(gone, List.of(new Window(0, kept - 1))));
    }
    return Window.merged(lost);
  }

  /**
   * The period that each StatefulSet's retention has at least. It keeps one base backup from before
   * its period, so the next one is within it. The margin is for a cleanup that is late.
   */
  private Map<String, Duration> periods() {
    Map<String, Duration> periods = new TreeMap<>();
    for (StoredSet stored : source.sets()) {
      Backups current = stored.current();
      List<Long> times =
          current.windows().reversed().stream()
              .limit(1)
              .flatMap(it -> current.copies().stream().map(c -> c.at().seconds()).filter(it::has))
              .toList();
      long hours = times.size() < 3 ? 0 : (now.getEpochSecond() - times.get(1)) / 3600 * 9 / 10 - 3;
      if (hours > SHORTEST_RETENTION.toHours()) {
        periods.put(stored.of(), Duration.ofHours(hours));
      }
    }
    return periods;
  }

  /**
   * Says which backups have stopped. A repository can also have those of a StatefulSet that is gone
   * for good. So one is ignored if others still run, and it had stopped when the first pull ran or
   * a person acknowledged it.
   *
   * @param mustRun whether a StatefulSet counts beside others, where that is known: a shard does,
   *     and a removed shard or a restored set in another namespace does not
   */
  public List<String> stopped(Map<String, Boolean> mustRun) {
    Map<String, Instant> ends = new TreeMap<>();
    for (StoredSet stored : source.sets()) {
      stored
          .backups()
          .windows()
          .forEach(it -> ends.put(stored.of(), Instant.ofEpochSecond(it.to())));
    }
    if (ends.isEmpty()) {
      return List.of("it has no backups that can be restored");
    }
    boolean anyRuns = ends.values().stream().anyMatch(it -> it.plus(SILENCE).isAfter(now));
    List<String> stopped = new ArrayList<>();
    ends.forEach((of, end) -> {
      Instant silent = end.plus(SILENCE);
      boolean counts = mustRun.getOrDefault(of, silent.isAfter(state.acknowledged().at()));
      Instant copied =
          Instant.ofEpochSecond(source.of(of).backups().copies().getLast().at().seconds());
      if (!silent.isAfter(now) && (counts || !anyRuns)) {
        stopped.add("the backups of %s end at %s".formatted(of, end));
      } else if (silent.isAfter(now) && copied.plus(WITHOUT_BASE_BACKUP).isBefore(now)) {
        stopped.add("the last base backup of %s is from %s".formatted(of, copied));
      }
    });
    return stopped.stream().limit(MOST_NAMED).toList();
  }

  /** The text is stored, so it must not say "today". */
  private static String words(Window window) {
    ReportText text = new ReportText(Instant.EPOCH, ZoneOffset.UTC);
    return window.from() == window.to()
        ? "at " + text.words(Instant.ofEpochSecond(window.from()))
        : text.words(window);
  }
}
