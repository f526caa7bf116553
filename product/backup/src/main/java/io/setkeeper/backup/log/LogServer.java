package io.setkeeper.backup.log;

import io.setkeeper.backup.task.Interruption;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.log.KeyRequest;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.log.OplogScan;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.system.ConnectionLimit;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server of {@link LogProtocol}. It searches the oplog in the pod, so that only the events
 * travel to the user's machine. One search runs at a time, because it shares the memory of the
 * backups. It also carries out each {@link KeyRequest}. Only a client that knows the password can
 * keep a connection.
 */
public final class LogServer {
  private static final Logger LOG = LoggerFactory.getLogger(LogServer.class);
  private static final int LONGEST_REQUEST = 16 * 1024;
  private static final int REQUEST_TIMEOUT_MILLIS = 10_000;
  static final int MOST_CLIENTS = 128;
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(10);

  private final BackupSettings settings;
  private final Path cache;
  private final Repository repository;
  private final OplogScan.Recent recent;
  private final ConnectionLimit clients =
      new ConnectionLimit(MOST_CLIENTS, Duration.ofMillis(REQUEST_TIMEOUT_MILLIS));
  private final Semaphore turn = new Semaphore(1, true);

  /**
   * Creates a server that does not listen yet.
   *
   * @param cache the directory of restic's cache
   */
  public LogServer(BackupSettings settings, Path cache, OplogScan.Recent recent) {
    this.settings = settings;
    this.cache = cache;
    this.repository = new Repository(settings.environment(), settings.of(), cache).withoutLocks();
    this.recent = recent;
  }

  /**
   * Serves until this virtual thread is interrupted. If it can't listen, it returns after a pause.
   */
  public void run() throws InterruptedException {
    try (ServerSocket listener = new ServerSocket(LogProtocol.PORT, MOST_CLIENTS, loopback())) {
      serve(listener);
    } catch (IOException e) {
      Interruption.check();
      LOG.warn(
          "setkeeper backup log can't use port {} of this pod: {}",
          LogProtocol.PORT,
          e.getMessage());
      Thread.sleep(AFTER_FAILURE);
    }
  }

  /** In a sandbox, each pod has its own loopback address. */
  private InetAddress loopback() throws IOException {
    InetAddress own = InetAddress.getByName(settings.mongod().host());
    return own.isLoopbackAddress() ? own : InetAddress.getLoopbackAddress();
  }

  void serve(ServerSocket listener) throws IOException, InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        while (true) {
          Socket client = listener.accept();
          clients.admit(client).ifPresent(slot -> threads.execute(() -> answer(client, slot)));
        }
      } finally {
        threads.shutdownNow();
      }
    }
  }

  private void answer(Socket client, ConnectionLimit.Slot slot) {
    try (client;
        slot) {
      PrintWriter out = new PrintWriter(client.getOutputStream(), true, StandardCharsets.UTF_8);
      LogProtocol.Answer answer = new LogProtocol.Answer(out::println);
      Optional<Job> job = job(line(new BufferedInputStream(client.getInputStream())), answer);
      if (job.isPresent()) {
        slot.establish();
        answer.heartbeat();
        Thread search =
            Thread.ofPlatform().daemon().name("log").start(() -> work(job.get(), answer));
        try {
          while (!out.checkError() && !search.join(LogProtocol.HEARTBEAT)) {
            answer.heartbeat();
          }
        } finally {
          search.interrupt();
        }
      } else {
        answer.failed(LogProtocol.REFUSED);
      }
      // The client closes first, because a forwarded port may drop what it has not delivered yet.
      client.setSoTimeout(6 * REQUEST_TIMEOUT_MILLIS);
      var _ = client.getInputStream().read();
    } catch (IOException e) {
      LOG.debug("A request of setkeeper backup log has failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private interface Job {
    void run() throws InterruptedException;
  }

  private Optional<Job> job(String request, LogProtocol.Answer answer) throws IOException {
    String password = password();
    return LogProtocol.query(request, password)
        .<Job>map(query -> () -> OplogScan.runOnBoth(repository, recent, query, answer))
        .or(() ->
            KeyRequest.parse(request, password)
                .<Job>map(
                    key -> () -> key.run(new RepositoryVariables(settings.environment()), cache)));
  }

  /** It has a platform thread, because it would keep the virtual threads of the backups waiting. */
  private void work(Job job, LogProtocol.Answer answer) {
    try {
      turn.acquire();
      try {
        job.run();
      } finally {
        turn.release();
      }
      answer.done();
    } catch (BackupFailure e) {
      answer.failed(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      LOG.error("Unexpected error in a request of the CLI", e);
      answer.failed("there was an unexpected error, which is in the log of the container backup");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String line(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read();
        next >= 0 && next != '\n' && line.size() < LONGEST_REQUEST;
        next = in.read()) {
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  /** Empty if restic gets it from a command. No request is accepted then. */
  private String password() throws IOException {
    String file = settings.environment().getOrDefault("RESTIC_PASSWORD_FILE", "");
    return file.isEmpty()
        ? settings.environment().getOrDefault("RESTIC_PASSWORD", "")
        : Files.readString(Path.of(file));
  }
}
