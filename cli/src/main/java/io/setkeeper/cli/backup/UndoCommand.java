package io.setkeeper.cli.backup;

import io.setkeeper.cli.operation.ConfirmOption;
import io.setkeeper.cli.operation.OperationRunner;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.RescueOption;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.core.state.MarkText;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.operations.storage.rescue.SaveDirectory;
import io.setkeeper.operations.storage.resize.ResizeRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.undo.UndoScope;
import io.setkeeper.restore.collection.CollectionRestoreProcedure;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.RestoreTime;
import io.setkeeper.restore.newset.RestoreProcedure;
import io.setkeeper.undo.OtherUndo;
import io.setkeeper.undo.UndoRequest;
import io.setkeeper.undo.UndoRun;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code setkeeper undo}. */
@Command(
    name = "undo",
    description = {
      "Undoes one event of backup log, while the application runs.",
      "For mass updates, deletes and inserts, it reverts only what the event has changed, and later"
          + " writes stay. It first shows the counts by field, and asks. Conflicts go to a file. The"
          + " same command resumes it.",
      "A dropped collection, view, database or index is brought back without a question.",
      KubernetesPermissions.WHICH_CLUSTER
    },
    exitCodeList = {
      "0:the event is undone, or the restore that it needs has succeeded",
      "1:the event is undone, except for conflicts",
      "2:failed, or not confirmed; the message says why"
    })
public final class UndoCommand implements Callable<Integer> {
  private static final String PERMISSIONS =
      "get on secrets, watch on pods, get and create on pods/exec, "
          + CollectionRestore.PERMISSIONS;

  /** The options that the commands for other events lack. */
  private static final Set<String> OWN = Set.of("--yes", RescueOption.SAVE_TO, "--statefulset");

  @Mixin private Streams streams = new Streams();

  @Parameters(
      index = "0",
      paramLabel = "EVENT",
      description = "The event, as backup log prints it.")
  private String event = "";

  @Mixin private SetOption set = new SetOption();

  @Option(
      names = "--field",
      paramLabel = "PATH",
      description = "Reverts only this field of an update, such as address.city. Can be repeated.")
  private List<String> fields = new ArrayList<>();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Reverts only the event's writes from this second on, such as 14:03:07.")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Reverts only the event's writes up to and including this second.")
  private Optional<String> until = Optional.empty();

  @Option(names = "--dry-run", description = "Shows the counts or the steps, and changes no data.")
  private boolean dryRun;

  @Mixin private ConfirmOption confirmation = new ConfirmOption();

  @Option(
      names = RescueOption.SAVE_TO,
      paramLabel = "DIR",
      description =
          "The conflicts are saved in DIR/setkeeper-saved. The default is the current directory.")
  private Path saveTo = Path.of(".");

  @Option(
      names = "--storage",
      paramLabel = "SIZE",
      description = "The size of the worker's volume, if one is needed.")
  private Optional<String> storage = Optional.empty();

  @Option(
      names = "--mongodb-image",
      paramLabel = "IMAGE",
      description = "The image of the worker's mongod, if the set's own is too new for the event.")
  private Optional<String> image = Optional.empty();

  @Option(
      names = "--backup-image",
      paramLabel = "IMAGE",
      description = "The image of the worker's program. The default is the set's own.")
  private Optional<String> backupImage = Optional.empty();

  @Spec private CommandSpec command = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    UndoRequest request = request(UndoRequest.parse(event));
    return set.withAny(
        PERMISSIONS,
        at -> request.event().burst().isPresent() ? revert(at, request) : bringBack(at, request));
  }

  private UndoRequest request(EventId id) {
    RestoreRequest restore =
        new RestoreRequest(
            new RestoreTarget.Before(id.event().before()),
            false,
            image,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            storage.map(ResizeRequest::parseSize),
            RestoredSetOptions.isAnyway(streams.environment()));
    return new UndoRequest(
        id,
        new UndoScope(fields, since.map(UndoCommand::second), until.map(UndoCommand::second)),
        restore,
        backupImage,
        ResumeArguments.of(command, id.toString()),
        new SaveDirectory(saveTo),
        dryRun);
  }

  private static Instant second(String text) {
    if (RestoreTime.target(text, Instant.now(), ZoneId.systemDefault())
        instanceof RestoreTarget.Second(Instant at)) {
      return at;
    }
    throw new CommandException(
        "'%s' is not a second".formatted(text), "Write it as 14:03:07 or '2026-12-17 14:03:07'");
  }

  private int revert(MongoDeployment at, UndoRequest request) throws InterruptedException {
    UndoRun.Terminal terminal =
        new UndoRun.Terminal() {
          @Override
          public void println(String line) {
            streams.println(line);
          }

          @Override
          public boolean confirm(String question) {
            return confirmation.confirms(question);
          }

          @Override
          public void perform(CollectionRestoreProcedure worker) throws InterruptedException {
            try (Operation operation = new Operation(() -> worker)) {
              new OperationRunner(
                      Wording.about(at),
                      CollectionRestoreProcedure.POLL_INTERVAL,
                      RestoreProcedure.TIMEOUT,
                      streams::println)
                  .restore(operation, false);
            }
          }
        };
    boolean hasConflicts =
        new UndoRun(at, request, terminal, Clock.system(ZoneId.systemDefault())).run();
    return hasConflicts ? CollectionRestore.CONFLICTS : ExitCode.OK;
  }

  private int bringBack(MongoDeployment at, UndoRequest request) throws InterruptedException {
    OtherUndo undo = OtherUndo.of(at, request.event(), streams.err()::println);
    if (undo.commands().isEmpty()) {
      undo.createIndex(at, dryRun, streams::println);
    }
    for (List<String> each : undo.commands()) {
      List<String> words = new ArrayList<>(each);
      words.add(at.ref());
      command.commandLine().getParseResult().matchedOptionsSet().stream()
          .filter(it -> !OWN.contains(it.longestName()))
          .forEach(it -> words.addAll(ResumeArguments.words(it)));
      streams.println(
          MarkText.line(
              words.stream()
                  .map(ShellWord::of)
                  .collect(Collectors.joining(" ", "Running: setkeeper ", ""))));
      int code = streams.run(words);
      if (code != ExitCode.OK) {
        return code;
      }
    }
    return ExitCode.OK;
  }
}
