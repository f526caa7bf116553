package io.setkeeper.cli.connect;

import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/**
 * The option of {@code connect} and {@code at} that puts credentials into the connection string.
 */
public final class CredentialsOption {
  /** MongoDB's tools refuse a user that differs from the one in the connection string. */
  private static final Pattern OWN_USER =
      Pattern.compile("\\bmongo[a-z]*\\s([^|;]*\\s)?(-u|--username)");

  @Option(
      names = "--login",
      description =
          "Includes credentials in the connection string. This is the default for a COMMAND, unless that is a MongoDB tool with its own --username.")
  private boolean requested;

  @Option(
      names = "--no-login",
      description = "Leaves the credentials out of the connection string.")
  private boolean declined;

  /** Refuses options that contradict each other. */
  public void check() {
    if (requested && declined) {
      throw new CommandException("--login can't be combined with --no-login", "Remove one of them");
    }
  }

  boolean isDeclined() {
    return declined;
  }

  boolean isRequested() {
    return requested;
  }

  /** Whether to include credentials for this command, which is empty if the string is printed. */
  public boolean appliesTo(List<String> command) {
    return requested
        || !(declined || command.isEmpty() || OWN_USER.matcher(String.join(" ", command)).find());
  }
}
