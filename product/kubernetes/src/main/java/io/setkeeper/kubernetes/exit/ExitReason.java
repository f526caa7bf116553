package io.setkeeper.kubernetes.exit;

import java.util.Locale;

/**
 * The reason why a mongod has ended, with its remedy.
 *
 * @param how the end of a sentence that begins with "mongod ended": {@code because its volume is
 *     full}
 * @param remedy one sentence, without the full stop
 */
public record ExitReason(Kind kind, String how, String remedy) {
  /** What has to be corrected. */
  public enum Kind {
    /** An option on the command line, or in the config file. */
    OPTIONS,
    KEY_FILE,
    CERTIFICATE,
    /** Another process has the port, or the address is not the pod's. */
    PORT,
    /** The directory is missing, in use, or belongs to another user. */
    DATA_FOLDER,
    /** Data that another version of MongoDB has written. */
    DATA_VERSION,
    DAMAGED_DATA,
    DISK_FULL,
    DISK_FAILURE,
    MEMORY,
    /** The processor lacks an instruction. */
    PROCESSOR,
    /** Something else killed it. */
    KILLED,
    OTHER;

    /** The name in metrics and in JSON: {@code disk-full}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The whole sentence, and the remedy. */
  @Override
  public String toString() {
    return "mongod exited %s. %s".formatted(how, remedy);
  }
}
