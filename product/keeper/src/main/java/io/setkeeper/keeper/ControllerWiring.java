package io.setkeeper.keeper;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.keeper.access.GuardedAccess;
import io.setkeeper.keeper.access.MemberHostnames;
import io.setkeeper.keeper.access.SidecarClusterAccess;
import io.setkeeper.keeper.history.HistoryObserver;
import io.setkeeper.keeper.history.HistoryWriter;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.keeper.http.Health;
import io.setkeeper.keeper.identity.SetFinder;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.keeper.loop.WakeupSignal;
import io.setkeeper.keeper.metrics.SidecarMetrics;
import io.setkeeper.keeper.metrics.VitalsMonitor;
import io.setkeeper.keeper.prestop.ArbiterRule;
import io.setkeeper.keeper.prestop.ExitPreparation;
import io.setkeeper.keeper.prestop.FinalArchiveGate;
import io.setkeeper.keeper.prestop.PodTermination;
import io.setkeeper.keeper.prestop.PreStopHook;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.keeper.sharding.RouterUsers;
import io.setkeeper.keeper.stall.RestartRequests;
import io.setkeeper.keeper.stall.StallMonitor;
import io.setkeeper.keeper.users.SidecarUserAccess;
import io.setkeeper.keeper.users.UserReporter;
import io.setkeeper.keeper.users.UserTask;
import io.setkeeper.keeper.users.UserWorker;
import io.setkeeper.kubernetes.Events;
import io.setkeeper.kubernetes.HistoryStore;
import io.setkeeper.kubernetes.InformerCache;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.kubernetes.SecretCache;
import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.kubernetes.StateWriter;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.settings.UnusableSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The wiring of the control loop of one replica set. It creates the loop's parts and runs it.
 *
 * @param podEvents writes the Events about this pod
 * @param endReporter reports the failures of this pod's mongod
 * @param backups the reports of this pod's backup process
 * @param finalArchive waits for that process if the set is shutting down
 * @param copyOrder tells that process which base backup is requested
 * @param restarts has the kubelet restart this pod's mongod
 * @param serveReports takes the receiver of the requests for this member's report
 */
