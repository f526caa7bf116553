package io.setkeeper.cli;

import io.setkeeper.cli.backup.AtCommand;
import io.setkeeper.cli.backup.BackupCommand;
import io.setkeeper.cli.backup.RehearseCommand;
import io.setkeeper.cli.backup.RestoreCommand;
import io.setkeeper.cli.backup.UndoCommand;
import io.setkeeper.cli.change.DeleteCommand;
import io.setkeeper.cli.change.DrainCommand;
import io.setkeeper.cli.change.MaintainCommand;
import io.setkeeper.cli.change.MigrateCommand;
import io.setkeeper.cli.change.ReplaceCommand;
import io.setkeeper.cli.change.ResizeCommand;
import io.setkeeper.cli.change.ScaleCommand;
import io.setkeeper.cli.change.ShardCommand;
import io.setkeeper.cli.change.SpreadCommand;
import io.setkeeper.cli.change.StandbyCommand;
import io.setkeeper.cli.change.UpgradeCommand;
import io.setkeeper.cli.connect.ConnectCommand;
import io.setkeeper.cli.connect.UriCommand;
import io.setkeeper.cli.create.AddCommand;
import io.setkeeper.cli.create.AdmissionPolicyCommand;
import io.setkeeper.cli.create.CheckCommand;
import io.setkeeper.cli.create.CreateCommand;
import io.setkeeper.cli.create.ModernizeCommand;
import io.setkeeper.cli.glusterfs.GlusterfsCommand;
import io.setkeeper.cli.install.InstallCommand;
import io.setkeeper.cli.install.UninstallCommand;
import io.setkeeper.cli.option.DurationConverter;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.sandbox.ControlCommand;
import io.setkeeper.cli.sandbox.DownCommand;
import io.setkeeper.cli.sandbox.KubeconfigCommand;
import io.setkeeper.cli.sandbox.ServeCommand;
import io.setkeeper.cli.sandbox.UpCommand;
import io.setkeeper.cli.security.AuthCommand;
import io.setkeeper.cli.security.RotateCommand;
import io.setkeeper.cli.security.TlsCommand;
import io.setkeeper.cli.simulate.SimulateCommand;
import io.setkeeper.cli.status.AdviseCommand;
import io.setkeeper.cli.status.ExplainCommand;
import io.setkeeper.cli.status.HistoryCommand;
import io.setkeeper.cli.status.LogsCommand;
import io.setkeeper.cli.status.StatusCommand;
import io.setkeeper.cli.status.UiCommand;
import io.setkeeper.remote.Environment;
import io.setkeeper.server.Dist;
import io.setkeeper.server.train.Training;
import io.setkeeper.server.train.TrainingRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The root command, and the commands that are about the CLI itself. */
@Command(
    name = "setkeeper",
    description =
        "Creates and operates MongoDB replica sets and sharded clusters on Kubernetes, and runs"
            + " their manifests in a sandbox on this machine.")
record Setkeeper(Environment environment) implements Streams.Root {
  private static final List<Class<?>> COMMANDS =
      List.of(
          UpCommand.class,
          StatusCommand.class,
          UiCommand.class,
          ExplainCommand.class,
          HistoryCommand.class,
          AdviseCommand.class,
          ScaleCommand.class,
          UpgradeCommand.class,
          ResizeCommand.class,
          ReplaceCommand.class,
          SpreadCommand.class,
          MigrateCommand.class,
          StandbyCommand.class,
          StandbyCommand.Promote.class,
          MaintainCommand.class,
          ShardCommand.class,
          DrainCommand.class,
          AuthCommand.class,
          TlsCommand.class,
          RotateCommand.class,
          DeleteCommand.class,
          LogsCommand.class,
          UriCommand.class,
          ConnectCommand.class,
          KubeconfigCommand.class,
          BackupCommand.class,
          UndoCommand.class,
          RestoreCommand.class,
          AtCommand.class,
          RehearseCommand.class,
          DownCommand.class,
          CreateCommand.class,
          AddCommand.class,
          CheckCommand.class,
          ModernizeCommand.class,
          AdmissionPolicyCommand.class,
          SimulateCommand.class,
          GlusterfsCommand.class,
          InstallCommand.class,
          UninstallCommand.class,
          CompletionCommand.class,
          VersionCommand.class,
          CommandLine.HelpCommand.class,
          ServeCommand.class,
          ControlCommand.class,
          TrainCommand.class,
          TrainingRunCommand.class);

  @Override
  public int run(List<String> arguments, PrintWriter out, PrintWriter err) {
    return Main.run(arguments.toArray(String[]::new), environment.variables(), out, err);
  }

