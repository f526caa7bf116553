package io.setkeeper.manifests;

/**
 * The limits for manifests. They are far beyond what people have, and are checked before anything
 * that takes long.
 */
public final class Limits {
  /** The size of all files of a call, in bytes. The largest public charts render to some MiB. */
  public static final int BYTES = 32 << 20;

  /** The number of StatefulSets in all files of a call. */
  public static final int STATEFUL_SETS = 1_000;

  /** How deeply mappings and lists may be nested. */
  public static final int LEVELS = 100;

  private Limits() {}
}
