package io.setkeeper.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The program of the maintenance CronJob, in the sidecar's image. Its additional jars are not on
 * the sidecar's class path, so they cost the sidecar no memory.
 */
final class MaintenanceProgram {
  /**
   * The file with the arguments of {@code java}. The CronJobs in users' manifests name this path.
   */
  private static final String ARGUMENTS = Layout.HOME + "/maintain";

  private MaintenanceProgram() {}

  /** Writes the arguments, and returns the file names of the jars that they need. */
  static List<String> layOut(ImageOptions order, Path root) throws IOException {
    String jar = "setkeeper-maintenance-%s.jar".formatted(order.version());
    // It runs the CLI's code, with a heap that fits the pod's memory limit.
    List<String> arguments =
        new ArrayList<>(Flags.of(Files.readString(order.flags().resolve("cli"))));
    arguments.removeIf(it -> it.startsWith("-Xmx"));
    arguments.addAll(
        List.of(
            "-XX:MaxRAMPercentage=50",
            "-XX:+ExitOnOutOfMemoryError",
            "-jar",
            Layout.LIB + "/" + jar));
    Directories.write(Layout.in(root, ARGUMENTS), String.join("\n", arguments) + "\n");
    return Jars.of(order.work().resolve("jars"), jar);
  }
}
