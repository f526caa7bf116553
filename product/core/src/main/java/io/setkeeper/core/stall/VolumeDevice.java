package io.setkeeper.core.stall;

import io.setkeeper.core.stall.ProgressSample.Device;
import io.setkeeper.core.stall.ProgressSample.Io;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The block device under a mongod's data, among those of its node. The sidecar does not mount the
 * volume, and mongod does not name the device, so it is found by exclusion: it is about as large as
 * the file system, and completes a write for every journal sync.
 *
 * <p>The right device is never excluded, but others may remain beside it. So only what <em>all</em>
 * that remain have done counts. A network file system has no device, and soon none remains.
 *
 * <p>Not thread-safe.
 */
final class VolumeDevice {
  /** A file system uses the rest of its device for its log and its metadata. */
  private static final double LEAST_SHARE = 0.85;

  private record Reading(Io io, Map<String, Device> devices) {}

  /** The last two readings. */
  private final List<Reading> recent = new ArrayList<>();

  private final Set<String> candidates = new HashSet<>();
  private long fileSystemBytes;

  void setFileSystemBytes(long bytes) {
    fileSystemBytes = bytes;
  }

  /** Adds mongod's counters, and those of the devices just afterwards. */
  void add(Io io, Map<String, Device> devices) {
    if (devices.isEmpty()) {
      return;
    }
    if (recent.isEmpty()) {
      candidates.addAll(devices.keySet());
    }
    if (recent.size() == 2) {
      // The device may have written for this sync just before the last reading.
      Map<String, Device> earlier = recent.removeFirst().devices();
      Io last = recent.getLast().io();
      if (last.fsyncs().active() == 0 && io.journalSyncs() > last.journalSyncs()) {
        candidates.removeIf(it -> growth(it, earlier, devices, Device::writes) == 0);
      }
    }
    recent.add(new Reading(io, devices));
  }

  /** The least that one of its counters has grown between two samples; 0 without a device. */
  long growth(Map<String, Device> from, Map<String, Device> to, ToLongFunction<Device> counter) {
    return to.entrySet().stream()
        .filter(it -> candidates.contains(it.getKey()) && fits(it.getValue()))
        .mapToLong(it -> growth(it.getKey(), from, to, counter))
        .min()
        .orElse(0);
  }

  private static long growth(
      String name, Map<String, Device> from, Map<String, Device> to, ToLongFunction<Device> of) {
    Device before = from.get(name);
    Device after = to.get(name);
    return before == null || after == null ? 0 : of.applyAsLong(after) - of.applyAsLong(before);
  }

  /** A share whose quota is exactly the size of a node's disk does not lie on that disk. */
  private boolean fits(Device device) {
    return fileSystemBytes < device.bytes() && fileSystemBytes >= device.bytes() * LEAST_SHARE;
  }
}
