package io.setkeeper.repository.isolated;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * What a pull leaves for the next one. It is stored in the isolated repository.
 *
 * @param suspicion the first suspicious change of the source that nobody has acknowledged
 * @param periods by StatefulSet, a period that the source's retention is known to keep
 * @param acknowledged what a person has accepted
 * @param checked the time of the last integrity check and expiry
 * @param damage what that check has found; empty if nothing
 * @param kept the retention that applies, which only an acknowledgement lowers; empty before a pull
 *     has stored one
 */
public record PullState(
    Optional<Suspicion> suspicion,
    Map<String, Duration> periods,
    Acknowledged acknowledged,
    Instant checked,
    String damage,
    Optional<Retention> kept) {
  /** A change of the source that its own retention does not explain, and when it was first seen. */
  public record Suspicion(Instant seen, String what) {}

  /**
   * The state of the source that is no reason to fail.
   *
   * @param at a StatefulSet whose backups had stopped by then is retired
   * @param lost by StatefulSet, the times that the source has lost
   * @param refused the IDs of the snapshots that are not copied
   */
  public record Acknowledged(Instant at, Map<String, List<Window>> lost, List<String> refused) {}

  /** The state before the first pull. */
  public static PullState first(Instant now) {
    return new PullState(
        Optional.empty(),
        Map.of(),
        new Acknowledged(now, Map.of(), List.of()),
        Instant.EPOCH,
        "",
        Optional.empty());
  }

  /** The state after an integrity check. */
  public PullState withCheck(Instant now, String found) {
    return new PullState(suspicion, periods, acknowledged, now, found, kept);
  }

  /** The state with another retention. */
  public PullState keeping(Retention retention) {
    return new PullState(suspicion, periods, acknowledged, checked, damage, Optional.of(retention));
  }

  /** The retention that applies under a setting, which an outdated command may have lowered. */
  public Retention keptWith(Retention setting) {
    return kept.map(setting::union).orElse(setting);
  }

  /** Reads what {@link #document} has written. */
  public static PullState read(BsonDocument json) {
    BsonDocument acknowledged = json.getDocument("acknowledged");
    return new PullState(
        Optional.ofNullable(json.getDocument("suspicion", null))
            .map(it -> new Suspicion(time(it, "seen"), it.getString("what").getValue())),
        readMap(json.getArray("periods"), it -> Duration.ofHours(it.asNumber().longValue())),
        new Acknowledged(
            time(acknowledged, "at"),
            readMap(acknowledged.getArray("lost"), PullState::readWindows),
            acknowledged.getArray("refused").stream().map(it -> it.asString().getValue()).toList()),
        time(json, "checked"),
        json.getString("damage").getValue(),
        Optional.ofNullable(json.getString("kept", null))
            .map(it -> Retention.parse(it.getValue())));
  }

  /** The stored form. */
  public BsonDocument document() {
    BsonDocument json =
        new BsonDocument("periods", pairs(periods, it -> new BsonInt64(it.toHours())))
            .append(
                "acknowledged",
                new BsonDocument("at", time(acknowledged.at))
                    .append("lost", pairs(acknowledged.lost, PullState::windows))
                    .append("refused", array(acknowledged.refused, BsonString::new)))
            .append("checked", time(checked))
            .append("damage", new BsonString(damage));
    suspicion.ifPresent(it ->
        json.append(
            "suspicion",
            new BsonDocument("seen", time(it.seen)).append("what", new BsonString(it.what))));
    kept.ifPresent(it -> json.append("kept", new BsonString(it.toString())));
    return json;
  }

  private static Instant time(BsonDocument json, String field) {
    return Instant.ofEpochSecond(json.getNumber(field).longValue());
  }

  private static BsonValue time(Instant time) {
    return new BsonInt64(time.getEpochSecond());
  }

  private static List<Window> readWindows(BsonValue all) {
    return all.asArray().stream()
        .map(it -> it.asArray().stream().map(end -> end.asNumber().longValue()).toList())
        .map(ends -> new Window(ends.getFirst(), ends.getLast()))
        .toList();
  }

  private static BsonValue windows(List<Window> all) {
    return array(all, it -> array(List.of(it.from(), it.to()), BsonInt64::new));
  }

  private static <T> Map<String, T> readMap(BsonArray pairs, Function<BsonValue, T> value) {
    Map<String, T> map = new HashMap<>();
    for (BsonValue pair : pairs) {
      map.put(pair.asArray().getFirst().asString().getValue(), value.apply(pair.asArray().get(1)));
    }
    return map;
  }

  private static <T> BsonArray pairs(Map<String, T> map, Function<T, BsonValue> value) {
    return array(
        map.entrySet().stream().sorted(Map.Entry.comparingByKey()).toList(),
        it -> new BsonArray(List.of(new BsonString(it.getKey()), value.apply(it.getValue()))));
  }

  private static <T> BsonArray array(List<T> all, Function<T, BsonValue> value) {
    return new BsonArray(all.stream().map(value).toList());
  }
}
