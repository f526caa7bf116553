package io.setkeeper.rehearsal;

import com.mongodb.MongoException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.backup.RecoveryTime;
import io.setkeeper.rehearsal.RehearsalState.Flag;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.backup.LastRehearsal;
import io.setkeeper.system.DurationText;
import io.setkeeper.system.Poll;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A rehearsal: it restores a copy of a deployment from its repository, tests it, and removes or
 * opens it. Each result is stored, so another command can continue with the next step.
 *
 * <p>Why it can't harm the original: the copy has another namespace, its own credentials ({@link
 * CopySourceReader}) and no backups, and restic opens the repository without a lock. The steps get
 * only the {@link RunningCopy}, whose StatefulSets must have the copy's label. Beside the original,
 * only the {@link LastRehearsal} stays.
 */
public final class Rehearsal {

  /** The time in which a copy must be healthy again after a failed step. */
  private static final Duration RECOVERS_WITHIN = Duration.ofMinutes(1);

  private final KubeSession at;
  private final CopySource source;
  private final CopyPlace place;
  private final RehearsalRequest request;
  private final RehearsalState state;
  private final CopyRestore restore;
  private final DataSteps data;
  private final PrintWriter progress;
  private final boolean isNamespaceNamed;
  private volatile boolean hasRestored;

  private Rehearsal(
      KubeSession at,
      CopySource source,
      RehearsalRequest request,
      boolean isNamespaceNamed,
      PrintWriter progress) {
    this.at = at;
    this.source = source;
    this.place = source.place();
    this.request = request;
    this.state = RehearsalState.read(at.kube(), place);
    this.restore = new CopyRestore(at, source, request, progress);
    this.data = new DataSteps(request);
    this.progress = progress;
    this.isNamespaceNamed = isNamespaceNamed;
  }

  /**
   * Reads the repository, and makes the checks. It changes nothing.
   *
   * @param original the running deployment; empty if the choice names a repository
   * @throws CommandException if the rehearsal can't begin
   */
  public static Rehearsal prepare(
      KubeSession at,
      Optional<MongoDeployment> original,
      BackupChoice choice,
      RehearsalRequest request,
      PrintWriter progress)
      throws InterruptedException {
    try (PrivateDirectory files = PrivateDirectory.create()) {
      CopySource source =
          new CopySourceReader(at, choice, request, progress::println).read(original, files);
      // A cloud identity's namespace is meant for real restores, too.
      boolean isNamed =
          choice.restore().into().isPresent()
              || !source
                  .place()
                  .namespace()
                  .equals(
                      CopyPlace.usualNamespace(
                          source.place().sourceNamespace(), source.place().name()));
      Rehearsal rehearsal = new Rehearsal(at, source, request, isNamed, progress);
      rehearsal.check();
      return rehearsal;
    }
  }

  private void check() throws InterruptedException {
    String abort = place.abortCommand(at.runtime());
    state.checkFree(request.invocation());
    if (state.isUnfinished()
        && (!state.command().equals(request.invocation().command())
            || state.is(Flag.WITH_TESTS) == request.tests().isEmpty())) {
      throw new CommandException(
          "The namespace %s has an unfinished rehearsal with other options"
              .formatted(place.namespace()),
          "To resume it: setkeeper %s %s%s%s\n  To remove it: %s"
              .formatted(
                  state.command().stream().map(ShellWord::of).collect(Collectors.joining(" ")),
                  place.source(),
                  at.runtime().options(place.sourceNamespace()),
                  state.is(Flag.WITH_TESTS) ? " -- COMMAND" : "",
                  abort));
    }
    if (state.is(Flag.KEPT) && !request.keep()) {
      throw new CommandException(
          "The namespace %s has a kept copy".formatted(place.namespace()),
          "To refresh it, add --keep; or choose another namespace: --into NAMESPACE");
    }
    if (state.is(Flag.SCRUBBED) && request.scrub().isEmpty()) {
      throw new CommandException(
          "The copy in namespace %s was scrubbed, and this refresh would give its applications the original data"
              .formatted(place.namespace()),
          "Add --scrub SCRIPT; or remove the copy first: %s --yes".formatted(abort));
    }
    if (request.keep()) {
      opening().check();
    }
    new CopyRemoval(
            at.kube(),
            place,
            Stream.concat(state.statefulSets().stream(), names().stream()).toList())
        .check();
    if (!state.exists()) {
      awaitNamespace();
      restore.check();
    } else if (!state.isUnfinished()) {
      restore.checkSource();
    }
  }

