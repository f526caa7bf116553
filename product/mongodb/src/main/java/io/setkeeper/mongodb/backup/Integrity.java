package io.setkeeper.mongodb.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The state of a repository's integrity check, which reads one of {@link #PARTS} parts each night.
 *
 * @param verified for each part, the second in which it was last read; 0 if it never was
 * @param damagedParts the indexes of the parts with damaged files
 */
public record Integrity(List<Long> verified, List<Integer> damagedParts, Optional<Damage> damage) {
  public static final int PARTS = 28;

  /** The state before the first check. */
  public static final Integrity NONE =
      new Integrity(Collections.nCopies(PARTS, 0L), List.of(), Optional.empty());

  private static final Duration MONTH = Duration.ofDays(30);

  /**
   * The damage in a repository.
   *
   * @param cause the damaged files, and the backups that use them
   * @param affected the times that no undamaged backup covers; absent if they can't be determined
   */
  public record Damage(String cause, Optional<List<Affected>> affected) {
    private static final int MOST_NAMED = 3;

    public Damage {
      affected = affected.map(BackupReport::last);
    }

    /** The cause and its effect, without a final period. */
    public String text() {
      return cause
          + ". "
          + affected
              .map(Damage::effect)
              .orElse("The affected times are unknown, so any restore may fail");
    }

    private static String effect(List<Affected> all) {
      if (all.isEmpty()) {
        return "Undamaged backups still cover every point in time";
      }
      return "Restores may fail for "
          + all.stream().limit(MOST_NAMED).map(Affected::text).collect(Collectors.joining(", "))
          + (all.size() > MOST_NAMED ? ", and in further periods" : "");
    }
  }

  /**
   * Times whose restore needs a damaged file.
   *
   * @param of the StatefulSet, as {@code namespace/name}
   */
  public record Affected(String of, Window times) {
    private String text() {
      return "%s from %s to %s"
          .formatted(of, Instant.ofEpochSecond(times.from()), Instant.ofEpochSecond(times.to()));
    }
  }

  public Integrity {
    verified = List.copyOf(verified);
    damagedParts = List.copyOf(damagedParts);
  }

  /** The time of the last check. */
  public Optional<Instant> checked() {
    return verified.stream().filter(it -> it > 0).max(Long::compare).map(Instant::ofEpochSecond);
  }

  /** The percentage of the repository that was read in the last 30 days. */
  public long percent(Instant now) {
    long since = Math.max(0, now.minus(MONTH).getEpochSecond());
    return verified.stream().filter(it -> it > since).count() * 100 / PARTS;
  }

  /**
   * The parts to read now: one for each night since the last check, the least recently read first.
   * Damaged parts are read each time, so that a repair is noticed.
   */
  public List<Integer> due(Instant now) {
    long nights = checked().map(it -> Duration.between(it, now).plusHours(12).toDays()).orElse(1L);
    Stream<Integer> oldest =
        IntStream.range(0, verified.size()).boxed().sorted(Comparator.comparing(verified::get));
    return Stream.concat(oldest.limit(Math.max(1, nights)), damagedParts.stream())
        .distinct()
        .toList();
  }

  /** The state after a check, which has read at least the parts that were {@link #due}. */
  public Integrity after(
      List<Integer> read, Instant now, List<Integer> damaged, Optional<Damage> found) {
    List<Long> times = new ArrayList<>(verified);
    read.forEach(part -> times.set(part, now.getEpochSecond()));
    return new Integrity(times, damaged, found);
  }

  /** Reads a {@link #document}. */
  public static Integrity read(BsonDocument json) {
    return new Integrity(
        json.getArray("verified").stream().map(it -> it.asNumber().longValue()).toList(),
        json.getArray("damagedParts").stream().map(it -> it.asNumber().intValue()).toList(),
        BackupReport.part(json, "damage")
            .map(it ->
                new Damage(
                    it.getString("cause").getValue(),
                    Optional.ofNullable(it.get("affected")).map(Integrity::readAffected))));
  }

  private static List<Affected> readAffected(BsonValue all) {
    return all.asArray().stream()
        .map(BsonValue::asDocument)
        .map(it -> new Affected(it.getString("of").getValue(), BackupReport.readWindow(it)))
        .toList();
  }

  /** The form in the backup report and in the repository. */
  public BsonDocument document() {
    BsonDocument json =
        new BsonDocument("verified", new BsonArray(verified.stream().map(BsonInt64::new).toList()))
            .append(
                "damagedParts", new BsonArray(damagedParts.stream().map(BsonInt32::new).toList()));
    damage.ifPresent(it -> json.append("damage", document(it)));
    return json;
  }

  private static BsonDocument document(Damage damage) {
    BsonDocument json = new BsonDocument("cause", new BsonString(damage.cause()));
    damage
        .affected()
        .map(all -> all.stream().map(Integrity::document).toList())
        .ifPresent(all -> json.append("affected", new BsonArray(all)));
    return json;
  }

  private static BsonDocument document(Affected affected) {
    return BackupReport.document(affected.times()).append("of", new BsonString(affected.of()));
  }
}
