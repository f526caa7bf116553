package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.users.UserStatus;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The status of a replica set or a sharded cluster at one moment. */
public sealed interface DeploymentStatus permits StatusSnapshot, ClusterStatus {
  boolean healthy();

  /** Why it is not healthy. */
  String obstacle();

  /** Whether a replica set is stopped or paused, so that only a person can make it healthy. */
  boolean isSuspended();

  /** Its problems, causes before their effects. */
  List<Diagnostic> problems();

  /** Everything that fails {@code status --strict} even if it is healthy, in a sentence each. */
  List<String> warnings();

  /** Its declared users and roles. */
  List<UserStatus> users();

  /** The JSON output of {@code status}. Each kind of deployment has its own format. */
  default ObjectNode json() {
    return switch (this) {
      case StatusSnapshot set -> StatusJson.of(set);
      case ClusterStatus cluster -> ClusterJson.of(cluster);
    };
  }
}
