package io.setkeeper.server.seed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A file with seed data. */
sealed interface SeedFile permits DumpedCollection, DumpArchive, ExportedCollection, SeedScript {
  /** The file, as messages name it. */
  Path path();

  /** What the user should do if it can't be loaded. */
  default String remedy() {
    return "Make the dump again, or take it out of the seed data";
  }

  /**
   * Loads it.
   *
   * @param out receives lines about the progress
   */
  void load(TestData target, Consumer<String> out) throws IOException, InterruptedException;
}
