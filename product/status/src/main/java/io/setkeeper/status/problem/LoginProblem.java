package io.setkeeper.status.problem;

import io.setkeeper.remote.cluster.MongoSet;

/** The problem of a caller who has no login for the mongods. Pure. */
public final class LoginProblem {
  private LoginProblem() {}

  /** The problem. The replica set itself may be healthy. */
  public static Problem of(MongoSet set) {
    return Problem.of(
        "statefulset/" + set.name(),
        "its mongods require a login, and this command has none, so the state of the replica set"
            + " is not known",
        "Set MONGODB_USERNAME and MONGODB_PASSWORD in this command's environment, or get the right"
            + " to read the sidecar's Secret");
  }
}
