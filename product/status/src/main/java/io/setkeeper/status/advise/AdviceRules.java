package io.setkeeper.status.advise;

import static java.util.stream.Collectors.toSet;

import io.setkeeper.status.advise.RankedFinding.Rank;
import io.setkeeper.status.advise.query.IndexAdvisor;
import io.setkeeper.status.advise.query.NoIndex;
import io.setkeeper.status.advise.query.QueryShape;
import io.setkeeper.status.advise.query.SlowLog;
import io.setkeeper.status.advise.query.SlowShape;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import io.setkeeper.system.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The advice that follows from the samples of a deployment. Pure.
 *
 * @param isWhole false for one set of a sharded cluster
 */
record AdviceRules(List<SetSample> sets, boolean isWhole, Instant since, Instant now) {
  private static final int SHAPES = 100;
  private static final int LONG_OPERATIONS = 3;

  Advice advise(String target) {
    SlowLog log = SlowLog.merge(sets.stream().flatMap(it -> it.logs().values().stream()).toList());
    List<CollectionUse> collections = CollectionUse.of(sets, isWhole);
    IndexAdvisor.Result indexes =
        IndexAdvisor.advise(log.shapes(), collections.stream().map(CollectionUse::facts).toList());
    Set<QueryShape> solved =
        indexes.withoutIndex().stream()
            .filter(NoIndex::isSolved)
            .map(it -> it.shape().query())
            .collect(toSet());

    boolean isAllRead = sets.stream().allMatch(it -> it.unread().isEmpty());
    Instant from = log.completeFrom().map(this::clamped).orElse(isAllRead ? since : now);
    SlowLog.Period period = new SlowLog.Period(from, now);
    AdviceCommands commands = sets.getFirst().commands();
    List<RankedFinding> found =
        new ArrayList<>(new IndexFindings(log.shapes(), commands, period).of(indexes));
    collections.forEach(it -> found.addAll(Waste.indexes(it, log.shapes(), commands, now)));
    boolean explainsScans = found.stream().anyMatch(it -> it.rank() == Rank.COSTLY_QUERY);
    for (SetSample set : sets) {
      new UnloggedWork(set).scans().filter(_ -> !explainsScans).ifPresent(found::add);
      found.addAll(limits(set, solved));
      set.servers().stream()
          .flatMap(it -> new LongOperations(it).all().stream())
          .sorted(RankedFinding.ORDER)
          .limit(LONG_OPERATIONS)
          .forEach(found::add);
      Waste.space(set).ifPresent(found::add);
    }
    found.sort(RankedFinding.ORDER);

    List<String> notes = new ArrayList<>();
    sets.forEach(it -> notes.addAll(it.notes()));
    sets.forEach(it -> new UnloggedWork(it).waits().ifPresent(notes::add));
    longerLogs(log, from).ifPresent(notes::add);
    if (log.omitted() > 0) {
      notes.add(log.omitted() + " slow operations are left out: too many shapes, or unreadable");
    }
    if (!solved.isEmpty()) {
      notes.add(
          "%d of the slow shapes got an index after the operations were logged"
              .formatted(solved.size()));
    }
    Waste.undecided(collections, now).ifPresent(notes::add);
    return new Advice(
        target,
        found.stream().map(it -> afterCauses(it, found.getFirst())).toList(),
        log.shapes().stream().limit(SHAPES).map(AdviceRules::operation).toList(),
        period,
        sets.stream().flatMap(it -> it.unread().stream()).toList(),
        notes.stream().distinct().toList());
  }

  /** The members of a set share their limits, so only the one that is worst off is named. */
  private List<RankedFinding> limits(SetSample set, Set<QueryShape> solved) {
    List<RankedFinding> found = new ArrayList<>();
    for (ServerSample server : set.servers()) {
      SlowLog log = set.logs().getOrDefault(server.pod(), SlowLog.EMPTY);
      LoggedWaits waits =
          new LoggedWaits(
              log.shapes().stream().filter(it -> !solved.contains(it.query())).toList(),
              Duration.between(log.completeFrom().map(this::clamped).orElse(since), now));
      found.addAll(new ServerLimits(server, waits).all());
    }
    found.sort(RankedFinding.ORDER);
    Set<Object> codes = new HashSet<>();
    return found.stream().filter(it -> codes.add(it.finding().diagnostic().code())).toList();
  }

  /** Nobody should pay for more resources before the query that exhausts them is fixed. */
  private static Advice.Finding afterCauses(RankedFinding it, RankedFinding first) {
    Advice.Finding finding = it.finding();
    boolean isEffect =
        (first.rank() == Rank.COSTLY_QUERY || first.rank() == Rank.UNLOGGED_SCANS)
            && Set.of(Rank.THROTTLING, Rank.CACHE_MISSES, Rank.DISK, Rank.CPU).contains(it.rank());
    String remedy = "Fix the queries above first, which may cause this. ";
    return isEffect
        ? new Advice.Finding(
            finding.diagnostic().withRemedy(remedy + finding.diagnostic().remedy()),
            finding.commands())
        : finding;
  }

  private Optional<String> longerLogs(SlowLog log, Instant from) {
    return log.period()
        .map(it -> clamped(it.from()))
        .filter(earliest -> earliest.plus(Duration.ofMinutes(2)).isBefore(from))
        .map(earliest ->
            "some logs cover %s, and those operations count too. The others have been rotated, or their pods are newer"
                .formatted(DurationText.rounded(Duration.between(earliest, now))));
  }

  /** The members' clocks may differ from this machine's. */
  private Instant clamped(Instant time) {
    return time.isBefore(since) ? since : time.isAfter(now) ? now : time;
  }

  private static Advice.SlowOperation operation(SlowShape shape) {
    return new Advice.SlowOperation(
        shape.query().namespace(),
        shape.query().operation(),
        shape.query().text(),
        shape.count(),
        shape.time(),
        shape.totals().get(Measure.DOCS_EXAMINED),
        shape.totals().get(Measure.KEYS_EXAMINED),
        shape.totals().get(Measure.RETURNED),
        shape.plan(),
        shape.applications(),
        shape.members());
  }
}
