package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeats to all other members, each sent from its own virtual thread. A heartbeat is sent
 * once per interval, and at once if there is news to send or the connection ended.
 */
final class Heartbeats implements AutoCloseable {
  /** The content of a heartbeat, and the reaction to its result. */
  interface Exchange {
    /** The command for this member. */
    Document ask(String host);

    /** Called when the member has answered. */
    void answered(String host, Document reply, long millis);

    /** Called when the member has not answered. */
    void failed(String host, String why);

    /** The time between two heartbeats. */
    Duration interval();

    /** The time to wait for an answer. */
    Duration timeout();
  }

  private static final class Beat {
    final Semaphore news = new Semaphore(0);
    volatile boolean ended;
  }

  private final Exchange exchange;
  private final Map<String, Beat> beats = new ConcurrentHashMap<>();
  private boolean closed;

  Heartbeats(Exchange exchange) {
    this.exchange = exchange;
  }

  /** Sends heartbeats to exactly these members from now on. After {@link #close}, to none. */
  synchronized void askFrom(Set<String> wanted) {
    Set<String> hosts = closed ? Set.of() : wanted;
    beats.forEach((host, beat) -> {
      if (!hosts.contains(host)) {
        beat.ended = true;
        beat.news.release();
        beats.remove(host);
      }
    });
    for (var host : hosts) {
      if (!beats.containsKey(host)) {
        var beat = new Beat();
        beats.put(host, beat);
        Thread.ofVirtual().name("to-" + host).start(() -> run(host, beat));
      }
    }
  }

  /** Sends the next heartbeat to all members at once. */
  void sendAll() {
    beats.values().forEach(beat -> beat.news.release());
  }

  /** Sends the next heartbeat to this member at once. */
  void send(String host) {
    var beat = beats.get(host);
    if (beat != null) {
      beat.news.release();
    }
  }

  private void run(String host, Beat beat) {
    PeerClient client = null;
    try {
      while (!beat.ended) {
        beat.news.drainPermits();
        client = ask(host, beat, client);
        if (client == null) {
          // The member is down, so it is not retried at once. When it comes back, its own heartbeat
          // will arrive.
          beat.news.drainPermits();
        }
        beat.news.tryAcquire(exchange.interval().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      if (client != null) {
        client.close();
      }
    }
  }

  private @Nullable PeerClient ask(String host, Beat beat, @Nullable PeerClient open)
      throws InterruptedException {
    var client = open;
    boolean fresh = client == null;
    try {
      if (client == null) {
        client = PeerClient.connect(host, exchange.timeout(), beat.news::release);
      }
      if (beat.ended) {
        client.close(); // another member may have this address by now
        return null;
      }
      long begin = System.nanoTime();
      var reply = client.run(exchange.ask(host), exchange.timeout());
      exchange.answered(host, reply, (System.nanoTime() - begin) / 1_000_000);
      return client;
    } catch (IOException e) {
      if (client != null) {
        client.close();
      }
      if (!fresh) {
        return ask(host, beat, null); // the member may have restarted
      }
      exchange.failed(host, String.valueOf(e.getMessage()));
      return null;
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    askFrom(Set.of());
  }
}
