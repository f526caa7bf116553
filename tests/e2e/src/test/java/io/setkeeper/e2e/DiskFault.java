package io.setkeeper.e2e;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault of the volumes of some pods, which lasts until it is closed. The volumes must have the
 * {@link #STORAGE_CLASS}. Closing heals all disks, so a test holds {@link Nodes#LOCK}.
 */
final class DiskFault implements AutoCloseable {
  /** The StorageClass that gives each volume its own device. */
  static final String STORAGE_CLASS = "sized";

  private final TestSet set;

  private DiskFault(TestSet set, String kind, List<String> pods) {
    this.set = set;
    List<String> command = new ArrayList<>(List.of(script(set), "disk", kind));
    pods.forEach(pod -> command.add(set.namespace() + "/" + pod));
    Run.ok(command);
  }

  /** Blocks all reads and writes. */
  static DiskFault stall(TestSet set, List<String> pods) {
    return new DiskFault(set, "stall", pods);
  }

  /** Delays each write by up to half a second. */
  static DiskFault slow(TestSet set, List<String> pods) {
    return new DiskFault(set, "slow", pods);
  }

  /** Ends the faults of all disks. */
  static void heal(TestSet set) {
    Run.ok(List.of(script(set), "disk", "heal"));
  }

  private static String script(TestSet set) {
    return set.target().node().orElseThrow().script().toString();
  }

  @Override
  public void close() {
    heal(set);
  }
}
