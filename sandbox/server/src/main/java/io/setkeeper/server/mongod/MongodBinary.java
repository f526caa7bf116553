package io.setkeeper.server.mongod;

import io.setkeeper.remote.CommandException;
import io.setkeeper.system.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The check of a mongod binary, before anything relies on it. */
final class MongodBinary {
  private static final Pattern VERSION = Pattern.compile("db version v([0-9]+)\\.([0-9]+)(\\S*)");
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The exit code of a process that was ended by SIGILL. */
  private static final int ILLEGAL_INSTRUCTION = 132;

  private MongodBinary() {}

  /**
   * Runs {@code --version}.
   *
   * @throws CommandException if the file does not exist, does not start, is not a mongod, or is
   *     older than 4.4
   */
  static MongodProgram.Native check(Path given) {
    Path binary = given.toAbsolutePath().normalize();
    if (!Files.isRegularFile(binary)) {
      throw new CommandException(
          "There is no mongod at " + binary, "Check the path after --mongod");
    }
    if (!Files.isExecutable(binary)) {
      throw new CommandException(binary + " is not executable", "chmod +x " + binary);
    }
    String output = ask(binary);
    Matcher version = VERSION.matcher(output);
    if (!version.find()) {
      throw new CommandException(
          "%s --version does not report a mongod version: %s"
              .formatted(binary, output.lines().findFirst().orElse("no output")),
          "Specify the mongod binary of MongoDB 4.4 or later");
    }
    int major = Integer.parseInt(version.group(1));
    int minor = Integer.parseInt(version.group(2));
    String number = major + "." + minor + version.group(3);
    if (major < 4 || (major == 4 && minor < 4)) {
      throw new CommandException(
          "%s is MongoDB %s, but Setkeeper needs 4.4 or later".formatted(binary, number),
          "Specify a newer one, or use --mongod standin");
    }
    return new MongodProgram.Native(binary, number);
  }

  /**
   * Does the same for a program that nobody has asked for.
   *
   * @param reasons receives why it can't be used
   */
  static Optional<MongodProgram.Native> tryOut(Path given, Consumer<String> reasons) {
    try {
      return Optional.of(check(given));
    } catch (CommandException e) {
      String.valueOf(e.getMessage()).lines().limit(1).forEach(reasons);
      return Optional.empty();
    }
  }

  /** The output of {@code --version}. */
  static String ask(Path binary) {
    try {
      Subprocess.Result result =
          new Subprocess(List.of(binary.toString(), "--version")).timeout(TIMEOUT).run();
      String output = result.output();
      if (result.exitCode() == ILLEGAL_INSTRUCTION) {
        throw new CommandException(
            binary
                + " does not start: this processor lacks instructions that it needs, such as AVX",
            "Use MongoDB 4.4 (--mongod 4.4), or --mongod standin");
      }
      if (result.exitCode() != 0) {
        throw doesNotStart(
            binary,
            "exit code %d: %s"
                .formatted(result.exitCode(), output.lines().findFirst().orElse("no output")));
      }
      return output;
    } catch (Subprocess.TimedOut e) {
      throw doesNotStart(binary, "no answer to --version in " + TIMEOUT.toSeconds() + " s");
    } catch (IOException e) {
      throw doesNotStart(binary, String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw doesNotStart(binary, "interrupted");
    }
  }

  private static CommandException doesNotStart(Path binary, String why) {
    return new CommandException(
        "%s does not start: %s".formatted(binary, why),
        "Install what it lacks (often libcurl4 or libssl), or use --mongod standin");
  }
}
