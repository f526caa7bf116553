package io.setkeeper.cli;

import io.setkeeper.operations.rotate.RotationRequest;
import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
  @Mixin private RotationOption rotation = new RotationOption();

  @Option(
      names = "--password-stdin",
      description = "Reads the new password from standard input. By default, a random one is made.")
  private boolean fromInput;

  @Override
  public Integer call() throws InterruptedException {
    return rotation.run(
        new RotationRequest.Password(fromInput ? Optional.of(read()) : Optional.empty()));
  }

  private static RotationRequest.Content read() {
    try {
      return new RotationRequest.Content(
          "standard input", new String(System.in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new Refusal("Standard input can't be read: " + e, "Write the password there");
    }
  }
}
