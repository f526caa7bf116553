package io.setkeeper.operations.maintain;

import io.setkeeper.core.maintenance.Maintenance;
import io.setkeeper.core.maintenance.MaintenanceReason;
import io.setkeeper.core.maintenance.MaintenanceTask;
import io.setkeeper.core.maintenance.StorageSize;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.kubernetes.Events;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.operations.security.certificate.SelfIssuedCertificate;
import io.setkeeper.operations.storage.replace.RebuildAnnotations;
import io.setkeeper.operations.storage.replace.ReplaceProcedure;
import io.setkeeper.operations.storage.replace.ReplaceReason;
import io.setkeeper.operations.storage.replace.ReplaceRequest;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.RescueReason;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.operations.storage.spread.SpreadProcedure;
import io.setkeeper.operations.storage.spread.SpreadReason;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One run of {@code setkeeper maintain}. Each {@link #pass} reads the deployment, lets {@link
 * Maintenance} decide, and takes one step of every task. So a long rebuild delays no expansion, and
 * a task that fails stops no other. The next run tries it again. Used by one thread.
 */
public final class MaintenanceRun implements AutoCloseable {
  /** The permissions that a run needs, for the message if one is missing. */
  public static final String PERMISSIONS = "the permissions for maintain in docs/security/rbac.md";

  private static final Duration SOON = Duration.ofSeconds(2);
  private static final Duration DURING_SYNC = Duration.ofSeconds(10);

  private final MongoDeployment deployment;
  private final Supplier<MongodAccess> credentials;
  private final InstantSource clock;
  private final boolean isDryRun;
  private final Consumer<String> out;
  private final MaintenanceReader reader;
  private final RunRecorder recorder;

  private final Map<String, Operation> rebuilds = new HashMap<>();
  private final Map<String, Operation> spreads = new HashMap<>();
  private final Set<String> announced = new HashSet<>();

  /** The subjects of the tasks that this run has finished or given up. */
  private final Set<String> closed = new HashSet<>();

  /** Why sets could not be spread. */
  private final List<MaintenanceTask.Report> crowded = new ArrayList<>();

  private final List<Failure> failedTasks = new ArrayList<>();
  private final List<Failure> failuresOfPass = new ArrayList<>();
  private List<MaintenanceTask.Report> reports = List.of();

  /**
   * Something that a run could not do.
   *
   * @param isMistake whether the cause is an invalid policy
   */
  public record Failure(String statefulSet, String message, boolean isMistake) {}

  /**
   * @param out receives a line for each task and step
   */
  public MaintenanceRun(
      MongoDeployment deployment,
      Supplier<MongodAccess> credentials,
      InstantSource clock,
      boolean isDryRun,
      Consumer<String> out) {
    this.deployment = deployment;
    this.credentials = credentials;
    this.clock = clock;
    this.isDryRun = isDryRun;
    this.out = out;
    this.reader = new MaintenanceReader(deployment, this::target);
    this.recorder = new RunRecorder(deployment.kube(), deployment.namespace(), clock);
  }

  /** Makes one pass, and returns the delay before the next; empty if nothing is left to do. */
  public Optional<Duration> pass() {
    failuresOfPass.clear();
    ObservedDeployment seen = read();
    List<MaintenanceTask> tasks = Maintenance.decide(seen.state(), clock.instant());
    reports =
        tasks.stream()
            .filter(MaintenanceTask.Report.class::isInstance)
            .map(MaintenanceTask.Report.class::cast)
            .filter(it -> !callsInvalidAbsent(it, seen))
            .toList();
    List<Duration> delays = new ArrayList<>();
    Set<String> spreading = new HashSet<>();
    for (MaintenanceTask task : tasks) {
      // The sets of a sharded cluster take turns. One that has no room lets the next one continue.
      boolean isSpread = task instanceof MaintenanceTask.Spread;
      if (closed.contains(subject(task)) || (isSpread && !spreading.isEmpty())) {
        continue;
      }
      attempt(task, seen).ifPresent(delays::add);
      if (isSpread && !closed.contains(subject(task))) {
        spreading.add(task.statefulSet());
      }
    }
    // Placeholders could keep a restarting member from its node.
    spreads.forEach((set, operation) -> {
      if (!spreading.contains(set)) {
        abort(set, operation);
      }
    });
    return delays.stream().min(Comparator.naturalOrder());
  }

