package io.setkeeper.server.control;

import static java.util.stream.Collectors.joining;

import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.server.StateFolder;
import io.setkeeper.server.mongod.MongodMemory;
import io.setkeeper.server.seed.TestData;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Carries out the requests of a test about its replica set in a sandbox. Each request is a word,
 * and for some the name of a pod. Used by one thread.
 */
public final class Control {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final MongoSet set;
  private final StatusReader observer;
  private final String uri;
  private final TestData data;
  private final StateFolder state;
  private final Faults faults;

  /**
   * Opens the control of a set.
   *
   * @param uri its connection string
   */
  public Control(
      Kube kube,
      MongoSet set,
      StatusReader observer,
      String uri,
      TestData data,
      StateFolder state) {
    this.faults = new Faults(() -> kube, set);
    this.set = set;
    this.observer = observer;
    this.uri = uri;
    this.data = data;
    this.state = state;
  }

  /**
   * Carries out one request.
   *
   * @return the answer; empty if there is nothing to say
   * @throws Refusal if it can't be done
   */
  public String answer(String request) throws IOException, InterruptedException {
    String[] words = request.split(" ", 2);
    String pod = words.length > 1 ? words[1] : "";
    switch (words[0]) {
      case "uri" -> {
        return uri;
      }
      case "members" -> {
        return observer.read().pods().stream().map(PodInfo::name).collect(joining(" "));
      }
      case "primary" -> {
        return await("no member is primary", now -> now.status().primary().isPresent())
            .status()
            .primary()
            .orElseThrow();
      }
      case "kill" -> faults.kill(pod);
      case "restart" -> faults.restart(pod);
      case "freeze" -> faults.freeze(pod);
      case "thaw" -> faults.thaw(pod);
      case "healthy" -> awaitHealthy();
      case "clean" -> {
        awaitHealthy();
        data.resetDatabases();
      }
      case "reset" -> data.resetDocuments();
      case "save" -> data.save(state.path().resolve("seed"));
      case "standin" -> {
        return Boolean.toString(MongodMemory.runsStandIn(state));
      }
      default -> throw new Refusal("There is no request '%s'".formatted(request), "Correct it");
    }
    return "";
  }

  private void awaitHealthy() throws InterruptedException {
    faults.thawAll();
    var _ = await("it is not healthy", now -> now.status().healthy());
  }

  private StatusSnapshot await(String otherwise, Predicate<StatusSnapshot> wanted)
      throws InterruptedException {
    Poll poll = Poll.of(PAUSE, TIMEOUT);
    while (true) {
      StatusSnapshot now = observer.read();
      if (wanted.test(now)) {
        return now;
      }
      if (!poll.pause()) {
        throw new Refusal(
            "%s: after %d s, %s. %s"
                .formatted(set.setName(), TIMEOUT.toSeconds(), otherwise, now.status().obstacle()),
            "See the logs of the pods in the sandbox's folder");
      }
    }
  }
}
