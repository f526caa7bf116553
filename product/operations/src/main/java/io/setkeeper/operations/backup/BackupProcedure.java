package io.setkeeper.operations.backup;

import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.LiveRestoreTest;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.BaseBackupProgress;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.status.backup.SetBackups;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A base backup that a user requests, of a replica set or of all sets of a sharded cluster at once.
 * The first step annotates the StatefulSets, and the others read the reports on the pods. It asks
 * no mongod, so it needs no credentials.
 */
public final class BackupProcedure implements Procedure<List<JsonNode>> {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration REPEAT = Duration.ofMinutes(1);

  /** The oplog is archived every minute. */
  private static final Duration ARCHIVED_WITHIN = Duration.ofMinutes(3);

  private final Kube kube;
  private final MongoDeployment deployment;
  private final Optional<ShardedCluster> cluster;
  private final Duration timeout;
  private final InstantSource clock;
  private final List<Request> requests = new ArrayList<>();
  private final List<StepReason> log = new ArrayList<>();
  private Optional<Instant> completed = Optional.empty();
  private boolean hasStartedTest;

  /**
   * @param timeout how long to wait for a backup process that reports nothing
   */
  public BackupProcedure(MongoDeployment deployment, Duration timeout, InstantSource clock) {
    this.kube = deployment.kube();
    this.deployment = deployment;
    this.cluster = deployment.select(_ -> Optional.empty(), Optional::of);
    this.timeout = timeout;
    this.clock = clock;
  }

  /** The state of a set's backups; empty if it has none. */
  public static Optional<BackupReport> backups(Kube kube, MongoSet set) {
    return BackupContainer.in(kube.find(set.ref()).orElseThrow(set::gone))
        .map(_ -> SetBackups.report(set.pods(kube).stream()));
  }

  @Override
  public List<JsonNode> read() {
    return kube.list(Kind.POD, deployment.namespace());
  }

  @Override
  public Plan plan(List<JsonNode> pods) {
    return Plan.withoutSteps(List.of())
        .after(
            sets(pods).stream()
                .map(it ->
                    (report(it, pods).isRestoreTestDisabled()
                            ? BackupReason.REQUEST_UNTESTED
                            : BackupReason.REQUEST)
                        .with(it.name()))
                .toList());
  }

  @Override
  public StepResult step(List<JsonNode> pods) {
    log.clear();
    if (requests.isEmpty()) {
      requests.addAll(sets(pods).stream().map(it -> new Request(it, report(it, pods))).toList());
    } else {
      requests.stream().filter(it -> it.result.isEmpty()).forEach(it -> it.follow(pods));
    }
    startRestoreTest();
    boolean isRunning = requests.stream().anyMatch(it -> it.result.isEmpty());
    if (isRunning || !log.isEmpty()) {
      return new StepResult.Running(List.copyOf(log), isRunning ? INTERVAL : Duration.ZERO);
    }
    return requests.stream()
        .flatMap(it -> it.result.stream())
        .filter(StepResult.Blocked.class::isInstance)
        .findFirst()
        .orElseGet(
            () -> cluster.isPresent() ? awaitArchives(pods) : new StepResult.Done(List.of()));
  }

  /** One run tests all sets, so it starts when their base backups are complete. */
  private void startRestoreTest() {
    List<Request> open = requests.stream().filter(it -> it.result.isEmpty()).toList();
    if (hasStartedTest
        || open.isEmpty()
        || !open.stream().allMatch(it -> it.logged.code() == BackupReason.TEST_DUE)) {
      return;
    }
    hasStartedTest = true;
    kube.find(open.getFirst().set.ref())
        .flatMap(it -> LiveRestoreTest.of(kube, it))
        .map(it ->
            (it.start() ? BackupReason.TEST_STARTED : BackupReason.TEST_SCHEDULED)
                .with(it.cronJob().name()))
        .ifPresent(log::add);
  }

  /**
   * All sets but the shards that have left the cluster. Nothing is requested unless all have
   * backups.
   */
  private List<MongoSet> sets(List<JsonNode> pods) {
    Map<String, Boolean> hasLeft = new HashMap<>();
    clusterBackups(pods).stream()
        .flatMap(it -> it.topology().shards().stream())
        .forEach(it -> hasLeft.put(it.statefulSet(), it.hasLeft()));
    List<MongoSet> sets =
        deployment.replicaSets().stream()
            .filter(it -> !hasLeft.getOrDefault(it.name(), false))
            .toList();
    for (MongoSet set : sets) {
      if (backups(kube, set).isEmpty()) {
        throw new BlockedException(about(set, BackupReason.NO_BACKUPS.with()));
      }
      if (replicas(set) == 0) {
        throw BlockedException.unhealthy(OperationReason.STOPPED.with(set.name()));
      }
      if (isTooSmall(set, report(set, pods))) {
        StepReason why = BackupOutcome.notCopied(BackupReport.NO_SPARE_MEMBER, replicas(set));
        throw BlockedException.unhealthy(about(set, why));
      }
    }
    return sets;
  }

