package io.setkeeper.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.bson.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The recipe's set with the backups of {@code modernize --backup}, in a folder of the only node.
 */
final class BackedUp {
  private static final String REPOSITORY = "/repository";

  private BackedUp() {}

  /** Applies it. Where there can be no backups, the test is left out. */
  static MongoSet applied(String namespace, Path folder) throws IOException {
    Target target = Target.fromProperties();
    need(!target.mongodImage().contains("standin"), "a real mongod: .ci/e2e --mongod FILE");
    boolean isSandbox = target.isSandbox();
    if (isSandbox) {
      need(Run.any(List.of("sh", "-c", "command -v restic")).exitCode() == 0, "restic");
    } else {
      need(target.node().isPresent(), "a folder on the node of e2e/cluster, or a sandbox");
      need(
          Files.exists(target.checkout().resolve("deploy/image/target/setkeeper-backup.tar")),
          "the image of the backup process, for which the build needs restic");
    }
    Path repository =
        (isSandbox ? folder : Path.of("/tmp/setkeeper-e2e-backups"))
            .resolve(UUID.randomUUID().toString());
    return Recipe.backedUp(namespace, folder, REPOSITORY, it -> onTheNode(it, repository));
  }

  /** Leaves the test out if the members are stand-ins. A sandbox can run them for any image. */
  static void needRealMongods(MongoSet set) {
    Document build = set.mongods().run(set.pod(set.primary()), new Document("buildInfo", 1));
    need(
        !build.get("buildEnvironment", new Document()).isEmpty(),
        "a real mongod: .ci/e2e --mongod FILE");
  }

  private static void need(boolean isThere, String what) {
    if (!isThere) {
      System.out.println("Left out: BackupIT needs " + what);
    }
    assumeTrue(isThere, what);
  }

  /** Puts the repository where the pods of all namespaces find it. */
  private static void onTheNode(StatefulSet statefulSet, Path folder) {
    PodSpec pod = statefulSet.getSpec().getTemplate().getSpec();
    pod.getVolumes()
        .add(
            new VolumeBuilder()
                .withName("repository")
                .withNewHostPath()
                .withPath(folder.toString())
                .withType("DirectoryOrCreate")
                .endHostPath()
                .build());
    Container backup =
        pod.getContainers().stream()
            .filter(container -> container.getName().equals("backup"))
            .findFirst()
            .orElseThrow();
    backup
        .getVolumeMounts()
        .add(new VolumeMountBuilder().withName("repository").withMountPath(REPOSITORY).build());
    List<EnvVar> variables = new ArrayList<>(backup.getEnv());
    variables.add(new EnvVar("SETKEEPER_BACKUP_EVERY", "2m", null));
    backup.setEnv(variables);
  }

  /** Returns the newest report on the backups, which is on a pod. */
  static JsonNode report(MongoSet set) {
    return set.pods().stream()
        .map(pod -> pod.getMetadata().getAnnotations().getOrDefault("setkeeper.io/backup", "{}"))
        .map(JsonMapper.shared()::readTree)
        .max(Comparator.comparingLong(report -> report.path("at").asLong(0)))
        .orElseThrow();
  }
}
