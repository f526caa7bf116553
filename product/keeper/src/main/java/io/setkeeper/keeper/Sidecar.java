package io.setkeeper.keeper;

import static java.util.Map.entry;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.Readiness;
import io.setkeeper.core.reconcile.PreStopCheck;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.keeper.http.Health;
import io.setkeeper.keeper.identity.OwnMongod;
import io.setkeeper.keeper.identity.SetFinder;
import io.setkeeper.keeper.log.LogContext;
import io.setkeeper.keeper.loop.MonotonicClock;
import io.setkeeper.keeper.loop.WakeupSignal;
import io.setkeeper.keeper.metrics.BackupMetrics;
import io.setkeeper.keeper.metrics.SidecarMetrics;
import io.setkeeper.keeper.prestop.ArbiterRule;
import io.setkeeper.keeper.prestop.FinalArchiveGate;
import io.setkeeper.keeper.prestop.PodTermination;
import io.setkeeper.keeper.prestop.PreStopHook;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.keeper.stall.RestartRequests;
import io.setkeeper.kubernetes.CheckpointStore;
import io.setkeeper.kubernetes.Events;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.kubernetes.OwnerResolver;
import io.setkeeper.kubernetes.StatefulSetReader;
import io.setkeeper.kubernetes.snapshot.RestoreTestPods;
import io.setkeeper.kubernetes.snapshot.VolumeSnapshots;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.mongodb.settings.UnusableSettings;
import io.setkeeper.observe.MemberReport;
import io.setkeeper.observe.PeerRequirement;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sidecar's process. It serves HTTP, finds the replica set of its pod, and runs the control
 * loop.
 */