  /**
   * The parser for some arguments. It has only the command that they name, if any: reading the
   * options of every command would take longer than most commands run.
   */
  static CommandLine parser(List<String> args, Environment environment) {
    if (args.isEmpty() || (args.size() == 1 && args.getFirst().startsWith("-"))) {
      // The help takes its list of commands from a text.
      return parserOf(List.of(CommandLine.HelpCommand.class), environment);
    }
    List<String> names = args.stream().limit(args.getFirst().equals("help") ? 2 : 1).toList();
    List<Class<?>> called = COMMANDS.stream().filter(it -> names.contains(name(it))).toList();
    return parserOf(called.isEmpty() ? COMMANDS : called, environment);
  }

  /** The parser of the commands that the help lists. */
  static CommandLine visibleCommands() {
    return parserOf(
        COMMANDS.stream().filter(it -> !isHidden(it)).toList(), Environment.ofProcess());
  }

  private static CommandLine parserOf(List<Class<?>> commands, Environment environment) {
    CommandLine root = new CommandLine(new Setkeeper(environment));
    for (Class<?> type : commands) {
      root.addSubcommand(new CommandLine(type));
    }
    addHelpOptions(root);
    return root.setHelpFactory(CommandHelp::new)
        .registerConverter(Duration.class, new DurationConverter());
  }

  private static void addHelpOptions(CommandLine command) {
    if (command.getCommandSpec().findOption("--help") == null) {
      command
          .getCommandSpec()
          .mixinStandardHelpOptions(true)
          .versionProvider(() -> new String[] {version()});
    }
    command.getSubcommands().values().forEach(Setkeeper::addHelpOptions);
  }

  private static boolean isHidden(Class<?> command) {
    return command.getAnnotation(Command.class).hidden();
  }

  private static String name(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }

  private static String version() {
    return "setkeeper " + Dist.ofProcess().version();
  }

  /** {@code setkeeper version}. */
  @Command(name = "version", description = "Prints the version.")
  static final class VersionCommand implements Runnable {
    @Mixin private Streams streams = new Streams();

    @Override
    public void run() {
      streams.println(version());
    }
  }

  /** {@code setkeeper completion}. */
  @Command(
      name = "completion",
      description = {
        "Prints the shell completion script for setkeeper's commands and options.",
        "For the current bash session: source <(setkeeper completion bash)",
        "For zsh, in a directory of $fpath: setkeeper completion zsh > _setkeeper"
      })
  static final class CompletionCommand implements Runnable {
    /** The shells. */
    enum Shell {
      bash,
      zsh
    }

    @Mixin private Streams streams = new Streams();

    @Parameters(paramLabel = "bash|zsh", description = "The shell.")
    private Shell shell = Shell.bash;

    @Override
    public void run() {
      String script = AutoComplete.bash("setkeeper", visibleCommands());
      streams.print(
          switch (shell) {
            case bash -> script;
            case zsh -> forZsh(script);
          });
    }

    /**
     * zsh loads the file at the first completion, and runs it as the function that completes. The
     * script of picocli sets an option of the shell and an alias, which must not last.
     */
    private static String forZsh(String script) {
      return """
      #compdef setkeeper
      setopt localoptions
      compopt() { :; }
      %s
      unalias compopt
      _bash_complete -o default -F _complete_setkeeper
      """
          .formatted(script);
    }
  }

  /** {@code setkeeper train}. */
  @Command(
      name = "train",
      hidden = true,
      description = "Creates the JVM class caches. Called by the build.")
  static final class TrainCommand implements Callable<Integer> {
    @Mixin private Streams streams = new Streams();

    @Option(names = "--built-at", required = true, description = "When the build began.")
    private String builtAt = "";

    @Option(names = "--aot", required = true, description = "yes or no")
    private String aot = "";

    @Override
    public Integer call() throws IOException {
      String picocli = "picocli-%s.jar".formatted(CommandLine.VERSION);
      Training.finishBuild(Dist.ofProcess(), picocli, aot.equals("yes"), Instant.parse(builtAt))
          .ifPresent(why -> streams.println("setkeeper: warning: no AOT caches: " + why));
      return ExitCode.OK;
    }
  }

  /**
   * {@code setkeeper training-run}: runs several commands in one JVM, because a cache records only
   * one.
   */
  @Command(
      name = "training-run",
      hidden = true,
      description = "Runs the commands that the class caches are made for. Called by train.")
  static final class TrainingRunCommand implements Callable<Integer> {

    @Mixin private Streams streams = new Streams();

    @Parameters(paramLabel = "DIR", description = "The working directory for the training run.")
    private Path directory = Path.of("");

    @Override
    public Integer call() throws IOException {
      TrainingRun training = new TrainingRun(directory);
      int code = run(training.up());
      if (code != ExitCode.OK) {
        return code;
      }
      for (List<String> command : training.afterUp()) {
        // On a busy machine, status may find the set not healthy. It has loaded its classes anyway.
        if (run(command) == ExitCode.WRONG) {
          return ExitCode.WRONG;
        }
      }
      return ExitCode.OK;
    }

    private int run(List<String> command) {
      return Main.run(command.toArray(String[]::new), streams.out(), streams.err());
    }
  }
}