  private List<String> names() {
    return source.parts().stream().map(it -> it.set().name()).toList();
  }

  private CopyOpening opening() {
    return new CopyOpening(place, request.manifests().orElse(Path.of(place.namespace())));
  }

  private CopyRemoval removal() {
    return new CopyRemoval(at.kube(), place, state.statefulSets());
  }

  /** The previous rehearsal may have ended a moment ago. */
  private void awaitNamespace() throws InterruptedException {
    BooleanSupplier isSettled =
        () -> at.kube().find(place.namespaceRef()).filter(Json::terminating).isEmpty();
    if (!isSettled.getAsBoolean()) {
      progress.println("Waiting until %s is deleted".formatted(place.namespaceRef()));
      if (!Poll.of(Duration.ofSeconds(1), request.timeout()).until(isSettled)) {
        throw new CommandException(
            "The namespace %s is still terminating".formatted(place.namespace()),
            "Check the finalizers of its remaining objects, and try again");
      }
    }
  }

  /** The steps that are left, and what they need. */
  public RehearsalPlan plan() {
    List<RehearsalStep> left =
        request.steps().stream()
            .filter(it -> !state.isUnfinished() || state.report(it).isEmpty())
            .toList();
    return new RehearsalPlan(source, request, left, state.exists() && !state.isUnfinished());
  }

  /** The advice for a command that stops early. */
  public String continuation() {
    return "The copy stays in namespace %s%s. To resume, run the same command again. To remove it: %s"
        .formatted(
            place.namespace(),
            hasRestored ? "" : ", with the repository's password and keys",
            place.abortCommand(at.runtime()));
  }

  /** Runs the steps that are left. A step that fails is a result, and throws no exception. */
  public RehearsalReport run(OperationDriver driver) throws InterruptedException {
    plan().summary().forEach(progress::println);
    begin();
    List<RehearsalStep> steps = request.steps();
    for (RehearsalStep step : steps) {
      hasRestored = hasPassed(RehearsalStep.RESTORE);
      if (state.report(step).isEmpty()) {
        progress.println(
            "[%d/%d] %s".formatted(steps.indexOf(step) + 1, steps.size(), step.action()));
        perform(step, driver);
      }
    }
    return finish(driver);
  }

  private void begin() {
    if (at.kube().find(place.namespaceRef()).isEmpty()) {
      ObjectNode namespace = Meta.create("v1", Kind.NAMESPACE.kind(), "", place.namespace());
      source.podSecurity(at.kube()).forEach(Json.with(namespace, "metadata", "labels")::put);
      at.kube().create(place.namespaceRef(), isNamespaceNamed ? namespace : place.mark(namespace));
    }
    if (state.isUnfinished()) {
      progress.println("Resuming the unfinished rehearsal");
    } else {
      state
          .restart(request.invocation().command())
          .set(Flag.KEPT, request.keep())
          .set(Flag.WITH_TESTS, !request.tests().isEmpty())
          .set(Flag.TEMPORARY_NAMESPACE, !isNamespaceNamed);
    }
    state.takeOver(request.invocation());
  }

  private void perform(RehearsalStep step, OperationDriver driver) throws InterruptedException {
    if (step == RehearsalStep.RESTORE && !state.is(Flag.BROKEN)) {
      prepareRestore();
    }
    Instant start = Poll.MONOTONIC.instant();
    StepReport report =
        state.is(Flag.BROKEN) && step != RehearsalStep.REMOVAL
            ? StepReport.notPossible("an earlier step has failed", "")
            : attempt(step, driver);
    Duration time = Duration.between(start, Poll.MONOTONIC.instant());
    if (ShutdownSignal.received()) {
      throw new InterruptedException("the signal may have caused the step's result");
    }
    if (report.hasFailed()
        && step != RehearsalStep.REMOVAL
        && (step.isEssential() || !recovers())) {
      state.set(Flag.BROKEN, true);
    }
    state.add(report.after(step, time));
    progress.println("  %s: %s".formatted(report.word(), report.detail()));
  }

