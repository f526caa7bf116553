package io.setkeeper.backup.repository;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The reason for a failure of restic, from its standard error. Pure. */
final class ResticErrors {
  private static final int LONGEST = 500;
  private static final String FATAL = "Fatal: ";

  /** restic names a temporary file then, which is another one each time. */
  private static final String FULL = Repository.FULL;

  /** A restore goes on after a damaged file, and only counts these lines in the end. */
  private static final Pattern UNRESTORED = Pattern.compile("ignoring error for /?(.+?): (.+)");

  /** A frame of a stack trace of Go: a function, and its file in the next line. */
  private static final Pattern FRAME = Pattern.compile("(?m)^\\S+\\n\\t.*:\\d+$");

  /** restic quotes an address that it can't parse, and parts of it, with the password. */
  private static final Pattern UNPARSED = Pattern.compile("(?s)parse \"?\\w+://.*@");

  private static final Pattern PASSWORD = Pattern.compile("(://[^:/@\\s]*):\\S*@");

  private ResticErrors() {}

  /** The reason in one line. It goes into logs and Events, so it has no password. */
  static String reason(String errors, int code) {
    Matcher file = UNRESTORED.matcher(errors);
    String own;
    if (UNPARSED.matcher(errors).find()) {
      own = "its address is no URL: percent-encode the user and the password in it";
    } else if (file.find()) {
      own = "the file %s can't be restored: %s".formatted(file.group(1), file.group(2));
    } else if (errors.contains(FULL)) {
      own = FULL;
    } else {
      int fatal = errors.lastIndexOf(FATAL);
      own = fatal < 0 ? errors : errors.substring(fatal + FATAL.length());
    }
    own = PASSWORD.matcher(own).replaceAll("$1:***@");
    String line = FRAME.matcher(own).replaceAll("").strip().replaceAll("\\s+", " ");
    return line.isEmpty()
        ? "restic ended with exit code " + code
        : line.substring(0, Math.min(line.length(), LONGEST));
  }
}
