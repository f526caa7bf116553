package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.restore.RestoreRemoval;
import io.setkeeper.restore.collection.LiveCollections;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.restore.state.RestoreState;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code setkeeper restore --abort}. */
record RestoreAbort(RestoreArguments arguments, List<RestoreMode> chosen) {

  int run() throws InterruptedException {
    return arguments.set().runtime().with(KubernetesPermissions.TO_RESTORE, this::abort);
  }

  private int abort(KubeSession session) throws InterruptedException {
    Clock clock = Clock.system(ZoneId.systemDefault());
    RestoreRemoval removal =
        RestoreRemoval.of(
            session,
            select(session),
            arguments.isConfirmed(),
            it -> new LiveCollections.Remote(it, () -> Access.of(it.environment()), clock),
            clock);
    arguments.perform(
        removal.procedure(),
        removal.wording(),
        RestoreProcedure.POLL_INTERVAL,
        removal.timeout().orElse(arguments.timeout()));
    return ExitCode.OK;
  }

  /** The user may have added {@code --abort} to the command that started the restore. */
  private RestoreState select(KubeSession session) {

    Optional<String> time = arguments.to().map(_ -> arguments.request().to().argument());
    List<RestoreState> found =
        arguments.options().selector(arguments.set(), session).find(session.kube()).stream()
            .filter(state -> !state.belongsToRehearsal())
            .filter(state -> chosen.stream().allMatch(it -> it.matches(state.mode())))
            .filter(state -> time.map(it -> hasTarget(state, it)).orElse(true))
            .toList();
    if (found.isEmpty()) {
      throw new CommandException(
          "There is no such unfinished restore from or into namespace " + session.namespace(),
          "A finished restore can't be aborted. To see the unfinished ones: setkeeper status"
              + session.runtime().options(session.namespace()));
    }
    if (found.size() > 1) {
      throw several(found, it -> command(it, found), session.runtime());
    }
    return found.getFirst();
  }

  static boolean hasTarget(RestoreState state, String time) {
    return state.command().contains(time)
        || state.detail(RestoreState.TARGET).equals(Optional.of(time));
  }

  /** Restores in the same namespace differ in their other arguments. */
  private static String command(RestoreState state, List<RestoreState> all) {
    long alike = all.stream().filter(it -> it.abortCommand().equals(state.abortCommand())).count();
    return alike == 1 ? state.abortCommand() : state.resumeCommand() + " --abort";
  }

  static CommandException several(
      List<RestoreState> restores, Function<RestoreState, String> command, RuntimeTarget runtime) {
    return new CommandException(
        "There are several unfinished restores",
        restores.stream()
            .map(it -> "\n  setkeeper " + command.apply(it) + runtime.options(it.sourceNamespace()))
            .collect(Collectors.joining("", "Choose one:", "")));
  }
}
