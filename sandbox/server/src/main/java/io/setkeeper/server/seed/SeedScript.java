package io.setkeeper.server.seed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.system.ShutdownSignal;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A script for mongosh or for the shell. It runs in its own directory, and gets the connection
 * string in its environment, because other users can read a process's arguments.
 *
 * @param program what runs it
 * @param mayReadFiles whether it can import the files beside it by itself
 */
record SeedScript(Path path, Path program, boolean mayReadFiles) implements SeedFile {
  private static final String VARIABLE = "MONGODB_URI";
  private static final Pattern FILE_ACCESS =
      Pattern.compile("\\b(?:require|load)\\s*\\(|readFile|createReadStream");

  /** Whether a file is a script, by its name. */
  static boolean isAt(Path path) {
    return isShell(path) || path.toString().endsWith(".js");
  }

  private static boolean isShell(Path path) {
    return path.toString().endsWith(".sh");
  }

  /**
   * Finds the program for a script.
   *
   * @throws CommandException if there is none, or if the script would write to another server
   */
  static SeedScript of(Path path, Environment environment) throws IOException {
    String text = SeedData.text(Files.readAllBytes(path));
    if (!isShell(path)) {
      return new SeedScript(
          path,
          environment
              .onPath("mongosh")
              .orElseThrow(() ->
                  new CommandException(
                      "The seed script %s needs mongosh, which is not on the PATH".formatted(path),
                      "Install it (npm install --global mongosh), or use mongodump's files,"
                          + " which need no other tool")),
          FILE_ACCESS.matcher(text).find());
    }
    if (!text.contains(VARIABLE)) {
      throw new CommandException(
          "The seed script %s does not use %s, so its programs would write to whatever listens on localhost:27017"
              .formatted(path, VARIABLE),
          "Give them the connection string, as in: mongoimport --uri \"$MONGODB_URI\"");
    }
    return new SeedScript(path, environment.onPath("bash").orElse(Path.of("/bin/sh")), true);
  }

  @Override
  public String remedy() {
    return "Correct the script. Its output is above";
  }

  /** Runs a corrected copy if the program would misread the encoding, line ends or commands. */
  @Override
  public void load(TestData target, Consumer<String> out) throws IOException, InterruptedException {
    out.accept("seed: running " + path);
    byte[] saved = Files.readAllBytes(path);
    String text = SeedData.text(saved);
    byte[] plain =
        (isShell(path) ? text.replace("\r\n", "\n") : ShellCommands.asCalls(text)).getBytes(UTF_8);
    if (Arrays.equals(saved, plain)) {
      run(path, target.uri(), out);
      return;
    }
    Path copy = Files.createTempFile("seed-", "-" + path.getFileName());
    try {
      run(Files.write(copy, plain), target.uri(), out);
    } finally {
      Files.delete(copy);
    }
  }

  private void run(Path file, String uri, Consumer<String> out)
      throws IOException, InterruptedException {
    String start = program.toAbsolutePath().toString();
    String script = file.toAbsolutePath().toString();
    ProcessBuilder builder =
        new ProcessBuilder(
            isShell(path)
                ? List.of(
                    start,
                    "-ec",
                    "_seed=$1; shift; . \"$_seed\"",
                    path.toAbsolutePath().toString(),
                    script)
                : List.of(
                    start,
                    "--nodb",
                    "--norc",
                    "--quiet",
                    "--eval",
                    "void (db = connect(process.env.MONGODB_URI))",
                    "--eval",
                    ShellCommands.CHECKED_LOAD,
                    "--file",
                    script));
    builder.directory(path.toAbsolutePath().resolveSibling(".").toFile()).redirectErrorStream(true);
    builder.environment().put(VARIABLE, uri);
    builder.environment().put("MONGOSH_FORCE_DISABLE_TELEMETRY_FOR_TESTING", "1");
    Process process = builder.start();
    try (ShutdownSignal.Action _ = ShutdownSignal.then("seed", () -> end(process));
        BufferedReader lines = process.inputReader(UTF_8)) {
      process.getOutputStream().close();
      lines
          .lines()
          .filter(line -> !line.isBlank())
          .forEach(line ->
              out.accept("  " + line.replaceAll("(mongodb://[^:/@\\s]+):[^@/\\s]+@", "$1:***@")));
      if (process.waitFor() != 0) {
        throw new IOException(
            "%s failed with exit code %d".formatted(program.getFileName(), process.exitValue()));
      }
    }
  }

  private static void end(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    process.destroy();
    children.forEach(ProcessHandle::destroy);
  }
}
