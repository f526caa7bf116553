package io.setkeeper.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.remote.CommandException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that puts a database into a connection string. */
public final class DatabaseOption {
  private static final int LONGEST = 63;

  @Option(
      names = "--database",
      paramLabel = "NAME",
      description = "The default database in the connection string.")
  private Optional<String> name = Optional.empty();

  /**
   * The database.
   *
   * @throws CommandException if MongoDB allows no such name
   */
  public Optional<String> name() {
    if (name.isPresent()
        && (!name.get().matches("[^/\\\\.\\s\"$]+")
            || name.get().getBytes(UTF_8).length > LONGEST)) {
      throw new CommandException(
          "--database '%s' is not the name of a database".formatted(name.get()),
          "Use 1 to %d bytes, without spaces and without / \\ . \" $".formatted(LONGEST));
    }
    return name;
  }
}
