package io.setkeeper.repository.restic;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The progress of one run of restic. A line of its output counts if more than its clock has
 * changed. Some commands print nothing, such as a restore before 0.16. So the bytes that the
 * process reads and writes count too, where the system tells them.
 */
final class Activity {
  /** More than the requests that restic repeats during an outage. */
  private static final long NOTICEABLE = 256 * 1024;

  private static final long MEGABYTE = 1024 * 1024;
  private static final int LONGEST_FAILURE = 8 * 1024;
  private static final Pattern NEXT_MESSAGE = Pattern.compile("\\w+\\(|\\{\"message_type|Fatal: ");
  private static final String STATUS = "\"message_type\":\"status\"";
  private static final Pattern CLOCK =
      Pattern.compile("\"seconds_\\w+\":\\d+,?|^\\[[\\d:]+\\]|ETA [\\d:]+");
  private static final Pattern DONE = Pattern.compile("\"bytes_(?:done|restored)\":(\\d{1,18})");
  private static final Pattern TOTAL = Pattern.compile("\"total_bytes\":(\\d{1,18})");
  private static final Pattern READ = Pattern.compile("rchar: (\\d+)");
  private static final Pattern WRITTEN = Pattern.compile("wchar: (\\d+)");
  private static final Map<String, String> DOING =
      Map.of(
          "backup",
          "Saving to the repository",
          "restore",
          "Fetching from the repository",
          "dump",
          "Fetching from the repository",
          "copy",
          "Copying to the other repository",
          "check",
          "Checking the repository's integrity",
          "forget",
          "Deleting old backups",
          "prune",
          "Deleting unused data");

  private final String command;
  private final ResticTimeouts patience;
  private final Listener listener;
  private final long started = System.nanoTime();
  private long advanced = started;
  private long reported = advanced;
  private long printed;
  private long moved;
  private long written;
  private String line = "";
  private String cause = "";
  private long firstFailure;
  private long lastFailure;

  /** The lines of the last request that restic repeats. */
  private String failure = "";

  private boolean isUnfinished;
  private boolean isNew;
  private boolean isMistake;
  private boolean isHopeless;

  Activity(String command, ResticTimeouts patience, Listener listener) {
    this.command = command;
    this.patience = patience;
    this.listener = listener;
  }

  /** Takes note of progress. */
  synchronized void advance() {
    advanced = System.nanoTime();
    firstFailure = 0;
    lastFailure = 0;
  }

  /** Takes a line of the standard output, and returns whether it says more than the progress. */
  synchronized boolean printed(String text) {
    printed += text.length();
    String timeless = CLOCK.matcher(text).replaceAll("").strip();
    if (!timeless.isEmpty() && !timeless.equals(line)) {
      line = timeless;
      advance();
    }
    return !text.contains(STATUS);
  }

  /** Takes a line of the standard error. */
  synchronized void complained(String text) {
    printed += text.length();
    if (ResticErrors.isRetry(text)) {
      lastFailure = System.nanoTime();
      firstFailure = firstFailure == 0 ? lastFailure : firstFailure;
      failure = text;
      isUnfinished = ResticErrors.isUnfinished(text);
      isNew = true;
      if (!isUnfinished) {
        tellCause();
      }
    } else if (isUnfinished && failure.length() < LONGEST_FAILURE) {
      // restic prints an error at once, so it is complete when the process is next looked at.
      isUnfinished = !NEXT_MESSAGE.matcher(text).lookingAt();
      failure += isUnfinished ? "\n" + text : "";
      isNew |= isUnfinished;
    }
  }

  private void tellCause() {
    isNew = false;
    String now = ResticErrors.retried(failure);
    // A transfer that has begun outlasts a mistake, such as credentials that are being replaced.
    boolean hasJustStarted = System.nanoTime() - started < patience.report().toNanos();
    isMistake = ResticErrors.mistake(ResticErrors.asFinal(failure)).isPresent();
    isHopeless |= isMistake && hasJustStarted;
    isHopeless |= !patience.reconnects() && ResticErrors.isUnreachable(failure);
    if (!now.equals(cause)) {
      cause = now;
      // The caller creates a missing repository, or reports the failure.
      if (!isHopeless && !ResticErrors.isAbsence(failure)) {
        listener.delay().accept(cause);
      }
    }
  }

  /** Looks at the process, reports its progress if that is due, and returns whether it is stuck. */
  synchronized boolean isStuck(long pid) {
    if (isNew) {
      tellCause();
    }
    String counters = counters(pid);
    written = number(WRITTEN, counters);
    long now = number(READ, counters) + written - printed;
    if (now - moved >= NOTICEABLE) {
      moved = now;
      advance();
    }
    if (System.nanoTime() - reported >= patience.report().toNanos()) {
      reported = System.nanoTime();
      listener.progress().accept(DOING.getOrDefault(command, "Reading the repository") + state());
      if (cause.isEmpty() && idle().compareTo(patience.report()) >= 0) {
        cause = "it does not answer";
        listener.delay().accept(cause);
      }
    }
    return idle().compareTo(patience.idle()) >= 0
        || isHopeless
        || ResticErrors.lacksBucket(cause)
        || lastFailure - firstFailure >= patience.failing().toNanos();
  }

  /** Why the run was ended. */
  synchronized String whyStuck() {
    if (isHopeless || (isMistake && lastFailure != 0)) {
      return ResticErrors.asFinal(failure);
    }
    return "restic %s made no progress for %d s%s"
        .formatted(command, idle().toSeconds(), cause.isEmpty() ? "" : ": " + cause);
  }

  private Duration idle() {
    return Duration.ofNanos(System.nanoTime() - advanced);
  }

  private String state() {
    if (idle().compareTo(patience.report()) >= 0) {
      return ": no progress for %d s, of at most %d s"
          .formatted(idle().toSeconds(), patience.idle().toSeconds());
    }
    if (line.contains(STATUS)) {
      return ": %s of %s MB".formatted(mb(number(DONE, line)), mb(number(TOTAL, line)));
    }
    if (command.equals("restore") || command.equals("dump")) {
      return written == 0 ? "" : ": %s MB".formatted(mb(written));
    }
    return line.isEmpty() ? "" : ": " + line.replaceAll("\\s+", " ");
  }

  private static String mb(long bytes) {
    return String.format(Locale.ROOT, "%,d", bytes / MEGABYTE);
  }

  private static long number(Pattern field, String text) {
    Matcher found = field.matcher(text);
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  private static String counters(long pid) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(pid), "io"));
    } catch (IOException notLinux) {
      return "";
    }
  }
}
