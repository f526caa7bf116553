package io.setkeeper.testkit;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * A user's bash, with the environment of a {@link Cli} and with that CLI on the PATH as {@code
 * setkeeper}. It does not add {@link Cli#place}: a printed command must name its own sandbox,
 * context and namespace.
 *
 * @param directory the working directory
 */
public record Shell(Cli setkeeper, Path directory) {
  /** A shell in the working directory of the CLI. */
  public static Shell of(Cli setkeeper) {
    var directory = setkeeper.builder().directory();
    return new Shell(setkeeper, directory == null ? Path.of(".") : directory.toPath());
  }

  /** Runs a script. It stops at the first command that fails, also within a pipeline. */
  public Run run(String script) {
    ProcessBuilder builder = setkeeper.bare().builder().directory(directory.toFile());
    String program = builder.command().stream().map(Shell::quoted).collect(joining(" "));
    try (TempDirectory bin = TempDirectory.create("bin-")) {
      Path launcher = bin.path().resolve("setkeeper");
      Path calls = Files.createFile(bin.path().resolve("calls"));
      Files.writeString(
          launcher,
          """
          #!/bin/sh
          (IFS='\t'; printf '%%s\\n' "$*") >>%s
          exec %s "$@"
          """
              .formatted(quoted(calls.toString()), program));
      Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
      builder.environment().merge("PATH", bin.path().toString(), (old, own) -> own + ":" + old);
      Run run =
          Run.of(builder.command("bash", "-euo", "pipefail", "-c", script), setkeeper.timeout());
      if (run.exitCode() == 0) {
        Files.readAllLines(calls).forEach(call -> CommandLog.add(List.of(call.split("\t", -1))));
      }
      return run;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the output of a script that must succeed, without the white space around it. */
  public String ok(String script) {
    return run(script).succeeded().out().strip();
  }

  /** Runs the {@link Printed#command} of a text, which must succeed, and returns its output. */
  public String follow(String text, String start, String... parts) {
    return ok(Printed.command(text, start, parts));
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }
}
