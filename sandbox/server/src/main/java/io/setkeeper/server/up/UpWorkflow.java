package io.setkeeper.server.up;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ObjectCreation;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.manifest.ProvidedClasses;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.view.StatusWatch;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The steps of {@code up} from a running server to healthy replica sets and sharded clusters.
 *
 * @param ours whether this {@code up} started the server. If so, it stops the server when it fails
 *     early.
 * @param verbose whether to show every state that the sets go through
 */
public record UpWorkflow(
    ServerProcess server,
    boolean ours,
    UpObjects objects,
    Duration timeout,
    boolean verbose,
    PrintWriter out) {
  private static final String GLUSTERFS = "kubernetes.io/glusterfs";
  private static final String OPEN =
      "Authentication is disabled, so every user of this machine can read and write the data";
  private static final String HOW_TO_END = "Ctrl-C stops the sandbox; its data stays.";

  /**
   * Returns once the sets are healthy. The sandbox keeps running.
   *
   * @param hints not the output, which scripts read
   */
  public void detached(PrintWriter hints) throws InterruptedException {
    try (ShutdownSignal.Action _ = ShutdownSignal.then("hint", this::sayThatItRuns)) {
      untilHealthy().ifPresent(_ -> mentionWebUi(hints));
      if (objects.joinSource()) {
        hints.println(
            "The sandbox keeps running. To move the primary to it: setkeeper "
                + SandboxJoin.purpose(objects.files()).orElseThrow().takeOverCommand()
                + runtime().options(UpObjects.statefulSets(objects.files()).getLast().namespace()));
      }
    }
  }

  /**
   * Waits until the sets are healthy.
   *
   * @return the connection string of the last cluster, or else of the last set; empty if it has no
   *     members
   */
  Optional<String> untilHealthy() throws InterruptedException {
    try (Kube kube = ServerProcess.connect(server.state(), out::println)) {
      return await(kube, created(kube), false);
    }
  }

  private void mentionWebUi(PrintWriter to) {
    to.println(
        "To watch it in a browser and try a failover: setkeeper ui"
            + server.state().option(Environment.ofProcess()));
  }

  private void sayThatItRuns() {
    out.println(
        "The sandbox keeps running. To stop it: setkeeper down"
            + server.state().option(Environment.ofProcess()));
    out.flush();
  }

  /**
   * Does the same, and then shows the last cluster or set until Ctrl-C. However this ends, the
   * sandbox stops too.
   */
  public void attached() throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::end, "end"));
    try (Kube kube = ServerProcess.connect(server.state(), out::println)) {
      var _ = await(kube, created(kube), true);
      out.println(HOW_TO_END);
      server.process().onExit().join();
    } catch (ApiException e) {
      if (server.isRunning()) {
        throw e;
      }
      // Another terminal ran down.
    }
  }

  private StatusWatch show(Kube kube, MongoSet set) throws InterruptedException {
    boolean needsTls =
        set.demandsTls()
            && kube.find(set.ref())
                .filter(it -> new StatefulSetObject(it).replicas() > 0)
                .isPresent();
    MongodAccess access =
        StartupAccess.awaitTls(needsTls, () -> Access.at(runtime(), set, Environment.ofProcess()));
    if (ours && set.requiresAuth()) {
      access = StartupAccess.atStart(kube, set, access);
    }
    return StatusWatch.of(kube, runtime(), set, access, verbose, out);
  }

  /** The start has used the key to authenticate. The user outlives a rotation of that key. */
  private void stay(Kube kube, StatusWatch show) throws InterruptedException {
    MongodAccess access = Access.at(runtime(), show.set(), Environment.ofProcess());
    try (StatusReader reader =
        StatusReader.open(new MongoDeployment.ReplicaSet(kube, runtime(), show.set()), access)) {
      show.stay(reader);
    }
  }

  private SandboxTarget runtime() {
    return new SandboxTarget(server.state(), Environment.ofProcess(), objects.setup().database());
  }

  private void end() {
    if (server.isRunning()) {
      out.println("Stopping the sandbox.");
      out.flush();
      server.stop();
      out.println("The sandbox is stopped; its data stays in %s.".formatted(server.state().path()));
    } else {
      // Another terminal may have run down --volumes.
      out.println("The sandbox is stopped.");
    }
    out.flush();
  }

  /**
   * Creates the objects, and returns the StatefulSets among them. If that fails, a server that was
   * started for them is stopped.
   */
  private List<JsonNode> created(Kube kube) throws InterruptedException {
    try {
      List<Manifest> manifests = objects.in(kube, out::println);
      objects.setup().beforeCreation(manifests, kube, runtime());
      objects.backup().updateExisting(manifests, kube, out::println);
      ProvidedClasses classes = ProvidedClasses.of(manifests, ref -> kube.find(ref).isPresent());
      new ObjectCreation(
              kube,
              line -> out.println(withStorage(classes.inWords(line), manifests, server.state())))
          .create(Stream.of(classes.manifests(), manifests).flatMap(List::stream).toList());
      return UpObjects.statefulSets(manifests).stream()
          .flatMap(ref -> kube.find(ref).stream())
          .map(JsonNode.class::cast)
          .toList();
    } catch (RuntimeException e) {
      if (ours) {
        server.stop();
      }
      throw e;
    }
  }

  /**
   * Waits for the StatefulSets without MongoDB, the replica sets, and the sharded clusters. If that
   * fails, a server that was started for them stops. After a timeout, it keeps running.
   *
   * @param stays whether to show the last deployment until the process exits
   */
  private Optional<String> await(Kube kube, List<JsonNode> statefulSets, boolean stays)
      throws InterruptedException {
    List<ShardedCluster> named =
        ShardedCluster.among(statefulSets, it -> MongoSet.template(kube, it));
    List<JsonNode> single = new ArrayList<>(statefulSets);
    named.forEach(cluster -> cluster.parts().forEach(part -> single.remove(part.statefulSet())));
    try {
      for (JsonNode object : single) {
        if (MongoSet.of(kube, object).isEmpty()) {
          Ref ref = Ref.to(Kind.STATEFUL_SET, Json.namespace(object), Json.name(object));
          new PlainSet(kube, runtime(), ref, out).untilReady(timeout);
        }
      }
      List<MongoSet> sets = single.stream().flatMap(it -> MongoSet.of(kube, it).stream()).toList();
      List<ShardedCluster> clusters =
          named.stream()
              .flatMap(it -> ShardedCluster.find(kube, it.namespace(), it.name()).stream())
              .toList();
      if (Stream.concat(sets.stream(), clusters.stream().flatMap(it -> it.sets().stream()))
          .anyMatch(it -> !it.requiresAuth())) {
        out.println(OPEN);
      }
      Optional<String> uri = Optional.empty();
      for (MongoSet set : sets) {
        uri = await(kube, set, stays && clusters.isEmpty() && set.equals(sets.getLast()));
      }
      for (ShardedCluster cluster : clusters) {
        uri = await(kube, cluster, stays && cluster.equals(clusters.getLast()));
      }
      return uri;
    } catch (CommandException e) {
      if (ours && !e.isAboutHealth()) {
        server.stop();
      }
      throw e;
    }
  }

  /** Returns the connection string for the set's clients; empty if it has no members. */
  private Optional<String> await(Kube kube, MongoSet set, boolean stays)
      throws InterruptedException {
    try (StatusWatch show = show(kube, set)) {
      StatusSnapshot last = rolledOut(kube, show);
      Optional<Diagnostic> exclusion = StatusWatch.exclusion(last);
      exclusion.ifPresent(it -> it.lines().forEach(out::println));
      Optional<String> uri =
          last.connection().filter(_ -> last.wanted() > 0 && exclusion.isEmpty());
      if (uri.isPresent()) {
        uri = Optional.of(prepare(new MongoDeployment.ReplicaSet(kube, runtime(), set), uri.get()));
      }
      if (stays) {
        mentionWebUi(out);
        out.println(HOW_TO_END);
        stay(kube, show);
      }
      return uri;
    }
  }

  /** Returns the connection string for the cluster's clients; empty if a role has no pods. */
  private Optional<String> await(Kube kube, ShardedCluster cluster, boolean stays)
      throws InterruptedException {
    for (MongoSet set : cluster.sets()) {
      try (StatusWatch show = show(kube, set).withoutConnection()) {
        var _ = rolledOut(kube, show);
      }
    }
    Optional<String> uri;
    try (UpCluster show = new UpCluster(kube, runtime(), cluster, out)) {
      uri = show.untilHealthy(timeout);
    }
    if (uri.isEmpty()) {
      return uri;
    }
    String usable = prepare(new MongoDeployment.Sharded(kube, runtime(), cluster), uri.get());
    if (stays) {
      mentionWebUi(out);
      out.println(HOW_TO_END);
      try (UpCluster show = new UpCluster(kube, runtime(), cluster, out)) {
        show.stay();
      }
    }
    return Optional.of(usable);
  }

  private String prepare(MongoDeployment deployment, String uri) throws InterruptedException {
    return objects.setup().whenHealthy(runtime(), deployment, uri, timeout, out);
  }

  /** Waits until a set is healthy, and all its pods make the backups. */
  private StatusSnapshot rolledOut(Kube kube, StatusWatch show) throws InterruptedException {
    SandboxBackups.Rollout rollOut =
        new SandboxBackups.Rollout(kube, show.set().ref(), timeout, out);
    StatusSnapshot last =
        show.untilHealthy(
            timeout,
            () -> {
              objects.setup().whileWaiting(kube, show.set());
              return false;
            });
    while (objects.backup().isGiven() && rollOut.replaceNext()) {
      last = show.untilHealthy(timeout);
    }
    return last;
  }

  /** The line for the user about an object, with what stores the volumes of a StorageClass. */
  private static String withStorage(
      String line, List<Manifest> manifests, StateDirectory directory) {
    boolean directories =
        manifests.stream()
            .filter(manifest -> Json.text(manifest.object(), "provisioner").equals(GLUSTERFS))
            .anyMatch(manifest -> line.equals(manifest.ref() + " created"));
    return directories && !Files.isDirectory(directory.gluster())
        ? line + "; its volumes are directories here, and on GlusterFS with --glusterfs"
        : line;
  }
}
