package io.setkeeper.standin.recorded;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The translation between the recordings and this machine.
 *
 * <p>Addresses: 10.99.0.N in a recording is 127.78.1.N here. Configs contain a host name instead,
 * because an address in 127.0.0.0/8 counts as localhost, and a config can't mix localhost with
 * other names.
 *
 * <p>Times: the default heartbeat and election times are a tenth here.
 */
final class Translation {
  private static final Map<String, int[]> TIMES =
      Map.of(
          "heartbeatIntervalMillis", new int[] {2_000, 200},
          "electionTimeoutMillis", new int[] {10_000, 1_000});

  private Translation() {}

  /** A recorded command, translated for this machine. */
  static Document toHere(Document command) {
    return map(
        command,
        text -> text.replaceAll("10\\.99\\.0\\.(\\d+)", "address-$1.mongo.test"),
        (name, number) -> time(name, number, 0, 1));
  }

  /** A reply from this machine, translated to the form of a recording. */
  static Document toRecorded(Document reply) {
    return map(
        reply,
        text ->
            text.replaceAll("127\\.78\\.1\\.(\\d+)", "10.99.0.$1")
                .replaceAll("address-(\\d+)\\.mongo\\.test", "10.99.0.$1"),
        (name, number) -> time(name, number, 1, 0));
  }

  /**
   * Adds this machine's times to a first config. An empty config is not changed.
   *
   * @param patient whether to keep the recorded election timeout
   */
  static Document withTimes(Document config, boolean patient) {
    if (config.isEmpty() || config.containsKey("settings")) {
      return config;
    }
    Document settings = new Document();
    TIMES.forEach((name, values) -> {
      if (!patient || name.startsWith("heartbeat")) {
        settings.append(name, values[1]);
      }
    });
    return new Document(config).append("settings", settings);
  }

  /** A config with this machine's set id and version. */
  static Document withIdentity(Document config, ObjectId replicaSetId, int versionsAhead) {
    Document own = new Document(config);
    own.put("version", Get.integer(config, "version") + versionsAhead);
    Optional.ofNullable(config.get("settings"))
        .map(settings -> new Document((Document) settings))
        .ifPresent(settings -> {
          settings.put("replicaSetId", replicaSetId);
          own.put("settings", settings);
        });
    return own;
  }

  private static Object time(String name, Number number, int from, int to) {
    int[] values = TIMES.get(name);
    if (values == null || number.longValue() != values[from]) {
      return number;
    }
    return number instanceof Long ? (Object) (long) values[to] : (Object) values[to];
  }

  private interface Numbers {
    Object map(String name, Number number);
  }

  private static Document map(Document source, UnaryOperator<String> texts, Numbers numbers) {
    Document mapped = new Document();
    source.forEach((name, value) -> mapped.append(name, map(name, value, texts, numbers)));
    return mapped;
  }

  private static Object map(
      String name, Object value, UnaryOperator<String> texts, Numbers numbers) {
    return switch (value) {
      case Document document -> map(document, texts, numbers);
      case List<?> list ->
          list.stream().map(element -> map(name, (Object) element, texts, numbers)).toList();
      case String text -> texts.apply(text);
      case Number number -> numbers.map(name, number);
      default -> value;
    };
  }
}
