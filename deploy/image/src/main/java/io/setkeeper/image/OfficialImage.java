package io.setkeeper.image;

import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;

/**
 * What makes the image of a {@link GivenMongod} behave like the official image, {@code mongo}: its
 * volumes, its user, {@code HOME} and its entry point.
 *
 * <p>It does not set {@code GLIBC_TUNABLES}. With the official value, MongoDB 8.0 refuses to start
 * on new kernels, so the tests would depend on the machine.
 */
final class OfficialImage {
  private static final List<String> VOLUMES = List.of("/data/db", "/data/configdb");
  private static final String SCRIPT = "docker-entrypoint.sh";
  private static final String DIRECTORY = "/usr/local/bin";

  /** The entry point needs the first four. Pods of users and of the chart call the others. */
  private static final List<String> TOOLS =
      List.of(
          "bash", "chown", "find", "setpriv", "sh", "cat", "chmod", "cp", "mkdir", "sleep", "wc");

  private OfficialImage() {}

  /** Adds the programs and directories. {@link MachineBase} adds their libraries later. */
  static void addFiles(Path root) throws IOException {
    for (String tool : TOOLS) {
      Path program = Path.of("/bin", tool);
      if (!Files.isRegularFile(program)) {
        throw new Unbuildable("The image of mongod needs %s. Install it".formatted(program));
      }
      Directories.copy(program, Layout.in(root, program.toString()));
    }
    Path script = Files.createDirectories(Layout.in(root, DIRECTORY)).resolve(SCRIPT);
    try (InputStream text =
        Objects.requireNonNull(OfficialImage.class.getResourceAsStream(SCRIPT))) {
      Files.copy(text, script);
    }
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    for (String volume : VOLUMES) {
      Files.createDirectories(Layout.in(root, volume));
    }
    Files.createDirectories(root.resolve("docker-entrypoint-initdb.d"));
  }

  /** Adds the user to the files that {@link MachineBase} has written. */
  static void addUser(Path root) throws IOException {
    Files.writeString(
        root.resolve("etc/passwd"),
        "mongodb:x:999:999::/data/db:/bin/sh\n",
        StandardOpenOption.APPEND);
    Files.writeString(root.resolve("etc/group"), "mongodb:x:999:\n", StandardOpenOption.APPEND);
  }

  /** Returns whether a root file system has these files. An image with a base does not. */
  static boolean isIn(Path root) {
    return Files.exists(Layout.in(root, DIRECTORY).resolve(SCRIPT));
  }

  /** Returns the owner of a path in the image, as Jib takes it; empty for root. */
  static String owner(Path root, String path) {
    return VOLUMES.contains(path) && isIn(root) ? "999:999" : "";
  }

  static void configure(JibContainerBuilder image) {
    VOLUMES.forEach(volume -> image.addVolume(AbsoluteUnixPath.get(volume)));
    image
        .setEntrypoint(SCRIPT)
        .setProgramArguments("mongod")
        .addEnvironmentVariable("PATH", "%s/bin:%s:/bin".formatted(Layout.MONGOD, DIRECTORY))
        .addEnvironmentVariable("HOME", VOLUMES.getFirst())
        .addExposedPort(Port.tcp(27017));
  }
}
