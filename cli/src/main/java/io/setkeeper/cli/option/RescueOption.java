package io.setkeeper.cli.option;

import io.setkeeper.operations.storage.rescue.RescueOptions;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of a command that deletes members' volumes. */
public final class RescueOption {
  public static final String SAVE_TO = "--save-to";
  public static final String DISCARD = "--discard-unsaved";

  @Option(
      names = SAVE_TO,
      paramLabel = "DIR",
      description =
          "Before a volume is deleted, the writes that only it has are saved in"
              + " DIR/setkeeper-saved. The default is the current directory.")
  private Path directory = Path.of(".");

  @Option(
      names = DISCARD,
      description =
          "Deletes a volume even if its rollback files can't be saved, or its oplog can't be"
              + " archived.")
  private boolean discardsUnsaved;

  public RescueOptions options() {
    return RescueOptions.savingTo(directory, discardsUnsaved);
  }
}
