package io.setkeeper.keeper.stall;

import io.setkeeper.core.stall.ProgressSample.Device;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The kernel's counters of the node's block devices. Any container may read them from memory. */
final class BlockDevices {
  private static final int SECTOR_BYTES = 512;

  private BlockDevices() {}

  /** The devices by name; empty where the kernel does not show them. */
  static Map<String, Device> read(Path proc) {
    try {
      Map<String, Long> sizes = new HashMap<>();
      for (String[] row : rows(proc.resolve("partitions"), 4)) {
        sizes.put(row[3], Long.parseLong(row[2]) << 10);
      }
      Map<String, Device> devices = new HashMap<>();
      for (String[] row : rows(proc.resolve("diskstats"), 10)) {
        devices.put(
            row[2],
            new Device(
                sizes.getOrDefault(row[2], 0L),
                Long.parseLong(row[3]),
                Long.parseLong(row[7]),
                Long.parseLong(row[9]) * SECTOR_BYTES));
      }
      return devices;
    } catch (IOException | NumberFormatException _) {
      return Map.of();
    }
  }

  private static List<String[]> rows(Path file, int columns) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.strip().split("\\s+"))
        .filter(row -> row.length >= columns && !row[0].equals("major"))
        .toList();
  }
}
