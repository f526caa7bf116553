package io.setkeeper.repository.restic;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonString;
import org.bson.json.JsonParseException;

/** The reason for a failure of restic, from its standard error. Pure. */
final class ResticErrors {
  /** What restic says if it can't write its lock. A run that is ended before that says the same. */
  static final String NO_LOCK = "unable to create lock";

  private static final String SAVING_LOCK = "Save(<lock/";
  private static final int LONGEST = 500;
  private static final String FATAL = "Fatal: ";

  /** restic names a temporary file then, which is another one each time. */
  private static final String FULL = Repository.FULL;

  /** A restore continues after a damaged file, and only counts these lines in the end. */
  private static final Pattern UNRESTORED = Pattern.compile("ignoring error for /?(.+?): (.+)");

  /** A frame of a stack trace of Go: a function, and its file in the next line. */
  private static final Pattern FRAME = Pattern.compile("(?m)^\\S+\\n\\t.*:\\d+$");

  /** restic quotes an address that it can't parse, and parts of it, with the password. */
  private static final Pattern UNPARSED = Pattern.compile("(?s)parse \"?\\w+://.*@");

  private static final Pattern PASSWORD = Pattern.compile("(://[^:/@\\s]*):\\S*@");

  /** Azure's client quotes the URL of a request that got no answer, with its SAS token. */
  private static final Pattern SIGNATURE = Pattern.compile("([?&]sig=)[^&\"\\s]+");

  /** The first line of an error of Azure, whose cause is in later lines. */
  private static final Pattern UNFINISHED =
      Pattern.compile("(: [A-Z]+ https://\\S+|acquire a token\\.|authentication failed\\.? ?)$");

  /** A request that has failed, and that restic sends again. */
  private static final Pattern RETRIED =
      Pattern.compile("returned error, retrying after \\S+ ((?s).+)");

  /** The names of restic's files, and the ports of its connections, differ in each request. */
  private static final Pattern VARYING = Pattern.compile("[0-9a-f]{64}|\\S+:\\d+->");

  private static final Pattern OTHER_KEY =
      Pattern.compile("config or key ([0-9a-f]{8,}) is damaged");
  private static final String ONLY_KEYS = "already contains keys";

  private static final Pattern SKIPPED = Pattern.compile("could not load snapshot|Ignoring \"");

  private static final String NO_UNLOCK = "error while unlocking";
  private static final Pattern NOT_DELETED =
      Pattern.compile(NO_UNLOCK + "|unable to remove .* from the repository");

  private static final Pattern NO_BUCKET =
      Pattern.compile("(bucket|container) does(n't| not) exist|ContainerNotFound");

  /** The S3 client takes any 404 for a missing bucket, even when it creates one (measured). */
  private static final Pattern NO_STORAGE =
      Pattern.compile(
          "MakeBucket: The specified bucket does not exist|response.*: 404 Not Found|HTTP response code 404");

  /**
   * The storage has answered, but with wrong data, or without a pack that the index names. For a
   * truncated pack, restic 0.14 only reports an early end in each attempt (measured). A single one
   * may be a broken connection.
   */
  private static final Pattern DAMAGE =
      Pattern.compile(
          "ciphertext verification failed|invalid hash|(invalid|wrong) data returned"
              + "|not found in (repository|index)"
              + "|(Load\\(<data/[^)]*\\) returned error, retrying after \\S+ unexpected EOF ?){3}"
              + "|<data/\\w+>.*(no such file|too short|(?<!bucket |container |provided )does(n't| not) exist)");

  private ResticErrors() {}

  /** Whether the reason for a failed read shows damage. Any other may be an outage. */
  static boolean isDamage(String reason) {
    return DAMAGE.matcher(reason).find();
  }

  /**
   * Whether the bucket is missing. restic 0.18 keeps retrying then. Its init creates the bucket.
   */
  static boolean lacksBucket(String errors) {
    return NO_BUCKET.matcher(errors).find();
  }

  /** Whether the storage has said that the repository or its bucket is missing. */
  static boolean lacksRepository(String reason) {
    return reason.contains("repository does not exist") || lacksBucket(reason);
  }

  /** Whether {@code init} has got the status 404 where a storage would not answer with it. */
  static boolean lacksStorage(String errors) {
    return NO_STORAGE.matcher(errors).find();
  }

  /** Whether a line of {@code restic check} names a pack that is in the index only. */
  static boolean isMissingPack(String line) {
    return line.matches("pack [0-9a-f]{64}: does not exist.*");
  }

  /** Whether a line of {@code restic check} names content that the index lacks. */
  static boolean isNotIndexed(String line) {
    return line.matches(".*not found in (repository|index).*");
  }

  /** Whether a save has failed because the snapshot before it has lost data. */
  static boolean lacksParent(String reason) {
    // restic 0.14 names only the item.
    return reason.contains("\"during\":\"archival\",\"item\":\"/\"")
        || reason.contains("the repository could be damaged")
        || reason.contains("not found in the repository index");
  }

