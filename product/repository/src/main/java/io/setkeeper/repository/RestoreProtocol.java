package io.setkeeper.repository;

/**
 * The environment variables that the CLI sets for a restore, and the messages that it recognizes in
 * the log. The CLI and the backup process can have different versions, so the values must not
 * change.
 */
public final class RestoreProtocol {
  /** The variable with the unique ID of the restore. */
  public static final String ID = "SETKEEPER_RESTORE_ID";

  /** The variable that, if {@code true}, selects the latest restorable time as the target. */
  public static final String LATEST = "SETKEEPER_RESTORE_LATEST";

  /** The variable with the hosts of additional members, separated by commas. */
  public static final String MEMBERS = "SETKEEPER_RESTORE_MEMBERS";

  /** The variable with the hosts of all data-bearing members, separated by commas. */
  public static final String HOSTS = "SETKEEPER_RESTORE_HOSTS";

  /**
   * The variable that marks a staging pod, which fills the volume of the member with its ordinal.
   * The value is {@code TERM,VERSION}: the restored set's term and config version must be higher.
   */
  public static final String STAGING = "SETKEEPER_RESTORE_STAGING";

  /** The variable with the members' {@link io.setkeeper.core.backup.FileOptions}. */
  public static final String FILE_OPTIONS = "SETKEEPER_RESTORE_FILE_OPTIONS";

  /** The variable that, if {@code true}, makes the original's passwords invalid in the new set. */
  public static final String NEW_PASSWORDS = "SETKEEPER_RESTORE_NEW_PASSWORDS";

  /** The variable with the {@link io.setkeeper.mongodb.UserSnapshot} of the running original. */
  public static final String RUNNING_USERS = "SETKEEPER_RESTORE_RUNNING_USERS";

  /**
   * The variable that makes the container only lock users in a member's data. It has their keys,
   * separated by commas.
   */
  public static final String REVOKED = "SETKEEPER_RESTORE_REVOKED";

  /**
   * The variable with a time, as {@code before:SECONDS,INCREMENT}, from which the archive tells
   * further ones.
   */
  public static final String REVOKED_SINCE = "SETKEEPER_RESTORE_REVOKED_SINCE";

  /**
   * The variable that makes the container only restart the oplog of a staged member. It has the
   * time of the new first entry, in seconds since the epoch.
   */
  public static final String OPLOG_START = "SETKEEPER_RESTORE_OPLOG_START";

  /**
   * The start of the line with which a staging pod says that its oplog can be restarted. The time
   * of the last entry follows, in seconds since the epoch.
   */
  public static final String OPLOG_END = "Staged oplog ends at: ";

  /** The line with which the first member says that the others can restore their volumes too. */
  public static final String ALL_MEMBERS = "Restore scope: ALL_MEMBERS";

  /** The start of the message if a member's volume is left empty. */
  public static final String INITIAL_SYNC = "This member gets its data by initial sync from ";

  /** The start of the message if the volume has data from elsewhere. */
  public static final String OTHER_DATA =
      "the volume has data that this restore did not write, so the member needs an empty one";

  private RestoreProtocol() {}
}
