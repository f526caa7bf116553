package io.setkeeper.mongodb.connection;

/**
 * MongoDB's error codes that the sidecar handles, and the causes of common ones (source:
 * error_codes.yml).
 */
public final class ErrorCodes {
  static final int USER_NOT_FOUND = 11;
  public static final int UNAUTHORIZED = 13;
  static final int AUTHENTICATION_FAILED = 18;
  public static final int ILLEGAL_OPERATION = 20;
  static final int ALREADY_INITIALIZED = 23;
  public static final int NAMESPACE_NOT_FOUND = 26;
  public static final int MAX_TIME_EXPIRED = 50;
  public static final int COMMAND_NOT_FOUND = 59;
  static final int NETWORK_TIMEOUT = 89;
  static final int SHUTDOWN_IN_PROGRESS = 91;
  public static final int INVALID_REPLICA_SET_CONFIG = 93;
  public static final int NOT_YET_INITIALIZED = 94;
  public static final int NOT_SECONDARY = 95;
  static final int CONFIGURATION_IN_PROGRESS = 109;
  public static final int COMMAND_FAILED = 125;
  public static final int MAJORITY_READS_ARE_OFF = 148;
  static final int PRIMARY_STEPPED_DOWN = 189;
  public static final int EXCEEDED_TIME_LIMIT = 262;
  static final int CURRENT_CONFIG_NOT_COMMITTED_YET = 308;
  static final int NOT_WRITABLE_PRIMARY = 10107;
  static final int INTERRUPTED_AT_SHUTDOWN = 11600;
  static final int INTERRUPTED_BY_STATE_CHANGE = 11602;
  public static final int USER_ALREADY_EXISTS = 51003;

  /** The members of a shard refuse getDefaultRWConcern and setDefaultRWConcern. */
  public static final int NOT_SUPPORTED_ON_SHARDS = 51301;

  private static final String UNKNOWN =
      "its message is omitted, because it can quote documents; look for the code in mongod's log, and at https://www.mongodb.com/docs/manual/reference/error-codes/";

  private ErrorCodes() {}

  /** Whether the cause of an error is known from its code. */
  public static boolean hasAdvice(int code) {
    return !advice(code, "").equals(UNKNOWN);
  }

  /** An error with its cause and remedy. The message is included only if it can quote no data. */
  public static String explain(int code, String name, String message) {
    return "mongod returned error %s (%s)"
        .formatted((code + " " + name).strip(), advice(code, message));
  }

  /** The cause and the remedy of an error (source: error_codes.yml). */
  private static String advice(int code, String message) {
    return switch (code) {
      case 13 -> "the sidecar's user lacks a permission; grant it the role root";
      case 11, 18 -> "the sidecar's credentials were rejected; check its Secret";
      case 6, 7, 89, 91, 133, 134, 189, 202, 9001, 10107, 11600, 11602, 13435, 13436 ->
          "a member is unreachable, restarting or changing its role; if that lasts, check setkeeper status";
      case 64, 100 ->
          "too few members have acknowledged a write; check their lag with setkeeper status";
      case 24, 46, 50, 117, 262, 12586, 12587 ->
          "the server is busy, or another operation holds a lock; if that lasts, check db.currentOp()";
      case 63, 150, 13388 -> "data is moving between shards; if that lasts, check sh.status()";
      case 26, 43, 175, 237, 276, 11601 ->
          "the operation was killed, or its collection or index was dropped; try again";
      case 136 ->
          "the oplog was overwritten before it was read; enlarge it with the annotation oplog.setkeeper.io/size";
      case 146, 292 ->
          "the operation needs more memory than mongod allows; raise the limit that its log names";
      case 14031 -> "its volume has too little free space; expand the volume";
      case 371 -> "writes are blocked; allow them with setUserWriteBlockMode";
      case 11000 -> "several documents have the same key of a unique index; remove the duplicates";
      case 85, 86 -> "another index has the same name or key; drop that one first";
      case 61, 171, 16755, 16766, 17261, 17262 ->
          "a document does not fit an index or the shard key; drop that index, or restore under another name with --as";
      case 31, 51002, 51003 ->
          "a user or role is missing, or was created meanwhile; check that all granted roles exist, and try again";
      case 13297 -> "a database has the same name in another case; use that spelling";
      // These messages are about names and options, and never about documents.
      case 59, 67, 72, 73, 197, 40415 ->
          "it rejects a command, name or option%s; check that this version of MongoDB supports it"
              .formatted(message.isEmpty() ? "" : ": " + message);
      default -> UNKNOWN;
    };
  }
}
