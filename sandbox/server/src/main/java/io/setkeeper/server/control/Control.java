package io.setkeeper.server.control;

import static java.util.stream.Collectors.joining;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.seed.TestData;
import io.setkeeper.status.ClusterStatusReader;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.system.Poll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Carries out the requests of a test about its replica set or sharded cluster in a sandbox. Each
 * request is a word, and for some the name of a pod or a set. Used by one thread.
 */
public final class Control {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final MongoDeployment deployment;
  private final DeploymentReader reader;
  private final String uri;
  private final TestData data;
  private final StateDirectory state = StateDirectory.of(Optional.empty(), Environment.ofProcess());
  private final Map<MongoSet, Faults> faults = new HashMap<>();

  private Control(MongoDeployment deployment, DeploymentReader reader, String uri, TestData data) {
    this.deployment = deployment;
    this.reader = reader;
    this.uri = uri;
    this.data = data;
  }

  /** Answers each line of the input with one that begins with {@code ok} or {@code error}. */
  public static void serve(MongoDeployment deployment, InputStream in, Consumer<String> out)
      throws InterruptedException {
    String uri =
        Environment.ofProcess()
            .get(ChildProcess.VARIABLE)
            .orElseThrow(() -> new CommandException("No connection string", "Run it with: up --"));
    try (DeploymentReader reader = DeploymentReader.open(deployment);
        TestData data = new TestData(uri);
        BufferedReader requests =
            new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      Control control = new Control(deployment, reader, uri, data);
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        out.accept(control.answer(line));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String answer(String request) throws InterruptedException {
    try {
      return "ok " + perform(request);
    } catch (IOException | RuntimeException e) {
      // Whatever it is, the replica set stays for the next request.
      return "error " + String.valueOf(e.getMessage()).replaceAll("\\s*\n\\s*", ". ");
    }
  }

  /**
   * Carries out one request.
   *
   * @return the answer; empty if there is nothing to say
   * @throws CommandException if it can't be done
   */
  private String perform(String request) throws IOException, InterruptedException {
    String[] words = request.split(" ", 2);
    String name = words.length > 1 ? words[1] : "";
    switch (words[0]) {
      case "uri" -> {
        return uri;
      }
      case "members" -> {
        return read(name).pods().stream().map(PodInfo::name).collect(joining(" "));
      }
      case "primary" -> {
        return awaitPrimary(name);
      }
      case "config" -> {
        return setNames(ClusterRole.CONFIG);
      }
      case "shards" -> {
        return setNames(ClusterRole.SHARD);
      }
      case "routers" -> {
        return parts(ClusterRole.ROUTER).stream()
            .flatMap(it -> it.podNames().stream())
            .collect(joining(" "));
      }
      case "kill" -> faultsOf(name).kill(name);
      case "restart" -> faultsOf(name).restart(name);
      case "freeze" -> faultsOf(name).freeze(name);
      case "thaw" -> faultsOf(name).thaw(name);
      case "healthy" -> awaitHealthy();
      case "clean" -> {
        awaitHealthy();
        data.resetDatabases();
      }
      case "reset" -> data.resetDocuments();
      case "save" -> data.save(state.path().resolve("seed"));
      case "standin" -> {
        return Boolean.toString(RecordedMongod.runsStandIn(state));
      }
      default ->
          throw new CommandException("There is no request '%s'".formatted(request), "Correct it");
    }
    return "";
  }

  private String setNames(ClusterRole role) {
    return parts(role).stream().map(MongoSet::setName).collect(joining(" "));
  }

  /** The StatefulSets of a role. A replica set has none. */
  private List<MongoSet> parts(ClusterRole role) {
    return deployment.select(
        _ -> List.of(), it -> it.parts(role).stream().map(ShardedCluster.Part::set).toList());
  }

  private MongoSet ownerOf(String pod) {
    List<MongoSet> all = deployment.statefulSets();
    Stream<String> pods = all.stream().flatMap(it -> it.podNames().stream());
    return all.stream()
        .filter(it -> deployment instanceof MongoDeployment.ReplicaSet || it.owns(pod))
        .findFirst()
        .orElseThrow(() -> missing("member or router", pod, pods));
  }

  /** Reads a replica set. Only a sharded cluster needs its name. */
  private StatusSnapshot read(String name) {
    List<MongoSet> sets = deployment.replicaSets();
    return switch (reader) {
      case StatusReader only -> only.read();
      case ClusterStatusReader cluster ->
          sets.stream()
              .filter(it -> it.setName().equals(name))
              .findFirst()
              .map(it -> cluster.reader(it).read())
              .orElseThrow(
                  () -> missing("replica set", name, sets.stream().map(MongoSet::setName)));
    };
  }

  private static CommandException missing(String kind, String name, Stream<String> known) {
    return new CommandException(
        "The cluster has no %s '%s'".formatted(kind, name),
        "It has: " + String.join(", ", known.toList()));
  }

  private Faults faultsOf(String pod) {
    return faults.computeIfAbsent(ownerOf(pod), set -> new Faults(deployment::kube, set));
  }

  private void awaitHealthy() throws InterruptedException {
    faults.values().forEach(Faults::thawAll);
    Poll poll = Poll.of(PAUSE, TIMEOUT);
    for (DeploymentStatus now = reader.read(); !now.healthy(); now = reader.read()) {
      pause(poll, "it is not healthy. " + now.obstacle());
    }
  }

  private String awaitPrimary(String set) throws InterruptedException {
    Poll poll = Poll.of(PAUSE, TIMEOUT);
    while (true) {
      StatusSnapshot now = read(set);
      if (now.status().primary().isPresent()) {
        return now.status().primary().get();
      }
      pause(poll, "no member is primary. " + now.status().obstacle());
    }
  }

  private void pause(Poll poll, String why) throws InterruptedException {
    if (!poll.pause()) {
      throw new CommandException(
          "%s: after %d s, %s".formatted(deployment.displayName(), TIMEOUT.toSeconds(), why),
          "See the logs of the pods in the sandbox's directory");
    }
  }
}
