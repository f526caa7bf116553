package io.setkeeper.kubernetes.exit;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;

/**
 * The codes of the reasons why a container has exited. The cause of their diagnostics is a clause,
 * such as {@code its volume is full}.
 */
public enum ExitReason implements DiagnosticCode {
  OPTIONS("`mongod` rejects an option on the command line or in the config file"),
  KEY_FILE("`mongod` can't use its key file"),
  CERTIFICATE("`mongod` can't use its certificate"),
  PORT("Another process has the port, or the address is not the pod's"),
  DATA_FOLDER("The data directory is missing, in use, or belongs to another user"),
  DATA_VERSION("Another version of MongoDB has written the data"),
  DAMAGED_DATA("Data files are corrupt or missing"),
  DISK_FULL("The volume is full"),
  DISK_FAILURE("The disk has failed, or does not respond"),
  MEMORY("`mongod` needs more memory"),
  OOM_KILLED("A container other than `mongod` exceeded its memory limit"),
  PROCESSOR("The processor lacks an instruction"),
  KILLED("The container was killed, as after a failed probe"),
  OTHER("The cause is none of the others"),
  UNKNOWN("Neither the exit code nor the log shows a known cause");

  private final String meaning;

  ExitReason(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String meaning() {
    return meaning;
  }

  @Override
  public String label() {
    return "exit-" + DiagnosticCode.super.label();
  }

  /** The name in metrics: {@code disk-full}. */
  public String metricLabel() {
    return this == UNKNOWN ? OTHER.metricLabel() : DiagnosticCode.super.label();
  }

  /** The end of a sentence that begins with "it exited". */
  public static String how(Diagnostic exit) {
    return (exit.is(UNKNOWN) ? "with " : "because ") + exit.cause();
  }
}
