package io.setkeeper.keeper.stall;

import io.setkeeper.core.stall.ProgressSample.Device;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The kernel's counters of the node's block devices. Any container may read them from memory. */
final class BlockDevices {
  private static final int SECTOR_BYTES = 512;

  private BlockDevices() {}

  /**
   * The devices by name; empty where the kernel does not show them.
   *
   * <p>Before Linux 6.3, LVM and software RAID count a write when it is submitted, so a hung disk
   * seems to work. Such a device gets a twin of its size, with the counters of the disks below it.
   * The detector counts only the progress that both show.
   */
  static Map<String, Device> read(Path proc, Path sys) {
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
      for (Map.Entry<String, Device> each : Map.copyOf(devices).entrySet()) {
        if (each.getKey().matches("dm-\\d+|md\\d+")) {
          List<Device> disks =
              disks(sys, each.getKey())
                  .distinct()
                  .map(devices::get)
                  .filter(Objects::nonNull)
                  .toList();
          devices.put(each.getKey() + "/disks", sum(each.getValue().bytes(), disks));
        }
      }
      return Collections.unmodifiableMap(devices);
    } catch (IOException | NumberFormatException _) {
      return Map.of();
    }
  }

  /** The devices at the bottom of a stack; the device itself if sysfs shows none below it. */
  private static Stream<String> disks(Path sys, String device) {
    String[] below = sys.resolve("block", device, "slaves").toFile().list();
    return below == null || below.length == 0
        ? Stream.of(device)
        : Stream.of(below).flatMap(it -> disks(sys, it));
  }

  private static Device sum(long bytes, List<Device> disks) {
    return new Device(
        bytes,
        disks.stream().mapToLong(Device::reads).sum(),
        disks.stream().mapToLong(Device::writes).sum(),
        disks.stream().mapToLong(Device::writtenBytes).sum());
  }

  private static List<String[]> rows(Path file, int columns) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.strip().split("\\s+"))
        .filter(row -> row.length >= columns && !row[0].equals("major"))
        .toList();
  }
}
