package io.setkeeper.standin.recorded;

import java.util.Set;

/** The fields that vary from run to run, as listed in the README of the recordings. */
final class Varying {
  private static final Set<String> NAMES =
      Set.of(
          // topologyVersion, connections
          "processId",
          "counter",
          "connectionId",
          // times
          "date",
          "localTime",
          "uptime",
          "pingMs",
          "remainingQuiesceTimeMillis",
          "lastHeartbeat",
          "lastHeartbeatRecv",
          "electionTime",
          "initialSyncStart",
          "totalInitialSyncElapsedMillis",
          "updateWallClockTime",
          "localUpdateWallClockTime",
          "lastStableRecoveryTimestamp",
          // places in the oplog, terms
          "ts",
          "t",
          "term",
          "configTerm",
          "electionTerm",
          "electionId",
          "updateOpTime",
          "clusterTime",
          "operationTime",
          "replicaSetId",
          "numCatchUpOps",
          // sync sources, and the last message about them
          "syncSourceHost",
          "syncSourceId",
          "infoMessage");

  /**
   * Fields that appear a moment after an election. They may be missing in a recorded answer but
   * present in a replay.
   */
  private static final Set<String> LATER =
      Set.of(
          "newTermStartDate",
          "newTermAppliedDate",
          "wMajorityWriteAvailabilityDate",
          "readConcernMajorityOpTime",
          "majorityOpTime",
          "majorityWriteDate");

  private static final Set<String> VERSIONS = Set.of("version", "setVersion", "configVersion");

  private Varying() {}

  /** Whether the value at this path differs in every run. */
  static boolean value(String path) {
    String name = path.substring(path.lastIndexOf('.') + 1);
    return NAMES.contains(name) || name.endsWith("Date") || name.endsWith("WallTime");
  }

  /** Whether the path is a config version, which a forced reconfig makes random. */
  static boolean version(String path) {
    return VERSIONS.contains(path.substring(path.lastIndexOf('.') + 1));
  }

  /** Whether a field may be present that was still missing when the answer was recorded. */
  static boolean mayBeThereAlready(String name) {
    return LATER.contains(name);
  }

  /** A message without its varying parts. */
  static String message(String text) {
    return text.replaceAll("term: -?\\d+", "term: T")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+\\+00:00", "DATE");
  }
}
