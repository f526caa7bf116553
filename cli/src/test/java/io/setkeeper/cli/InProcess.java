package io.setkeeper.cli;

import io.setkeeper.testkit.Run;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** Runs the CLI in the test's JVM, and captures its output. */
public final class InProcess {
  private InProcess() {}

  public static Run run(List<String> words) {
    return run(words.toArray(String[]::new));
  }

  public static Run run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = Main.run(words, new PrintWriter(out, true), new PrintWriter(err, true));
    return new Run(List.of(words), code, out.toString(), err.toString());
  }
}
