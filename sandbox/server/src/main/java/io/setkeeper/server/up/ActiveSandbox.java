package io.setkeeper.server.up;

import io.setkeeper.authoring.join.JoinAddress;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.manifest.FixedPorts;
import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The running sandbox whose replica set gets a standby in another sandbox. */
public record ActiveSandbox(StateDirectory directory, MongoSet set) {
  private static final Duration RENAMING = Duration.ofMinutes(1);

  /**
   * Finds the sandbox that {@code --standby-of} names, and its only replica set.
   *
   * @param standby the directory of the new sandbox
   */
  public static ActiveSandbox find(String path, StateDirectory standby) {
    StateDirectory directory =
        StateDirectory.of(Optional.of(Path.of(path)), Environment.ofProcess());
    if (directory.equals(standby) || ServerProcess.find(directory).isEmpty()) {
      throw new CommandException(
          "--standby-of needs the directory of another running sandbox",
          "Use two directories: setkeeper up -d --state east, then setkeeper up --state west --standby-of east");
    }
    if (RecordedMongod.runsStandIn(directory)) {
      throw new CommandException(
          "A standby needs a real mongod, and the sandbox in %s has the stand-in".formatted(path),
          "Start a new one with --mongod VERSION");
    }
    try (Kube kube = Kube.open(directory.kubeconfig())) {
      List<MongoSet> sets =
          UpObjects.statefulSets(ExistingSets.in(kube)).stream()
              .flatMap(it -> kube.find(it).stream())
              .flatMap(it -> MongoSet.of(kube, it).stream())
              .toList();
      if (sets.size() != 1 || sets.getFirst().replicas() == 0) {
        throw new CommandException(
            "The sandbox in %s must run exactly one replica set. Sharded standbys are not supported"
                .formatted(path),
            "Start one: setkeeper up -d --state DIR");
      }
      return new ActiveSandbox(directory, sets.getFirst());
    }
  }

  public KubeContext context() {
    return KubeContext.read(
        Optional.of(directory.kubeconfig()), Optional.empty(), Environment.ofProcess());
  }

  public JoinAddress address() {
    return new JoinAddress.Workload(set.namespace(), "statefulset", set.name());
  }

  /** Names the members by their proxies, because no other sandbox can resolve the pods' names. */
  void nameMembers(Consumer<String> notes) throws InterruptedException {
    SandboxTarget runtime = new SandboxTarget(directory, Environment.ofProcess());
    String options = runtime.options(set.namespace());
    try (Kube kube = Kube.open(directory.kubeconfig());
        Mongods mongods =
            new Mongods(
                Access.at(runtime, set, Environment.ofProcess()),
                Timeouts.FAR,
                _ -> set.hostNames().getFirst(),
                () -> {})) {
      RoutableNames names =
          new ExternalServices(new StatefulSetObject(kube.find(set.ref()).orElseThrow(set::gone)))
              .memberNames();
      if (names.inUse().isEmpty()) {
        int first = firstPort(runtime);
        boolean lacksName =
            set.demandsTls()
                && servers(kube)
                    .flatMap(it -> mongods.servedChain(it).stream())
                    .anyMatch(it -> !it.view(it).names().contains("127.0.0.1"));
        ObjectNode patch = Json.object();
        SandboxJoin.nameByPorts(patch, set, first, !lacksName);
        kube.patch(set.ref(), patch);
        if (lacksName) {
          throw new CommandException(
              "The certificate of %s lacks 127.0.0.1, at which a standby reaches it"
                  .formatted(runtime),
              "Renew it, and try again: setkeeper rotate certificates" + options);
        }
        notes.accept(
            "Naming the members of %s by their proxies, from 127.0.0.1:%d"
                .formatted(runtime, first));
      }
      if (!Poll.of(Duration.ofMillis(300), RENAMING)
          .until(
              () -> servers(kube).map(mongods::ask).anyMatch(ActiveSandbox::seesRenamedPrimary))) {
        throw new CommandException(
            "The members of %s have no primary with a loopback address".formatted(runtime),
            "For the cause: setkeeper status" + options);
      }
    }
  }

  /** Consecutive ports are kept, so that the connection string stays the same. */
  private int firstPort(SandboxTarget runtime) {
    Map<MemberAddress, Integer> present = runtime.proxies(set, set.podNames());
    return new PortReservation(
            present.values().stream()
                .min(Integer::compare)
                .filter(it -> FixedPorts.of(set, it).equals(present)))
        .firstOrFree();
  }

  private Stream<HostPort> servers(Kube kube) {
    return set.pods(kube).stream()
        .flatMap(it -> new PodObject(it).ip().stream())
        .map(it -> new HostPort(it, set.port()));
  }

  private static boolean seesRenamedPrimary(Mongod mongod) {
    return mongod instanceof Mongod.InSet member
        && member.primary().filter(it -> it.host().isLoopback()).isPresent();
  }
}