  /** The old copy, or a part of a new one, is deleted before the clock of the restore starts. */
  private void prepareRestore() throws InterruptedException {
    if (state.restoredTo().isPresent() && restore.started().isPresent()) {
      state.set(Flag.INTERRUPTED, true).save();
      return;
    }
    if (!state.statefulSets().isEmpty()) {
      progress.println("Deleting the previous copy");
      List<String> retained = removal().run(state.is(Flag.OPENED), request.timeout());
      if (!retained.isEmpty()) {
        progress.println("Warning: " + CopyRemoval.aboutRetained(retained));
      }
      if (request.scrub().isPresent()) {
        // Whoever has used the administrator's password must not see the original data.
        removal().deleteSecrets(source.passwordSecrets());
      }
      restore.check();
    }
    state.beginRestore(names(), source.time());
  }

  private StepReport attempt(RehearsalStep step, OperationDriver driver)
      throws InterruptedException {
    StepFailures failures = new StepFailures(place);
    try {
      return take(step, driver);
    } catch (StepReport.Reached e) {
      return e.report();
    } catch (CommandException e) {
      return failures.of(e);
    } catch (MongoException e) {
      return StepReport.failed("MongoDB: " + e.getMessage(), "See docs/operate/troubleshooting.md");
    } catch (ApiException e) {
      if (e.isTransient()) {
        throw e; // it says nothing about the copy, and the next command resumes
      }
      return failures.of(
          at.runtime().refusal(e, "the permissions in docs/security/roles.md#rehearsals"));
    }
  }

  private StepReport take(RehearsalStep step, OperationDriver driver) throws InterruptedException {
    return switch (step) {
      case RESTORE -> restore(driver);
      case RECOVERY_TIME -> compareRecoveryTime();
      case CREDENTIALS -> data.replacePasswords(copy());
      case SCRUB ->
          new Scrub(
                  new ScrubScript(request.scrub().orElseThrow()),
                  this::copy,
                  source.members(),
                  state)
              .run();
      case TESTS_BEFORE ->
          data.test(
              copy(),
              "Read their output. They had the restored data, with the original's MongoDB version");
      case SPREADING ->
          source.usesAnyNode()
              ? StepReport.notPossible(
                  "--any-node has dropped the rules that spread the members", "")
              : new PlacementSteps(copy()).spreading();
      case NETWORK_POLICY -> new PlacementSteps(copy()).networkPolicy();
      case POD_DELETION -> new PrimaryFaults(copy()).deletePod();
      case CRASH -> new PrimaryFaults(copy()).crash();
      case UPGRADE -> new OperationSteps(copy(), driver).upgrade(request.upgrade().orElseThrow());
      case TESTS_AFTER -> testAgain();
      case VOLUME_EXPANSION -> new OperationSteps(copy(), driver).expandVolumes();
      case OPENING -> open();
      case REMOVAL -> remove();
    };
  }

  /** A command may have been killed while {@code resize} replaced a StatefulSet. */
  private RunningCopy copy() {
    for (String name : state.statefulSets()) {
      SavedStatefulSet.createMissing(
          at.kube(), place.namespace(), Optional.of(name), progress::println);
    }
    return RunningCopy.open(at, place, request.timeout(), progress);
  }

  private boolean recovers() throws InterruptedException {
    try {
      copy().awaitHealthy(RECOVERS_WITHIN);
      return true;
    } catch (CommandException unhealthy) {
      return false;
    }
  }

  private StepReport restore(OperationDriver driver) throws InterruptedException {
    restore.run(driver);
    ReportText text = new ReportText(Instant.now(), ZoneId.systemDefault());
    return StepReport.passed("the data of " + text.words(state.restoredTo().orElseThrow()));
  }

  private StepReport compareRecoveryTime() {
    if (state.is(Flag.INTERRUPTED)) {
      return StepReport.notPossible("the command was interrupted during the restore", "");
    }
    return compare(
        state.report(RehearsalStep.RESTORE).orElseThrow().time(),
        source.recovery().flatMap(RecoveryTime::target));
  }

