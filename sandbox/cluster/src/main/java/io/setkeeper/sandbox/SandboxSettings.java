package io.setkeeper.sandbox;

import io.setkeeper.sandbox.controller.VolumeStorage;
import io.setkeeper.sandbox.image.ImageLauncher;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a sandbox.
 *
 * @param state the directory that holds all state; created if missing. Only one sandbox can use a
 *     directory at a time
 * @param images the images that the node can run; the first match is used
 * @param storage the storage for the StorageClasses of one provisioner; without it, every volume is
 *     a plain directory
 * @param clock the clock for timestamps in objects and for ages
 */
public record SandboxSettings(
    Path state, List<ImageLauncher> images, Optional<VolumeStorage.Starter> storage, Clock clock) {
  /** Copies the list and makes the directory's path absolute. */
  public SandboxSettings {
    state = state.toAbsolutePath().normalize();
    images = List.copyOf(images);
  }

  /** Settings with the system clock. */
  public SandboxSettings(Path state, List<ImageLauncher> images) {
    this(state, images, Optional.empty(), Clock.systemUTC());
  }
}
