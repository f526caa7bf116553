package io.setkeeper.cli;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.StoppedSandbox;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.tls.CipherSuites;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ErrorLog;
import io.setkeeper.system.ShutdownSignal;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code setkeeper} program. */
public final class Main {
  private Main() {}

  /** Runs one command and exits with its code. */
  public static void main(String[] args) {
    CipherSuites.preferChaCha20();
    System.exit(run(args, writer(System.out), writer(System.err)));
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, stream.charset());
  }

  /** Runs one command and returns its exit code, one of those in {@link ExitCode}. */
  public static int run(String[] args, PrintWriter out, PrintWriter err) {
    return run(args, System.getenv(), out, err);
  }

  /** Does the same with other environment variables than those of the process. */
  public static int run(
      String[] args, Map<String, String> variables, PrintWriter out, PrintWriter err) {
    Environment environment = new Environment(variables);
    CommandLine line = Setkeeper.parser(List.of(args), environment);
    if (Boolean.getBoolean(TargetOptions.PLUGIN)) {
      line.setCommandName("kubectl setkeeper");
    }
    // What follows -- belongs to the user's command, for example curl -d @data.json.
    line.setExpandAtFiles(!List.of(args).contains("--"));
    return line.setOut(out)
        .setErr(err)
        .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.AUTO))
        .setParameterExceptionHandler(Main::misread)
        .setExecutionExceptionHandler((thrown, command, _) -> failed(thrown, command, environment))
        .execute(args);
  }

  private static int misread(ParameterException e, String[] args) {
    CommandLine command = e.getCommandLine();
    boolean atTop = command.getParent() == null;
    if (atTop && e instanceof UnmatchedArgumentException unknown) {
      command
          .getErr()
          .printf("setkeeper: Unknown command '%s'%n", unknown.getUnmatched().getFirst());
    } else {
      command.getErr().printf("setkeeper: %s%n", e.getMessage());
    }
    command.getErr().printf("  See: %s --help%n", command.getCommandSpec().qualifiedName());
    return ExitCode.WRONG;
  }

  private static int failed(Exception thrown, CommandLine command, Environment environment) {
    if (ShutdownSignal.received()) {
      return ExitCode.WRONG; // the JVM exits with the signal's code
    }
    Exception e = explained(thrown);
    if (e instanceof CommandException refusal) {
      command.getErr().println("setkeeper: " + refusal.getMessage());
      refusal.code().ifPresent(it -> command.getErr().println("  " + it.line()));
      return refusal.isAboutHealth() ? ExitCode.NOT_HEALTHY : ExitCode.WRONG;
    }
    if (e instanceof UnusableManifest unusable) {
      command.getErr().println("setkeeper: " + unusable.getMessage());
      return ExitCode.WRONG;
    }
    command.getErr().printf("setkeeper: this is a bug in setkeeper: %s%n", e);
    reportTrace(e, environment, command.getErr());
    return ExitCode.WRONG;
  }

  /** The refusal behind an exception that is no fault of the program. */
  static Exception explained(Exception thrown) {
    return switch (thrown) {
      case StoppedSandbox stopped -> stopped.refusal();
      case ApiException silence when silence.isUnanswered() ->
          new CommandException(
              "The API server does not answer: " + silence.getMessage(),
              "The machine may be too busy. Run the same command again");
      case Exception other -> other;
    };
  }

  private static void reportTrace(Exception e, Environment environment, PrintWriter err) {
    try {
      err.println("  The stack trace is in " + ErrorLog.write(e, environment));
    } catch (IOException | CommandException unwritable) {
      e.printStackTrace(err);
    }
  }
}