  /** The caller may have started the set since it read the deployment. */
  private int replicas(MongoSet set) {
    return new StatefulSetObject(kube.find(set.ref()).orElseThrow(set::gone)).replicas();
  }

  /** Whether no member can be locked, and no wait changes that. */
  private boolean isTooSmall(MongoSet set, BackupReport report) {
    return replicas(set) < 3
        && report.trouble().equals(BackupReport.NO_SPARE_MEMBER)
        && PodTemplate.of(kube.find(set.ref()).orElseThrow(set::gone)).containers().stream()
            .noneMatch(it -> it.hasVariable(PauseWritesSetting.VARIABLE));
  }

  /** A sharded cluster can be restored only to a time that the archives of all sets cover. */
  private StepResult awaitArchives(List<JsonNode> pods) {
    if (completed.isEmpty()) {
      completed = Optional.of(clock.instant());
      return new StepResult.Running(List.of(BackupReason.AWAIT_ALL_SETS.with()), Duration.ZERO);
    }
    long newest =
        requests.stream()
            .flatMap(it -> it.last.copied().stream())
            .mapToLong(Instant::getEpochSecond)
            .max()
            .orElse(0);
    Optional<ClusterBackups> backups = clusterBackups(pods);
    String state =
        backups
            .map(it -> it.sentence(text()))
            .orElse("Its config servers have not reported its shards.");
    if (backups.stream().flatMap(it -> it.windows().stream()).anyMatch(it -> it.to() >= newest)) {
      return new StepResult.Done(List.of(BackupReason.RESTORABLE.with(state)));
    }
    return clock.instant().isAfter(completed.get().plus(ARCHIVED_WITHIN))
        ? StepResult.Blocked.unhealthy(BackupReason.NOT_RESTORABLE.with(deployment.ref(), state))
        : new StepResult.Running(List.of(), INTERVAL);
  }

  private Optional<ClusterBackups> clusterBackups(List<JsonNode> pods) {
    return cluster.flatMap(it -> SetBackups.ofCluster(it, pods));
  }

  private static BackupReport report(MongoSet set, List<JsonNode> pods) {
    return SetBackups.report(pods.stream().filter(it -> set.owns(Json.name(it))));
  }

  private ReportText text() {
    return new ReportText(clock.instant(), ZoneId.systemDefault());
  }

  /** The same reason, whose message names this set. */
  private static StepReason about(MongoSet set, StepReason reason) {
    Map<String, Object> facts = new HashMap<>(reason.facts());
    facts.putAll(Map.of("set", set.setName(), "statefulSet", set.name()));
    return new StepReason(reason.code(), facts);
  }

  /** The request to one set, and its progress. */
  private final class Request {
    private final MongoSet set;
    private final Instant time;
    private final Instant begun = clock.instant();
    private Instant idleSince = begun;
    private Instant silentSince = begun;
    private Instant loggedAt = begun;
    private StepReason logged;
    private BackupReport last = BackupReport.NONE;
    private Optional<StepResult> result = Optional.empty();

    /**
     * Makes the request. It is later than the last report, even if this machine's clock is behind.
     */
    Request(MongoSet set, BackupReport report) {
      this.set = set;
      Instant newest = Collections.max(List.of(begun, report.at(), report.copied().orElse(begun)));
      time = newest.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
      AnnotationPatch request = AnnotationPatch.set(Annotations.BACKUP_REQUEST, time.toString());
      kube.patch(set.ref(), request.addTo(Json.object()));
      logged = about(set, BackupReason.ORDERED.with(text().words(time)));
      log(logged);
    }

    void follow(List<JsonNode> pods) {
      Instant now = clock.instant();
      BackupReport report = report(set, pods);
      // A process that works reports at least every minute.
      silentSince = report.at().equals(last.at()) ? silentSince : now;
      idleSince = report.progress().step().isEmpty() ? idleSince : now;
      last = report;
      StepResult outcome =
          new BackupOutcome(time, replicas(set), text())
              .of(report, Duration.between(idleSince, now));
      if (outcome instanceof StepResult.Waiting waiting) {
        await(waiting.what(), now);
        return;
      }
      if (outcome instanceof StepResult.Done done) {
        done.summary().forEach(this::log);
      }
      result = Optional.of(outcome.map(it -> about(set, it)));
    }

