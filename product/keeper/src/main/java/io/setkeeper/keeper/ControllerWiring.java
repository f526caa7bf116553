package io.setkeeper.keeper;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.history.Mark;
import io.setkeeper.keeper.access.GuardedAccess;
import io.setkeeper.keeper.access.MemberHostnames;
import io.setkeeper.keeper.access.SidecarClusterAccess;
import io.setkeeper.keeper.access.SyncSourceRequests;
import io.setkeeper.keeper.history.HistoryObserver;
import io.setkeeper.keeper.history.HistoryWriter;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.keeper.http.Health;
import io.setkeeper.keeper.identity.SetFinder;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.keeper.loop.ControlLoop.Listener;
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
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.settings.UnusableSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The wiring of the control loop of one replica set. It creates the loop's parts and runs it.
 *
 * <p>Each feature has a method that starts its threads and returns its listeners. The methods are
 * in the order in which the loop calls these listeners after a pass. A listener that sends a
 * command delays all that follow it.
 *
 * @param podEvents writes the Events about this pod
 * @param endReporter reports the failures of this pod's mongod
 * @param backups the reports of this pod's backup process
 * @param finalArchive waits for that process if the set is shutting down
 * @param copyOrder tells that process which base backup is requested
 * @param acknowledgedLoss tells it which loss of backups is acknowledged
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
    Shutdown shutdown,
    OwnPod ownPod,
    SidecarMetrics meters,
    EventRecorder podEvents,
    MongodExitReporter endReporter,
    BackupReports backups,
    FinalArchiveGate finalArchive,
    StatefulSetRequests copyOrder,
    StatefulSetRequests acknowledgedLoss,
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
      ArbiterRule arbiterRule,
      Health health,
      PodTermination podTermination,
      PreStopHook hook,
      ForeignMemberRequests foreignMembers)
      throws UnusableSettings {
    SetScope scope = set.scope();
    MemberHostnames names = new MemberHostnames(settings.ownMongod(), self().host());
    try (Mongods mongods = mongods(names);
        // A connection of its own, so that no command of the control loop can delay or close it.
        Mongods sampled = new Mongods(settings.access(), FOR_SAMPLES, names::of, () -> {});
        HistoryWriter history =
            new HistoryWriter(new HistoryStore(client, scope, clock)::update, steady);
        InformerCache cluster = new InformerCache(client, scope, wakeup::ring)) {
      // The parts that several features share.
      Shared shared = new Shared(mongods, cluster, setEvents());
      StallMonitor stalls = stallMonitor(mongods, sampled);
      RouterUsers routers = new RouterUsers(wakeup::ring);
      UserWorker users = userWorker(shared, names, routers);
      ExitPreparation exit = new ExitPreparation(mongods, settings.ownMongod());
      TerminationHandler termination = new TerminationHandler(podTermination, shutdown::stay);
      HistoryObserver observer =
          new HistoryObserver(cluster::objects, backups::latest, history::add, clock, steady);
      MemberReporter reporter =
          new MemberReporter(
              new SidecarReportAccess(settings, mongods, cluster, ownPod), wakeup::ring, clock);

      List<Listener> listeners = new ArrayList<>();
      listeners.add((_, _) -> shutdown.checkpoint()); // some listeners send commands
      listeners.addAll(forHealth(shared, health, arbiterRule, stalls, exit));
      listeners.addAll(forAccess(shared));
      listeners.addAll(forTls(shared, foreignMembers));
      listeners.addAll(forMonitoring(shared));
      listeners.addAll(forTermination(podTermination, hook, termination, exit));
      listeners.addAll(forSidecarUser(shared, users, routers));
      listeners.addAll(forBackups(shared, foreignMembers));
      listeners.addAll(forHistory(shared, history, observer));
      listeners.add(forRollbacks(shared, observer));
      listeners.add(forOplog(shared));
      listeners.add(forIndexBuilds(shared, names));
      listeners.add(new SyncSourceRequests(shared.mongods(), settings.ownMongod()));
      listeners.add(forStatus(reporter));
      listeners.add(forSharding(shared, routers, reporter, observer));

      ControlLoop loop =
          new ControlLoop(
              clusterAccess(shared, users, names, stalls, hook),
              policy(),
              clock,
              steady,
              wakeup,
              settings.longestWait(),
              listeners);
      shutdown.onRequest(() -> termination.asked(loop::stop));
      shutdown.onHalt(loop::stop);
      loop.run(memory);
    }
  }

  /**
   * The parts that most features need.
   *
   * @param setEvents writes the Events about the StatefulSet
   */
  private record Shared(Mongods mongods, InformerCache cluster, EventRecorder setEvents) {}

  private HostPort self() {
    return set.scope().host(settings.pod());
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

  private EventRecorder setEvents() {
    Events events = new Events(client, set.scope().namespace(), settings.pod(), clock);
    return new EventRecorder(note ->
        events.onStatefulSet(
            set.scope().statefulSet(),
            note.warning() ? Events.Type.WARNING : Events.Type.NORMAL,
            note.rule(),
            note.text()));
  }

  private StallMonitor stallMonitor(Mongods mongods, Mongods sampled) {
    HostPort own = settings.ownMongod();
    StallMonitor stalls =
        new StallMonitor(
            (activity, freeSpace) -> sampled.progress(own).sample(activity, freeSpace),
            () ->
                !mongods.isArbiter(own)
                    && !mongods.lacksUser(own)
                    && !mongods.lacksCredentials()
                    && mongods.authRefusal(own).isEmpty(),
            wakeup::ring,
            clock,
            steady);
    meters.commitAge(stalls::commitAge);
    shutdown.onHalt(stalls.start(shutdown::checkpoint)::interrupt);
    return stalls;
  }

  private UserWorker userWorker(Shared shared, MemberHostnames names, RouterUsers routers) {
    SetScope scope = set.scope();
    UserWorker users =
        new UserWorker(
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
                text -> shared.setEvents().record(new EventRecorder.Note(true, "users", text))),
            wakeup::ring,
            shutdown::checkpoint);
    shutdown.onHalt(users::stop);
    return users;
  }

  private List<Listener> forHealth(
      Shared shared,
      Health health,
      ArbiterRule arbiterRule,
      StallMonitor stalls,
      ExitPreparation exit) {
    arbiterRule.learn(() -> shared.mongods().isArbiter(settings.ownMongod()));
    return List.of(
        health,
        stalls,
        (step, _) -> exit.bypassIfStalled(step.snapshot()),
        readinessReporter(health),
        (step, _) -> reportEnd(step, shared.cluster()));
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

  /** Until the API server has shown this pod, nothing is known of its mongod's failures. */
  private void reportEnd(Reconciliation step, InformerCache cluster) {
    if (step.snapshot().selfPod().isPresent()) {
      endReporter.see(cluster.mongodEnd(settings.pod()));
    }
  }

  private List<Listener> forAccess(Shared shared) {
    return List.of(
        authReporter(shared.mongods()),
        new AccessReporter(
            podEvents::record,
            AccessReporter.advice(set.scope().namespace(), set.scope().statefulSet()),
            steady));
  }

  private AuthFailureReporter authReporter(Mongods mongods) {
    return new AuthFailureReporter(
        () -> {
          Optional<Mongod.Unknown> refusal = mongods.authRefusal(settings.ownMongod());
          meters.authRefused(refusal.isPresent());
          return refusal;
        },
        text -> podEvents.record(new EventRecorder.Note(true, "login-refused", text)));
  }

  private List<Listener> forTls(Shared shared, ForeignMemberRequests foreignMembers) {
    if (settings.access().tls().isEmpty()) {
      return List.of();
    }
    CertificateRenewal renewal = certificateRenewal(shared.mongods(), shared.cluster());
    shutdown.onHalt(renewal.start()::interrupt);
    ActiveTlsWriter activeTls =
        new ActiveTlsWriter(
            client,
            set.scope(),
            settings.pod(),
            shared.cluster()::statefulSet,
            foreignMembers::holdsForOtherSite,
            shared.setEvents()::record,
            clock);
    shutdown.onHalt(activeTls.start(shutdown::checkpoint)::interrupt);
    return List.of(renewal);
  }

  private CertificateRenewal certificateRenewal(Mongods mongods, InformerCache cluster) {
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

  private List<Listener> forMonitoring(Shared shared) {
    EventRecorder events = shared.setEvents();
    shutdown.onHalt(events.start()::interrupt);
    Runnable refused = () -> meters.refused("pod-metadata");
    PodStatusPublisher publisher = new PodStatusPublisher(ownPod, refused);
    shutdown.onHalt(publisher.start()::interrupt);
    VitalsMonitor vitals =
        meters.ofVitals(
            new SidecarVitalsAccess(settings, shared.mongods(), shared.cluster(), ownPod, refused),
            clock);
    shutdown.onHalt(vitals.start()::interrupt);
    return List.of(
        new DecisionReporter(publisher, events),
        meters,
        vitals,
        new NodeReporter(set.scope().namespace(), events::record, meters::nodesFailed, clock),
        new OwnNameCheck(
            OwnNameCheck::connect, events::record, meters::ownNameUnreachable, steady));
  }

  private static List<Listener> forTermination(
      PodTermination podTermination,
      PreStopHook hook,
      TerminationHandler termination,
      ExitPreparation exit) {
    hook.beforeItEnds(exit::run);
    return List.of(podTermination, hook, termination);
  }

  /** Without the key file, a sidecar that has lost its user can change nothing. */
  private List<Listener> forSidecarUser(Shared shared, UserWorker users, RouterUsers routers) {
    Mongods mongods = shared.mongods();
    Optional<Credentials> user = settings.access().credentials().filter(Credentials::canBeCreated);
    if (user.isEmpty() || settings.access().keyFile().isEmpty()) {
      return List.of(userCreation(mongods, () -> false));
    }
    SidecarUserRepair repair =
        new SidecarUserRepair(
            () -> mongods.sidecarUser(settings.ownMongod(), user.get()),
            users::refresh,
            () -> {
              if (mongods.lacksUser(settings.ownMongod())) {
                mongods.retryUser();
              }
              routers.userChanged();
            },
            shared.setEvents()::record,
            clock);
    shutdown.onHalt(repair.start(shutdown::checkpoint)::interrupt);
    return List.of(userCreation(mongods, repair::isOutdated), repair);
  }

  /**
   * @param isOutdated whether the user has got another password than the sidecar's
   */
  private Listener userCreation(Mongods mongods, BooleanSupplier isOutdated) {
    Function<Supplier<Outcome>, Outcome> unlessOutdated =
        create -> isOutdated.getAsBoolean() ? UserCreation.OUTDATED : create.get();
    return new UserCreation(
        () -> mongods.lacksUser(settings.ownMongod()),
        () -> unlessOutdated.apply(() -> mongods.ensureUser(settings.ownMongod())),
        primary ->
            Optional.of(primary)
                .filter(mongods::lacksUser)
                .map(it -> unlessOutdated.apply(() -> mongods.addUser(it))),
        text ->
            podEvents.record(
                new EventRecorder.Note(
                    true,
                    "login-refused",
                    text
                        + AccessReporter.advice(settings.namespace(), set.scope().statefulSet()))));
  }

  private List<Listener> forBackups(Shared shared, ForeignMemberRequests foreignMembers) {
    copyOrder.readWith(() -> shared.cluster().annotation(Annotations.BACKUP_REQUEST));
    acknowledgedLoss.readWith(() -> shared.cluster().annotation(Annotations.ACKNOWLEDGED_LOSS));
    finalArchive.reportTo(result -> shared.setEvents().record(BackupEvents.atShutdown(result)));
    return List.of(
        new BackupLockRelease(
            () -> shared.cluster().hasBackup(settings.pod()),
            inUse -> shared.mongods().endBackupLock(settings.ownMongod(), inUse)),
        (_, _) -> expectBackups(shared.cluster()),
        new SeedResponder(
            shared.mongods().seedRequests(settings.ownMongod()),
            policy(),
            shared.cluster()::objects),
        foreignMembers,
        new BackupEvents(backups::latest, shared.setEvents()::record, clock));
  }

  private void expectBackups(InformerCache cluster) {
    if (cluster.hasBackup(settings.pod())) {
      backups.expect();
    }
  }

  private List<Listener> forHistory(
      Shared shared, HistoryWriter history, HistoryObserver observer) {
    shutdown.onHalt(history.start()::interrupt);
    return List.of(
        new ConditionReporter(shared.setEvents()::record, observer::add, clock), observer);
  }

  private Listener forRollbacks(Shared shared, HistoryObserver observer) {
    RollbackReporter rollbacks =
        new RollbackReporter(
            settings.pod(),
            () -> shared.mongods().rollbacks(settings.ownMongod()),
            new RollbackReporter.Outputs(
                () -> RollbackAnnotation.of(shared.cluster().objects().pods(), settings.pod()),
                ownPod::publishRollbacks,
                podEvents::record,
                mark -> addToHistory(observer, mark),
                meters::rolledBack));
    shutdown.onHalt(rollbacks.start()::interrupt);
    return rollbacks;
  }

  /** Adds a mark from another thread. The next pass records it. */
  private void addToHistory(HistoryObserver observer, Mark mark) {
    observer.add(mark);
    wakeup.ring();
  }

  private Listener forOplog(Shared shared) {
    OplogResizer oplog =
        new OplogResizer(
            shared.cluster()::statefulSet,
            () -> shared.mongods().oplog(settings.ownMongod()),
            podEvents::record);
    shutdown.onHalt(oplog.start()::interrupt);
    return oplog;
  }

  /** The loop closes its connections to the members that it does not need, so these are apart. */
  private Listener forIndexBuilds(Shared shared, MemberHostnames names) {
    IndexBuildRelease builds =
        new IndexBuildRelease(
            () -> shared.mongods().vitals(settings.ownMongod()).indexBuilds(),
            member -> {
              try (Mongods other = new Mongods(settings.access(), names::of, () -> {})) {
                return other.vitals(member).indexBuilds().list().orElse(List.of());
              }
            },
            shared.setEvents()::record);
    shutdown.onHalt(builds.start()::interrupt);
    return builds;
  }

  private Listener forStatus(MemberReporter reporter) {
    serveReports.accept(reporter);
    shutdown.onHalt(reporter.start()::interrupt);
    return reporter;
  }

  private Listener forSharding(
      Shared shared, RouterUsers routers, MemberReporter reporter, HistoryObserver observer) {
    return new CoordinatorWiring(settings, client, set.scope(), clock, steady)
        .listener(
            shared.cluster()::statefulSet,
            routers,
            List.of(meters.ofCluster(), reporter),
            shared.setEvents(),
            mark -> addToHistory(observer, mark),
            shutdown);
  }

  private GuardedAccess clusterAccess(
      Shared shared,
      UserWorker users,
      MemberHostnames names,
      StallMonitor stalls,
      PreStopHook hook) {
    return new GuardedAccess(
        new SidecarClusterAccess(
            new SidecarClusterAccess.Own(
                settings.pod(), settings.ownMongod(), settings.configServer()),
            shared.cluster(),
            new StateWriter(client, set.scope(), shared.cluster(), settings.pod(), clock),
            shared.mongods(),
            users,
            names,
            stalls,
            restarts,
            hook::in,
            outcome -> set.service().explain(outcome, self(), settings),
            text ->
                shared
                    .setEvents()
                    .record(new EventRecorder.Note(true, "writes-not-drained", text))),
        shutdown::checkpoint);
  }

  private Policy policy() {
    return new Policy(
        set.setName(), Policy.of(set.setName()).promotionLag(), settings.configServer());
  }
}
