package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.e2e.history.Operation;
import io.setkeeper.e2e.history.Promises.Activity;
import io.setkeeper.e2e.history.Schedule.Kill;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Run;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An operation in progress: the commands that its owner types one after the other, and types again
 * after a failure. They impersonate a user of their own, so the audit log shows what they changed.
 */
final class Job {
  private static final int REFUSED = 2;
  private static final int KILLED = 128 + 9;

  /** The exit code of a refusal is also that of a usage error and of a bug, which say this. */
  private static final Pattern NO_REFUSAL = Pattern.compile("--help|error\\.log");

  /** What a command says before it restarts a member that majority writes need. */
  private static final String ANNOUNCEMENT = "so majority writes wait while";

  /** No repetition can save what a fault has kept the switch of an in-place restore from saving. */
  private static final String FINISH = "--in-place --finish";

  private static final String DISCARD = "--discard-unsaved";

  /** A part of an operation. */
  sealed interface Step {
    /** A command line without quotes, unless it is one of kubectl. It is asked for only once. */
    record Command(Supplier<String> line) implements Step {}

    /** Something else that the owner or the test does. It gets the output so far. */
    record Action(Consumer<String> action) implements Step {}
  }

  private final String name;
  private final Terminal terminal;
  private final Recording recording;
  private final Deque<Step> steps;
  private final StringBuilder output = new StringBuilder();
  private @Nullable String line;
  private String lastOutput = "";
  private int exitCode;
  private int linesUntilKill;
  private long began;
  private long ended;

  /** The requests of all its commands. */
  private final Audit audit;

  /** Those that a refusal must not have made. A killed command may have done all of its work. */
  private Audit sinceKill;

  /**
   * @param name a name that no other job of the cluster has
   */
  Job(String name, List<Step> steps, ReferenceSet shop, Terminal terminal, Recording recording)
      throws IOException {
    this.name = name;
    this.steps = new ArrayDeque<>(steps);
    this.recording = recording;
    var target = shop.members().target();
    audit = Audit.begin(target.node().orElseThrow(), shop.members().namespace());
    sinceKill = audit;
    Path kubeconfig =
        Files.writeString(
            terminal.shell().directory().resolve(name + ".kubeconfig"),
            Files.readString(target.kubeconfig())
                .replace(
                    "\n  user:\n",
                    "\n  user:\n    as: %s\n    as-groups: ['system:masters']\n".formatted(name)));
    this.terminal = terminal.with(Map.of("KUBECONFIG", kubeconfig.toString()));
  }

  /** Continues until a command fails or is killed. */
  void advance(Optional<Kill> kill) throws IOException, InterruptedException {
    List<Step> commands = steps.stream().filter(Step.Command.class::isInstance).toList();
    Optional<Step> doomed =
        kill.map(it -> it.hitsLast() ? commands.getLast() : commands.getFirst());
    while (!steps.isEmpty()) {
      linesUntilKill =
          doomed.equals(Optional.of(steps.getFirst())) ? kill.orElseThrow().afterLines() : -1;
      switch (steps.getFirst()) {
        case Step.Action it -> it.action().accept(output());
        case Step.Command it -> {
          line = line == null ? it.line().get() : line;
          type(line);
          if (exitCode == REFUSED && line.contains(FINISH) && lastOutput.contains(DISCARD)) {
            type(line + " " + DISCARD);
          }
          if (exitCode != 0) {
            return;
          }
          line = null;
        }
      }
      steps.removeFirst();
    }
  }

  private void type(String command) throws IOException, InterruptedException {
    recording.journal().note("%s$ %s".formatted(name, command));
    began = began == 0 ? System.currentTimeMillis() : began;
    int before = output.length();
    if (command.startsWith("setkeeper ")) {
      exitCode = follow(terminal.command(command).builder().redirectErrorStream(true).start());
    } else {
      Run run = terminal.run(command);
      run.all().lines().forEach(this::print);
      exitCode = run.exitCode();
    }
    ended = System.currentTimeMillis();
    lastOutput = output.substring(before);
    recording.journal().note("%s: exit code %d".formatted(name, exitCode));
  }

  private int follow(Process process) throws IOException, InterruptedException {
    CompletableFuture<Process> end =
        process.onExit().orTimeout(Run.LONG.toSeconds(), TimeUnit.SECONDS);
    var _ = end.whenComplete((_, _) -> Background.kill(process));
    process.getOutputStream().close();
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      for (String said = lines.readLine(); said != null; said = lines.readLine()) {
        print(said);
        if (--linesUntilKill == 0 && process.isAlive()) {
          Background.kill(process);
          var _ = recording.fault("KILLED_COMMAND of " + name);
        }
      }
    }
    int code = process.waitFor();
    if (code == KILLED) {
      sinceKill = audit.fromNow();
    }
    if (end.isCompletedExceptionally()) {
      throw new AssertionError("%s hangs: %s".formatted(name, line));
    }
    return code;
  }

  private void print(String said) {
    output.append(said).append('\n');
    recording.journal().note("%s| %s".formatted(name, said));
  }

  boolean isFinished() {
    return steps.isEmpty();
  }

  /** Whether the last command was refused, and no object was changed since the start or a kill. */
  boolean isRefused() throws IOException {
    return exitCode == REFUSED
        && !NO_REFUSAL.matcher(lastOutput).find()
        && sinceKill.changesOf(name).isEmpty();
  }

  boolean wasKilled() {
    return !sinceKill.equals(audit);
  }

  /**
   * Returns what it has done to the set; empty if it has changed nothing. The requests of kubectl
   * are not its own.
   *
   * @param healthy when the set was healthy again. Only kubectl and {@code scale} end before that
   */
  Optional<Activity> activity(Operation operation, long healthy) throws IOException {
    if (operation != Operation.RESTART && changes().isEmpty()) {
      return Optional.empty();
    }
    long to = operation == Operation.RESTART || operation == Operation.SCALE ? healthy : ended;
    return Optional.of(new Activity(operation, output().contains(ANNOUNCEMENT), began, to));
  }

  private Set<String> changes() throws IOException {
    return audit.changesOf(name);
  }

  /** All that its commands have printed. */
  String output() {
    return output.toString();
  }

  /** Says why it is neither finished nor refused. */
  String failure() throws IOException {
    return "%s has changed %s, but '%s' still ends with exit code %d:%n%s"
        .formatted(name, changes(), line, exitCode, lastOutput);
  }
}
