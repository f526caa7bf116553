package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import io.setkeeper.server.mongod.Unavailable.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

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
    // Asking for the first release tells a series that does not exist from a server that is away.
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
}
