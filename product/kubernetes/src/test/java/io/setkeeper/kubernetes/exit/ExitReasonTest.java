package io.setkeeper.kubernetes.exit;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** What the last lines of a mongod and its exit code say. The lines are those of real mongods. */
class ExitReasonTest {
  private static final String SHUTDOWN =
      """
      {"t":{"$date":"2022-08-25T10:42:00.949+02:00"},"s":"I",  "c":"REPL",     "id":4784900, "ctx":"initandlisten","msg":"Stepping down the ReplicationCoordinator for shutdown","attr":{"waitTimeMillis":15000}}
      {"t":{"$date":"2022-08-25T10:42:00.951+02:00"},"s":"I",  "c":"CONTROL",  "id":23138,   "ctx":"initandlisten","msg":"Shutting down","attr":{"exitCode":62}}
      """;

  private static ObjectNode pod(int exitCode, String reason, String log) {
    ObjectNode pod =
        Json.parse(
            """
            {"spec": {"containers": [
              {"name": "mongo", "image": "mongo:5.0", "command": ["mongod", "--replSet", "rs0"],
               "resources": {"limits": {"memory": "2Gi"}}},
              {"name": "side", "image": "setkeeper/keeper"}]},
             "status": {"containerStatuses": [
              {"name": "mongo", "state": {"waiting": {"reason": "CrashLoopBackOff"}},
               "lastState": {}}]}}
            """);
    ((ObjectNode) pod.at("/status/containerStatuses/0/lastState"))
        .putObject("terminated")
        .put("exitCode", exitCode)
        .put("reason", reason)
        .put("message", log);
    return pod;
  }

  private static MongodTermination why(int exitCode, String log) {
    return MongodTermination.of(pod(exitCode, "Error", log)).orElseThrow();
  }

  @Test
  void anOptionThatMongodDoesNotKnowIsNamed() {
    assertThat(
            why(
                2,
                """
                Error parsing command line: unrecognised option '--smallfiles'
                try 'mongod --help' for more information
                """))
        .hasToString(
            "mongod exited because it does not accept its options: unrecognised option '--smallfiles'. Correct them in the StatefulSet, or in mongod's config file");
  }

  @Test
  void aKernelThatMongodRefusesIsNamedWithThoseThatItAccepts() {
    MongodTermination why =
        why(
            1,
            """
            {"t":{"$date":"2026-08-05T04:59:17.653Z"},"s":"F",  "c":"CONTROL",  "id":12257600,"ctx":"main","msg":"MongoDB cannot start: Linux kernel versions 6.19 and newer has a known incompatibility with this version of MongoDB."}
            """);

    assertThat(why).asString().contains("refuses the node's Linux kernel", "before 6.19");
  }

  @Test
  void optionsThatContradictEachOtherAreNamed() {
    assertThat(
            why(
                    2,
                    """
                    BadValue: security.keyFile is required when authorization is enabled with replica sets
                    try 'mongod --help' for more information
                    """)
                .how())
        .endsWith(": security.keyFile is required when authorization is enabled with replica sets");
  }

  @Test
  void aFullVolumeIsTheReasonThoughOtherErrorsFollow() {
    MongodTermination why =
        why(
            14,
            """
            {"t":{"$date":"2021-09-30T17:11:17.119+02:00"},"s":"E",  "c":"STORAGE",  "id":22435,   "ctx":"initandlisten","msg":"WiredTiger error","attr":{"error":28,"message":"[1633014677:119][1:0x7f], connection: __posix_file_write, 541: /data/db/journal/WiredTigerTmplog.0000000001: handle-write: pwrite: failed to write 128 bytes at offset 0: No space left on device"}}
            {"t":{"$date":"2021-09-30T17:11:17.120+02:00"},"s":"W",  "c":"STORAGE",  "id":22347,   "ctx":"initandlisten","msg":"Failed to start up WiredTiger under any compatibility version. This may be due to an unsupported upgrade or downgrade."}
            {"t":{"$date":"2021-09-30T17:11:17.120+02:00"},"s":"F",  "c":"STORAGE",  "id":28595,   "ctx":"initandlisten","msg":"Terminating.","attr":{"reason":"28: No space left on device"}}
            {"t":{"$date":"2021-09-30T17:11:17.120+02:00"},"s":"F",  "c":"-",        "id":23091,   "ctx":"initandlisten","msg":"Fatal assertion","attr":{"msgid":28595,"file":"src/mongo/db/storage/wiredtiger/wiredtiger_kv_engine.cpp","line":954}}
            {"t":{"$date":"2021-09-30T17:11:17.120+02:00"},"s":"F",  "c":"-",        "id":23092,   "ctx":"initandlisten","msg":"\\n\\n***aborting after fassert() failure\\n\\n"}
            """);
    assertThat(why.reason()).isEqualTo(ExitReason.DISK_FULL);
    assertThat(why.how()).isEqualTo("because its volume is full (No space left on device)");
  }

