package io.setkeeper.core.diagnostic;

/**
 * Evidence that a member can't rejoin its set with the data on its volume. It always comes from the
 * member's own mongod. A member that is silent, out of disk space or memory, misconfigured or of a
 * wrong version has no such fault.
 *
 * @param podUid the pod that gave the evidence. It says nothing about a later pod of that name
 * @param evidence a clause about the member: {@code its data files are damaged: …}
 */
public record DataFault(String pod, String podUid, Kind kind, String evidence) {
  /** What is wrong with the data. */
  public enum Kind {
    /** mongod reaches the primary, and reports that no oplog goes back far enough for it. */
    TOO_STALE,
    /** mongod keeps crashing, and its storage engine reports corrupt or missing files. */
    DAMAGED
  }
}
