package io.setkeeper.operations.storage.rescue;

import java.nio.file.Path;
import java.util.Optional;

/**
 * What the user allows a {@link VolumeRescue}.
 *
 * @param directory empty if the process has no lasting disk
 * @param discardsUnsaved whether a volume may be deleted with what can't be saved
 */
public record RescueOptions(Optional<SaveDirectory> directory, boolean discardsUnsaved) {
  /** Nothing is saved, and nothing may be lost. */
  public static final RescueOptions UNATTENDED = new RescueOptions(Optional.empty(), false);

  public static RescueOptions savingTo(Path parent, boolean discardsUnsaved) {
    return new RescueOptions(Optional.of(new SaveDirectory(parent)), discardsUnsaved);
  }
}