  /** The policy takes an invalid annotation for an absent one, and the run fails with its error. */
  private static boolean callsInvalidAbsent(
      MaintenanceTask.Report report, ObservedDeployment seen) {
    return report.why().code() == MaintenanceReason.EXPANSION_DISABLED
        && Json.has(
            seen.set(report.statefulSet()).set().statefulSet(),
            "metadata",
            "annotations",
            MaintenanceAnnotations.MAX_STORAGE);
  }

  /** Reports the state after the last pass, records the run, and returns what has failed. */
  public List<Failure> finish() {
    spreads.forEach(this::abort);
    List<Failure> failures = new ArrayList<>(failedTasks);
    failures.addAll(failuresOfPass);
    for (MaintenanceTask.Report report :
        Stream.concat(reports.stream(), crowded.stream()).toList()) {
      String text = text(report.statefulSet(), report.why());
      switch (report.level()) {
        case INFO -> out.accept(text);
        case WAITING -> {}
        case WARNING -> {
          out.accept("Warning: " + text);
          if (!isDryRun) {
            recorder.event(
                report.statefulSet(), Events.Type.WARNING, "Maintenance needs attention", text);
          }
        }
        case FAILURE -> failures.add(new Failure(report.statefulSet(), text, false));
      }
    }
    if (announced.isEmpty()
        && failures.isEmpty()
        && reports.stream().allMatch(it -> it.level() == MaintenanceTask.Level.INFO)) {
      out.accept("Nothing is due");
    }
    for (MongoSet set : isDryRun ? List.<MongoSet>of() : deployment.replicaSets()) {
      try {
        recorder.finished(
            set.name(),
            failures.stream()
                .filter(it -> it.statefulSet().equals(set.name()))
                .map(Failure::message)
                .distinct()
                .toList());
      } catch (ApiException e) {
        failures.add(failure(set.name(), e));
      }
    }
    return failures;
  }

  private ObservedDeployment read() {
    MongoSet first = deployment.users();
    JsonNode object = deployment.kube().find(first.ref()).orElseThrow(first::gone);
    // The certificate of a shard belongs to its sharded cluster.
    boolean isWhole = new StatefulSetObject(object).cluster().equals(deployment.clusterName());
    Optional<SelfIssuedCertificate> certificate =
        isWhole
            ? tryToRead(first, () -> SelfIssuedCertificate.read(target(first))).flatMap(it -> it)
            : Optional.empty();
    List<MaintainedSet> sets =
        deployment.replicaSets().stream()
            .flatMap(set -> tryToRead(set, () -> read(set)).stream())
            .toList();
    List<MaintenanceReader.Served> servers = new ArrayList<>();
    if (certificate.isPresent()) {
      sets.forEach(it -> servers.addAll(reader.members(it.set())));
      tryToRead(first, reader::routers).ifPresent(servers::addAll);
    }
    return new ObservedDeployment(
        object, certificate, sets, servers, sets.size() == deployment.replicaSets().size());
  }

  private MaintainedSet read(MongoSet set) {
    String name = set.name();
    MaintainedSet read = reader.read(set);
    for (String error : MaintenanceAnnotations.errors(read.set().statefulSet())) {
      failuresOfPass.add(
          new Failure(name, text(name, RunReason.INVALID_POLICY.with(name, error)), true));
    }
    if (read.lacksMeasurements(clock.instant())) {
      failuresOfPass.add(new Failure(name, text(name, RunReason.NO_MEASUREMENT.with(name)), false));
    }
    if (!isDryRun) {
      recorder.storage(read);
    }
    return read;
  }

  /**
   * An {@link IllegalArgumentException} is the error for a Secret that has no valid certificate.
   */
  private <T> Optional<T> tryToRead(MongoSet set, Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (BlockedException | CommandException | ApiException | IllegalArgumentException e) {
      failuresOfPass.add(failure(set.name(), e));
      return Optional.empty();
    }
  }

  private Optional<Duration> attempt(MaintenanceTask task, ObservedDeployment seen) {
    if (task instanceof MaintenanceTask.Report report
        && report.level() != MaintenanceTask.Level.WAITING) {
      return Optional.empty();
    }
    if (announced.add(subject(task))) {
      out.accept(text(task.statefulSet(), task.why()));
    }
    try {
      if (isDryRun) {
        check(task, seen);
        return Optional.empty();
      }
      return Optional.of(carryOut(task, seen));
    } catch (BlockedException | CommandException | ApiException e) {
      if (e instanceof ApiException refusal && refusal.isConflict()) {
        return Optional.of(SOON);
      }
      closed.add(subject(task));
      failedTasks.add(failure(task.statefulSet(), e));
      return Optional.empty();
    }
  }

