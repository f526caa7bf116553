package io.setkeeper.cli.option;

import io.setkeeper.remote.Environment;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The mixin that gives a command the writers and the environment of its command line. */
@Command
public final class Streams {
  @Spec private CommandSpec spec = CommandSpec.create();

  /** The root of a command line, which knows the variables of its call. */
  public interface Root {
    Environment environment();

    /** Runs another command with the same variables, and returns its exit code. */
    int run(List<String> arguments, PrintWriter out, PrintWriter err);
  }

  /** The environment variables. A parser without a {@link Root} has those of the process. */
  public Environment environment() {
    return spec.commandLine().getCommandSpec().root().userObject() instanceof Root root
        ? root.environment()
        : Environment.ofProcess();
  }

  /** Runs another command with these writers and variables, and returns its exit code. */
  public int run(List<String> arguments) {
    return ((Root) spec.commandLine().getCommandSpec().root().userObject())
        .run(arguments, out(), err());
  }

  /** The standard output. */
  public PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** The standard error. */
  public PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints a line on the standard output. */
  public void println(Object line) {
    out().println(line);
  }

  /** Prints a text as it is on the standard output. */
  public void print(String text) {
    out().print(text);
    out().flush();
  }
}