    private void await(StepReason what, Instant now) {
      if (!what.equals(logged) || now.isAfter(loggedAt.plus(REPEAT))) {
        long minutes = Duration.between(begun, now).toMinutes();
        StepReason line = what.equals(logged) ? BackupReason.STILL.with(what, minutes) : what;
        log(cluster.isPresent() ? line : BackupReason.WAITING.with(line));
        logged = what;
        loggedAt = now;
      }
      if (now.isAfter(silentSince.plus(timeout))) {
        result =
            Optional.of(
                StepResult.Blocked.unhealthy(BackupReason.SILENT.with(timeout.toSeconds(), what)));
      }
    }

    private void log(StepReason line) {
      log.add(cluster.isPresent() ? BackupReason.IN_SET.with(set.name(), line) : line);
    }
  }

  /**
   * What a report says about a requested base backup. Pure.
   *
   * @param order the time that the base backup must have reached
   */
  record BackupOutcome(Instant order, int replicas, ReportText text) {
    /** A process sees a request within seconds, unless it is deleting old backups or starting. */
    private static final Duration TROUBLE_COUNTS = Duration.ofSeconds(20);

    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(3);

    /**
     * Judges a report.
     *
     * @param idle for how long the reports have shown no base backup in progress
     */
    StepResult of(BackupReport report, Duration idle) {
      BaseBackupProgress progress = report.progress();
      if (!progress.step().isEmpty()) {
        return new StepResult.Waiting(BackupReason.IN_PROGRESS.with(progress.step()));
      }
      Optional<BaseBackupProgress.Failure> failure =
          progress.failure().filter(it -> !it.order().isBefore(order));
      if (failure.isPresent()) {
        return StepResult.Blocked.unhealthy(notCopied(failure.get().why(), replicas));
      }
      Optional<Instant> copied = report.copied().filter(time -> !time.isBefore(order));
      if (copied.isPresent()) {
        return made(report, copied.get());
      }
      if (!report.trouble().isEmpty() && idle.compareTo(TROUBLE_COUNTS) > 0) {
        return StepResult.Blocked.unhealthy(notCopied(report.trouble(), replicas));
      }
      return idle.compareTo(ANSWERS_WITHIN) > 0
          ? StepResult.Blocked.unhealthy(BackupReason.NO_ANSWER.with(ANSWERS_WITHIN))
          : new StepResult.Waiting(BackupReason.NOT_BEGUN.with());
    }

    private static StepReason notCopied(String why, int replicas) {
      return why.endsWith(BackupReport.NO_SPARE_MEMBER)
          ? BackupReason.NO_SPARE_MEMBER.with(why, PauseWritesSetting.withoutSpareMember(replicas))
          : BackupReason.NOT_COPIED.with(why);
    }

    private StepResult made(BackupReport report, Instant copied) {
      // A CronJob may test one base backup while the next is taken.
      Optional<BaseBackupProgress.AwaitedTest> awaited = report.progress().awaited();
      Instant since = awaited.isPresent() ? order : copied;
      Optional<RestoreTestResult> restoreTest =
          report.restoreTest().filter(it -> !it.ended().isBefore(since));
      if (restoreTest.filter(it -> !it.fault().isEmpty()).isPresent()) {
        return StepResult.Blocked.unhealthy(
            BackupReason.RESTORE_TEST_FAILED.with(text.words(copied), restoreTest.get().fault()));
      }
      if (awaited.filter(it -> it.tested().isBefore(order)).isPresent()) {
        return new StepResult.Waiting(BackupReason.TEST_DUE.with(awaited.get().state()));
      }
      if (report.window().filter(it -> it.has(copied.getEpochSecond())).isEmpty()) {
        return new StepResult.Waiting(BackupReason.NOT_ARCHIVED.with());
      }
      return new StepResult.Done(
          List.of(
              report
                  .progress()
                  .pause()
                  .map(it -> BackupReason.COPIED_WITH_PAUSE.with(text.words(copied), it.toMillis()))
                  .orElse(BackupReason.COPIED.with(text.words(copied))),
              restoreTest
                  .map(it -> BackupReason.VERIFIED.with(it.took()))
                  .orElse(
                      (report.isRestoreTestDisabled()
                              ? BackupReason.RESTORE_TEST_DISABLED
                              : BackupReason.NO_RESTORE_TEST)
                          .with())));
    }
  }
}