  @Test
  void theReasonIsFoundInTheLogOfAnOldMongodToo() {
    assertThat(
            why(
                    14,
                    "2020-11-20T07:45:36.428+0000 E  STORAGE  [initandlisten] WiredTiger error (28)"
                        + " [1605858336:428121][1:0x7f32e10a2b00], connection: __posix_file_write,"
                        + " 541: /data/db/journal/WiredTigerTmplog.0000000001: handle-write: pwrite:"
                        + " failed to write 128 bytes at offset 0: No space left on device")
                .reason())
        .isEqualTo(ExitReason.DISK_FULL);
  }

  @Test
  void dataOfANewerMongodNamesBothVersionsAndTheOneToStart() {
    assertThat(
            why(
                62,
                """
                {"t":{"$date":"2024-08-30T10:42:00.949+00:00"},"s":"F",  "c":"CONTROL",  "id":20573,   "ctx":"initandlisten","msg":"Wrong mongod version","attr":{"error":"UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document (ERROR: BadValue: Invalid value for version, found 7.0, expected '4.4' or '4.2'. Contents of featureCompatibilityVersion document in admin.system.version: { _id: \\"featureCompatibilityVersion\\", version: \\"7.0\\" }. See https://docs.mongodb.com/master/release-notes/4.4-compatibility/#feature-compatibility.)."}}
                """
                    + SHUTDOWN))
        .hasToString(
            "mongod exited because its data has the featureCompatibilityVersion 7.0, and it is MongoDB 4.4. Run MongoDB 7.0 again");
  }

  /** The kubelet keeps the last bytes of the log, so the first line may lack its beginning. */
  @Test
  void dataOfAnOlderMongodNamesTheNextStepOfItsUpgradeEvenInACutLine() {
    assertThat(
            why(
                62,
                """
                OBLEM: Found an invalid featureCompatibilityVersion document (ERROR: Location4926900: Invalid featureCompatibilityVersion document in admin.system.version: { _id: \\"featureCompatibilityVersion\\", version: \\"4.2\\" }. See https://docs.mongodb.com/master/release-notes/4.4-compatibility/#feature-compatibility. :: caused by :: Invalid value for featureCompatibilityVersiondocument in admin.system.version, found 4.2, expected '4.4' or '4.9' or '5.0. See https://docs.mongodb.com/master/release-notes/4.4-compatibility/#feature-compatibility.). If the current featureCompatibilityVersion is below 4.4, see the documentation on upgrading at https://docs.mongodb.com/master/release-notes/4.4/#upgrade-procedures."}}
                """
                    + SHUTDOWN))
        .hasToString(
            "mongod exited because its data has the featureCompatibilityVersion 4.2, and it is MongoDB 5.0. Run MongoDB 4.4, set the version with db.adminCommand({setFeatureCompatibilityVersion: \"4.4\"}), and upgrade one major version at a time");
  }

  @Test
  void aKeyFileThatOthersCanReadIsNamed() {
    assertThat(
            why(
                    1,
                    """
                    {"t":{"$date":"2024-02-06T05:27:30.740+00:00"},"s":"I",  "c":"ACCESS",   "id":20254,   "ctx":"main","msg":"Read security file failed","attr":{"error":{"code":30,"codeName":"InvalidPath","errmsg":"permissions on /data/mongodb.key are too open"}}}
                    {"t":{"$date":"2024-02-06T05:27:30.740+00:00"},"s":"F",  "c":"CONTROL",  "id":20575,   "ctx":"main","msg":"Error creating service context","attr":{"error":"Location5579201: Unable to acquire security key[s]"}}
                    """)
                .how())
        .isEqualTo("because others can read its key file /data/mongodb.key");
  }

  @Test
  void aMissingKeyFileIsNamed() {
    assertThat(
            why(
                    1,
                    """
                    {"t":{"$date":"2023-06-26T17:25:52.595+00:00"},"s":"I",  "c":"ACCESS",   "id":20254,   "ctx":"main","msg":"Read security file failed","attr":{"error":{"code":30,"codeName":"InvalidPath","errmsg":"Error reading file /data/mongodb-keyfile: No such file or directory"}}}
                    """)
                .how())
        .endsWith("Error reading file /data/mongodb-keyfile: No such file or directory");
  }

  /** mongod writes the key into its log, but an Event must not have it. */
  @Test
  void aKeyWithAWrongCharacterIsNotQuoted() {
    assertThat(
            why(
                1,
                """
                {"t":{"$date":"2026-12-20T23:20:42.595+00:00"},"s":"I",  "c":"ACCESS",   "id":20254,   "ctx":"main","msg":"Read security file failed","attr":{"error":{"code":56,"codeName":"UnsupportedFormat","errmsg":"invalid char in key file /etc/key: a$b!cdefgh"}}}
                {"t":{"$date":"2026-12-20T23:20:42.595+00:00"},"s":"F",  "c":"CONTROL",  "id":20575,   "ctx":"main","msg":"Error creating service context","attr":{"error":"Location5579201: Unable to acquire security key[s]"}}
                """))
        .hasToString(
            "mongod exited because its key file /etc/key contains a character that is not base64. Mount the key where --keyFile says. It has 6 to 1024 characters of base64");
  }

