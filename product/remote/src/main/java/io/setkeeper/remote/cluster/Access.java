package io.setkeeper.remote.cluster;

import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.settings.AccessSettings;
import io.setkeeper.mongodb.settings.UnusableSettings;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.util.function.Supplier;

/**
 * The credentials and TLS settings for a set's mongods. They come from the sidecar's variables in
 * the command's environment.
 *
 * <p>The {@link RuntimeTarget} adds what they lack, from the Secrets of the set. The variables come
 * first, because the user need not be allowed to read those, and may log in with another account.
 */
public final class Access {
  private Access() {}

  /** The settings for the mongods of a set, as far as its place uses them. */
  public static MongodAccess at(RuntimeTarget runtime, MongoSet set, Environment environment) {
    return runtime.access(set, () -> of(environment));
  }

  /**
   * Reads the settings.
   *
   * @throws CommandException if they can't be used, with every fault
   */
  public static MongodAccess of(Environment environment) {
    try {
      return AccessSettings.read(environment.variables());
    } catch (UnusableSettings e) {
      throw new CommandException(
          "The authentication and TLS settings are invalid: " + e.getMessage(),
          "They are the sidecar's variables, read from this command's environment");
    }
  }

  /** The refusal for a file that a variable names and that is not valid. */
  public static CommandException unusable(IllegalArgumentException e) {
    return new CommandException(
        "The authentication and TLS settings are invalid: " + e.getMessage(),
        "One of the sidecar's variables in this command's environment names the file");
  }

  /**
   * Opens a client with the user's settings, and turns an invalid file into a {@link
   * CommandException}.
   */
  public static <T> T using(Supplier<T> open) {
    try {
      return open.get();
    } catch (IllegalArgumentException e) {
      throw unusable(e);
    }
  }
}
