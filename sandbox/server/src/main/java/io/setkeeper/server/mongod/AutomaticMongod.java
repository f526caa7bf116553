package io.setkeeper.server.mongod;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The choice of {@code --mongod auto}: the mongod on the PATH, or else the newest one in the cache,
 * or else the current release from MongoDB's server or from conda-forge, or else the stand-in. A
 * program that does not work on this machine is skipped.
 */
final class AutomaticMongod {
  /** The series that {@code auto} downloads. It has long support, and both sources have it. */
  static final WantedVersion CURRENT = new WantedVersion("8.0");

  /** A machine that is offline waits this long for each of MongoDB's two servers. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Environment environment;
  private final Machine machine;
  private final BooleanSupplier nativeProgramsRun;
  private final Consumer<String> out;
  private final CondaForge condaForge;
  private final List<String> reasons = new ArrayList<>();

  /**
   * Creates the choice.
   *
   * @param nativeProgramsRun whether pods can run other programs than the stand-in
   * @param out receives lines for the user
   */
  AutomaticMongod(
      Environment environment,
      Machine machine,
      BooleanSupplier nativeProgramsRun,
      Consumer<String> out) {
    this.environment = environment;
    this.machine = machine;
    this.nativeProgramsRun = nativeProgramsRun;
    this.out = out;
    this.condaForge = new CondaForge(environment, ToolRun.Timing.USUAL, out);
  }

  MongodProgram choose() {
    if (!nativeProgramsRun.getAsBoolean()) {
      reasons.add("a real one needs nss_wrapper here");
      return standIn("apt-get install libnss-wrapper, and then ");
    }
    Optional<MongodProgram.Native> real =
        environment
            .onPath(MongodCache.PROGRAM)
            .flatMap(program -> MongodBinary.tryOut(program, reasons::add))
            .or(() -> cache().flatMap(this::cachedOrFetched));
    if (real.isPresent()) {
      out.accept("mongod: " + real.get().described() + "; for the stand-in: --mongod standin");
      return real.get();
    }
    return standIn(
        condaForge.tools().isEmpty()
            ? "go online or install %s, and then ".formatted(CondaTool.NAMES)
            : "");
  }

  private MongodProgram standIn(String firstStep) {
    out.accept(
        "%s, because %s; for a real one: %s%s"
            .formatted(
                MongodChoice.STAND_IN,
                String.join(", and ", reasons.stream().distinct().toList()),
                firstStep,
                MongodChoice.WAY_TO_A_REAL_ONE));
    return new MongodProgram.StandIn();
  }

  private Optional<MongodCache> cache() {
    try {
      return Optional.of(MongodCache.of(environment));
    } catch (CommandException e) {
      reasons.add("there is no directory for downloads (HOME is not set)");
      return Optional.empty();
    }
  }

  private Optional<MongodProgram.Native> cachedOrFetched(MongodCache cache) {
    return cache.working(reasons::add).stream()
        .findFirst()
        .or(() -> published(cache))
        .or(() -> installed(cache));
  }

  private Optional<MongodProgram.Native> published(MongodCache cache) {
    UnreachedServer unreached = UnreachedServer.of(environment);
    Optional<String> before = unreached.since();
    if (before.isPresent()) {
      reasons.add(
          "%s could not be reached at %s"
              .formatted(MongodDownload.server(environment), before.get()));
      return Optional.empty();
    }
    try {
      return Optional.of(
          new PublishedReleases(environment, machine, TIMEOUT, out).fetch(CURRENT, cache));
    } catch (Unavailable e) {
      if (e.kind() == Unavailable.Kind.UNREACHED) {
        unreached.write();
      }
      reasons.add(e.why());
      return Optional.empty();
    }
  }

  private Optional<MongodProgram.Native> installed(MongodCache cache) {
    List<CondaTool> tools = condaForge.tools();
    if (tools.isEmpty()) {
      return Optional.empty();
    }
    UnreachedServer failed = UnreachedServer.ofCondaForge(environment, tools);
    Optional<String> before = failed.since();
    if (before.isPresent()) {
      reasons.add("the installation from conda-forge failed at " + before.get());
      return Optional.empty();
    }
    Optional<MongodProgram.Native> program = condaForge.fetch(CURRENT, cache, reasons);
    if (program.isEmpty()) {
      failed.write();
    }
    return program;
  }
}
