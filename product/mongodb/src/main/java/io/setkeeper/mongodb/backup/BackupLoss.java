package io.setkeeper.mongodb.backup;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;

/**
 * The backups that have disappeared from the repository since the last acknowledgement.
 *
 * @param noticed the second of the latest loss. An acknowledgement names it, and so covers no other
 * @param what the things that have disappeared, such as {@code snapshots}
 * @param times the seconds that could be restored before, and not afterwards
 * @param isTraced false while it is unknown which backups have lost data
 */
public record BackupLoss(Instant noticed, List<String> what, List<Window> times, boolean isTraced) {
  private static final int MOST_NAMED = 3;

  public BackupLoss {
    noticed = Instant.ofEpochSecond(noticed.getEpochSecond());
    what = what.stream().distinct().toList();
    times = BackupReport.last(Window.merged(times));
  }

  /** This loss and a later one. */
  public BackupLoss plus(BackupLoss later) {
    return new BackupLoss(
        Collections.max(List.of(noticed.plusSeconds(1), later.noticed)),
        Stream.concat(what.stream(), later.what.stream()).toList(),
        Stream.concat(times.stream(), later.times.stream()).toList(),
        isTraced && later.isTraced);
  }

  /** The lost seconds that the second repository lacks too; empty if none is reported. */
  public Optional<List<Window>> notInSecond(BackupReport report) {
    return report.second().map(it -> Window.without(times, it.windows()));
  }

  /** The loss, and where its times can still be restored, without a final period. */
  public String text(BackupReport report) {
    return "backups have disappeared from the repository (%s; noticed at %s). %s"
        .formatted(String.join(", ", what), noticed, effect(report));
  }

  /** The second half of the {@link #text}. */
  public String effect(BackupReport report) {
    if (!isTraced) {
      return "The affected times are not known yet, so any restore may fail";
    }
    if (times.isEmpty()) {
      return "The remaining backups still cover every point in time";
    }
    String lost = "Lost: the times " + words(times) + ". ";
    if (Window.without(times, report.windows()).isEmpty()) {
      return lost + "The repository has them again";
    }
    return lost + notInSecond(report).map(this::inSecond).orElse("No second repository has them");
  }

  private String inSecond(List<Window> lacking) {
    if (lacking.equals(times)) {
      return "The second repository has none of them";
    }
    return "The second repository has them"
        + (lacking.isEmpty() ? "" : ", except " + words(lacking));
  }

  private static String words(List<Window> all) {
    return all.stream()
            .skip(Math.max(0, all.size() - MOST_NAMED))
            .map(it ->
                "from %s to %s"
                    .formatted(Instant.ofEpochSecond(it.from()), Instant.ofEpochSecond(it.to())))
            .collect(Collectors.joining(", "))
        + (all.size() > MOST_NAMED ? ", and in earlier periods" : "");
  }

  static BackupLoss read(BsonDocument json) {
    return new BackupLoss(
        BackupReport.time(json, "noticed"),
        json.getArray("what").stream().map(it -> it.asString().getValue()).toList(),
        BackupReport.readWindows(json, "times"),
        json.getBoolean("traced").getValue());
  }

  BsonDocument document() {
    return new BsonDocument("noticed", new BsonInt64(noticed.getEpochSecond()))
        .append("what", new BsonArray(what.stream().map(BsonString::new).toList()))
        .append("times", BackupReport.array(times))
        .append("traced", BsonBoolean.valueOf(isTraced));
  }
}
