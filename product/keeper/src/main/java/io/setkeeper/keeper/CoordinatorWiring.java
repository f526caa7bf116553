package io.setkeeper.keeper;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.history.Mark;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.keeper.sharding.ClusterPass;
import io.setkeeper.keeper.sharding.Coordinator;
import io.setkeeper.keeper.sharding.CoordinatorDuty;
import io.setkeeper.keeper.sharding.RouterUsers;
import io.setkeeper.keeper.sharding.RouterWatch;
import io.setkeeper.keeper.sharding.SidecarClusterServers;
import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.kubernetes.ShardReport;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** The wiring of the work on a sharded cluster. It costs nothing on a set that is in none. */
record CoordinatorWiring(
    SidecarSettings settings,
    KubernetesClient client,
    SetScope scope,
    InstantSource clock,
    InstantSource steady) {

  /**
   * The listener by which the set's control loop starts and stops the coordinator.
   *
   * @param statefulSet the set's own, as the watch shows it
   */
  ControlLoop.Listener listener(
      Supplier<Optional<ObjectNode>> statefulSet,
      RouterUsers users,
      List<ClusterPass.Listener> observers,
      EventRecorder events,
      Consumer<Mark> history,
      Shutdown shutdown) {
    List<ClusterPass.Listener> listeners = new ArrayList<>(observers);
    listeners.add(users);
    listeners.add(
        new AccessReporter(
            events::record,
            ". For the remedy, run setkeeper status for the sharded cluster",
            steady));
    ClusterReporter reporter =
        new ClusterReporter(
            events::record, history, snapshot -> ShardReport.write(client, scope, snapshot), clock);
    listeners.add(reporter);
    listeners.add(new RouterWatch(reporter::routerRestarted, steady));
    if (settings.access().tls().isPresent()) {
      listeners.add(
          new RouterCertificates(
              () -> ActiveTlsWriter.mountedCas(statefulSet.get(), settings),
              events::record,
              clock));
    }
    Coordinator coordinator =
        new Coordinator(
            (cluster, onChange) ->
                new SidecarClusterServers(
                    client, settings, scope.host(settings.pod()), cluster, onChange),
            listeners,
            shutdown::checkpoint,
            steady);
    shutdown.onHalt(coordinator::stop);
    CoordinatorDuty duty = new CoordinatorDuty(settings.configServer());
    return (step, _) -> {
      coordinator.coordinate(duty.of(step.snapshot().ownMongod(), statefulSet.get()));
      if (step.decision() instanceof Decision.Act act
          && act.action() instanceof Action.ChangeUser) {
        users.userChanged();
        coordinator.wake();
      }
    };
  }
}
