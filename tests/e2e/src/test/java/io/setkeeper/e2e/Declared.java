package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bson.Document;

/** The declared users of a running set, as its administrator handles them. */
record Declared(TestSet set, Path directory) {

  /** Writes the Secret of a user in the writers' database. */
  void user(String secret, String username, String password, String roles) {
    set.putSecret(
        secret,
        Map.of("username", username, "password", password, "database", "story", "roles", roles));
  }

  /**
   * Applies the permissions and connection Secrets that {@code modernize} writes for the
   * annotations.
   */
  void applyCompanions() throws IOException {
    Path live =
        Files.writeString(
            directory.resolve("live.yaml"),
            set.client().getKubernetesSerialization().asYaml(set.statefulSet().get()));
    Path output = Files.createTempDirectory(directory, "users");
    Cli.launcher()
        .ok(
            "modernize",
            "--sidecar-image",
            set.target().keeperImage(),
            "-o",
            output.toString(),
            live.toString());
    Manifests.read(set.client(), output).stream()
        .filter(it -> it.getMetadata().getLabels().containsKey("setkeeper.io/users-of"))
        .forEach(set::apply);
  }

  /** An entry of a user's connection Secret; empty if it has none. */
  String connection(String secret, String key) {
    return set.secret(secret + "-connection", key);
  }

  /** Waits until the connection Secret has this user, and returns the route by its string. */
  Route awaitRoute(String secret, String username) {
    TestSet.patiently("the connection Secret of " + username)
        .until(() -> connection(secret, "username"), username::equals);
    Route inside = Route.inside(set);
    return new Route(
        connection(secret, "uri"), inside.launcher(), inside.options(), Optional.empty());
  }

  /** The documents in a collection of admin, such as {@code system.users}, by their id. */
  Map<String, Document> stored(String collection) {
    return set
        .runOnPrimary(new Document("find", collection))
        .get("cursor", Document.class)
        .getList("firstBatch", Document.class)
        .stream()
        .collect(Collectors.toMap(it -> it.getString("_id"), it -> it));
  }

  String published() {
    return published(set, set.pods());
  }

  /** What people can read without permissions for Secrets: pods, Events and the sidecars' logs. */
  static String published(TestSet set, List<Pod> pods) {
    StringBuilder all = new StringBuilder(pods.toString());
    all.append(set.events());
    for (Pod pod : pods) {
      Containers.statuses(pod)
          .map(ContainerStatus::getName)
          .filter(Set.of("mongo-sidecar", "setkeeper")::contains)
          .forEach(
              name -> all.append(set.client().pods().resource(pod).inContainer(name).getLog()));
    }
    return all.toString();
  }
}
