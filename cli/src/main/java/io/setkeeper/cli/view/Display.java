package io.setkeeper.cli.view;

import io.setkeeper.remote.Environment;
import io.setkeeper.status.StatusSnapshot;
import java.io.Console;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;

/** The output on which snapshots are shown, one after the other. Used by one thread. */
public final class Display implements StatusOutput {
  private static final String CLEAR_BELOW = "\u001b[J";
  private static final String NO_WRAP = "\u001b[?7l";
  private static final String WRAP = "\u001b[?7h";

  private final PrintWriter out;
  private final boolean redraws;
  private final Colours colours;
  private List<String> drawn = List.of();
  private StatusSnapshot last;

  private Display(PrintWriter out, boolean redraws, Colours colours, StatusSnapshot last) {
    this.out = out;
    this.redraws = redraws;
    this.colours = colours;
    this.last = last;
  }

  /**
   * A display for the process's output. On a terminal, it redraws a table; elsewhere, it writes a
   * line for each change.
   *
   * @param set the replica set's name
   */
  public static Display of(String set, Environment environment, PrintWriter out) {
    boolean terminal = isTerminal(environment);
    return new Display(
        out,
        terminal,
        terminal ? Colours.of(environment) : Colours.NONE,
        StatusSnapshot.blank(set));
  }

  /** Whether the process's output is a terminal that can move its cursor. */
  static boolean isTerminal(Environment environment) {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()
        && !environment.get("TERM").orElse("dumb").equals("dumb");
  }

  @Override
  public void show(StatusSnapshot now) {
    if (redraws) {
      redraw(Table.render(now, colours));
    } else {
      Changes.between(last, now).forEach(out::println);
    }
    last = now;
    out.flush();
  }

  /** The snapshot that was shown last. */
  public StatusSnapshot last() {
    return last;
  }

  private void redraw(List<String> lines) {
    if (lines.equals(drawn)) {
      return;
    }
    if (!drawn.isEmpty()) {
      out.printf("\u001b[%dA", drawn.size());
    }
    out.print("\r" + CLEAR_BELOW + NO_WRAP);
    lines.forEach(out::println);
    out.print(WRAP);
    drawn = lines;
  }
}