record ControllerWiring(
    SidecarSettings settings,
    KubernetesClient client,
    SetFinder.Found set,
    InstantSource clock,
    InstantSource steady,
    WakeupSignal wakeup,
    EventRecorder podEvents,
    MongodExitReporter endReporter,
    BackupReports backups,
    FinalArchiveGate finalArchive,
    StatefulSetRequests copyOrder,
    RestartRequests restarts,
    Consumer<Endpoints.Receiver> serveReports) {
  /** The samples themselves show whether mongod answers, so the driver need not ask often. */
  private static final Timeouts FOR_SAMPLES = Timeouts.NEAR.polledEvery(Duration.ofMinutes(1));

  /**
   * Runs the control loop until the sidecar is asked to stop.
   *
   * @param memory the memory from before the set was known
   * @param arbiterRule is given a way to find out whether this pod's mongod is an arbiter
   * @param health reports whether this pod is ready
   * @param podTermination reports whether this pod is terminating
   * @param hook answers the preStop hook of this pod's mongod
   */
  void run(
      SidecarMemory memory,
      Shutdown shutdown,
      OwnPod ownPod,
      SidecarMetrics meters,
      ArbiterRule arbiterRule,
      Health health,
      PodTermination podTermination,
      PreStopHook hook,
      ForeignMemberRequests foreignMembers)
      throws UnusableSettings {
    SetScope scope = set.scope();
    HostPort self = scope.host(settings.pod());
    MemberHostnames names = new MemberHostnames(settings.ownMongod(), self.host());
    try (Mongods mongods = mongods(names);
        // A connection of its own, so that no command of the control loop can delay or close it.
        Mongods sampled = new Mongods(settings.access(), FOR_SAMPLES, names::of, () -> {});
        HistoryWriter history =
            new HistoryWriter(new HistoryStore(client, scope, clock)::update, steady);
        InformerCache cluster = new InformerCache(client, scope, wakeup::ring)) {
      ExitPreparation exit = new ExitPreparation(mongods, settings.ownMongod());
      hook.beforeItEnds(exit::run);
      StallMonitor stalls = stallMonitor(mongods, sampled);
      meters.commitAge(stalls::commitAge);
      shutdown.onHalt(stalls.start(shutdown::checkpoint)::interrupt);
      arbiterRule.learn(() -> mongods.isArbiter(settings.ownMongod()));
      copyOrder.readWith(() -> cluster.annotation(Annotations.BACKUP_REQUEST));
      Events events = new Events(client, scope.namespace(), settings.pod(), clock);
      EventRecorder setEvents = setEvents(events);
      finalArchive.reportTo(result -> setEvents.record(BackupEvents.atShutdown(result)));
      RouterUsers routers = new RouterUsers(wakeup::ring);
      UserWorker users = userWorker(names, routers, ownPod, setEvents, shutdown);
      shutdown.onHalt(users::stop);
      SidecarClusterAccess clusterAccess =
          new SidecarClusterAccess(
              new SidecarClusterAccess.Own(
                  settings.pod(), settings.ownMongod(), settings.configServer()),
              cluster,
              new StateWriter(client, scope, cluster, settings.pod(), clock),
              mongods,
              users,
              names,
              stalls,
              restarts,
              hook::in,
              outcome -> set.service().explain(outcome, self, settings),
              text -> setEvents.record(new EventRecorder.Note(true, "writes-not-drained", text)));
      TerminationHandler terminationHandler =
          new TerminationHandler(podTermination, shutdown::stay);
      List<ControlLoop.Listener> listeners = new ArrayList<>();
      listeners.add((_, _) -> shutdown.checkpoint()); // some listeners send commands
      listeners.add(health);
      listeners.add(stalls);
      listeners.add((step, _) -> exit.bypassIfStalled(step.snapshot()));
      listeners.add(readinessReporter(health));
      listeners.add((step, begun) -> reportEnd(step, cluster));
      listeners.add(authReporter(mongods, meters));
      listeners.add(
          new AccessReporter(
              podEvents::record,
              AccessReporter.advice(scope.namespace(), scope.statefulSet()),
              steady));
      if (settings.access().tls().isPresent()) {
        CertificateRenewal renewal = certificateRenewal(mongods, meters, cluster);
        listeners.add(renewal);
        shutdown.onHalt(renewal.start()::interrupt);
        ActiveTlsWriter activeTls =
            new ActiveTlsWriter(
                client,
                scope,
                settings.pod(),
                cluster::statefulSet,
                foreignMembers::holdsForOtherSite,
                setEvents::record,
                clock);
        shutdown.onHalt(activeTls.start(shutdown::checkpoint)::interrupt);
      }
      shutdown.onHalt(setEvents.start()::interrupt);
      listeners.add(decisionReporter(setEvents, ownPod, meters, shutdown));
      listeners.add(meters);
      VitalsMonitor vitals =
          meters.ofVitals(
              new SidecarVitalsAccess(
                  settings, mongods, cluster, ownPod, () -> meters.refused("pod-metadata")),
              clock);
      listeners.add(vitals);
      shutdown.onHalt(vitals.start()::interrupt);
      listeners.add(
          new NodeReporter(scope.namespace(), setEvents::record, meters::nodesFailed, clock));
      listeners.add(
          new OwnNameCheck(
              OwnNameCheck::connect, setEvents::record, meters::ownNameUnreachable, steady));
      listeners.add(podTermination);
      listeners.add(hook);
      listeners.add(userCreation(mongods));
      listeners.add(terminationHandler);
      listeners.add(
          new BackupLockRelease(
              () -> cluster.hasBackup(settings.pod()),
              inUse -> mongods.endBackupLock(settings.ownMongod(), inUse)));
      listeners.add((_, _) -> expectBackups(cluster));
      listeners.add(foreignMembers);
      listeners.add(new BackupEvents(backups::latest, setEvents::record, clock));
      shutdown.onHalt(history.start()::interrupt);
      HistoryObserver observer =
          new HistoryObserver(cluster::objects, backups::latest, history::add, clock, steady);
      listeners.add(new ConditionReporter(setEvents::record, observer::add, clock));
      listeners.add(observer);
      RollbackReporter rollbacks = rollbackReporter(mongods, cluster, ownPod, observer, meters);
      listeners.add(rollbacks);
      shutdown.onHalt(rollbacks.start()::interrupt);
      OplogResizer oplog =
          new OplogResizer(
              cluster::statefulSet, () -> mongods.oplog(settings.ownMongod()), podEvents::record);
      listeners.add(oplog);
      shutdown.onHalt(oplog.start()::interrupt);
      MemberReporter reporter =
          new MemberReporter(
              new SidecarReportAccess(settings, mongods, cluster, ownPod), wakeup::ring, clock);
      listeners.add(reporter);
      serveReports.accept(reporter);
      shutdown.onHalt(reporter.start()::interrupt);
      listeners.add(
          new CoordinatorWiring(settings, client, scope, clock, steady)
              .listener(
                  cluster::statefulSet,
                  routers,
                  List.of(meters.ofCluster(), reporter),
                  setEvents,
                  mark -> {
                    observer.add(mark);
                    wakeup.ring();
                  },
                  shutdown));
      ControlLoop loop =
          new ControlLoop(
              new GuardedAccess(clusterAccess, shutdown::checkpoint),
              policy(),
              clock,
              steady,
              wakeup,
              settings.longestWait(),
              listeners);
      shutdown.onRequest(() -> terminationHandler.asked(loop::stop));
      shutdown.onHalt(loop::stop);
      loop.run(memory);
    }
  }

  /** Until the API server has shown this pod, nothing is known of its mongod's failures. */
  private void reportEnd(Reconciliation step, InformerCache cluster) {
    if (step.snapshot().selfPod().isPresent()) {
      endReporter.see(cluster.mongodEnd(settings.pod()));
    }
  }

  private void expectBackups(InformerCache cluster) {
    if (cluster.hasBackup(settings.pod())) {
      backups.expect();
    }
  }

  /**
   * Fails if a file in the settings for authentication or TLS is invalid. The message names the
   * file.
   */
  private Mongods mongods(MemberHostnames names) throws UnusableSettings {
    try {
      return new Mongods(settings.access(), names::of, wakeup::ring);
    } catch (IllegalArgumentException e) {
      throw new UnusableSettings(List.of(String.valueOf(e.getMessage())));
    }
  }

  private StallMonitor stallMonitor(Mongods mongods, Mongods sampled) {
    HostPort own = settings.ownMongod();
    return new StallMonitor(
        (activity, freeSpace) -> sampled.progress(own).sample(activity, freeSpace),
        () ->
            !mongods.isArbiter(own)
                && !mongods.lacksUser(own)
                && !mongods.lacksCredentials()
                && mongods.authRefusal(own).isEmpty(),
        wakeup::ring,
        clock,
        steady);
  }

  private Policy policy() {
    return new Policy(
        set.setName(), Policy.of(set.setName()).promotionLag(), settings.configServer());
  }

  private ReadinessReporter readinessReporter(Health health) {
    return new ReadinessReporter(
        () ->
            health
                .objection()
                .map(why -> why + (isLocked() ? ", because a backup has locked it" : "")),
        text -> podEvents.record(new EventRecorder.Note(true, "not-ready", text)),
        steady);
  }

  private boolean isLocked() {
    return backups
        .latest()
        .flatMap(report -> report.progress().lock())
        .filter(lock -> lock.holds(clock.instant()))
        .isPresent();
  }

  private AuthFailureReporter authReporter(Mongods mongods, SidecarMetrics meters) {
    return new AuthFailureReporter(
        () -> {
          Optional<Mongod.Unknown> refusal = mongods.authRefusal(settings.ownMongod());
          meters.authRefused(refusal.isPresent());
          return refusal;
        },
        text -> podEvents.record(new EventRecorder.Note(true, "login-refused", text)));
  }

  private CertificateRenewal certificateRenewal(
      Mongods mongods, SidecarMetrics meters, InformerCache cluster) {
    return new CertificateRenewal(
        new ServedCertificate(
            () -> mongods.servedCertificate(settings.ownMongod()),
            it -> meters.certificateExpires(it.until(), it.renewalDeadline())),
        mongods::certificateInFile,
        () -> ActiveTlsWriter.mountedCas(cluster.statefulSet(), settings),
        () -> mongods.rotateCertificates(settings.ownMongod()),
        clock,
        new CertificateEvents(
            podEvents::record,
            "this pod's mongod",
            CertificateEvents.restart(settings.namespace(), set.scope().statefulSet())));
  }

  private EventRecorder setEvents(Events events) {
    return new EventRecorder(
        note ->
            events.onStatefulSet(
                set.scope().statefulSet(),
                note.warning() ? Events.Type.WARNING : Events.Type.NORMAL,
                note.rule(),
                note.text()));
  }

  private static DecisionReporter decisionReporter(
      EventRecorder recorder, OwnPod ownPod, SidecarMetrics meters, Shutdown shutdown) {
    PodStatusPublisher publisher =
        new PodStatusPublisher(ownPod, () -> meters.refused("pod-metadata"));
    shutdown.onHalt(publisher.start()::interrupt);
    return new DecisionReporter(publisher, recorder);
  }

  private UserWorker userWorker(
      MemberHostnames names,
      RouterUsers routers,
      OwnPod ownPod,
      EventRecorder events,
      Shutdown shutdown) {
    SetScope scope = set.scope();
    return new UserWorker(
        snapshot ->
            UserTask.of(snapshot, scope, settings.access().tls().isPresent())
                .map(task -> routers.route(task, settings.configServer())),
        onChange ->
            new SidecarUserAccess(
                new SecretCache(client, scope.namespace(), onChange),
                scope.statefulSet(),
                names::of,
                settings.ownMongod(),
                settings.access(),
                steady),
        new UserReporter(
            ownPod::publishUsers,
            text -> events.record(new EventRecorder.Note(true, "users", text))),
        wakeup::ring,
        shutdown::checkpoint);
  }

  private RollbackReporter rollbackReporter(
      Mongods mongods,
      InformerCache cluster,
      OwnPod ownPod,
      HistoryObserver history,
      SidecarMetrics meters) {
    return new RollbackReporter(
        settings.pod(),
        () -> mongods.rollbacks(settings.ownMongod()),
        new RollbackReporter.Outputs(
            () -> RollbackAnnotation.of(cluster.objects().pods(), settings.pod()),
            ownPod::publishRollbacks,
            podEvents::record,
            mark -> {
              history.add(mark);
              wakeup.ring();
            },
            meters::rolledBack));
  }

  private UserCreation userCreation(Mongods mongods) {
    return new UserCreation(
        () -> mongods.lacksUser(settings.ownMongod()),
        () -> mongods.ensureUser(settings.ownMongod()),
        primary -> Optional.of(primary).filter(mongods::lacksUser).map(mongods::addUser),
        text ->
            podEvents.record(
                new EventRecorder.Note(
                    true,
                    "login-refused",
                    text
                        + AccessReporter.advice(settings.namespace(), set.scope().statefulSet()))));
  }
}
