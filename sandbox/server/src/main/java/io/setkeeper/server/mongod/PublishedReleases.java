package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import io.setkeeper.server.mongod.Unavailable.Kind;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * MongoDB's own server, or a mirror of it, as a source of mongods.
 *
 * @param timeout how long to wait for each answer
 * @param out receives lines for the user
 */
record PublishedReleases(
    Environment environment, Machine machine, Duration timeout, Consumer<String> out) {

  /** Downloads the newest release that will do and that the server has for this machine. */
  MongodProgram.Native fetch(WantedVersion wanted, MongodCache cache) throws Unavailable {
    if (machine.archives(wanted.text()).isEmpty()) {
      throw new Unavailable(Kind.MISSING, "MongoDB publishes none for this system");
    }
    for (String release : releases(wanted)) {
      Optional<Path> program =
          cache.has(release) ? Optional.of(cache.program(release)) : download(release, cache);
      if (program.isPresent()) {
        // One that does not start stays in the cache, so that it is not downloaded again.
        List<String> why = new ArrayList<>();
        return MongodBinary.tryOut(program.get(), why::add)
            .orElseThrow(() -> new Unavailable(Kind.FAILED, why.getFirst()));
      }
    }
    throw new Unavailable(Kind.MISSING, "%s has no %s for this system".formatted(server(), wanted));
  }

  /** The newest release of each series that Setkeeper works with, for a message. */
  List<String> newest() {
    List<String> newest = new ArrayList<>();
    for (String release : ReleaseFeed.releases(environment, timeout)) {
      WantedVersion series = new WantedVersion(release.substring(0, release.lastIndexOf('.')));
      if (!series.isTooOld() && newest.stream().noneMatch(series::accepts)) {
        newest.add(release);
      }
    }
    return newest;
  }

  private List<String> releases(WantedVersion wanted) {
    if (!wanted.isSeries()) {
      return List.of(wanted.text());
    }
    List<String> listed =
        ReleaseFeed.releases(environment, timeout).stream().filter(wanted::accepts).toList();
    // Asking for the first release tells a series that does not exist from a server that is
    // unavailable.
    return listed.isEmpty() ? List.of(wanted + ".0") : listed;
  }

  /** Downloads the best archive of a release. Empty if the server has none for this machine. */
  private Optional<Path> download(String release, MongodCache cache) throws Unavailable {
    for (String path : machine.archives(release)) {
      try (MongodDownload download = open(path)) {
        if (!download.isMissing()) {
          return Optional.of(download.into(cache, release, out));
        }
      } catch (IOException e) {
        throw new Unavailable(Kind.FAILED, "the download failed (%s)".formatted(e.getMessage()));
      }
    }
    return Optional.empty();
  }

  private MongodDownload open(String path) throws Unavailable {
    try {
      return MongodDownload.open(path, environment, timeout);
    } catch (IOException e) {
      throw new Unavailable(
          Kind.UNREACHED, "%s can't be reached (%s)".formatted(server(), e.getMessage()));
    }
  }

  private String server() {
    return MongodDownload.server(environment);
  }

  /** MongoDB's list of the newest release of each series, {@code current.json}. */
  private static final class ReleaseFeed {
    private static final String FEED = "https://downloads.mongodb.org/current.json";
    private static final int LONGEST = 20_000_000;

    /**
     * The releases that serve without the feed: a mirror need not have it, and a firewall may allow
     * only the server with the archives. Keep the older ones, because mirrors were filled with
     * them.
     */
    private static final List<String> KNOWN =
        List.of(
            "9.0.4", "8.3.9", "8.2.12", "8.2.3", "8.1.2", "8.0.34", "8.0.17", "7.0.45", "7.0.28",
            "6.0.27", "5.0.32", "4.4.30");

    private ReleaseFeed() {}

    /**
     * The releases in the feed, if it can be read, and those that this build knows; newest first.
     */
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
}