final class Sidecar {
  private static final Logger log = LoggerFactory.getLogger(Sidecar.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final int UNUSABLE = 2;

  private final SidecarSettings settings;
  private final KubernetesClient client;
  private final Shutdown shutdown;
  private final InstantSource clock = InstantSource.system();
  private final InstantSource steady = MonotonicClock.system();
  private final WakeupSignal wakeup = new WakeupSignal();
  private final OwnPod ownPod;
  private final Health health;
  private final ArbiterRule arbiterRule = new ArbiterRule(PreStopCheck::answer);
  private final PodTermination podTermination;
  private final PreStopHook preStopHook;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final SidecarMetrics meters;
  private final EventRecorder podEvents;
  private final MongodExitReporter endReporter;
  private final BackupReports backups;
  private final FinalArchiveGate finalArchive;
  private final StatefulSetRequests statefulSet = new StatefulSetRequests();
  private final StatefulSetRequests related = new StatefulSetRequests();
  private final StatefulSetRequests copyOrder = new StatefulSetRequests();
  private final StatefulSetRequests acknowledgedLoss = new StatefulSetRequests();
  private final StatefulSetRequests checkpoint = new StatefulSetRequests();
  private final ForeignMemberRequests foreignMembers = new ForeignMemberRequests();
  private final RestartRequests restarts = new RestartRequests();
  private volatile Endpoints.Receiver reports =
      _ -> EndpointResponse.unavailable("the set has not been read yet");
  private String lastProblem = "";

  Sidecar(SidecarSettings settings, KubernetesClient client, Shutdown shutdown) {
    this.settings = settings;
    this.client = client;
    this.shutdown = shutdown;
    this.ownPod = new OwnPod(client, settings.namespace(), settings.pod());
    this.health = new Health(steady, settings.stuckAfter(), this::readiness, wakeup::ring);
    this.podTermination = new PodTermination(ownPod::fate, PodTermination.TOGETHER);
    this.backups = new BackupReports(ownPod::publishBackup, new BackupMetrics(registry)::show);
    this.finalArchive = new FinalArchiveGate(backups::hasReported, steady);
    this.preStopHook =
        new PreStopHook(
            settings.pod(), podTermination, arbiterRule, finalArchive, wakeup::ring, steady);
    this.meters = new SidecarMetrics(registry, steady, preStopHook::waiting);
    meters.readiness(() -> health.objection().isEmpty());
    Events events = new Events(client, settings.namespace(), settings.pod(), clock);
    this.podEvents =
        new EventRecorder(
            note -> events.onPod(settings.pod(), Events.Type.WARNING, note.rule(), note.text()));
    this.endReporter =
        new MongodExitReporter(
            settings.namespace(),
            settings.pod(),
            text -> podEvents.record(new EventRecorder.Note(true, "mongod-ended", text)),
            meters::mongodEnded);
  }

  /** Runs until the process is asked to stop. Returns the exit code. */
  int run() {
    settings.notes().forEach(log::info);
    shutdown.onHalt(podEvents.start()::interrupt);
    log.info("Managing the replica set of pod {}/{}", settings.namespace(), settings.pod());
    restarts.createPipeIn(settings.restartDirectory());
    if (settings.http().isEmpty()) {
      log.info("HTTP is off (SETKEEPER_HTTP_PORT is 0): mongod's preStop hook gets no answer");
      return begin();
    }
    HostPort http = settings.http().get();
    shutdown.checkpoint(); // the port may belong to the next run of the container
    try (Endpoints endpoints = listen(http)) {
      shutdown.onHalt(endpoints::close);
      log.info("Listening on {}", endpoints.address());
      return begin();
    } catch (IOException e) {
      log.error(
          "Can't listen on {} ({}). If this pod has a second sidecar, remove one of them from the"
              + " StatefulSet. Otherwise set SETKEEPER_HTTP_PORT to a port that is free in this"
              + " pod.",
          http,
          e.getMessage());
      return UNUSABLE;
    }
  }

  private Readiness readiness(Readiness before, Snapshot snapshot, Instant now) {
    return arbiterRule.appliesTo(snapshot)
        ? new Readiness(Optional.empty(), before.primarySeen(), Optional.empty())
        : before.after(snapshot, Policy.PROMOTION_LAG, now);
  }

  private Endpoints listen(HostPort http) throws IOException {
    RestoreTestPods testPods = new RestoreTestPods(client, settings.namespace(), settings.pod());
    return new Endpoints(
        new InetSocketAddress(http.host(), http.port()),
        Map.of(
            "/healthz",
            unlessPaused(health::live),
            "/readyz",
            unlessPaused(health::ready),
            "/metrics",
            unlessPaused(this::scrape),
            "/prestop",
            unlessPaused(this::preStop)),
        Map.ofEntries(
            entry(
                SnapshotRequest.PATH,
                new SnapshotRequests(
                    new VolumeSnapshots(client, settings.namespace(), settings.pod()))),
            entry(SidecarPaths.RESTORE_TEST, _ -> EndpointResponse.ok(testPods.read().text())),
            entry(SidecarPaths.STATEFUL_SET, statefulSet),
            entry(SidecarPaths.RELATED, related),
            entry(SidecarPaths.COPY_ORDER, copyOrder),
            entry(SidecarPaths.ACKNOWLEDGED_LOSS, acknowledgedLoss),
            entry(SidecarPaths.CHECKPOINT, checkpoint),
            entry(SidecarPaths.FOREIGN_MEMBERS, foreignMembers),
            entry(SidecarPaths.STALLED_MEMBERS, _ -> foreignMembers.stalled()),
            entry(SidecarPaths.MEMBERS_PER_NODE, _ -> foreignMembers.perNode()),
            entry(
                PeerRequirement.PATH,
                text -> foreignMembers.testOtherSite(text, settings.access())),
            entry(MemberReport.PATH, text -> reports.receive(text)),
            entry(
                ConnectedClient.PATH,
                new SourceClientRequests(foreignMembers::latest, settings.access())),
            entry(SetShutdown.PATH, _ -> EndpointResponse.ok(finalArchive.notice())),
            entry(FinalArchiveResult.PATH, this::receiveFinalArchive),
            entry(BackupReport.PATH, backups)));
  }

  /** Clients wait for the end of a stalled mongod, so its hook does not ask the API server. */
  private EndpointResponse preStop() throws InterruptedException {
    return EndpointResponse.ok(
        restarts.isRestarting() ? "mongod is being restarted" : preStopHook.await());
  }

  private EndpointResponse scrape() throws InterruptedException {
    meters.beforeScrape();
    return new EndpointResponse(200, "text/plain; version=0.0.4; charset=utf-8", registry.scrape());
  }

  private EndpointResponse receiveFinalArchive(String text) {
    Optional<FinalArchiveResult> result = FinalArchiveResult.parse(text);
    result.ifPresent(finalArchive::finish);
    return result.isPresent()
        ? EndpointResponse.ok("noted")
        : EndpointResponse.refused("this is not a valid archive result");
  }

  private Endpoints.Answer unlessPaused(Endpoints.Answer answer) {
    return () -> {
      shutdown.checkpoint();
      return answer.answer();
    };
  }

  private int begin() {
    try (StartupFence fence = new StartupFence(settings, clock);
        OwnMongod mongod = new OwnMongod(settings)) {
      return begin(fence, mongod);
    }
  }

  private int begin(StartupFence fence, OwnMongod mongod) {
    SetFinder finder = new SetFinder(settings, this::pod, mongod);
    while (!shutdown.asked()) {
      switch (finder.find()) {
        case SetFinder.Found set -> {
          mongod.close();
          fence.close();
          return runLoop(set, fence.memory());
        }
        case SetFinder.Never(String why) -> {
          log.error(why);
          return UNUSABLE;
        }
        case SetFinder.NotYet(String why, boolean byApiServer, var end) -> {
          reportWait(why, byApiServer);
          if (!byApiServer) {
            endReporter.see(end);
          }
        }
      }
      shutdown.checkpoint();
      fence.step(lastProblem);
      shutdown.await(RETRY_INTERVAL);
    }
    return 0;
  }

  private OwnerResolver pod() {
    return OwnerResolver.of(client, settings.namespace(), settings.pod(), settings.podLabels());
  }

  private void reportWait(String why, boolean byApiServer) {
    if (!why.equals(lastProblem)) {
      log.warn("Waiting: {}", why);
      if (byApiServer) {
        meters.refused("identity");
      }
      lastProblem = why;
    }
    health.waitsFor(why);
  }

  private int runLoop(SetFinder.Found set, SidecarMemory memory) {
    LogContext.keeping(set.setName());
    StatefulSetReader reader = new StatefulSetReader(client, set.scope());
    related.readWith(reader::readRelated);
    statefulSet.readWith(reader::read);
    checkpoint.answerWith(new CheckpointStore(client, set.scope())::exchange);
    set.service().warning().ifPresent(log::warn);
    ControllerWiring wiring =
        new ControllerWiring(
            settings,
            client,
            set,
            clock,
            steady,
            wakeup,
            shutdown,
            ownPod,
            meters,
            podEvents,
            endReporter,
            backups,
            finalArchive,
            copyOrder,
            acknowledgedLoss,
            restarts,
            it -> reports = it);
    try {
      wiring.run(memory, arbiterRule, health, podTermination, preStopHook, foreignMembers);
      return 0;
    } catch (UnusableSettings e) {
      log.error(e.getMessage());
      return UNUSABLE;
    }
  }

  /**
   * The receiver of the requests by which this pod's backup process takes a base backup from a
   * VolumeSnapshot.
   */
  private record SnapshotRequests(VolumeSnapshots snapshots) implements Endpoints.Receiver {
    @Override
    public EndpointResponse receive(String text) {
      return SnapshotRequest.parse(text)
          .map(request -> EndpointResponse.ok(snapshots.take(request).text()))
          .orElseGet(() -> EndpointResponse.refused("this is not a valid snapshot request"));
    }
  }
}
