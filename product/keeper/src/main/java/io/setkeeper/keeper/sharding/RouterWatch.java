package io.setkeeper.keeper.sharding;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.RouterPools;
import io.setkeeper.core.sharding.RouterRestarts;
import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.Router;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that polls the routers, and shuts down those that {@link RouterRestarts} names. The
 * coordinator's passes can't do that, because they wait for the same failed member. It makes API
 * requests only while a router seems stuck.
 */
public final class RouterWatch implements ClusterPass.Listener {
  private static final Logger log = LoggerFactory.getLogger(RouterWatch.class);

  private static final Duration IDLE = Duration.ofSeconds(2);
  private static final Duration BUSY = Duration.ofSeconds(1);

  /** How long a poll waits for the routers. A later answer counts for the next poll. */
  private static final Duration ANSWER = Duration.ofMillis(500);

  private final BiConsumer<Reason, Outcome> report;
  private final InstantSource steady;
  private volatile ClusterLayout known = ClusterLayout.unreadable("", "it has not been read yet");
  private volatile RouterRestarts memory = RouterRestarts.START;
  private Optional<Thread> thread = Optional.empty();

  /**
   * @param report called from any thread after each shutdown command
   */
  public RouterWatch(BiConsumer<Reason, Outcome> report, InstantSource steady) {
    this.report = report;
    this.steady = steady;
  }

  @Override
  public void begun(ClusterLayout layout, ClusterServers servers, BooleanSupplier onDuty) {
    remember(layout);
    if (thread.isEmpty()) {
      thread =
          Optional.of(Thread.ofVirtual().name("router-watch").start(() -> run(servers, onDuty)));
    }
  }

  /** Waits for the thread, so that it opens no connection after the others were closed. */
  @Override
  public void resigned() {
    if (thread.isPresent()) {
      thread.get().interrupt();
      try {
        var _ = thread.get().join(IDLE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    thread = Optional.empty();
  }

  private void remember(ClusterLayout layout) {
    if (layout.unknown().isEmpty()) {
      known = layout;
    }
  }

  private void run(ClusterServers servers, BooleanSupplier onDuty) {
    try (ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      Polls polls = new Polls(servers, requests);
      while (true) {
        try {
          check(servers, polls, onDuty);
        } catch (CancellationException halted) {
          throw halted;
        } catch (RuntimeException e) {
          log.error("Can't check the routers", e);
        }
        Thread.sleep(memory.mayRestart(known) ? BUSY : IDLE);
      }
    } catch (InterruptedException | CancellationException halted) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(ClusterServers servers, Polls polls, BooleanSupplier onDuty)
      throws InterruptedException {
    ClusterLayout layout = known;
    if (memory.mayRestart(layout)) {
      layout = servers.layout();
      remember(layout);
    }
    Map<String, RouterPools> answers = polls.ask(known);
    if (onDuty.getAsBoolean()) {
      RouterRestarts.Step step = memory.decide(layout, answers, steady.instant());
      memory = step.next();
      for (RouterRestarts.Restart restart : step.due()) {
        polls.shutDown(restart.router(), outcome -> report.accept(restart.reason(), outcome));
      }
    }
  }

  /** The requests to the routers. Each has its own thread, so a dead router delays no other. */
  private static final class Polls {
    private final ClusterServers servers;
    private final ExecutorService requests;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final Map<String, RouterPools> arrived = new ConcurrentHashMap<>();

    Polls(ClusterServers servers, ExecutorService requests) {
      this.servers = servers;
      this.requests = requests;
    }

    /** The answers that have arrived since the last call, by the UID of the router's pod. */
    Map<String, RouterPools> ask(ClusterLayout layout) throws InterruptedException {
      List<Pod> routers =
          RouterRestarts.routers(layout).stream()
              .filter(it -> !pending.contains(it.uid()))
              .toList();
      CountDownLatch done = new CountDownLatch(routers.size());
      for (Pod router : routers) {
        pending.add(router.uid());
        requests.execute(() -> {
          try {
            servers
                .toRouter(router, Router::pools)
                .ifPresent(pools -> arrived.put(router.uid(), pools));
          } finally {
            pending.remove(router.uid());
            done.countDown();
          }
        });
      }
      var _ = done.await(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
      Map<String, RouterPools> answers = new HashMap<>(arrived);
      answers.forEach(arrived::remove);
      return answers;
    }

    void shutDown(Pod router, Consumer<Outcome> then) {
      requests.execute(
          () -> servers.toRouter(router, it -> Optional.of(it.shutDown())).ifPresent(then));
    }
  }
}
