package io.setkeeper.integration;

import io.setkeeper.backup.mongod.Versions;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.testkit.Need;

/** The version of a real mongod that a test needs. */
final class InstalledVersion {
  private InstalledVersion() {}

  static MongoVersion of(Need mongod) {
    return Versions.release(mongod.program()).orElseThrow();
  }
}
