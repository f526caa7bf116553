package io.setkeeper.server.up;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.seed.SeedData;
import io.setkeeper.server.seed.TestData;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The loader of the first data of a replica set or a sharded cluster. */
public record SeedLoader(Optional<SeedData> data) {
  /** The annotation of the StatefulSet that tells a later {@code up} how far the seed has come. */
  private static final String PROGRESS = "sandbox.setkeeper.io/seed";

  private static final String BEGUN = "begun";
  private static final String DONE = "done";

  boolean isGiven() {
    return data.isPresent();
  }

  /** Finds the files, and the programs that they need. */
  public static SeedLoader find(List<Path> paths, Optional<String> database) {
    return new SeedLoader(
        paths.isEmpty()
            ? Optional.empty()
            : Optional.of(SeedData.find(paths, database, Environment.ofProcess())));
  }

  /** Loads the files once, and never into a set that has other data. */
  void load(Kube kube, MongoDeployment deployment, String uri, PrintWriter out)
      throws InterruptedException {
    if (data.isEmpty()) {
      return;
    }
    MongoSet set = deployment.users();
    String progress = Meta.annotation(kube.find(set.ref()).orElseThrow(set::gone), PROGRESS);
    try (TestData target = new TestData(uri)) {
      if (!progress.equals(DONE) && target.isEmpty()) {
        mark(kube, set, BEGUN);
        data.get().load(target, out::println);
        mark(kube, set, DONE);
      } else if (progress.equals(BEGUN)) {
        throw new CommandException(
            "%s has only a part of its seed data, because an earlier up has not finished loading it"
                .formatted(deployment.displayName()),
            "Drop its databases, or delete the sandbox: setkeeper down --volumes");
      } else {
        out.printf(
            "seed: skipped, because %s is not new. To start again: setkeeper down --volumes%n",
            deployment.displayName());
      }
    }
  }

  private static void mark(Kube kube, MongoSet set, String progress) {
    ObjectNode patch = Json.object();
    Json.with(patch, "metadata", "annotations").put(PROGRESS, progress);
    kube.patch(set.ref(), patch);
  }
}
