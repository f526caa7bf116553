package io.setkeeper.repository.restic;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.isolated.ReceivedBackups;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The listing of a repository that an intruder may control.
 *
 * <p>Why a refused snapshot can't get in: restic copies a snapshot by its ID, which is the hash of
 * its file, so the tags that are copied are those that were checked here.
 *
 * @param side the snapshots that may be copied. The source's restore tests are not among them
 * @param refused why a snapshot may not be copied, by its ID
 * @param at when it was made. The copying that follows can take hours
 */
public record SourceListing(CopyPlan.Side side, SortedMap<String, String> refused, Instant at) {
  private static final String SECOND = "([0-9]{1,10})";
  private static final String POSITION = "[0-9]{1,18}\\." + SECOND + "\\.[0-9]{1,10}";

  /** The tags that say what a snapshot is. Each group is a second that it claims. */
  private static final Map<String, Pattern> KINDS =
      Map.of(
          "copy", Pattern.compile(POSITION),
          "oplog", Pattern.compile(POSITION + "-" + POSITION),
          "description", Pattern.compile(SECOND + "\\." + SECOND + "\\.\\w+"),
          "topology", Pattern.compile(SECOND + "[0-9]{3}"));

  private static final Pattern OF = Pattern.compile("[-a-z0-9]+/[-.a-z0-9]+");
  private static final Pattern PLAIN = Pattern.compile("[a-z0-9-]+=[-+./\\w]*");
  private static final Pattern OF_A_PULL =
      Pattern.compile("received|pull[0-9]+|checked-by|integrity|proof");

  /**
   * Lists a repository. It fails if there are too many snapshots.
   *
   * @param known a file in which the snapshots are remembered for the next listing
   */
  public static SourceListing of(Repository source, Path known, Instant now)
      throws InterruptedException {
    try {
      return parse(new SourceSnapshots(source, known).read(), now);
    } catch (IOException e) {
      throw new BackupFailure("the file %s can't be used: %s".formatted(known, e), e);
    }
  }

  static SourceListing parse(InputStream json, Instant now) throws IOException {
    SortedMap<String, String> refused = new TreeMap<>();
    CopyPlan.Side side =
        Inventory.side(
            json,
            (snapshot, tags) -> {
              if (Snapshots.tag(tags, Snapshots.of("")).isEmpty()
                  || Snapshots.isRestoreTest(tags)) {
                return false;
              }
              Optional<String> objection = objection(tags, now);
              objection.ifPresent(why -> refused.put(Inventory.id(snapshot), why));
              return objection.isEmpty();
            });
    return new SourceListing(side, refused, now);
  }

  /**
   * The reason never quotes a tag, because it goes to a terminal. Unknown tags may be newer ones.
   */
  private static Optional<String> objection(List<String> tags, Instant now) {
    Optional<String> malformed = Optional.of("is malformed or oversized");
    Map<String, String> values = new HashMap<>();
    for (String tag : tags) {
      String[] parts = tag.split("=", 2);
      if (!PLAIN.matcher(tag).matches() || values.put(parts[0], parts[1]) != null) {
        return malformed;
      }
    }
    if (values.keySet().stream().anyMatch(OF_A_PULL.asMatchPredicate())) {
      return Optional.of("has a tag that only a pull writes");
    }
    List<String> kinds = values.keySet().stream().filter(KINDS::containsKey).toList();
    if (kinds.size() != 1 || !OF.matcher(values.getOrDefault("of", "")).matches()) {
      return malformed;
    }
    Matcher dates =
        Objects.requireNonNull(KINDS.get(kinds.getFirst()))
            .matcher(values.getOrDefault(kinds.getFirst(), ""));
    String complete = values.getOrDefault("complete", "0");
    if (!dates.matches() || !complete.matches(SECOND)) {
      return malformed;
    }
    long first = Long.parseLong(dates.group(1));
    long last = Long.parseLong(dates.group(dates.groupCount()));
    long latest = Math.max(Math.max(first, last), Long.parseLong(complete));
    if (latest > now.plus(ReceivedBackups.CLOCK_SKEW).getEpochSecond()) {
      return Optional.of("is dated in the future, at " + Instant.ofEpochSecond(latest));
    }
    return kinds.contains("oplog") && first > last ? malformed : Optional.empty();
  }
}
