package io.setkeeper.backup.agent;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.mongodb.backup.HeldRetention;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RetentionRecords;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The choice of the retention that applies to a repository. The setting alone does not decide,
 * because an outdated manifest or a rollback can lack it.
 *
 * <p>Why no backup expires early: the repository has the retention that applies, and only an
 * acknowledgement lowers its period or one of its counts. That names the saved retention and the
 * setting, so it works once, and for no other value. A repository from before format 7 has none. If
 * its backups show that the setting did not apply so far, nothing expires until it is acknowledged.
 */
final class RetentionGuard {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionGuard.class);

  private final RetentionRecords records;
  private final Retention wanted;
  private final boolean isOfSecond;
  private volatile Optional<State> state = Optional.empty();

  private record State(String set, RetentionRecords.Saved saved) {}

  /** A guard that has not read the repository. */
  RetentionGuard(Repository repository, Retention wanted, boolean isOfSecond) {
    this.records = new RetentionRecords(repository);
    this.wanted = wanted;
    this.isOfSecond = isOfSecond;
  }

  /**
   * Reads the saved retention, raises it to the setting, and returns it.
   *
   * @param backups what the repository has
   */
  synchronized Retention load(String set, Backups backups) throws InterruptedException {
    Optional<HeldRetention> before = held();
    Optional<RetentionRecords.Saved> last = records.last(set);
    Retention kept =
        last.map(it -> it.kept().union(wanted))
            .orElseGet(() ->
                backups.outlasts(set, wanted, ZoneId.systemDefault()) ? Retention.LONGEST : wanted);
    boolean isSaved = last.isPresent() && last.get().kept().equals(kept);
    state = Optional.of(new State(set, isSaved ? last.get() : records.save(set, last, kept)));
    held()
        .filter(_ -> !held().equals(before))
        .ifPresent(it -> LOG.warn("A shorter retention is not acknowledged: {}", it.text()));
    return kept();
  }

  /** Saves the retention again, because restic refuses to prune while a snapshot lacks data. */
  synchronized void afterLoss(String set, Backups backups) throws InterruptedException {
    var _ = load(set, backups);
    state = Optional.of(new State(set, records.rewrite(set, state.orElseThrow().saved())));
  }

  /** The retention that was last read. Before that, nothing expires. */
  Retention kept() {
    return state.map(it -> it.saved().kept()).orElse(Retention.LONGEST);
  }

  /** The setting, while it waits for an acknowledgement. */
  Optional<HeldRetention> held() {
    return state
        .map(State::saved)
        .filter(it -> !wanted.covers(it.kept()))
        .map(it ->
            new HeldRetention(
                wanted.toString(),
                it.kept().equals(Retention.LONGEST) ? "" : it.kept().toString(),
                "retention:%.8s:%s".formatted(it.id(), wanted),
                isOfSecond));
  }

  /** Saves the setting if the annotation, a list with spaces, acknowledges it. */
  synchronized void acknowledge(String annotation) throws InterruptedException {
    List<String> tokens = List.of(annotation.strip().split("\\s+", -1));
    if (held().filter(it -> tokens.contains(it.token())).isEmpty()) {
      return;
    }
    State known = state.orElseThrow();
    state =
        Optional.of(
            new State(known.set(), records.save(known.set(), Optional.of(known.saved()), wanted)));
    LOG.info("The shorter retention {} was acknowledged", wanted);
  }
}
