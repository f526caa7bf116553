package io.setkeeper.status.advise;

import io.setkeeper.core.state.SizeText;
import io.setkeeper.status.advise.RankedFinding.Rank;
import io.setkeeper.status.advise.query.IndexAdvisor;
import io.setkeeper.status.advise.query.IndexSuggestion;
import io.setkeeper.status.advise.query.NoIndex;
import io.setkeeper.status.advise.query.SlowLog;
import io.setkeeper.status.advise.query.SlowShape;
import io.setkeeper.status.advise.query.SlowTotals;
import io.setkeeper.status.advise.query.SlowTotals.Measure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The findings about queries that examine too many documents. Pure.
 *
 * @param shapes all slow ones
 */
record IndexFindings(List<SlowShape> shapes, AdviceCommands commands, SlowLog.Period period) {
  /** A busy node makes any query slow once. */
  private static final Duration WORTH_AN_INDEX = Duration.ofMillis(500);

  private static final Duration COSTLY = Duration.ofSeconds(5);
  private static final Duration RECENT = Duration.ofSeconds(30);

  List<RankedFinding> of(IndexAdvisor.Result advice) {
    return Stream.concat(
            advice.suggestions().stream()
                .filter(it -> it.time().compareTo(WORTH_AN_INDEX) >= 0)
                .map(this::missing),
            advice.withoutIndex().stream()
                .filter(it -> !it.isSolved() && isWorthReporting(it))
                .map(this::withoutIndex))
        .toList();
  }

  /** Without its kind of index, {@code $near} fails at once, and reports no figures. */
  private boolean isWorthReporting(NoIndex it) {
    SlowTotals totals = it.shape().totals();
    return totals.get(Measure.MEASURED) > 0
        ? ownTime(totals).compareTo(costly()) >= 0
        : it.isMismatch();
  }

  /** The operation in a sentence. */
  static String describe(SlowShape shape) {
    return "%s %s %s"
        .formatted(shape.query().operation(), shape.query().namespace(), shape.query().text())
        .strip();
  }

  private RankedFinding missing(IndexSuggestion index) {
    int others = index.shapes().size() - 1;
    String cause =
        describe(index.shapes().getFirst())
            + (others == 0 ? "" : " and %d more shape%s".formatted(others, others > 1 ? "s" : ""))
            + cost(index.totals());
    List<String> remedy = new ArrayList<>(index.notes());
    remedy.addFirst(
        "The index %s of %s serves this.".formatted(index.keyText(), index.namespace()));
    remedy.add(
        "It takes about %s, and adds about %d%% to each insert. Its build reads %s"
            .formatted(
                SizeText.of(index.estimatedBytes()),
                index.extraWritePercent(),
                SizeText.of(index.collection().dataBytes())));
    return new RankedFinding(
        rank(index.totals()),
        (double) index.time().toMillis(),
        new Advice.Finding(
            AdviceCode.INDEX_MISSING.warning(
                "collection/" + index.namespace(), cause, String.join(" ", remedy)),
            List.of(commands.mongosh(index.script())),
            Optional.of(
                new Advice.Index(
                    index.namespace(), index.key(), index.options(), index.script()))));
  }

  /** A query that reads only what its index selects is a load, but not a fault. */
  private RankedFinding withoutIndex(NoIndex it) {
    SlowShape shape = it.shape();
    boolean isEfficient =
        it.cause() == NoIndex.Cause.INDEXED
            || (it.cause() == NoIndex.Cause.NEEDS_MOST && !shape.plan().contains("COLLSCAN"));
    String remedy = it.reason() + " " + it.change();
    AdviceCode code = AdviceCode.INDEX_CANNOT_HELP;
    if (it.isCertain()) {
      remedy = "No new index helps. " + remedy;
    } else if (it.isMismatch()) {
      code = AdviceCode.INDEX_MISMATCH;
    } else if (!it.awaitsIndex()) {
      code = AdviceCode.INDEX_UNKNOWN;
      remedy += " It is not known whether a new index helps it as it is";
    }
    return (isEfficient ? Rank.MINOR_QUERY : rank(shape.totals()))
        .of(
            (double) shape.time().toMillis(),
            code,
            "collection/" + shape.query().namespace(),
            describe(shape) + cost(shape.totals()),
            remedy.replaceFirst("\\.$", ""),
            List.of());
  }

  /** Queries can cause a limit if they have a tenth of the slow time, and are heavy or recent. */
  private Rank rank(SlowTotals totals) {
    Duration own = ownTime(totals);
    Duration all =
        shapes.stream()
            .filter(it -> !it.query().operation().equals("insert"))
            .map(SlowShape::time)
            .reduce(Duration.ZERO, Duration::plus);
    boolean matters =
        own.compareTo(costly()) >= 0 || totals.lastStart().plus(RECENT).isAfter(period.to());
    return matters && own.compareTo(all.dividedBy(10)) >= 0 ? Rank.COSTLY_QUERY : Rank.MINOR_QUERY;
  }

  /** In a short period, a tenth of it is much. */
  private Duration costly() {
    long tenth = period.length().toMillis() / 10;
    return Duration.ofMillis(Math.clamp(tenth, WORTH_AN_INDEX.toMillis(), COSTLY.toMillis()));
  }

  private static Duration ownTime(SlowTotals totals) {
    return totals
        .time()
        .minus(LoggedWaits.secondaries(totals))
        .minus(totals.time(Measure.LOCK_MICROS));
  }

  private static String cost(SlowTotals totals) {
    long examined = Math.max(totals.get(Measure.DOCS_EXAMINED), totals.get(Measure.KEYS_EXAMINED));
    return " took %s in %s"
            .formatted(
                AdviceText.time(totals.time()),
                totals.count() == 1 ? "1 operation" : totals.count() + " operations")
        + (totals.get(Measure.MEASURED) == 0
            ? " that did not finish"
            : String.format(
                Locale.ROOT,
                ", and examined %,d documents to return %,d",
                examined,
                totals.get(Measure.RETURNED)));
  }
}
