package io.setkeeper.cli.backup;

import io.setkeeper.cli.operation.ConfirmOption;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.inplace.InPlaceProcedure;
import io.setkeeper.restore.inplace.InPlaceReason;
import io.setkeeper.restore.inplace.InPlaceRequest;
import io.setkeeper.restore.state.RestoreState;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code setkeeper restore --in-place}. */
final class InPlaceRestore implements RestoreMode {
  private static final String LOCK_AFTER_START = "--lock-after-start";

  /** The other options of {@code restore} describe a new set. */
  private static final Set<String> ACCEPTED =
      Set.of(
          "--in-place",
          "--back",
          "--finish",
          "--to",
          "--yes",
          "--from",
          ReceivedBeforeOption.NAME,
          "--repository-in-cluster",
          "--backup-image",
          "--any-node",
          LOCK_AFTER_START,
          RescueOption.SAVE_TO,
          RescueOption.DISCARD,
          "--dry-run",
          "--timeout",
          "--statefulset",
          "--namespace",
          "--context",
          "--kubeconfig",
          "--state");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--in-place",
      description =
          "Restores into new volumes while the set runs, asks, and restarts the set with them. The"
              + " previous volumes are kept. Without --to, it resumes.")
  private boolean inPlace;

  @Option(names = "--back", description = "With --in-place: returns to the previous volumes.")
  private boolean back;

  @Option(
      names = "--finish",
      description =
          "With --in-place: deletes the volumes that are not in use. You can't undo this.")
  private boolean finish;

  @Option(
      names = LOCK_AFTER_START,
      description =
          "With --in-place: switches even if revoked users can't be locked first. They can then connect until the primary has locked them.")
  private boolean locksAfterStart;

  @Mixin private RescueOption rescue = new RescueOption();

  private final Clock clock = Clock.system(ZoneId.systemDefault());

  @Override
  public Optional<String> chosenBy() {
    return Stream.of(
            "--in-place",
            "--back",
            "--finish",
            LOCK_AFTER_START,
            RescueOption.SAVE_TO,
            RescueOption.DISCARD)
        .filter(command.commandLine().getParseResult()::hasMatchedOption)
        .findFirst();
  }

  @Override
  public int run(RestoreArguments arguments) throws InterruptedException {
    InPlaceRequest request = request(arguments);
    return arguments
        .set()
        .withAny(
            KubernetesPermissions.TO_RESTORE_IN_PLACE,
            deployment -> {
              RestoreSource source =
                  arguments.options().forRunning(deployment, arguments::request, clock);
              InPlaceProcedure last = perform(deployment, source, request, arguments);
              Optional<InPlaceRequest> next = last.confirmation();
              if (next.isPresent()) {
                confirm(InPlaceProcedure.wording(deployment));
                last = perform(deployment, source, next.get(), arguments);
              }
              last.leaked().ifPresent(it -> arguments.printReplacement(deployment, it, true));
              return ExitCode.OK;
            });
  }

  private InPlaceRequest request(RestoreArguments arguments) {
    if (!inPlace) {
      throw new CommandException(chosenBy().orElseThrow() + " needs --in-place", "Add --in-place");
    }
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      if (!option.inherited() && !ACCEPTED.contains(option.longestName())) {
        throw new CommandException(
            "--in-place and %s can't be combined".formatted(option.longestName()),
            "Omit one of them. An in-place restore takes its settings from the StatefulSet");
      }
    }
    FromOption from = arguments.options().from();
    from.checkRunning();
    if (!from.isGiven()
        && command.commandLine().getParseResult().hasMatchedOption("--backup-image")) {
      throw new CommandException(
          "--backup-image needs --from", "Specify the repository: --from REPOSITORY");
    }
    if (from.isGiven() && arguments.to().isEmpty()) {
      throw new CommandException(
          "--from needs --to", "Specify the target time. To resume, return or finish, omit --from");
    }
    if ((back && finish) || ((back || finish) && arguments.to().isPresent())) {
      throw new CommandException(
          "--to, --back and --finish can't be combined", "Use only one of them");
    }
    if (back || finish) {
      return back ? new InPlaceRequest.Back() : new InPlaceRequest.Finish(arguments.isConfirmed());
    }
    return new InPlaceRequest.Forward(
        arguments.to().map(_ -> arguments.request()), arguments.isConfirmed());
  }

  private static void confirm(Wording wording) {
    if (!ConfirmOption.ask(wording.of(InPlaceReason.QUESTION.with()))) {
      throw wording.refusal(StepResult.Blocked.refused(InPlaceReason.NOT_CONFIRMED.with()));
    }
  }

  private InPlaceProcedure perform(
      MongoDeployment it, RestoreSource source, InPlaceRequest request, RestoreArguments arguments)
      throws InterruptedException {
    boolean anyNode = command.findOption("--any-node").getValue();
    InPlaceProcedure procedure =
        new InPlaceProcedure(it, source, set -> it.open(set).access(), request, anyNode, clock);
    procedure.rescueWith(rescue.options());
    if (locksAfterStart) {
      procedure.lockAfterStart();
    }
    arguments.perform(
        procedure,
        InPlaceProcedure.wording(it),
        InPlaceProcedure.POLL_INTERVAL,
        arguments.timeout());
    return procedure;
  }

  @Override
  public boolean matches(RestoreState.Mode mode) {
    return mode == RestoreState.Mode.IN_PLACE;
  }
}
