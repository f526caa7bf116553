package io.setkeeper.keeper;

import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.kubernetes.exit.MongodTermination;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reporter of the failures of this pod's mongod. Each is reported once, in the log, as an Event,
 * and in the metrics. One from before the sidecar's start is reported if the mongod has not run
 * since.
 */
final class MongodExitReporter {
  private static final Logger log = LoggerFactory.getLogger(MongodExitReporter.class);

  private final String readLog;
  private final Consumer<String> writeEvent;
  private final Consumer<ExitReason> count;
  private Optional<String> lastSeen = Optional.empty();
  private boolean isFirst = true;

  /**
   * @param namespace this pod's namespace
   * @param pod this pod's name
   * @param writeEvent writes an Event; it does not block
   * @param count counts a failure
   */
  MongodExitReporter(
      String namespace, String pod, Consumer<String> writeEvent, Consumer<ExitReason> count) {
    this.readLog = "kubectl logs -n %s %s --previous -c ".formatted(namespace, pod);
    this.writeEvent = writeEvent;
    this.count = count;
  }

  /**
   * Takes the last failure, as the pod's status has it now.
   *
   * @param end empty if there was none
   */
  void see(Optional<MongodTermination> end) {
    Optional<String> id = end.map(MongodTermination::id);
    boolean isNew =
        !id.equals(lastSeen)
            && !(isFirst && end.filter(MongodTermination::isRestarted).isPresent());
    lastSeen = id;
    isFirst = false;
    if (isNew) {
      end.ifPresent(this::report);
    }
  }

  private void report(MongodTermination end) {
    // After an abort, the pod's status has only the end of a stack trace.
    String hint =
        end.why().is(ExitReason.OTHER, ExitReason.UNKNOWN)
            ? "If it keeps crashing, setkeeper status looks for the cause. "
            : "";
    String text = "%s. %sIts full log: %s%s".formatted(end, hint, readLog, end.container().name());
    log.warn("{}", text);
    writeEvent.accept(text);
    count.accept(end.reason());
  }
}
