package io.setkeeper.kubernetes.exit;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.kubernetes.exit.ExitReason.Kind;
import io.setkeeper.kubernetes.exit.MongodLog.Found;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The errors of a mongod whose data another version has written. A release accepts the
 * featureCompatibilityVersion of its own and of the release before, and nothing else.
 */
final class DataVersions {
  private static final Pattern NUMBER = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})");

  /** The document in admin.system.version, and the versions that mongod accepts. */
  private static final Pattern DOCUMENT =
      Pattern.compile(
          "featureCompatibilityVersion.*?(?:version: \"|found |value ')(\\d+\\.\\d+)"
              + ".*?expected ((?:'\\d+\\.\\d+'?(?: or )?)+)");

  private static final Pattern TOO_OLD =
      Pattern.compile("too recent to start up on the existing data files\\. (Try [^\"]*earlier)");

  private static final Pattern TOO_NEW =
      Pattern.compile(
          "unsupported WiredTiger file version|incompatibility with the data files"
              + "|WiredTiger version incompatible");

  private DataVersions() {}

  /** The reason for the end, if the log has such an error. */
  static Optional<ExitReason> in(MongodLog log) {
    return log.find(DOCUMENT, DataVersions::byDocument)
        .or(
            () ->
                log.find(
                    TOO_OLD,
                    found ->
                        reason(
                            "because its data is older than this MongoDB can read",
                            found.part(1) + ", and upgrade one major version at a time")))
        .or(
            () ->
                log.find(
                    TOO_NEW,
                    found ->
                        reason(
                            "because a newer MongoDB has written its data: " + found.line().text(),
                            "Run the newer version again")));
  }

  private static ExitReason byDocument(Found found) {
    MongoVersion data = versions(found.part(1)).getFirst();
    List<MongoVersion> accepted = versions(found.part(2));
    MongoVersion program = accepted.getLast();
    String how =
        "because its data has the featureCompatibilityVersion %s, and it is MongoDB %s"
            .formatted(data, program);
    if (data.compareTo(program) >= 0) {
      return reason(how, "Run MongoDB %s again".formatted(data));
    }
    MongoVersion next = data.upgradePathTo(program).getFirst();
    return reason(
        how,
        "Run MongoDB %1$s, set the version with db.adminCommand({setFeatureCompatibilityVersion: \"%1$s\"%2$s}), and upgrade one major version at a time"
            .formatted(next, next.isSince(7, 0) ? ", confirm: true" : ""));
  }

  private static ExitReason reason(String how, String remedy) {
    return new ExitReason(Kind.DATA_VERSION, how, remedy);
  }

  /** The versions in a text, the oldest first. */
  private static List<MongoVersion> versions(String text) {
    return NUMBER
        .matcher(text)
        .results()
        .map(n -> new MongoVersion(Integer.parseInt(n.group(1)), Integer.parseInt(n.group(2))))
        .sorted()
        .toList();
  }
}
