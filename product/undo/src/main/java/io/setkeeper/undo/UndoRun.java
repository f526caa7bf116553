package io.setkeeper.undo;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.state.Plural;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.wording.ObstacleCode;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.collection.CollectionInfo;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.Delivery;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.undo.Evidence;
import io.setkeeper.repository.undo.LiveOplog;
import io.setkeeper.repository.undo.OldDocuments;
import io.setkeeper.repository.undo.PastUnavailable;
import io.setkeeper.repository.undo.Tally;
import io.setkeeper.repository.undo.Undo;
import io.setkeeper.restore.collection.CollectionReason;
import io.setkeeper.restore.collection.CollectionRestoreProcedure;
import io.setkeeper.restore.collection.LiveCollections;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.status.history.OperationHistory;
import io.setkeeper.system.FileTree;
import io.setkeeper.system.ShutdownSignal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * One run of {@code setkeeper undo} for a burst of writes. It takes the {@link Evidence} from the
 * members if they still have it, and otherwise from a worker. Only this process writes.
 *
 * <p>The worker stays until the undo is finished, so that the same command, or a narrower one, need
 * not restore the backup again.
 */
public final class UndoRun {
  static final String COMPARE =
      "Restore the collection under another name, with setkeeper restore --collection and --as";

  private final MongoDeployment deployment;
  private final UndoRequest request;
  private final EventId event;
  private final Terminal terminal;
  private final Clock clock;
  private Optional<CollectionRestoreProcedure> worker = Optional.empty();

  /** What the front end does for an undo. */
  public interface Terminal {
    void println(String line);

    /** Whether the user agrees. */
    boolean confirm(String question);

    /** Runs a worker's procedure to its end. */
    void perform(CollectionRestoreProcedure worker) throws InterruptedException;
  }

  public UndoRun(MongoDeployment deployment, UndoRequest request, Terminal terminal, Clock clock) {
    this.deployment = deployment;
    this.request = request;
    this.event = request.event();
    this.terminal = terminal;
    this.clock = clock;
  }

  /**
   * Shows the counts, asks, and reverts.
   *
   * @return whether conflicts remain
   * @throws CommandException if the undo is not possible, or not confirmed
   */
  public boolean run() throws InterruptedException {
    admit(deployment);
    Path parent = request.conflicts().parent();
    if (!request.isDryRun() && !(Files.isDirectory(parent) && Files.isWritable(parent))) {
      throw new CommandException(
          "The conflicts could not be saved in " + parent.toAbsolutePath().normalize(),
          "Specify a directory that you can write to: --save-to DIR");
    }
    try (Connections connections = new Connections(deployment, this::println);
        PrivateDirectory temporary = PrivateDirectory.create();
        ShutdownSignal.Action _ = ShutdownSignal.then("delete", temporary::close)) {
      return connections.run(() -> run(connections, temporary.path()));
    }
  }

  /** Refuses a deployment into which nothing can be restored now. */
  static void admit(MongoDeployment deployment) {
    Wording wording = Wording.about(deployment);
    try {
      if (deployment instanceof MongoDeployment.ReplicaSet it
          && ShardedCluster.of(it.kube(), it.set()).isPresent()) {
        throw new BlockedException(CollectionReason.PART_OF_CLUSTER.with());
      }
      new OperationGuard(deployment.kube(), deployment.users())
          .admit(OperationKind.COLLECTION_RESTORE, "undo");
    } catch (BlockedException e) {
      throw wording.refusal(e.blocked());
    }
  }

  private boolean run(Connections connections, Path temporary)
      throws IOException, InterruptedException {
    LiveDeployment live = connections.servers();
    checkKind(live);
    List<LiveOplog> oplogs = connections.oplogs(Evidence.collections(event));
    Evidence evidence = evidence(live, oplogs, temporary.resolve("evidence"));
    try (Undo undo = new Undo(event, evidence, request.scope(), live, this::println)) {
      List<Tally> plan = undo.plan(oplogs);
      show(plan, undo.doubts(plan));
      if (request.isDryRun()) {
        workerAdvice().lines().skip(1).map(String::strip).forEach(this::println);
        return false;
      }
      confirm(plan.stream().mapToLong(Tally::pending).sum());
      return apply(undo, temporary.resolve("conflicts"));
    } catch (PastUnavailable e) {
      removeWorker();
      throw new CommandException(
          "The undo can't know which later writes to keep: " + e.getMessage(),
          "If the set was restored in place since, or its archive has a gap, the event can't be undone. Otherwise, try again. "
              + COMPARE);
    }
  }

  private void checkKind(LiveDeployment live) throws InterruptedException {
    Optional<CollectionInfo> found = live.find(event.collection());
    if (found.isEmpty()) {
      throw new CommandException(
          "%s has no collection %s".formatted(deployment.ref(), event.collection()),
          "If it was dropped or renamed since the event, restore it: setkeeper restore %s --collection %s --to %s%s"
              .formatted(
                  deployment.ref(),
                  ShellWord.of(event.collection().toString()),
                  event.event().before().argument(),
                  options()));
    }
    if (found.get().options().containsKey("encryptedFields")) {
      throw new CommandException(
          event.collection()
              + " uses Queryable Encryption, so only a client with its keys can write it",
          "Read the old documents with setkeeper at");
    }
  }