  @Test
  void damagedDataHasTheErrorThatNamesTheFile() {
    assertThat(
            why(
                    14,
                    """
                    {"t":{"$date":"2026-12-20T23:21:04.190+00:00"},"s":"E",  "c":"STORAGE",  "id":22435,   "ctx":"initandlisten","msg":"WiredTiger error","attr":{"error":-31809,"message":"[1797808864:190890][18669:0x7f5f307e3280], file:WiredTiger.wt, connection: __desc_read, 403: WiredTiger.wt is corrupted: calculated block checksum doesn't match expected checksum"}}
                    {"t":{"$date":"2026-12-20T23:21:04.191+00:00"},"s":"W",  "c":"STORAGE",  "id":22348,   "ctx":"initandlisten","msg":"WiredTiger metadata corruption detected"}
                    {"t":{"$date":"2026-12-20T23:21:04.191+00:00"},"s":"F",  "c":"STORAGE",  "id":50944,   "ctx":"initandlisten","msg":"Please read the documentation for starting MongoDB with --repair here: http://dochub.mongodb.org/core/repair"}
                    {"t":{"$date":"2026-12-20T23:21:04.192+00:00"},"s":"F",  "c":"-",        "id":23092,   "ctx":"initandlisten","msg":"\\n\\n***aborting after fassert() failure\\n\\n"}
                    """)
                .how())
        .isEqualTo("because its data files are damaged: WiredTiger.wt is corrupt");
  }

  @Test
  void dataFilesOfAnotherUserAreNamed() {
    assertThat(
            why(
                    14,
                    """
                    {"t":{"$date":"2026-12-20T23:21:02.371+00:00"},"s":"F",  "c":"STORAGE",  "id":28661,   "ctx":"initandlisten","msg":"Unable to read the storage engine metadata file","attr":{"error":{"code":38,"codeName":"FileNotOpen","errmsg":"Failed to read metadata from /data/db/storage.bson"}}}
                    {"t":{"$date":"2026-12-20T23:21:02.371+00:00"},"s":"F",  "c":"-",        "id":23092,   "ctx":"initandlisten","msg":"\\n\\n***aborting after fassert() failure\\n\\n"}
                    """)
                .how())
        .isEqualTo("because its user may not read its data file /data/db/storage.bson");
  }

  @Test
  void anExpiredCertificateHasItsDates() {
    assertThat(
            why(
                    1,
                    """
                    {"t":{"$date":"2026-11-25T10:00:00.000+00:00"},"s":"F",  "c":"CONTROL",  "id":20574,   "ctx":"main","msg":"Error during global initialization","attr":{"error":{"code":140,"codeName":"InvalidSSLConfiguration","errmsg":"The provided SSL certificate is expired or not yet valid. notBefore 2025-11-01T00:00:00.000+0000, notAfter 2026-11-01T00:00:00.000+0000"}}}
                    """)
                .how())
        .isEqualTo(
            "because its certificate is expired or not yet valid (valid from"
                + " 2025-11-01T00:00:00.000+0000 to 2026-11-01T00:00:00.000+0000)");
  }

  @Test
  void aMongodThatWasKilledForMemoryNamesItsLimit() {
    assertThat(MongodTermination.of(pod(137, "OOMKilled", "")).orElseThrow().how())
        .isEqualTo("because it needs more memory than its limit of 2Gi");
  }

  /** A log with the reason may be longer than what the kubelet stores. */
  @ParameterizedTest
  @CsvSource({
    "2, OPTIONS",
    "48, PORT",
    "61, DISK_FAILURE",
    "62, DATA_VERSION",
    "100, OTHER",
    "132, PROCESSOR",
    "137, KILLED"
  })
  void withoutALogTheExitCodeSaysWhereToLook(int exitCode, ExitReason kind) {
    assertThat(why(exitCode, "").reason()).isEqualTo(kind);
    assertThat(why(exitCode, SHUTDOWN).reason()).isEqualTo(kind);
  }

  @Test
  void anUnknownErrorIsQuoted() {
    assertThat(
            why(
                    100,
                    """
                    {"t":{"$date":"2021-05-06T14:33:04.302+00:00"},"s":"E",  "c":"STORAGE",  "id":20557,   "ctx":"initandlisten","msg":"DBException in initAndListen, terminating","attr":{"error":"Location28662: Cannot start server."}}
                    """
                        + SHUTDOWN)
                .how())
        .isEqualTo(
            "because it could not start (exit code 100): DBException in initAndListen, terminating:"
                + " Location28662: Cannot start server.");
  }

  /** Slow queries are in the log, too, with the client's data. */
  @Test
  void whatAClientHasSentIsNoReason() {
    assertThat(
            why(
                    100,
                    """
                    {"t":{"$date":"2021-05-06T14:33:04.302+00:00"},"s":"I",  "c":"COMMAND",  "id":51803,   "ctx":"conn1","msg":"Slow query","attr":{"command":{"note":"No space left on device"}}}
                    """)
                .reason())
        .isEqualTo(ExitReason.OTHER);
  }

  @Test
  void aMongodThatWasAskedToEndHasNotFailed() {
    assertThat(MongodTermination.of(pod(0, "Completed", ""))).isEqualTo(Optional.empty());
  }
}