  /** Judges the time of a restore. Pure. */
  static StepReport compare(Duration time, Optional<Duration> target) {
    String page = "docs/backup/configure.md#recovery-time";
    String taken = DurationText.exact(time);
    if (target.isEmpty()) {
      return StepReport.notPossible(taken + ", and the set has no target", "Set one: " + page);
    }
    String limit = DurationText.rounded(target.get());
    StepReport report =
        time.compareTo(target.get()) <= 0
            ? StepReport.passed("%s, within the target of %s".formatted(taken, limit))
            : StepReport.failed(
                "%s, above the target of %s".formatted(taken, limit),
                "Shorten the restore, or raise the target: " + page);
    report
        .json()
        .put("recoverySeconds", time.toSeconds())
        .put("targetSeconds", target.get().toSeconds());
    return report;
  }

  private StepReport testAgain() throws InterruptedException {
    if (request.upgrade().isPresent() && !hasPassed(RehearsalStep.UPGRADE)) {
      return StepReport.notPossible("the upgrade has failed", "");
    }
    String remedy =
        request
            .version()
            .map(
                "They passed before the upgrade. Adapt the application to MongoDB %s before you upgrade the original"
                    ::formatted)
            .orElse("They passed the first time. Read their output");
    return data.test(copy(), hasPassed(RehearsalStep.TESTS_BEFORE) ? remedy : "Read their output");
  }

  private boolean hasPassed(RehearsalStep step) {
    return state.report(step).filter(StepReport::hasPassed).isPresent();
  }

  private StepReport open() throws InterruptedException {
    RunningCopy copy = copy();
    state.set(Flag.OPENED, true).set(Flag.SCRUBBED, request.scrub().isPresent()).save();
    return opening().open(copy, state::checkOwn);
  }

  private StepReport remove() throws InterruptedException {
    var _ = state.checkOwn();
    List<String> retained = removal().run(state.is(Flag.OPENED), request.timeout());
    return retained.isEmpty()
        ? StepReport.passed("its pods and volumes are deleted")
        : StepReport.notPossible(
            CopyRemoval.aboutRetained(retained),
            "Delete them and their disks, and use a StorageClass with the policy Delete: --storage-class");
  }

  private RehearsalReport finish(OperationDriver driver) throws InterruptedException {
    boolean stays = request.keep() && hasPassed(RehearsalStep.RESTORE);
    if (!stays && state.report(RehearsalStep.REMOVAL).isEmpty()) {
      perform(RehearsalStep.REMOVAL, driver);
    }
    List<String> closing = new ArrayList<>();
    String abort = place.abortCommand(at.runtime());
    boolean isLeft = state.report(RehearsalStep.REMOVAL).filter(StepReport::hasFailed).isPresent();
    if (isLeft) {
      closing.add("To remove the rest: " + abort);
    } else if (stays && hasPassed(RehearsalStep.OPENING)) {
      closing.add(
          "The copy is open in namespace %s. To refresh it, run the same command again"
              .formatted(place.namespace()));
    } else if (stays) {
      boolean isClosed =
          state.report(RehearsalStep.OPENING).filter(StepReport::hasFailed).isEmpty();
      closing.add(
          "The copy stays in namespace %s%s. To remove it: %s --yes"
              .formatted(place.namespace(), isClosed ? ", closed to applications" : "", abort));
    }
    // Without the faults, a pass says less than the result that it would replace.
    source
        .original()
        .filter(_ -> request.withFaults())
        .flatMap(this::record)
        .ifPresent(closing::add);
    if (stays || isLeft || state.is(Flag.OPENED)) {
      state.set(Flag.FINISHED, true).save();
    } else {
      CopyRemoval.forget(at.kube(), state);
    }
    return new RehearsalReport(place, state.reports(), state.restoredTo(), closing);
  }

  /** Stores the result beside the original, and returns a warning if that fails. */
  private Optional<String> record(MongoDeployment original) {
    List<StepReport> all = state.reports();
    LastRehearsal result =
        new LastRehearsal(
            Instant.now().truncatedTo(ChronoUnit.SECONDS),
            all.stream().filter(StepReport::hasFailed).map(StepReport::step).toList(),
            all.stream()
                .filter(it -> !it.hasFailed() && !it.hasPassed())
                .map(StepReport::step)
                .toList(),
            request.version().filter(_ -> hasPassed(RehearsalStep.UPGRADE)));
    try {
      result.write(original);
      return Optional.empty();
    } catch (ApiException e) {
      return Optional.of(
          "Warning: status will not show this result, because it can't be stored: "
              + e.getMessage());
    }
  }
}
