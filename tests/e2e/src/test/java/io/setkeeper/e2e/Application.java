package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoDatabase;
import io.setkeeper.fixture.TestSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * An application that writes all the time. Its pod has the documented lines for the connection
 * Secret, and knows nothing else about the set.
 */
final class Application {
  private final TestSet set;
  private final String prefix;
  private final Set<String> acknowledged = new HashSet<>();
  private final List<String> failed = new ArrayList<>();

  /** The running pods, oldest first, each with the number of its log lines that were read. */
  private final SequencedMap<String, Integer> pods = new LinkedHashMap<>();

  private long slowestMillis;
  private int started;

  Application(TestSet set) {
    this(set, "app");
  }

  /** An application whose pods and documents have names with this prefix. */
  Application(TestSet set, String prefix) {
    this.set = set;
    this.prefix = prefix;
  }

  /**
   * Starts a further pod, which reads the Secret as it is now. Returns the name of the pod, which
   * is also its {@code appName}.
   */
  String start() {
    return start(0);
  }

  /** The same for a pod whose documents have this many random bytes. */
  String start(int bytes) {
    started++;
    String name = prefix + "-" + started;
    new ApplicationPod(set)
        .start(name, ApplicationPod.documented(), List.of("write", name, "" + bytes));
    TestSet.patiently("the start of " + name)
        .until(() -> !set.pod(name).getStatus().getPhase().equals("Pending"));
    pods.put(name, 0);
    awaitWrites();
    return name;
  }

  /** The name of the oldest pod. */
  String oldest() {
    return pods.firstEntry().getKey();
  }

  /** Stops the oldest pod. */
  void stop() {
    String name = oldest();
    read(name);
    pods.remove(name);
    set.delete(name);
    TestSet.patiently("the deletion of " + name).until(() -> set.findPod(name).isEmpty());
  }

  /** Replaces the pod as a Deployment would. */
  void restart() {
    var _ = start();
    stop();
  }

  /** Waits until each pod has made further writes, none of which may fail. */
  void awaitWrites() {
    for (String name : List.copyOf(pods.keySet())) {
      read(name);
      int enough = acknowledged.size() + 3;
      TestSet.patiently("writes of " + name)
          .until(() -> {
            read(name);
            return acknowledged.size() >= enough || !failed.isEmpty();
          });
    }
    assertThat(failed).as("failed writes").isEmpty();
  }

  /**
   * Waits for the result of the write in progress, which may fail: a driver retries a write only
   * once, and a dead node that ran the shard's primary and also a router or a config server can
   * cause two errors.
   */
  void awaitPendingWrite() {
    read(oldest());
    int before = acknowledged.size();
    TestSet.patiently("the next write")
        .until(() -> {
          read(oldest());
          return acknowledged.size() > before;
        });
    assertThat(failed).as("failed writes").hasSizeLessThanOrEqualTo(1);
    failed.clear();
  }

  private void read(String name) {
    String log = set.client().pods().inNamespace(set.namespace()).withName(name).getLog();
    List<String> lines = log.lines().skip(pods.getOrDefault(name, 0)).toList();
    pods.merge(name, lines.size(), Integer::sum);
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      if (words[0].equals("acknowledged")) {
        acknowledged.add(words[1]);
        slowestMillis = Math.max(slowestMillis, Long.parseLong(words[2]));
      } else {
        failed.add(line);
      }
    }
  }

  /** The acknowledged writes that a database lacks. */
  List<String> missingIn(MongoDatabase database) {
    Set<String> stored =
        database.getCollection("visits").distinct("_id", String.class).into(new HashSet<>());
    return acknowledged.stream().filter(id -> !stored.contains(id)).sorted().toList();
  }

  /**
   * The log of the oldest pod. Each line is {@code TIME acknowledged ID MILLISECONDS}, or an error.
   */
  String timedLog() {
    return set.client()
        .pods()
        .inNamespace(set.namespace())
        .withName(oldest())
        .usingTimestamps()
        .getLog();
  }

  /** The duration of the slowest write since the last call. */
  Duration takeLongestStall() {
    Duration stall = Duration.ofMillis(slowestMillis);
    slowestMillis = 0;
    return stall;
  }
}
