package io.setkeeper.repository.restic;

import io.setkeeper.repository.isolated.PullState;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.BsonDocument;

/**
 * What a pull writes into an isolated repository beside the backups: the receipt of each snapshot,
 * and its {@link PullState}. Both are tags, so one listing has them all. {@link SourceListing}
 * refuses every snapshot that comes with such a tag.
 */
public record PullRecords(Repository repository) {
  /** Format 1. A number that grows with each save follows, and then the JSON in base64. */
  static final String STATE = "pull1=";

  /** Records that these snapshots were received in this second, which gives them new IDs. */
  public void stamp(List<String> ids, Instant now) throws InterruptedException {
    String tag = Snapshots.RECEIVED + now.getEpochSecond();
    for (List<String> arguments : Repository.batches(ids, "tag", "--add", tag)) {
      var _ = repository.run(arguments);
    }
  }

  /** Replaces the saved state. */
  public void save(PullState state) throws InterruptedException {
    Map<String, Long> earlier =
        repository.read(
            List.of("snapshots", "--json"),
            json -> {
              Map<String, Long> numbers = new HashMap<>();
              JsonObjects.read(
                  json,
                  snapshot ->
                      Snapshots.tagsOf(snapshot).stream()
                          .filter(it -> it.startsWith(STATE))
                          .forEach(it -> numbers.put(Inventory.id(snapshot), number(it))));
              return numbers;
            });
    long next = earlier.values().stream().mapToLong(Long::longValue).max().orElse(0) + 1;
    repository.saveState(STATE + next + ".", state.document());
    repository.delete(List.copyOf(earlier.keySet()));
  }

  /** The newest state among these tags. */
  static Optional<PullState> state(List<String> tags) {
    return tags.stream()
        .max(Comparator.comparingLong(PullRecords::number))
        .map(it -> Base64.getUrlDecoder().decode(it.substring(it.indexOf('.') + 1)))
        .map(it -> PullState.read(BsonDocument.parse(new String(it, StandardCharsets.UTF_8))));
  }

  private static long number(String tag) {
    return Long.parseLong(tag, STATE.length(), tag.indexOf('.'), 10);
  }

  /** Removes all locks if each one is from a host that is known to have stopped. */
  public void unlock(List<String> stoppedHosts) throws InterruptedException {
    if (repository.restic().areAllLocks(repository.home(), it -> stoppedHosts.contains(host(it)))) {
      var _ = repository.run(List.of("unlock", "--remove-all"));
    }
  }

  private static String host(String lock) {
    return BsonDocument.parse(lock).getString("hostname").getValue();
  }
}
