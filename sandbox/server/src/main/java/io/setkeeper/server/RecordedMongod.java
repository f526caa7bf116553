package io.setkeeper.server;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.server.mongod.MongodChoice;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.server.mongod.WantedVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The record of the mongod that wrote a sandbox's volumes. The stand-in and a real mongod can't
 * read each other's files, so a later {@code up} uses the same kind.
 */
public final class RecordedMongod {
  private RecordedMongod() {}

  /**
   * The value for {@code --mongod}: the user's own, or else the mongod that was used before. For a
   * new sandbox it is the one in the environment, or else {@code auto}. An explicit {@code auto}
   * keeps the mongod that was used before, too.
   */
  public static String word(StateDirectory state, Optional<String> given, Environment environment) {
    return given
        .filter(word -> !word.equals(MongodChoice.AUTO))
        .or(() -> read(state).map(p -> isGone(p) ? version(state).orElse(p) : p))
        .orElseGet(() -> wordForNew(given, environment));
  }

  /** The value for a sandbox that is certainly new. */
  public static String wordForNew(Optional<String> given, Environment environment) {
    return given.or(() -> environment.get(MongodChoice.DEFAULT_VARIABLE)).orElse(MongodChoice.AUTO);
  }

  /** Whether a program was deleted since. Its version can be downloaded again. */
  private static boolean isGone(String program) {
    return !program.equals(MongodProgram.STANDIN) && !Files.exists(Path.of(program));
  }

  /**
   * Checks that a program can read the volumes.
   *
   * @throws CommandException if the other kind wrote them
   */
  public static void check(StateDirectory state, MongodProgram program) {
    boolean standIn = program instanceof MongodProgram.StandIn;
    String before = read(state).orElse(program.toString());
    if (before.equals(MongodProgram.STANDIN) != standIn) {
      throw new CommandException(
          "The volumes in %s were written by %s, which %s can't read"
              .formatted(state.path(), named(before), standIn ? "the stand-in" : "a real mongod"),
          ("Use --mongod %s, delete the data with setkeeper down --volumes, or specify"
                  + " another directory: --state DIR")
              .formatted(before));
    }
    checkRelease(state, program);
  }

  /**
   * Checks that the volumes are not too old for a program. Whether they are too new depends on
   * their feature compatibility version, which only a mongod can read.
   *
   * @throws CommandException if they are; the message has the way to that release
   */
  private static void checkRelease(StateDirectory state, MongodProgram program) {
    Optional<MongoVersion> before = version(state).flatMap(MongoVersion::parse);
    Optional<MongoVersion> now =
        program instanceof MongodProgram.Native(var _, String version)
            ? MongoVersion.parse(version)
            : Optional.empty();
    boolean isUpgraded = Files.exists(state.releases());
    if (isUpgraded
        || before.isEmpty()
        || now.isEmpty()
        || before.get().upgradePathTo(now.get()).size() <= 1) {
      return;
    }
    throw new CommandException(
        "The volumes in %s were written by MongoDB %s, which MongoDB %s can't open"
            .formatted(state.path(), before.get(), now.get()),
        "Start the set with --mongod %s, and upgrade it: setkeeper upgrade --to %s"
            .formatted(before.get(), now.get()));
  }

  /**
   * Checks that the user's choice is the mongod that runs.
   *
   * @throws CommandException if it is not
   */
  public static void checkRunning(StateDirectory state, String word) {
    String before = read(state).orElse(word);
    if (!word.equals(MongodChoice.AUTO)
        && !word.equals(before)
        && version(state).filter(new WantedVersion(word)::accepts).isEmpty()) {
      throw new CommandException(
          "The sandbox in %s runs with %s, not with --mongod %s"
              .formatted(state.path(), named(before), word),
          "Omit --mongod, or stop the sandbox first: setkeeper down");
    }
  }

  /** The mongod that a running sandbox has recorded. */
  public static MongodProgram running(StateDirectory state) {
    return MongodProgram.parse(read(state).orElse(MongodProgram.STANDIN));
  }

  /** Whether a running sandbox has the stand-in. */
  public static boolean runsStandIn(StateDirectory state) {
    return read(state).filter(MongodProgram.STANDIN::equals).isPresent();
  }

  /** Records the mongod that runs from now on. */
  public static void write(StateDirectory state, MongodProgram program) {
    try {
      String version =
          switch (program) {
            case MongodProgram.StandIn() -> "";
            case MongodProgram.Native(Path binary, String number) -> number + "\n";
          };
      Files.writeString(state.mongod(), program + "\n" + version);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String named(String word) {
    return word.equals(MongodProgram.STANDIN) ? "the stand-in" : word;
  }

  private static Optional<String> read(StateDirectory state) {
    return lines(state).findFirst();
  }

  /** The version of a real mongod. Earlier versions of Setkeeper did not record it. */
  private static Optional<String> version(StateDirectory state) {
    return lines(state).skip(1).findFirst();
  }

  private static Stream<String> lines(StateDirectory state) {
    try {
      return Files.readString(state.mongod()).strip().lines();
    } catch (IOException none) {
      return Stream.empty(); // if the directory can't be read, the start reports why
    }
  }
}
