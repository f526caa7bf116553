package io.setkeeper.cli.backup;

import io.setkeeper.cli.operation.OperationRunner;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.newset.AbortProcedure;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.restore.newset.RestoredDeployment;
import io.setkeeper.restore.newset.StartedRestore;
import io.setkeeper.restore.repository.StorageKeyRenewal;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.restore.state.RestoreSelector;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.ResumeReason;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One run of {@code restore} or {@code at} that makes a new set. It resumes the restore that the
 * same command has started, or else starts one.
 */
record RestoreRun(
    RestoreRequest request,
    Invocation invocation,
    boolean isDryRun,
    PrintWriter out,
    Function<Kube, Optional<StorageKeyRenewal>> renewal,
    RestoreOptions.Use use) {

  /** Returns the exit code; empty if there is nothing to resume. */
  Optional<Integer> resume(Kube kube, RuntimeTarget runtime, RestoreSelector selector)
      throws InterruptedException {
    List<RestoreState> found =
        selector.find(kube).stream()
            .filter(it -> it.command().equals(invocation.command()))
            .toList();
    Optional<StorageKeyRenewal> keys = renewal.apply(kube).filter(_ -> !isDryRun);
    for (RestoreState state : found) {
      keys.map(it -> it.onResume(state.namespace()))
          .orElse(List.of())
          .forEach(it -> out.println(state.wording(runtime).of(it)));
    }
    // Another at command may be using its set, so it must certainly have exited.
    List<RestoreState> same =
        found.stream()
            .filter(it -> !request.readOnly() || !invocation.isUsedByAnother(it).orElse(true))
            .toList();
    if (same.isEmpty()) {
      return Optional.empty();
    }
    if (same.stream().map(it -> it.sourceNamespace() + it.source()).distinct().count() > 1) {
      throw RestoreAbort.several(same, RestoreState::resumeCommand, runtime);
    }
    RestoreState state = Collections.max(same, Comparator.comparing(RestoreState::time));
    StartedRestore started = new StartedRestore(kube, state);
    Wording wording = state.wording(runtime);
    if (started.isCreated()) {
      RestoreProcedure restore = RestoreProcedure.resume(started, request, invocation, clock());
      keys.ifPresent(restore::retryWith);
      return Optional.of(
          run(restore, wording, () -> started.access(runtime, Access.of(runtime.environment()))));
    }
    // Keys and certificates that two runs generate don't match, so their objects must not be mixed.
    if (!isDryRun && !invocation.isUsedByAnother(state).orElse(false)) {
      out.println(wording.of(ResumeReason.RESTARTING.with(state.namespace())));
      runner(wording, out).run(new Operation(() -> new AbortProcedure(started, false)));
    }
    return Optional.empty();
  }

  /** See {@link FromOption.Work}. */
  int start(
      Optional<Kube> kube,
      RuntimeTarget runtime,
      RestoreSource source,
      Supplier<MongodAccess> credentials)
      throws InterruptedException {
    RestoreProcedure restore =
        new RestoreProcedure(
            kube,
            source,
            request,
            clock(),
            invocation,
            restored ->
                source.hints(restored, runtime.isLocal(), request.readOnly()).stream()
                    .map(new Wording(runtime, restored)::of)
                    .toList());
    kube.flatMap(renewal).ifPresent(restore::retryWith);
    // The restored members may have the original's certificate, with other host names.
    MongodAccess access =
        isDryRun ? MongodAccess.OPEN : runtime.access(source.set(), credentials).onLoopback();
    return run(restore, new Wording(runtime, source.set()), () -> access);
  }

  private int run(RestoreProcedure restore, Wording wording, Supplier<MongodAccess> access)
      throws InterruptedException {
    OperationRunner runner = runner(wording, out);
    Operation operation = new Operation(() -> restore);
    boolean hasData = false;
    try (operation;
        PrivateDirectory files = PrivateDirectory.create()) {
      runner.restore(operation, isDryRun);
      if (isDryRun) {
        return ExitCode.OK;
      }
      hasData = true;
      restore.hints().forEach(out::println);
      RuntimeTarget runtime = wording.runtime();
      RestoredDeployment restored =
          restore.result(
              runtime,
              request.readOnly()
                  ? restore
                      .started()
                      .temporaryAccess(runtime, Access.of(runtime.environment()), files)
                  : access.get());
      if (!restored.set().requiresAuth()) {
        out.println(
            "Warning: like the original's, the restored pods' options do not enable authentication");
      }
      return use.of(restored, () -> runner.abort(operation));
    } catch (ApiException | CommandException e) {
      if (restore.isHalfCreated() && !ShutdownSignal.received()) {
        runner.abort(operation);
      }
      StepReason kept = restore.continuation().orElseThrow(() -> e);
      CommandException cause =
          e instanceof ApiException api
              ? wording.runtime().refusal(api, KubernetesPermissions.TO_RESTORE)
              : (CommandException) e;
      throw cause.withAdvice(wording.of(kept), hasData && cause.isAboutHealth());
    }
  }

  private static OperationRunner runner(Wording wording, PrintWriter out) {
    return new OperationRunner(
        wording, RestoreProcedure.POLL_INTERVAL, RestoreProcedure.TIMEOUT, out::println);
  }

  private static Clock clock() {
    return Clock.system(ZoneId.systemDefault());
  }
}
