package io.setkeeper.cli.operation;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.wording.Wording;
import java.io.Console;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** The option of a command that asks before it changes anything. */
public final class ConfirmOption {
  @Option(names = "--yes", description = "Does not ask for confirmation.")
  private boolean yes;

  /** Answers the questions of an operation. */
  public Predicate<StepReason> about(OperationTarget target) {
    return question -> confirms(Wording.about(target.deployment()).of(question));
  }

  /** Whether the user has agreed in advance, or does so now. */
  public boolean confirms(String question) {
    return yes || ask(question);
  }

  /** Whether the user agrees. Without a terminal, the answer is no. */
  public static boolean ask(String question) {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(it -> it.readLine("%s ", question))
        .filter(it -> it.strip().matches("(?i)y|yes"))
        .isPresent();
  }
}