  /** Finds what would block a task, as far as reading shows it. */
  private void check(MaintenanceTask task, ObservedDeployment seen) {
    if (task instanceof MaintenanceTask.Renew) {
      seen.certificate().orElseThrow().checkRenewal();
    } else if (task instanceof MaintenanceTask.Restart restart) {
      admitRestart(restart.pod(), seen);
    } else if (task instanceof MaintenanceTask.Spread spread) {
      Plan plan = operation(spread).plan();
      plan.steps().forEach(it -> printStep(task, it.what()));
      if (plan.blocked().isPresent()) {
        throw new BlockedException(plan.blocked().get());
      }
      if (plan.steps().isEmpty()) {
        plan.closing().forEach(it -> printStep(task, it));
      }
    } else if (task instanceof MaintenanceTask.Rebuild rebuild) {
      Plan plan = operation(rebuild).plan();
      plan.steps().forEach(it -> printStep(task, it.what()));
      losses(plan.notes()).forEach(it -> printStep(task, it));
      Optional<StepResult.Blocked> blocked =
          plan.blocked()
              .or(() -> plan.obstacles().stream().findFirst().map(StepResult.Blocked::refused));
      if (blocked.isPresent()) {
        throw new BlockedException(blocked.get());
      }
    }
  }

  private void admitRestart(String pod, ObservedDeployment seen) {
    PodTemplate any = MongoSet.template(deployment.kube(), seen.first());
    BlockedException.throwIfPresent(
        HiddenVolume.in(seen.pod(pod), any.configMaps()).map(RollOutChecks::refusal));
  }

  private Duration carryOut(MaintenanceTask task, ObservedDeployment seen) {
    Kube kube = deployment.kube();
    switch (task) {
      case MaintenanceTask.Report _ -> {}
      case MaintenanceTask.Renew _ -> {
        Duration lifetime = MaintenanceAnnotations.policy(seen.first()).certificateLifetime();
        StepReason renewed =
            RunReason.RENEWED.with(
                seen.certificate().orElseThrow().renew(lifetime, clock.instant()));
        printStep(task, renewed);
        done(task, "Certificate renewed", renewed);
      }
      case MaintenanceTask.Restart(_, String pod, StepReason why) -> {
        admitRestart(pod, seen);
        kube.deleteIfSame(Ref.to(Kind.POD, deployment.namespace(), pod).path(), seen.pod(pod));
        done(task, "Pod restarted", why);
      }
      case MaintenanceTask.Expand(String set, String pvc, StorageSize size, StepReason why) -> {
        seen.set(set)
            .pvc(pvc)
            .orElseThrow()
            .request(kube, deployment.namespace(), MaintainedSet.quantity(size), clock.instant());
        done(task, "Volume expanded", why);
      }
      case MaintenanceTask.CancelRebuild(String name, int ordinal, StepReason why) -> {
        ObservedSet set = seen.set(name).set();
        target(set(name)).patches().annotate(set, new RebuildAnnotations(set, ordinal).cancelled());
        // If the fault returns, the next run begins a new operation.
        closed.add(subject(new MaintenanceTask.Rebuild(name, ordinal, why)));
        done(task, "Member rebuild cancelled", why);
      }
      case MaintenanceTask.Rebuild rebuild -> {
        return step(rebuild);
      }
      case MaintenanceTask.Spread spread -> {
        return step(spread);
      }
    }
    return SOON;
  }

  private Duration step(MaintenanceTask.Rebuild task) {
    switch (operation(task).step()) {
      case StepResult.Begun(List<StepReason> notes) -> {
        losses(notes).forEach(it -> printStep(task, it));
        return step(task);
      }
      case StepResult.Running running -> {
        return running.requeueAfter();
      }
      case StepResult.Blocked blocked -> throw new BlockedException(blocked);
      case StepResult.Waiting(StepReason what, boolean isUnbounded) -> {
        printStep(task, what);
        return isUnbounded ? DURING_SYNC : SOON;
      }
      case StepResult.Applied(StepReason what, _) -> {
        printStep(task, what);
        if (what.code() == VolumeReason.TAKING_VOTE || what.code() == VolumeReason.MARKING) {
          record(task, "Member rebuild started", task.why());
        } else if (what.code() == ReplaceReason.EXPANDING) {
          record(task, "Volume expanded", what);
        }
      }
      case StepResult.Done(List<StepReason> summary) -> {
        printStep(task, summary.getFirst());
        done(task, "Member rebuilt", summary.getFirst());
      }
    }
    return SOON;
  }

