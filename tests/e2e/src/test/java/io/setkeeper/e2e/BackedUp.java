package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The recipe's set with the backups of {@code modernize --backup}, in a folder of the only node.
 */
final class BackedUp {
  private static final String REPOSITORY = "/repository";

  private BackedUp() {}

  static TestSet applied(String namespace, Path folder) throws IOException {
    return applied(namespace, folder, asItIs -> {});
  }

  /** Applies the set with a change to the StatefulSet. */
  static TestSet applied(String namespace, Path folder, Consumer<StatefulSet> change)
      throws IOException {
    return applied(Target.fromProperties(), namespace, folder, change);
  }

  /** The same on a given cluster. */
  static TestSet applied(Target target, String namespace, Path folder, Consumer<StatefulSet> change)
      throws IOException {
    boolean isSandbox = target.sandbox().isPresent();
    Path repository =
        (isSandbox ? folder : Path.of("/tmp/setkeeper-e2e-backups"))
            .resolve(UUID.randomUUID().toString());
    Consumer<StatefulSet> withRepository = it -> onTheNode(it, repository);
    return Recipe.backedUp(
        target, namespace, folder, REPOSITORY, "", List.of(), withRepository.andThen(change));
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
  static JsonNode report(TestSet set) {
    return report(set.pods());
  }

  static JsonNode report(List<Pod> pods) {
    return pods.stream()
        .map(pod -> pod.getMetadata().getAnnotations().getOrDefault("setkeeper.io/backup", "{}"))
        .map(JsonMapper.shared()::readTree)
        .max(Comparator.comparingLong(report -> report.path("at").asLong(0)))
        .orElseThrow();
  }
}
