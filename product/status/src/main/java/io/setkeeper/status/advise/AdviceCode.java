package io.setkeeper.status.advise;

import io.setkeeper.core.diagnostic.DiagnosticCode;

/** The codes of the findings of {@code advise}. */
public enum AdviceCode implements DiagnosticCode {
  INDEX_MISSING("An index would make slow operations examine far fewer documents"),
  INDEX_MISMATCH("A text or geospatial index does not fit the searches of its collection"),
  INDEX_CANNOT_HELP("Slow operations examine many documents, and no new index can prevent that"),
  INDEX_UNKNOWN(
      "Slow operations examine many documents, and it is not known whether a new index helps"),
  SCANS_UNLOGGED("Queries examine many documents all the time, but are too fast for the log"),
  LIMIT_CPU("A member uses all the CPU that it can get"),
  LIMIT_CPU_THROTTLED("A member is throttled at its container's CPU limit"),
  LIMIT_CACHE("The data in use does not fit into a member's WiredTiger cache"),
  LIMIT_DISK("Operations wait for a member's disk"),
  LIMIT_CONNECTIONS("A member is near its limit of connections, or clients keep reconnecting"),
  LIMIT_WRITE_CONFLICTS("Concurrent writes to the same documents are retried"),
  LIMIT_REPLICATION("Writes wait for secondaries that can't keep up"),
  INDEX_REDUNDANT("An index is a prefix of another one"),
  INDEX_UNUSED("No member has used an index for at least a week"),
  SPACE_RECLAIMABLE("A large part of a member's data files is free space"),
  OPERATION_LONG("An operation has been running for a long time"),
  TRANSACTION_LONG("A transaction has been open for a long time");

  private final String meaning;

  AdviceCode(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
