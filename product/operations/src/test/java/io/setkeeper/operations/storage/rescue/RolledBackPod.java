package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.node.ObjectNode;

/** A pod of a sandbox whose member has rolled back. */
public final class RolledBackPod {
  public static final String FILE = "0b5e-41c2/removed.2020-01-01T00-00-00.0.bson";
  public static final String DOCUMENT = "lost-order";

  private RolledBackPod() {}

  /** Lets a pod report a rollback, and run no container. */
  public static void report(ObjectNode pod, Path volume) {
    Json.with(pod, "metadata", "annotations")
        .put(
            Annotations.ROLLBACKS,
            """
            {"directory": "%s/rollback", "rollbacks": [{"at": "2020-01-01T00:00:00Z",
             "lastWrite": "2020-01-01T00:00:00Z", "inserts": 5, "hasFiles": true}]}
            """
                .formatted(volume));
    Json.with(pod, "status").putArray("containerStatuses");
  }

  /** Does the same with a running container, and writes the file. */
  public static void run(ObjectNode pod, String container, Path volume) {
    report(pod, volume);
    Json.with(
            Json.list(Json.with(pod, "status"), "containerStatuses")
                .addObject()
                .put("name", container),
            "state",
            "running")
        .put("startedAt", "2020-01-01T00:00:00Z");
    try {
      Path file = volume.resolve("rollback").resolve(FILE);
      Files.createDirectories(file.getParent());
      Files.writeString(file, DOCUMENT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where that file is saved. */
  public static Path saved(Path directory, String pod) {
    return directory.resolve("setkeeper-saved/" + pod + "-rollback-20200101T000000Z/" + FILE);
  }
}
