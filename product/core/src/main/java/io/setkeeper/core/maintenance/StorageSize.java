package io.setkeeper.core.maintenance;

/** An exact amount of storage. */
public record StorageSize(long bytes) {
  private static final long MI = 1L << 20;
  private static final long GI = 1L << 30;
  private static final long G = 1_000_000_000;

  /** Rounds up to whole gibibytes, as clouds do, or to mebibytes for a smaller volume. */
  static long roundedUp(double bytes) {
    long unit = bytes > GI ? GI : MI;
    return (long) (Math.ceil(bytes / unit) * unit);
  }

  /** The amount as a Kubernetes quantity. */
  @Override
  public String toString() {
    if (bytes % MI == 0) {
      return bytes % GI == 0 ? bytes / GI + "Gi" : bytes / MI + "Mi";
    }
    return bytes % G == 0 ? bytes / G + "G" : Long.toString(bytes);
  }
}
