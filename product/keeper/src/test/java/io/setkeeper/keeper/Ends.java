package io.setkeeper.keeper;

import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.manifests.json.Json;

/** Test data: failures of a mongod. */
public final class Ends {
  private Ends() {}

  /** A mongod that a full volume has ended, and that waits for its restart. */
  public static MongodTermination fullVolume(String id) {
    return of(id, "{\"waiting\": {\"reason\": \"CrashLoopBackOff\"}}");
  }

  /** The same, but the container runs again. */
  public static MongodTermination restarted(String id) {
    return of(id, "{\"running\": {}}");
  }

  private static MongodTermination of(String id, String state) {
    return MongodTermination.of(
            Json.parse(
                """
                {"spec": {"containers": [{"name": "mongo", "command": ["mongod", "--replSet", "rs0"]}]},
                 "status": {"containerStatuses": [
                  {"name": "mongo", "state": %s,
                   "lastState": {"terminated": {"containerID": "%s", "exitCode": 14, "reason": "Error",
                    "message": "E STORAGE No space left on device"}}}]}}
                """
                    .formatted(state, id)))
        .orElseThrow();
  }
}
