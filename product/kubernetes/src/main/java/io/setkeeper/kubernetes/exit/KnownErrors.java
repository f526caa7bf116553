package io.setkeeper.kubernetes.exit;

import io.setkeeper.kubernetes.exit.ExitReason.Kind;
import io.setkeeper.kubernetes.exit.MongodLog.Found;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The errors that mongod ends with, recognized by their texts. The texts are those of MongoDB's
 * source code, in its releases from 3.6 to 8.0.
 */
final class KnownErrors {
  static final String OPTIONS = "Correct them in the StatefulSet, or in mongod's config file";
  static final String MEMORY =
      "Raise the container's memory limit, or lower --wiredTigerCacheSizeGB";
  static final String PORT =
      "Stop the other process, or give mongod another --port. With hostNetwork, the pods of a node share its ports";
  static final String DISK =
      "Check the volume and its node. If the volume is lost and the other members are healthy, give the member a new one (setkeeper replace)";

  private static final String KEY =
      "Mount the key where --keyFile says. It has 6 to 1024 characters of base64";

  private static final String OWNER =
      "Let mongod's user own the volume: set fsGroup in the pod's securityContext, or change the"
          + " owner with chown";

  private record Known(Pattern text, Function<Found, ExitReason> meaning) {}

  /** In this order: an error that is the cause of others comes before them. */
  private static final List<Known> ALL =
      List.of(
          known(
              "(No space left on device|Disk quota exceeded)",
              Kind.DISK_FULL,
              "because its volume is full (%s)",
              "Expand the volumes (setkeeper resize), or free space on this one"),
          known(
              "(Input/output error|Read-only file system|Stale file handle"
                  + "|Transport endpoint is not connected)",
              Kind.DISK_FAILURE,
              "because its disk has failed (%s)",
              DISK),
          known(
              "permissions on (\\S+) are too open",
              Kind.KEY_FILE,
              "because others can read its key file %s",
              "Give mongod a copy of the key that only its user can read. In a pod with fsGroup, the group can always read a mounted Secret"),
          known(
              // The line goes on with the key itself.
              "invalid char in key file ([^:\\s]+)",
              Kind.KEY_FILE,
              "because its key file %s contains a character that is not base64",
              KEY),
          known(
              "Read security file failed|Error reading file /|error opening file: /"
                  + "|[Ss]ecurity key (?:size|in|file) ",
              found ->
                  new ExitReason(
                      Kind.KEY_FILE,
                      "because it can't use its key file: " + found.line().text(),
                      KEY)),
          known(
              "certificate is expired or not yet valid(?:\\. notBefore (.+?), notAfter ([^\"}]+))?",
              found ->
                  new ExitReason(
                      Kind.CERTIFICATE,
                      "because its certificate is expired or not yet valid"
                          + (found.part(1).isEmpty()
                              ? ""
                              : " (valid from %s to %s)"
                                  .formatted(found.part(1), found.part(2).strip())),
                      "Renew the certificate (setkeeper rotate certificates). mongod reads it when"
                          + " it starts again")),
          known(
              "(?i)can(?:not| not) (?:read|use|retrieve) (?:the )?(?:certificate|PEM|CRL|key file)",
              KnownErrors::certificate),
          known("InvalidSSLConfiguration", KnownErrors::certificate),
          known(
              "read-only directory: ([^\\s\"]+)",
              Kind.DATA_FOLDER,
              "because its user may not write its data directory %s",
              OWNER),
          known(
              "handle-open: open.*(Permission denied|Operation not permitted)",
              Kind.DATA_FOLDER,
              "because its user may not open its data files (%s)",
              OWNER),
          known(
              "Failed to read metadata from ([^\\s\"]+)",
              Kind.DATA_FOLDER,
              "because its user may not read its data file %s",
              OWNER),
          known(
              "Another mongod instance is already running on the (\\S+) directory",
              Kind.DATA_FOLDER,
              "because another mongod uses its data directory %s",
              "Give each pod its own volume, with volumeClaimTemplates"),
          known(
              "Data directory (\\S+) not found",
              Kind.DATA_FOLDER,
              "because its data directory %s does not exist",
              "Mount the volume there, or correct --dbpath"),
          known(
              "cannot start: Linux kernel version",
              found ->
                  new ExitReason(
                      Kind.OTHER,
                      "because this build of MongoDB refuses the node's Linux kernel",
                      "Set GLIBC_TUNABLES=glibc.pthread.rseq=1 in its container, or use a kernel before 6.19, or one from 7.0.14 on with the latest patch version of MongoDB (docs/deploy/scheduling.md#linux-kernels)")),
          known(
              "Address already in use",
              found ->
                  new ExitReason(Kind.PORT, "because another process listens on its port", PORT)),
          known(
              "(Cannot allocate memory|out of memory)",
              Kind.MEMORY,
              "because it can't get more memory (%s)",
              MEMORY),
          known(
              "(Too many open files)",
              Kind.OTHER,
              "because it has reached a limit of its node (%s)",
              "Raise the container runtime's limit of open files (LimitNOFILE)"),
          known(
              "(?:Error during|Failed) global initialization|Error parsing |Unrecognized option: ",
              found -> options(found.line().text())));

  private KnownErrors() {}

  /** An error whose first group replaces the {@code %s} in {@code how}. */
  private static Known known(String text, Kind kind, String how, String remedy) {
    return known(text, found -> new ExitReason(kind, how.replace("%s", found.part(1)), remedy));
  }

  private static Known known(String text, Function<Found, ExitReason> meaning) {
    return new Known(Pattern.compile(text), meaning);
  }

  private static ExitReason certificate(Found found) {
    return new ExitReason(
        Kind.CERTIFICATE,
        "because it can't use its certificate: " + found.line().text(),
        "Mount the certificate where mongod's options say, in PEM, with its key");
  }

  private static ExitReason options(String why) {
    return new ExitReason(
        Kind.OPTIONS,
        "because it does not accept its options: "
            + why.replaceFirst(
                "^(?:Error parsing command line|Error during global initialization|BadValue): ",
                ""),
        OPTIONS);
  }

  /** The reason for the end, if the log has a known error. */
  static Optional<ExitReason> in(MongodLog log) {
    return log.refusedOption()
        .map(KnownErrors::options)
        .or(
            () ->
                ALL.stream()
                    .flatMap(error -> log.find(error.text(), error.meaning()).stream())
                    .findFirst());
  }
}
