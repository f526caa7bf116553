package io.setkeeper.cli;

import io.setkeeper.operations.rotate.NewPassword;
import io.setkeeper.operations.rotate.PasswordCommand;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper rotate password}. */
@Command(
    name = "password",
    description =
        "Replaces the password of the sidecars' user (MONGODB_PASSWORD). It is in a Secret.",
    mixinStandardHelpOptions = true)
final class RotatePasswordVerb implements Callable<Integer> {
  private final PrintWriter out;
  @Mixin private RotationOption rotation = new RotationOption();

  @Option(
      names = "--password-stdin",
      description = "Reads the new password from standard input. By default, a random one is made.")
  private boolean fromInput;

  RotatePasswordVerb(PrintWriter out) {
    this.out = out;
  }

  @Override
  public Integer call() throws InterruptedException {
    Optional<String> wanted =
        fromInput ? Optional.of(NewPassword.read(System.in)) : Optional.empty();
    return rotation.run(
        target ->
            new PasswordCommand(target, rotation.patience(), out::println)
                .rotate(wanted, rotation.isDryRun()));
  }
}