  private Evidence evidence(LiveDeployment live, List<LiveOplog> oplogs, Path directory)
      throws IOException, InterruptedException {
    Optional<OldDocuments> old =
        Optional.of(OldDocuments.before(event, live)).filter(_ -> event.type() != EventType.INSERT);
    try {
      return Evidence.collect(event, oplogs, old, directory, this::println);
    } catch (PastUnavailable e) {
      println("Reading the backups in a worker pod, because " + e.getMessage());
      FileTree.delete(directory);
    }
    CollectionRestoreProcedure procedure =
        new CollectionRestoreProcedure(
            deployment,
            LiveSource.of(deployment, deployment.environment(), clock, this::println),
            new LiveCollections.Remote(
                deployment, () -> Access.of(deployment.environment()), clock),
            request.forWorker(),
            clock);
    terminal.perform(procedure);
    worker = Optional.of(procedure);
    Optional<String> failure = procedure.download(directory);
    if (failure.isPresent()) {
      throw new CommandException(
          "The worker's result can't be downloaded: " + failure.get(),
          "This needs get and create on pods/exec. Run the same command again." + workerAdvice());
    }
    return Evidence.open(directory);
  }

  private void show(List<Tally> plan, List<String> doubts) throws InterruptedException {
    Optional<String> unknown =
        request.scope().fields().stream()
            .filter(field -> plan.stream().noneMatch(it -> it.has(field)))
            .findFirst();
    if (unknown.isPresent()) {
      throw new CommandException(
          "The event has not changed the field '%s'".formatted(unknown.get()),
          "To see its fields, run the command without --field." + workerAdvice());
    }
    if (plan.isEmpty()) {
      throw new CommandException(
          "%s has no writes of the event %s".formatted(deployment.ref(), event),
          "Check --since and --until, or copy the command from setkeeper backup log again."
              + workerAdvice());
    }
    plan.forEach(it -> it.table(event.type()).forEach(this::println));
    ReportText text = new ReportText(clock.instant(), clock.getZone());
    String period =
        "from %s to %s. To narrow it, use %s--since or --until."
            .formatted(
                text.words(event.event().time()),
                text.words(event.event().end()),
                event.type() == EventType.UPDATE ? "--field, " : "");
    if (!doubts.isEmpty()) {
      println("Warning: the oplog does not show exactly which writes belong to the accident.");
      doubts.forEach(it -> println("  " + it + "."));
      println("  The event lasted " + period);
    } else if (event.burst().orElseThrow().delivery() == Delivery.PLAIN) {
      // Two such commands at the same time, with the same fields, look like one.
      println("The event includes any command of the same kind that the application ran " + period);
    }
  }

  private void confirm(long documents) {
    if (documents > 0
        && !terminal.confirm("Revert %s? [y/N]".formatted(Plural.of(documents, "document")))) {
      throw new CommandException(
          ObstacleCode.CONFIRMATION_REQUIRED.error(
              "The undo is not confirmed, and has changed nothing",
              "To confirm it without a question, add --yes." + workerAdvice()),
          false);
    }
  }

  private boolean apply(Undo undo, Path conflicts) throws IOException, InterruptedException {
    OperationHistory history = OperationHistory.of(deployment, clock);
    String run = RestoreState.newId();
    history.addOrWarn(run, "Undo began", event.toString()).ifPresent(this::println);
    List<Tally> result = undo.apply(conflicts);
    List<String> summary = result.stream().map(Tally::summary).toList();
    var _ = history.add(run + " end", "Undo ended", String.join("; ", summary), false);
    summary.forEach(this::println);
    boolean hasConflicts = result.stream().anyMatch(it -> it.inConflict() > 0);
    if (hasConflicts) {
      println("The conflicts are in " + save(conflicts));
    }
    undo.inverse()
        .map(it ->
            "setkeeper undo %s %s%s"
                .formatted(ShellWord.of(it.toString()), deployment.ref(), options()))
        .ifPresent(it -> println("To take the writes of this run back: " + it));
    removeWorker();
    return hasConflicts;
  }

  /** Only its owner can read a temporary file. */
  private Path save(Path conflicts) throws IOException {
    String prefix = "undo-%d-".formatted(event.event().time().getEpochSecond());
    Path file = Files.createTempFile(request.conflicts().create(), prefix, ".jsonl");
    try (OutputStream out = Files.newOutputStream(file)) {
      Files.copy(conflicts, out);
    }
    return file;
  }

  private void removeWorker() throws InterruptedException {
    if (worker.isPresent()) {
      worker.get().finish();
      worker = Optional.empty();
      println("Deleted the worker and its volume");
    }
  }

  private String workerAdvice() {
    return worker.isEmpty()
        ? ""
        : "\n  The worker keeps the old documents for another attempt. To remove it: setkeeper restore %s --abort%s"
            .formatted(deployment.ref(), options());
  }

  private String options() {
    return deployment.runtime().options(deployment.namespace());
  }

  /** Fields are named by the application's data. */
  private void println(String line) {
    terminal.println(line.replaceAll("\\p{Cc}", "?"));
  }
}
