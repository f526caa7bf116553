package io.setkeeper.backup.agent;

import io.setkeeper.mongodb.backup.BackupReport;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reporter of the backups' state to this pod's sidecar, which may write on its pod. It reports
 * each change at once. It also repeats the last report every minute, because the sidecar may have
 * been restarted.
 */
final class SidecarReporter {
  private static final Logger LOG = LoggerFactory.getLogger(SidecarReporter.class);
  private static final Duration REPEAT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** The sidecar may start later than this process, so the first failures are no news. */
  private static final int FAILURES_TO_TELL = 6;

  private final URI sidecar;
  private final Semaphore news = new Semaphore(1);
  private Optional<BackupReport> content = Optional.empty();
  private volatile Optional<BackupReport> report = Optional.empty();

  /** A reporter that sends nothing before it runs. */
  SidecarReporter(URI sidecar) {
    this.sidecar = sidecar;
  }

  /**
   * Takes a report. Its time is set here, and changes only with its content.
   *
   * @param next empty if another process makes the backups
   */
  synchronized void report(Optional<BackupReport> next) {
    if (!next.equals(content)) {
      content = next;
      report = next.map(it -> it.withAt(Instant.now()));
      news.release();
    }
  }

  /** Sends the reports until it is interrupted. */
  void run() throws InterruptedException {
    int failures = 0;
    while (true) {
      Optional<String> fault = send(next());
      failures = fault.isPresent() ? failures + 1 : 0;
      if (fault.isPresent()) {
        if (failures == FAILURES_TO_TELL) {
          LOG.warn("The backup status can't be sent to the sidecar: {}", fault.get());
        }
        Thread.sleep(PAUSE);
        news.release();
      }
    }
  }

  private Optional<BackupReport> next() throws InterruptedException {
    var _ = news.tryAcquire(REPEAT.toMillis(), TimeUnit.MILLISECONDS);
    news.drainPermits();
    return report;
  }

  /** Sends a report, and returns why it was not taken. */
  private Optional<String> send(Optional<BackupReport> latest) {
    try {
      int status =
          new SidecarClient(sidecar)
              .post(BackupReport.PATH, latest.map(BackupReport::json).orElse(""))
              .status();
      return status == HttpURLConnection.HTTP_OK
          ? Optional.empty()
          : Optional.of("it returned HTTP status " + status);
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }
}
