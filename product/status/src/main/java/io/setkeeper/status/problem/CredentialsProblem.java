package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.remote.cluster.MongoSet;

/** The problem of a caller who has no credentials for the mongods. Pure. */
public final class CredentialsProblem {
  private CredentialsProblem() {}

  /** The problem. The replica set itself may be healthy. */
  public static Diagnostic of(MongoSet set) {
    return StatusCode.CREDENTIALS_MISSING.error(
        "statefulset/" + set.name(),
        "its mongods require authentication, and this command has no credentials, so the state"
            + " of the replica set is unknown",
        "Set MONGODB_USERNAME and MONGODB_PASSWORD in this command's environment, or ask for"
            + " permission to read the sidecar's Secret");
  }
}
