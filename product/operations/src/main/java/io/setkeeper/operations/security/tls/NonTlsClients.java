package io.setkeeper.operations.security.tls;

import io.setkeeper.manifests.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The clients that are connected to a mongod without TLS. With {@code preferTLS}, mongod logs each
 * such connection, and no command of MongoDB lists them. So this knows as much as the log has.
 */
final class NonTlsClients {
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

  private NonTlsClients() {}

  /**
   * The hosts of the clients, with the names that their applications give themselves.
   *
   * @return empty if the log can't tell, because it does not record connections. A log that does
   *     has at least those of the members and of this command.
   */
  static Optional<List<String>> in(String log) {
    List<JsonNode> entries =
        log.lines().filter(it -> it.contains("\"NETWORK\"")).flatMap(NonTlsClients::entry).toList();
    if (entries.stream().noneMatch(entry -> Json.number(entry, 0, "id") == ACCEPTED)) {
      return Optional.empty();
    }
    Map<String, Connection> open = new LinkedHashMap<>();
    entries.forEach(entry -> follow(entry, open));
    return Optional.of(
        open.values().stream()
            .filter(it -> it.plain() && !it.application().startsWith(OURS))
            .map(Connection::described)
            .distinct()
            .sorted()
            .toList());
  }

  private static Stream<JsonNode> entry(String line) {
    try {
      return Stream.of(Json.parse(line.substring(Math.max(0, line.indexOf('{')))));
    } catch (JacksonException | ClassCastException cutOff) {
      return Stream.empty();
    }
  }

  /**
   * A connection without TLS counts until the log has its end, also if the log lacks its begin:
   * somebody may have set the parameter {@code quiet} since.
   */
  private static void follow(JsonNode entry, Map<String, Connection> open) {
    String remote = Json.text(entry, "attr", "remote");
    String host = remote.replaceFirst(":[0-9]+$", "");
    switch ((int) Json.number(entry, 0, "id")) {
      case ACCEPTED -> open.put(remote, new Connection(host, "", false));
      case WITHOUT_TLS ->
          open.merge(
              remote,
              new Connection(host, "", true),
              (known, _) -> new Connection(host, known.application(), true));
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
