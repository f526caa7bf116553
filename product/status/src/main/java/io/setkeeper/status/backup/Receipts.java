package io.setkeeper.status.backup;

import io.setkeeper.core.state.Plural;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.PullState;
import io.setkeeper.repository.isolated.ReceivedBackups;
import io.setkeeper.repository.report.ReportText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import tools.jackson.databind.node.ObjectNode;

/**
 * What an isolated repository has received, and when. Pure.
 *
 * @param receivedBefore the user's cutoff
 */
public record Receipts(ReceivedBackups all, PullState state, Optional<Instant> receivedBefore) {
  /** Each StatefulSet as it was when the target became restorable, or else before the cutoff. */
  List<StoredSet> sets(Optional<Instant> target) {
    ToLongFunction<String> cutoff =
        of -> target.map(it -> cutoffFor(of, it.getEpochSecond())).orElseGet(this::limit);
    return all.side().sets().stream()
        .map(it -> all.before(cutoff.applyAsLong(it.of()), it.of()))
        .filter(it -> !it.sets().isEmpty())
        .toList();
  }

  /** The cutoff that hides all that has arrived since a StatefulSet's second became restorable. */
  public long cutoffFor(String statefulSet, long second) {
    return Math.min(
        limit(), all.firstCutoff(statefulSet, Limit.endOf(second)).orElseGet(this::limit));
  }

  private long limit() {
    return receivedBefore.map(Instant::getEpochSecond).orElseGet(() -> last().orElse(0L) + 1);
  }

  private Optional<Long> last() {
    return all.receipts().values().stream().max(Comparator.naturalOrder());
  }

  private long hidden() {
    long limit = limit();
    return all.receipts().values().stream().filter(it -> it >= limit).count();
  }

  /** The sentence about a suspicion that nobody has acknowledged. */
  public Optional<String> suspicion(ReportText text) {
    return state
        .suspicion()
        .map(it ->
            "The pull saw a suspicious change of its source, first seen %s: %s"
                .formatted(text.words(it.seen()), it.what()));
  }

  /** The lines for people about the repository. */
  List<String> lines(ReportText text) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "This is an isolated repository. Last received: %s."
            .formatted(last().map(Instant::ofEpochSecond).map(text::words).orElse("nothing yet")));
    suspicion(text).ifPresent(it -> lines.add("Warning: " + it));
    lines.add(
        receivedBefore
            .map(it ->
                "Ignoring %s received since %s."
                    .formatted(Plural.of(hidden(), "snapshot"), text.words(it)))
            .orElse(
                "An intruder can forge any date, but not the time of receipt. To ignore all that arrived since the intrusion, add --received-before TIME."));
    return lines;
  }

  /** A row for each base backup, the last to arrive first. */
  List<List<String>> rows(List<BaseBackup> copies, ReportText text) {
    return copies.stream()
        .sorted(Comparator.comparingLong(it -> all.receipt(it.id())))
        .map(it ->
            List.of(
                "",
                "from %s, received %s"
                    .formatted(
                        text.words(Instant.ofEpochSecond(it.at().seconds())),
                        text.words(Instant.ofEpochSecond(all.receipt(it.id()))))))
        .toList()
        .reversed();
  }

  /** The same as JSON. Times are seconds since 1970. */
  ObjectNode json() {
    ObjectNode json = Json.object();
    last().ifPresent(it -> json.put("lastReceived", it));
    receivedBefore.ifPresent(
        it -> json.put("receivedBefore", it.getEpochSecond()).put("ignored", hidden()));
    state
        .suspicion()
        .ifPresent(it ->
            json.putObject("suspicion")
                .put("seen", it.seen().getEpochSecond())
                .put("what", it.what()));
    return json;
  }
}
