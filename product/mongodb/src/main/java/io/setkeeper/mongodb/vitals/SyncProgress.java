package io.setkeeper.mongodb.vitals;

/** The progress of an initial sync, as mongod estimates it. */
public record SyncProgress(long copiedBytes, long totalBytes) {
  /** The copied share, from 0 to 1. Data that is written meanwhile is not part of the total. */
  public double fraction() {
    return totalBytes <= 0 ? 0 : Math.min(1, (double) copiedBytes / totalBytes);
  }
}
