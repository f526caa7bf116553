package io.setkeeper.repository.collection;

/**
 * The environment variables of the worker pod that restores collections, and the last lines of its
 * log. The CLI and the backup process can have different versions, so the values must not change.
 */
public final class WorkerProtocol {
  /** The variable with the {@link CollectionSelection}. */
  public static final String SELECTION = "SETKEEPER_RESTORE_COLLECTIONS";

  /** The variable with the running members or routers, as {@code host:port,host:port}. */
  public static final String HOSTS = "SETKEEPER_RESTORE_TARGET_HOSTS";

  /**
   * The variable with the replica sets of a sharded cluster, the config servers first. They are
   * separated by spaces, and each has the form {@code namespace/statefulset=replicaSet}.
   */
  public static final String PARTS = "SETKEEPER_RESTORE_PARTS";

  /** The start of the last line if everything is restored. */
  public static final String FINISHED = "Finished: ";

  /** The start of the last line if the running deployment rejected some documents or indexes. */
  public static final String INCOMPLETE = "Finished with conflicts: ";

  /** The start of the last line if the worker keeps the restored data and waits for the user. */
  public static final String STOPPED = "Stopped: ";

  /** The start of the last line if an undo's evidence is collected. Its directory follows. */
  public static final String COLLECTED = "Collected: ";

  /** The end of the line about a collection that has got its name by a rename. */
  public static final String RENAMED = ", with options and indexes";

  static final String TEMPORARY = "setkeeper_restore_";

  private WorkerProtocol() {}

  /** The collection that a restore fills and then renames. It fills one at a time. */
  public static CollectionName temporary(CollectionSelection selection, String restoreId) {
    return selection.target().sibling(TEMPORARY + restoreId);
  }
}
