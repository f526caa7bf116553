package io.setkeeper.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A user who has never seen setkeeper: with an empty home directory, without Java on the PATH, and
 * without the permissions of root.
 */
record NewUser(Path directory) {
  private static final List<String> NOBODY =
      List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

  /** Prepares the home directory, and a PATH with every program of this machine but Java. */
  static NewUser in(Path directory) throws IOException {
    Path home = Files.createDirectories(directory.resolve("home"));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path programs = Files.createDirectories(directory.resolve("programs"));
    try (Stream<Path> all = Files.list(Path.of("/usr/bin"))) {
      for (Path program : all.toList()) {
        if (!program.getFileName().toString().matches("java.*|jar|jlink|mvn")) {
          Files.createSymbolicLink(programs.resolve(program.getFileName()), program);
        }
      }
    }
    return new NewUser(directory);
  }

  Path home() {
    return directory.resolve("home");
  }

  /** Runs a command, which has to succeed, and returns its output. */
  String ok(Map<String, String> more, String... command) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(isRoot() ? NOBODY : List.of());
    all.addAll(List.of(command));
    ProcessBuilder builder = new ProcessBuilder(all).directory(home().toFile());
    builder.environment().clear();
    builder.environment().put("HOME", home().toString());
    builder.environment().put("PATH", directory.resolve("programs").toString());
    builder.environment().put("SETKEEPER_MONGOD", "standin");
    builder.environment().putAll(more);
    return said(builder);
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  /** Runs a process to its end, which has to succeed. */
  static String said(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s said: %s", builder.command(), said).isZero();
    return said;
  }
}