  /** Whether a request has failed only because there is no repository yet. */
  static boolean isAbsence(String line) {
    return lacksBucket(line)
        || line.matches("(?s).*Stat\\(<config/.*(?<!provided )does(n't| not) exist.*");
  }

  /** Whether restic has given up deleting a lock or another file. */
  static boolean isDeletionRefused(String errors) {
    return NOT_DELETED.matcher(errors).find();
  }

  /** The first warning that restic could not load a snapshot, or the list of snapshots. */
  static Optional<String> skippedSnapshot(String errors) {
    return plainText(errors)
        .lines()
        .filter(SKIPPED.asPredicate())
        .findFirst()
        .map(line -> reason(line, 0));
  }

  /** Whether this line says that restic repeats a request. */
  static boolean isRetry(String line) {
    return RETRIED.matcher(line).find();
  }

  /** Whether a request got no connection: the name is unknown, or the address is unreachable. */
  static boolean isUnreachable(String lines) {
    return lines.contains("dial tcp");
  }

  /** Whether the cause of an error follows this line. */
  static boolean isUnfinished(String line) {
    return UNFINISHED.matcher(line).find();
  }

  /** The cause of a request's failure, from the lines that say that restic repeats the request. */
  static String retried(String lines) {
    String what =
        lines.contains(SAVING_LOCK)
            ? NO_LOCK + ": "
            : lines.contains("Remove(<lock/") ? NO_UNLOCK + ": " : "";
    String error = RETRIED.matcher(lines).results().findFirst().orElseThrow().group(1);
    return what
        + mistake(asFinal(lines))
            .orElseGet(() -> summary(VARYING.matcher(error).replaceAll(""), 1));
  }

  /** The lines of a repeated request, as if restic had given up on it. */
  static String asFinal(String lines) {
    return (lines.contains(SAVING_LOCK) ? NO_LOCK + ": " : "")
        + lines.replaceFirst("returned error, retrying after \\S+", "failed:");
  }

  /**
   * The mistake in the setup of the storage, and its remedy. A request that was repeated may have
   * succeeded, and a lock that can't be deleted fails no command, so neither counts.
   */
  static Optional<String> mistake(String printed) {
    String errors =
        plainText(printed)
            .lines()
            .filter(it -> !isRetry(it) && !it.contains("Remove(<") && !it.contains(NO_UNLOCK))
            .collect(Collectors.joining("\n"));
    return lacksStorage(errors) ? Optional.empty() : StorageErrors.mistake(errors);
  }

  private static String plainText(String printed) {
    return StorageErrors.oneLine(
        printed.lines().map(ResticErrors::plain).collect(Collectors.joining("\n")));
  }

  /** The name of the key that fits the password, if these errors say that it opens no config. */
  static Optional<String> strayKey(String errors) {
    return OTHER_KEY.matcher(errors).results().map(found -> found.group(1)).findFirst();
  }

  /** A line as older releases print it. Newer ones print errors in JSON with {@code --json}. */
  private static String plain(String line) {
    if (!line.startsWith("{")) {
      return line;
    }
    try {
      BsonDocument json = BsonDocument.parse(line);
      BsonString none = new BsonString("");
      String message = json.getDocument("error", json).getString("message", none).getValue();
      String item = json.getString("item", none).getValue();
      if (json.getString("during", none).getValue().equals("restore")) {
        return "ignoring error for %s: %s".formatted(item, message);
      }
      return message.isEmpty() ? line : message;
    } catch (JsonParseException | BsonInvalidOperationException other) {
      return line;
    }
  }

  /** The reason in one line. It goes into logs and Events, so it has no password. */
  static String reason(String printed, int code) {
    return mistake(printed).orElseGet(() -> summary(printed, code));
  }

  /** The same, but in restic's words if it is a {@link #mistake}. */
  static String summary(String printed, int code) {
    String errors = plainText(printed);
    Matcher file = UNRESTORED.matcher(errors);
    Matcher key = OTHER_KEY.matcher(errors);
    String own;
    if (UNPARSED.matcher(errors).find()) {
      own = "its address is not a valid URL: percent-encode the user and the password in it";
    } else if (key.find()) {
      own =
          "its key %s does not open its config. If its keys directory has several files, two processes created the repository at the same time: move that key out of the directory. Otherwise the config file is damaged"
              .formatted(key.group(1));
    } else if (errors.contains(ONLY_KEYS)) {
      own =
          "it has a key, but no config file. If it has no data either, its creation was interrupted: delete its keys directory";
    } else if (file.find()) {
      own = "the file %s can't be restored: %s".formatted(file.group(1), file.group(2));
    } else if (errors.contains(FULL)) {
      own = FULL;
    } else {
      int fatal = errors.lastIndexOf(FATAL);
      own = fatal < 0 ? errors : errors.substring(fatal + FATAL.length());
    }
    own = SIGNATURE.matcher(PASSWORD.matcher(own).replaceAll("$1:***@")).replaceAll("$1***");
    String line = FRAME.matcher(own).replaceAll("").strip().replaceAll("\\s+", " ");
    return line.isEmpty()
        ? "restic failed with exit code " + code
        : line.substring(0, Math.min(line.length(), LONGEST));
  }
}
