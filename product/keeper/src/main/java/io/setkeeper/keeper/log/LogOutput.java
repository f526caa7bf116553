package io.setkeeper.keeper.log;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * One log: its level, format, context and destination. A process has one. A sidecar that shares a
 * process has its own, for its thread and for all threads that this one starts.
 */
public final class LogOutput {
  private static final LogOutput OF_PROCESS = new LogOutput(line -> System.out.println(line));
  private static final ThreadLocal<@Nullable LogOutput> OF_THREAD = new InheritableThreadLocal<>();

  private final Consumer<String> lines;
  private volatile Level least = Level.INFO;
  private volatile boolean json;
  private volatile LogContext context =
      new LogContext(Optional.empty(), Optional.empty(), Optional.empty());

  /** A log that hands each entry to the consumer. */
  public LogOutput(Consumer<String> lines) {
    this.lines = lines;
  }

  /** Makes this the log of the calling thread. */
  public void useOnThisThread() {
    OF_THREAD.set(this);
  }

  static LogOutput current() {
    LogOutput own = OF_THREAD.get();
    return own == null ? OF_PROCESS : own;
  }

  void configure(String level, boolean asJson) {
    least = Level.valueOf(level.toUpperCase(Locale.ROOT));
    json = asJson;
  }

  Level least() {
    return least;
  }

  synchronized void change(UnaryOperator<LogContext> change) {
    context = change.apply(context);
  }

  void write(Level level, String logger, String message, @Nullable String error) {
    LogEntry entry = new LogEntry(Instant.now(), level, context, logger, message, error);
    lines.accept(json ? entry.json() : entry.text());
  }
}
