package io.setkeeper.status.view;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.observe.StandbyView;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.DeploymentStatus;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.system.Poll;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The continuous display of one replica set.
 *
 * @param commands the commands that the messages name
 * @param verbose whether to show every state that the set goes through
 */
public record StatusWatch(
    MongoSet set,
    StatusReader observer,
    StatusOutput display,
    RemedyCommands commands,
    StateConfigMapWatch record,
    boolean verbose,
    boolean showsConnection)
    implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(150);
  private static final Duration PAUSE_WITHOUT_PRIMARY = Duration.ofMillis(800);

  /**
   * Opens the display of a set.
   *
   * @param verbose whether to show every state that the set goes through
   */
  public static StatusWatch of(
      Kube kube,
      RuntimeTarget runtime,
      MongoSet set,
      MongodAccess access,
      boolean verbose,
      PrintWriter out) {
    Environment environment = runtime.environment();
    return new StatusWatch(
        set,
        StatusReader.open(new MongoDeployment.ReplicaSet(kube, runtime, set), access),
        verbose
            ? new WatchDisplay(set.setName(), environment, out)
            : new StartDisplay(set.setName(), environment, out),
        new RemedyCommands(runtime, set.namespace()),
        new StateConfigMapWatch(kube, set),
        verbose,
        true);
  }

  /** The same display for a set of a sharded cluster, to which no application should connect. */
  public StatusWatch withoutConnection() {
    return new StatusWatch(set, observer, display, commands, record, verbose, false);
  }

  /**
   * Shows the set until it is healthy. A set that is scaled to 0, or that has an {@link
   * #exclusion}, has nothing to wait for.
   *
   * @return the last state
   * @throws CommandException if the set can't become healthy, or if it is not healthy in time; the
   *     message then says why
   */
  public StatusSnapshot untilHealthy(Duration timeout) throws InterruptedException {
    return untilHealthy(timeout, () -> false);
  }

  /**
   * The same, for a set whose pods have other work first.
   *
   * @param isBusy whether that work is in progress, which restarts the timeout. It can fail early.
   */
  public StatusSnapshot untilHealthy(Duration timeout, BooleanSupplier isBusy)
      throws InterruptedException {
    HealthDeadline deadline = new HealthDeadline(set.setName() + " is not healthy", timeout);
    while (true) {
      StatusSnapshot snapshot = refresh(observer);
      if (snapshot.status().healthy()
          || snapshot.wanted() == 0
          || exclusion(snapshot).isPresent()) {
        return snapshot;
      }

      String log =
          sidecarsLog(snapshot).map(it -> "Read the sidecar's log: " + it + "; or ").orElse("");
      if (isBusy.getAsBoolean()) {
        deadline = new HealthDeadline(deadline.failure(), timeout);
        Thread.sleep(PAUSE_WITHOUT_PRIMARY);
      } else {
        deadline.check(
            snapshot.problems(), snapshot.obstacle(), log + "wait longer: --timeout TIME");
      }
      record.awaitChange(
          verbose || snapshot.status().primary().isPresent() ? PAUSE : PAUSE_WITHOUT_PRIMARY);
    }
  }

  /** The warning of a site that stays outside its replica set until a person acts. */
  public static Optional<Diagnostic> exclusion(StatusSnapshot snapshot) {
    return snapshot
        .status()
        .standby()
        .filter(
            it -> it.state() == StandbyView.State.FENCED || it.state() == StandbyView.State.REMOVED)
        .flatMap(it -> it.warnings().stream().findFirst());
  }

  /** Waits until a deployment is healthy, and prints only what it waits for. */
  public static void untilHealthy(
      MongoDeployment deployment,
      MongodAccess access,
      Duration timeout,
      BooleanSupplier isBusy,
      PrintWriter out)
      throws InterruptedException {
    HealthDeadline deadline =
        new HealthDeadline(deployment.displayName() + " is not healthy", timeout);
    String advice =
        "It is still starting. To watch it: setkeeper status"
            + deployment.runtime().options(deployment.namespace());
    Set<String> printed = new HashSet<>();
    try (DeploymentReader reader = DeploymentReader.open(deployment, _ -> access)) {
      for (DeploymentStatus status = reader.read(); !status.healthy(); status = reader.read()) {

        if (isBusy.getAsBoolean()) {
          deadline = new HealthDeadline(deadline.failure(), timeout);
        } else {
          deadline.check(status.problems(), status.obstacle(), advice);
        }
        if (printed.add(status.obstacle().replaceAll("[0-9]+ (s|min)", ""))) {
          out.println("Waiting: " + status.obstacle());
          out.flush();
        }
        Thread.sleep(Duration.ofSeconds(1));
      }
    }
  }

  /** Shows the present state, unless the process is ending and the state is only that. */
  private StatusSnapshot refresh(StatusReader reader) {
    StatusSnapshot snapshot = reader.read();
    if (!ShutdownSignal.received()) {
      display.show(
          new StatusSnapshot(
              snapshot.wanted(),
              snapshot.pods(),
              snapshot.pvcs(),
              snapshot.status(),
              snapshot.connection().filter(_ -> showsConnection)));
    }
    return snapshot;
  }

  /** The command for the log of the primary's sidecar, or else of the first one. */
  private Optional<String> sidecarsLog(StatusSnapshot snapshot) {
    Stream<PodInfo> writer =
        snapshot.pods().stream()
            .filter(pod -> snapshot.status().primary().equals(Optional.of(pod.name())));
    return Stream.concat(writer, snapshot.pods().stream())
        .findFirst()
        .flatMap(pod ->
            pod.containers().stream()
                .map(PodInfo.Container::name)
                .filter(name -> !name.equals(set.container()))
                .findFirst()
                .map(name -> commands.logs(pod.name(), name)));
  }

  /** Shows the set until the process ends. */
  public void stay(StatusReader reader) throws InterruptedException {
    while (true) {
      Thread.sleep(PAUSE.multipliedBy(2));
      var _ = refresh(reader);
    }
  }

  @Override
  public void close() {
    display.end();
    observer.close();
  }

  /**
   * The wait for a change of a set's state ConfigMap. The sidecars write it at each stage of a new
   * set, last when the set is complete. It takes one small request to read it, and a dozen to read
   * the status, which would slow down the starting pods of a sandbox. Used by one thread.
   */
  static final class StateConfigMapWatch {
    private static final Duration STEP = Duration.ofMillis(60);

    private final Kube kube;
    private final Ref record;
    private String seen = "";

    StateConfigMapWatch(Kube kube, MongoSet set) {
      this.kube = kube;
      this.record = Ref.to(Kind.CONFIG_MAP, set.namespace(), DeclaredSet.recordName(set.name()));
    }

    /** Returns when the state ConfigMap has changed since the last call, or when the time is up. */
    void awaitChange(Duration longest) throws InterruptedException {
      String before = seen;
      var _ = Poll.of(STEP, longest).until(() -> !read().equals(before));
    }

    private String read() {
      try {
        seen = kube.find(record).map(it -> it.path("data").toString()).orElse("");
      } catch (ApiException e) {
        // The next status says what is wrong.
      }
      return seen;
    }
  }
}