  private Duration step(MaintenanceTask.Spread task) {
    switch (operation(task).step()) {
      case StepResult.Begun _, StepResult.Running _ -> {}
      case StepResult.Blocked blocked -> throw new BlockedException(blocked);
      case StepResult.Waiting(StepReason what, boolean isUnbounded) -> {
        printStep(task, what);
        return isUnbounded ? DURING_SYNC : SOON;
      }
      case StepResult.Applied(StepReason what, List<StepReason> notes) -> {
        losses(notes).forEach(it -> printStep(task, it));
        printStep(task, what);
        SpreadReason.event(what).ifPresent(it -> record(task, it, what));
      }
      case StepResult.Done(List<StepReason> summary) -> {
        closed.add(subject(task));
        if (summary.getFirst().code() == SpreadReason.POINT) {
          String set = task.statefulSet();
          StepReason why =
              RunReason.NOT_SPREAD.with(summary.getFirst(), text(set, summary.getLast()));
          crowded.add(new MaintenanceTask.Report(set, MaintenanceTask.Level.WARNING, why));
        }
      }
    }
    return SOON;
  }

  private Operation operation(MaintenanceTask.Spread task) {
    return spreads.computeIfAbsent(
        task.statefulSet(),
        it -> SpreadProcedure.of(target(set(it)), true, RescueOptions.UNATTENDED));
  }

  private void abort(String statefulSet, Operation spread) {
    try {
      var _ = spread.abort();
    } catch (ApiException e) {
      failuresOfPass.add(failure(statefulSet, e));
    }
  }

  private static List<StepReason> losses(List<StepReason> notes) {
    return notes.stream()
        .filter(it -> it.code() instanceof RescueReason || it.code() instanceof SideEffectReason)
        .toList();
  }

  private Operation operation(MaintenanceTask.Rebuild task) {
    return rebuilds.computeIfAbsent(
        subject(task),
        _ ->
            ReplaceProcedure.of(
                target(set(task.statefulSet())),
                new ReplaceRequest(task.ordinal(), false, true, false),
                RescueOptions.UNATTENDED));
  }

  /** What makes a task the same as one of an earlier pass. */
  private static String subject(MaintenanceTask task) {
    return switch (task) {
      case MaintenanceTask.Renew renew -> renew.why().toString();
      case MaintenanceTask.Report report -> report.why().toString();
      case MaintenanceTask.Restart restart -> "restart " + restart.pod();
      case MaintenanceTask.Expand expand -> "expand " + expand.pvc() + " " + expand.size();
      case MaintenanceTask.Rebuild rebuild ->
          "rebuild " + task.statefulSet() + " " + rebuild.ordinal();
      case MaintenanceTask.Spread _ -> "spread " + task.statefulSet();
      case MaintenanceTask.CancelRebuild cancel ->
          "cancel " + task.statefulSet() + " " + cancel.ordinal();
    };
  }

  private void done(MaintenanceTask task, String what, StepReason message) {
    closed.add(subject(task));
    record(task, what, message);
  }

  private void record(MaintenanceTask task, String what, StepReason message) {
    recorder.action(
        task.statefulSet(), Events.Type.NORMAL, what, text(task.statefulSet(), message));
  }

  private void printStep(MaintenanceTask task, StepReason step) {
    String line = "  " + wording(task.statefulSet()).of(step);
    if (announced.add(line)) {
      out.accept(line);
    }
  }

  private Failure failure(String statefulSet, RuntimeException e) {
    RuntimeException worded =
        switch (e) {
          case BlockedException it -> wording(statefulSet).refusal(it.blocked());
          case ApiException it -> deployment.runtime().refusal(it, PERMISSIONS);
          default -> e;
        };
    return new Failure(
        statefulSet,
        String.valueOf(worded.getMessage()).strip().replaceAll("\\.?\\n\\s*", ". "),
        false);
  }

  private String text(String statefulSet, StepReason reason) {
    Wording wording = wording(statefulSet);
    return wording.of(reason) + wording.remedy(reason).map(". "::concat).orElse("");
  }

  private Wording wording(String statefulSet) {
    return new Wording(deployment.runtime(), set(statefulSet), deployment.clusterName(), "");
  }

  private MongoSet set(String name) {
    return deployment.statefulSets().stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private OperationTarget target(MongoSet set) {
    return new OperationTarget(deployment.kube(), deployment.runtime(), set, credentials, clock);
  }

  @Override
  public void close() {
    try (reader) {
      rebuilds.values().forEach(Operation::close);
      spreads.values().forEach(Operation::close);
    }
  }
}
