package io.setkeeper.kubernetes.exit;

import io.setkeeper.core.diagnostic.Diagnostic;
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

  private record Known(Pattern text, Function<Found, Diagnostic> meaning) {}

  /** In this order: an error that is the cause of others comes before them. */
  private static final List<Known> ALL =
      List.of(
          known(
              "(No space left on device|Disk quota exceeded)",
              ExitReason.DISK_FULL,
              "its volume is full (%s)",
              "Expand the volumes (setkeeper resize), or free space on this one"),
          known(
              "(Input/output error|Read-only file system|Stale file handle"
                  + "|Transport endpoint is not connected)",
              ExitReason.DISK_FAILURE,
              "its disk has failed (%s)",
              DISK),
          known(
              "permissions on (\\S+) are too open",
              ExitReason.KEY_FILE,
              "others can read its key file %s",
              "Give mongod a copy of the key that only its user can read. In a pod with fsGroup, the group can always read a mounted Secret"),
          known(
              // The line continues with the key itself.
              "invalid char in key file ([^:\\s]+)",
              ExitReason.KEY_FILE,
              "its key file %s contains a character that is not base64",
              KEY),
          known(
              "Read security file failed|Error reading file /|error opening file: /"
                  + "|[Ss]ecurity key (?:size|in|file) ",
              found ->
                  ExitReason.KEY_FILE.error(
                      "it can't use its key file: " + found.line().text(), KEY)),
          known(
              "certificate is expired or not yet valid(?:\\. notBefore (.+?), notAfter ([^\"}]+))?",
              found ->
                  ExitReason.CERTIFICATE.error(
                      "its certificate is expired or not yet valid"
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
              ExitReason.DATA_FOLDER,
              "its user may not write its data directory %s",
              OWNER),
          known(
              "handle-open: open.*(Permission denied|Operation not permitted)",
              ExitReason.DATA_FOLDER,
              "its user may not open its data files (%s)",
              OWNER),
          known(
              "Failed to read metadata from ([^\\s\"]+)",
              ExitReason.DATA_FOLDER,
              "its user may not read its data file %s",
              OWNER),
          known(
              "Another mongod instance is already running on the (\\S+) directory",
              ExitReason.DATA_FOLDER,
              "another mongod uses its data directory %s",
              "Give each pod its own volume, with volumeClaimTemplates"),
          known(
              "Data directory (\\S+) not found",
              ExitReason.DATA_FOLDER,
              "its data directory %s does not exist",
              "Mount the volume there, or correct --dbpath"),
          known(
              "cannot start: Linux kernel version",
              found ->
                  ExitReason.OTHER.error(
                      "this build of MongoDB refuses the node's Linux kernel",
                      "Set GLIBC_TUNABLES=glibc.pthread.rseq=1 in its container, or use a kernel before 6.19, or one from 7.0.14 on with the latest patch version of MongoDB (docs/deploy/scheduling.md#linux-kernels)")),
          known(
              "Address already in use",
              found -> ExitReason.PORT.error("another process listens on its port", PORT)),
          known(
              "(Cannot allocate memory|out of memory)",
              ExitReason.MEMORY,
              "it can't get more memory (%s)",
              MEMORY),
          known(
              "(Too many open files)",
              ExitReason.OTHER,
              "it has reached a limit of its node (%s)",
              "Raise the container runtime's limit of open files (LimitNOFILE)"),
          known(
              "(?:Error during|Failed) global initialization|Error parsing |Unrecognized option: ",
              found -> options(found.line().text())));

  private KnownErrors() {}

  /** An error whose first group replaces the {@code %s} in {@code cause}. */
  private static Known known(String text, ExitReason kind, String cause, String remedy) {
    return known(text, found -> kind.error(cause.replace("%s", found.part(1)), remedy));
  }

  private static Known known(String text, Function<Found, Diagnostic> meaning) {
    return new Known(Pattern.compile(text), meaning);
  }

  private static Diagnostic certificate(Found found) {
    return ExitReason.CERTIFICATE.error(
        "it can't use its certificate: " + found.line().text(),
        "Mount the certificate where mongod's options say, in PEM, with its key");
  }

  private static Diagnostic options(String why) {
    return ExitReason.OPTIONS.error(
        "it does not accept its options: "
            + why.replaceFirst(
                "^(?:Error parsing command line|Error during global initialization|BadValue): ",
                ""),
        OPTIONS);
  }

  /** The reason for the end, if the log has a known error. */
  static Optional<Diagnostic> in(MongodLog log) {
    return log.refusedOption()
        .map(KnownErrors::options)
        .or(() ->
            ALL.stream()
                .flatMap(error -> log.find(error.text(), error.meaning()).stream())
                .findFirst());
  }
}
