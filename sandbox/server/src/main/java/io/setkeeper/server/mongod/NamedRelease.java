package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A release that the user has asked for by its version: from the cache, or else from MongoDB's
 * server, or else from conda-forge.
 */
record NamedRelease(MongodCache cache, PublishedReleases published, CondaForge condaForge) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /**
   * The sources of this machine.
   *
   * @param out receives lines for the user
   */
  static NamedRelease of(Environment environment, Consumer<String> out) {
    return new NamedRelease(
        MongodCache.of(environment),
        new PublishedReleases(environment, Machine.here(), TIMEOUT, out),
        new CondaForge(environment, ToolRun.Timing.USUAL, out));
  }

  /**
   * The program.
   *
   * @throws Refusal if there is no such release, or if it can't be downloaded
   */
  MongodProgram.Native program(WantedVersion wanted) {
    if (wanted.isTooOld()) {
      throw new Refusal(
          "Setkeeper needs MongoDB 4.4 or later, not " + wanted,
          "Specify a newer one, such as --mongod " + AutomaticMongod.CURRENT);
    }
    return cache.find(wanted).orElseGet(() -> fetch(wanted));
  }

  private MongodProgram.Native fetch(WantedVersion wanted) {
    try {
      return published.fetch(wanted, cache);
    } catch (Unavailable first) {
      List<String> reasons = new ArrayList<>(List.of(first.why()));
      return condaForge
          .fetch(wanted, cache, reasons)
          .orElseThrow(() -> refusal(wanted, first.kind(), String.join(", and ", reasons)));
    }
  }

  private Refusal refusal(WantedVersion wanted, Unavailable.Kind kind, String why) {
    String others =
        (condaForge.tools().isEmpty()
                ? "install %s to get it from conda-forge, or ".formatted(CondaTool.NAMES)
                : "")
            + "use --mongod PATH or standin";
    return switch (kind) {
      case MISSING ->
          new Refusal(
              "There is no MongoDB %s for this machine: %s".formatted(wanted, why),
              "There are %s, and the earlier versions of these series. Name one, or %s"
                  .formatted(String.join(", ", published.newest()), others));
      case UNREACHED ->
          new Refusal(
              "MongoDB %s can't be downloaded: %s".formatted(wanted, why),
              "Go online once (it is kept in %s), set %s to a mirror, or %s"
                  .formatted(cache.folder(), MongodDownload.SERVER_VARIABLE, others));
      case FAILED ->
          new Refusal(
              "MongoDB %s can't be used: %s".formatted(wanted, why),
              "Remove the cause and try again, or " + others);
    };
  }
}
