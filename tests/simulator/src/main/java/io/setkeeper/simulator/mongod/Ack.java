package io.setkeeper.simulator.mongod;

/** The result of a client's majority write. */
public enum Ack {
  /** A majority has the write. */
  ACKNOWLEDGED,
  /** The write was rejected, because this mongod is not a writable primary (error 10107). */
  NOT_PRIMARY,
  /**
   * The outcome is unknown: the primary stepped down or its process ended before a majority had the
   * write.
   */
  INTERRUPTED
}
