package io.setkeeper.operations.tls;

import io.setkeeper.manifests.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The clients that are connected to a mongod without TLS. With {@code preferTLS}, mongod logs each
 * such connection, and no command of MongoDB lists them. So this knows as much as the log has.
 */
final class PlainClients {
  private static final int ACCEPTED = 22943;
  private static final int WITHOUT_TLS = 23838;
  private static final int METADATA = 51800;
  private static final int ENDED = 22944;

  /**
   * How the names begin that Setkeeper's own programs give themselves, such as setkeeper-backup.
   * They find out whether to use TLS.
   */
  private static final String OURS = "setkeeper";

  /** A connection, as far as the log has described it. */
  private record Connection(String host, String application, boolean plain) {
    String described() {
      return application.isEmpty() ? host : "%s (%s)".formatted(host, application);
    }
  }

  private PlainClients() {}

  /** The hosts of the clients, with the names that their applications give themselves. */
  static List<String> in(String log) {
    Map<String, Connection> open = new LinkedHashMap<>();
    log.lines()
        .filter(line -> line.contains("\"NETWORK\""))
        .flatMap(PlainClients::entry)
        .forEach(entry -> follow(entry, open));
    return List.copyOf(
        new TreeSet<>(
            open.values().stream()
                .filter(it -> it.plain() && !it.application().startsWith(OURS))
                .map(Connection::described)
                .toList()));
  }

  private static Stream<JsonNode> entry(String line) {
    try {
      return Stream.of(Json.parse(line.substring(Math.max(0, line.indexOf('{')))));
    } catch (JacksonException | ClassCastException cutOff) {
      return Stream.empty();
    }
  }

  /** A connection whose begin is not in the log may have ended unnoticed, so it does not count. */
  private static void follow(JsonNode entry, Map<String, Connection> open) {
    String remote = Json.text(entry, "attr", "remote");
    switch ((int) Json.number(entry, 0, "id")) {
      case ACCEPTED ->
          open.put(remote, new Connection(remote.replaceFirst(":[0-9]+$", ""), "", false));
      case WITHOUT_TLS ->
          open.computeIfPresent(
              remote, (_, it) -> new Connection(it.host(), it.application(), true));
      case METADATA ->
          open.computeIfPresent(
              remote,
              (_, it) ->
                  new Connection(
                      it.host(),
                      Json.text(entry, "attr", "doc", "application", "name"),
                      it.plain()));
      case ENDED -> open.remove(remote);
      default -> {}
    }
  }
}
