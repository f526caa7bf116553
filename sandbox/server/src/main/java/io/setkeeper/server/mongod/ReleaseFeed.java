package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** MongoDB's list of the newest release of each series, {@code current.json}. */
final class ReleaseFeed {
  private static final String FEED = "https://downloads.mongodb.org/current.json";
  private static final int LONGEST = 20_000_000;

  /**
   * The releases that serve without the feed: a mirror need not have it, and a firewall may allow
   * only the server with the archives. Keep the older ones, because mirrors were filled with them.
   */
  private static final List<String> KNOWN =
      List.of(
          "9.0.4", "8.3.9", "8.2.12", "8.2.3", "8.1.2", "8.0.34", "8.0.17", "7.0.45", "7.0.28",
          "6.0.27", "5.0.32", "4.4.30");

  private ReleaseFeed() {}

  /** The releases in the feed, if it can be read, and those that this build knows; newest first. */
  static List<String> releases(Environment environment, Duration timeout) {
    return Stream.concat(read(environment, timeout).stream(), KNOWN.stream())
        .distinct()
        .sorted(WantedVersion.NEWEST_FIRST)
        .toList();
  }

  private static List<String> read(Environment environment, Duration timeout) {
    String address =
        MongodDownload.mirror(environment).map(mirror -> mirror + "/current.json").orElse(FEED);
    try (RemoteFile feed = RemoteFile.open(address, environment, timeout)) {
      return feed.status() == HttpURLConnection.HTTP_OK ? parse(feed.text(LONGEST)) : List.of();
    } catch (IOException | JacksonException unreadable) {
      return List.of();
    }
  }

  /** The versions, without release candidates such as {@code 9.1.0-rc0}. */
  private static List<String> parse(String json) {
    return JsonMapper.shared()
        .readTree(json)
        .path("versions")
        .valueStream()
        .map(entry -> entry.path("version").asString(""))
        .filter(version -> version.matches("[0-9]+\\.[0-9]+\\.[0-9]+"))
        .toList();
  }
}
