package io.setkeeper.server.mongod;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.sandbox.network.NativePrograms;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The value of the option {@code --mongod}.
 *
 * @param word {@code auto}, {@code standin}, a path (with a slash in it) or a version
 */
public record MongodChoice(String word) {
  /** The value for the best mongod that works on this machine. */
  public static final String AUTO = "auto";

  /** The variable with the value for new sandboxes. */
  public static final String DEFAULT_VARIABLE = "SETKEEPER_MONGOD";

  /** The beginning of the line that announces the stand-in. */
  static final String STAND_IN =
      "mongod: the stand-in, which has no transactions and no change streams";

  /** The end of that line. */
  static final String WAY_TO_A_REAL_ONE =
      "--mongod %s or --mongod PATH, in a new sandbox (setkeeper down --volumes deletes this one)"
          .formatted(AutomaticMongod.CURRENT);

  /**
   * Finds the program for a sandbox that starts, and says which one it is.
   *
   * @param out receives lines for the user
   * @throws CommandException if there is no such mongod
   */
  public MongodProgram announce(Environment environment, Consumer<String> out) {
    MongodProgram program = resolve(environment, out);
    if (!word.equals(AUTO)) { // the automatic choice gives its own reasons
      out.accept(
          switch (program) {
            case MongodProgram.StandIn() -> STAND_IN + "; for a real one: " + WAY_TO_A_REAL_ONE;
            case MongodProgram.Native real -> "mongod: " + real.described();
          });
    }
    return program;
  }

  /**
   * Finds the program. It may have to be downloaded.
   *
   * @param out receives lines for the user
   * @throws CommandException if there is no such mongod
   */
  public MongodProgram resolve(Environment environment, Consumer<String> out) {
    if (word.equals(AUTO)) {
      return new AutomaticMongod(environment, Machine.here(), NativePrograms::canFindPods, out)
          .choose();
    }
    if (word.equals(MongodProgram.STANDIN)) {
      return new MongodProgram.StandIn();
    }
    Optional<WantedVersion> version = WantedVersion.parse(word);
    if (version.isPresent()) {
      return VersionSources.of(environment, out).program(version.get());
    }
    if (word.contains(File.separator)) {
      return MongodBinary.check(Path.of(word));
    }
    throw new CommandException(
        "--mongod can't be '" + word + "'",
        "Use auto, standin, a path such as /usr/bin/mongod, or a version such as 8.0 (the default is"
            + " that in the variable %s)".formatted(DEFAULT_VARIABLE));
  }

  /**
   * A release that the user has asked for by its version: from the cache, or else from MongoDB's
   * server, or else from conda-forge.
   */
  private record VersionSources(
      MongodCache cache, PublishedReleases published, CondaForge condaForge) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * The sources of this machine.
     *
     * @param out receives lines for the user
     */
    static VersionSources of(Environment environment, Consumer<String> out) {
      return new VersionSources(
          MongodCache.of(environment),
          new PublishedReleases(environment, Machine.here(), TIMEOUT, out),
          new CondaForge(environment, ToolRun.Timing.USUAL, out));
    }

    /**
     * The program.
     *
     * @throws CommandException if there is no such release, or if it can't be downloaded
     */
    MongodProgram.Native program(WantedVersion wanted) {
      if (wanted.isTooOld()) {
        throw new CommandException(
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

    private CommandException refusal(WantedVersion wanted, Unavailable.Kind kind, String why) {
      String others =
          (condaForge.tools().isEmpty()
                  ? "install %s to get it from conda-forge, or ".formatted(CondaTool.NAMES)
                  : "")
              + "use --mongod PATH or standin";
      return switch (kind) {
        case MISSING ->
            new CommandException(
                "There is no MongoDB %s for this machine: %s".formatted(wanted, why),
                "There are %s, and the earlier versions of these series. Name one, or %s"
                    .formatted(String.join(", ", published.newest()), others));
        case UNREACHED ->
            new CommandException(
                "MongoDB %s can't be downloaded: %s".formatted(wanted, why),
                "Go online once (it is kept in %s), set %s to a mirror, or %s"
                    .formatted(cache.directory(), MongodDownload.SERVER_VARIABLE, others));
        case FAILED ->
            new CommandException(
                "MongoDB %s can't be used: %s".formatted(wanted, why),
                "Remove the cause and try again, or " + others);
      };
    }
  }
}
