package io.setkeeper.repository.restic;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.history.Listing;
import io.setkeeper.repository.history.OplogSegment;
import io.setkeeper.repository.history.ReplayWork;
import io.setkeeper.repository.history.RestoreRates;
import io.setkeeper.repository.history.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;

/** The tags of restic's snapshots, which say what each one is. Pure. */
final class Snapshots {
  private static final String OF = "of=";
  private static final String SET = "set=";
  private static final String COPY = "copy=";
  private static final String OPLOG = "oplog=";
  private static final String RESTORE_TEST = "proof=";
  private static final String TESTED = "tested=";
  private static final String VALIDATES = "validates";
  private static final String COMPLETE = "complete=";
  private static final String FEATURES = "fcv=";
  private static final String WORK = "work=";
  private static final String RATES = "rates=";

  /** The tag that a pull adds to what it has copied. */
  static final String RECEIVED = "received=";

  private Snapshots() {}

  /** The tag of everything that belongs to a StatefulSet. */
  static String of(String statefulSet) {
    return OF + statefulSet;
  }

  /** The tags of a snapshot. */
  static String tags(String statefulSet, String set, String what) {
    return String.join(",", of(statefulSet), SET + set, what);
  }

  static String copy(OpTime at, Optional<MongoVersion> features) {
    return COPY + text(at) + features.map(it -> "," + FEATURES + it).orElse("");
  }

  static String oplog(OpTime from, OpTime to) {
    return OPLOG + text(from) + "-" + text(to);
  }

  static String finalOplog(OpTime from, OpTime to, long completeThrough) {
    return oplog(from, to) + "," + COMPLETE + completeThrough;
  }

  /** The total, and the quantiles as seconds since the segment's first entry. */
  static String work(ReplayWork work, OpTime from) {
    return WORK
        + work.total()
        + work.quantiles().stream()
            .map(it -> "." + (it - from.seconds()))
            .collect(Collectors.joining());
  }

  static String rates(RestoreRates rates) {
    return RATES + rates.bytesPerSecond() + "." + rates.workPerSecond();
  }

  static String tested(Verification test) {
    return TESTED + test.tested() + (test.validates() ? "," + VALIDATES : "");
  }

  /** A fault names collections, which can have any character. */
  static String restoreTest(RestoreTestResult result) {
    return "%s%d.%d.%s"
        .formatted(
            RESTORE_TEST,
            result.ended().getEpochSecond(),
            result.took().toSeconds(),
            Base64.getUrlEncoder().encodeToString(result.fault().getBytes(StandardCharsets.UTF_8)));
  }

  /** Reads restic's list of snapshots. */
  static Backups parse(InputStream json, Predicate<List<String>> isListed) throws IOException {
    Listing listing = new Listing();
    JsonObjects.read(
        json,
        snapshot -> {
          if (isListed.test(tagsOf(snapshot))) {
            add(snapshot, listing);
          }
        });
    return listing.backups();
  }

  /** Reads only the IDs in restic's list of snapshots. */
  static List<String> ids(InputStream json) throws IOException {
    List<String> ids = new ArrayList<>();
    JsonObjects.read(json, snapshot -> ids.add(snapshot.getString("id").getValue()));
    return ids;
  }

  static boolean isRestoreTest(List<String> tags) {
    return !tag(tags, RESTORE_TEST).isEmpty();
  }

  /** The second in which a pull received a snapshot. */
  static Optional<Long> receipt(List<String> tags) {
    return numbers(tags, RECEIVED).stream().findFirst();
  }

  /** Adds one of restic's snapshots, if it is a base backup, a segment or a restore test. */
  static void add(BsonDocument snapshot, Listing to) {
    try {
      addParsed(snapshot, to);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException notOurs) {
      // Anybody with the password can write such tags. They must not hide the other backups.
    }
  }

  private static void addParsed(BsonDocument snapshot, Listing to) {
    String id = snapshot.getString("id").getValue();
    List<String> tags = tagsOf(snapshot);
    // Thousands of snapshots have the same one.
    String set = tag(tags, SET).intern();
    String copy = tag(tags, COPY);
    String[] oplog = tag(tags, OPLOG).split("-", 2);
    String restoreTest = tag(tags, RESTORE_TEST);
    if (PendingUpload.hasZeros(snapshot)) {
      return;
    }
    if (!copy.isEmpty()) {
      to.add(
          new BaseBackup(
              id, set, position(copy), MongoVersion.parse(tag(tags, FEATURES)), bytes(tags)));
    } else if (oplog.length == 2) {
      OpTime last = position(oplog[1]);
      String complete = tag(tags, COMPLETE);
      to.add(
          new OplogSegment(
              id,
              set,
              position(oplog[0]),
              last,
              complete.matches("[0-9]{1,18}") ? Long.parseLong(complete) : last.seconds() - 1,
              readWork(numbers(tags, WORK), position(oplog[0]))));
    } else if (!restoreTest.isEmpty()) {
      List<Long> rates = numbers(tags, RATES);
      RestoreRates measured =
          rates.size() < 2 ? RestoreRates.UNMEASURED : new RestoreRates(rates.get(0), rates.get(1));
      List<Long> tested = numbers(tags, TESTED);
      to.add(
          tested.isEmpty()
              ? new Verification(id, set, result(restoreTest), measured)
              : new Verification(
                  id,
                  set,
                  result(restoreTest),
                  measured,
                  tested.getFirst(),
                  tags.contains(VALIDATES)));
    }
  }

  static List<String> tagsOf(BsonDocument snapshot) {
    return snapshot.getArray("tags", new BsonArray()).stream()
        .map(tag -> tag.asString().getValue())
        .toList();
  }

  /** The size of a snapshot's files; 0 if its tags don't say it. */
  static long bytes(List<String> tags) {
    return numbers(tags, Contents.BYTES).stream().findFirst().orElse(0L);
  }

  private static ReplayWork readWork(List<Long> numbers, OpTime from) {
    return numbers.isEmpty()
        ? ReplayWork.NONE
        : new ReplayWork(
            numbers.getFirst(), numbers.stream().skip(1).map(it -> it + from.seconds()).toList());
  }

  private static List<Long> numbers(List<String> tags, String name) {
    String text = tag(tags, name);
    return text.matches("[0-9]{1,18}(\\.[0-9]{1,18})*")
        ? Stream.of(text.split("\\.", -1)).map(Long::valueOf).toList()
        : List.of();
  }

  static String tag(List<String> tags, String name) {
    return tags.stream()
        .filter(tag -> tag.startsWith(name))
        .map(tag -> tag.substring(name.length()))
        .findFirst()
        .orElse("");
  }

  private static String text(OpTime at) {
    return "%d.%d.%d".formatted(at.term(), at.seconds(), at.increment());
  }

  private static OpTime position(String text) {
    String[] numbers = text.split("\\.", 3);
    return new OpTime(
        Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), Long.parseLong(numbers[2]));
  }

  private static RestoreTestResult result(String text) {
    String[] parts = text.split("\\.", 3);
    return new RestoreTestResult(
        Instant.ofEpochSecond(Long.parseLong(parts[0])),
        Duration.ofSeconds(Long.parseLong(parts[1])),
        new String(Base64.getUrlDecoder().decode(parts[2]), StandardCharsets.UTF_8));
  }
}
