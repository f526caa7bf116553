package io.setkeeper.sandbox.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.sandbox.Yaml;
import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ResourceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** A key file in a sandbox fails where it would in a cluster, and its copy works. */
class KeyFileTest {

  @TempDir private Path directory = Path.of("");
  private String labels = "";

  private Optional<ObjectNode> find(ResourceType type, String name) {
    return Optional.of(
        Yaml.parse(
            type.equals(Kinds.SECRET)
                ? "data: {key: YWJjZGVm}"
                : "metadata: {name: %s, labels: {%s}}".formatted(name, labels)));
  }

  private ObjectNode pod(String context, String image, String key) {
    return Yaml.parse(
        """
        metadata: {ownerReferences: [{kind: StatefulSet, name: db, controller: true}]}
        spec:
          securityContext: {%s}
          volumes:
          - {name: secret, secret: {secretName: db, defaultMode: 256}}
          - {name: copy, emptyDir: {}}
          - {name: host, hostPath: {path: %s}}
          containers:
          - name: mongo
            image: %s
            command: [mongod, --keyFile, %s]
            volumeMounts:
            - {name: secret, mountPath: /secret}
            - {name: copy, mountPath: /copy}
            - {name: host, mountPath: /host}
        """
            .formatted(context, directory.resolve("host"), image, key));
  }

  private void start(ObjectNode pod) {
    new FilePermissions(pod, this::find).check("mongo");
  }

  /** Runs an init container with mongod's mounts, and returns the mode of the copy. */
  private String copy(String... command) throws IOException, InterruptedException {
    ObjectNode pod = pod("runAsUser: 999, fsGroup: 999", "mongo", "/copy/key");
    ObjectNode mongo = Fields.objects(pod, "spec", "containers").getFirst();
    Map<String, Path> mounts = new PodDirectories(directory).mounts(pod, mongo, this::find);
    assertThat(matches(command)).isTrue();
    Launch launch =
        new FileCopyImage()
            .launch(
                new ContainerRequest(
                    "default",
                    "db-0",
                    "",
                    "init",
                    "busybox",
                    List.of(command),
                    List.of(),
                    Map.of(),
                    mounts,
                    directory.resolve("init")));
    assertThat(new ProcessBuilder(launch.command()).start().waitFor()).isZero();
    start(pod);
    Path key = directory.resolve("volumes/copy/key");
    assertThat(key).hasContent("abcdef");
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(key));
  }

  private static boolean matches(String... command) {
    ObjectNode container = Json.object();
    List.of(command).forEach(Json.list(container, "command")::add);
    return new FileCopyImage().matches(new Container("initContainers", 0, container));
  }

  @ParameterizedTest
  @CsvSource({
    "'fsGroup: 999', mongo, the mode 0440 because of the pod's fsGroup",
    "'runAsUser: 999', mongo, only root can read the key file /secret/key",
    "'', percona/percona-server-mongodb, the image starts mongod as another user"
  })
  void aKeyFileThatAClusterRefusesStopsMongodUnlessTheSetIsRestored(
      String context, String image, String why) {
    start(pod("runAsUser: 0", image, "/secret/key"));
    ObjectNode pod = pod(context, image, "/secret/key");

    assertThatThrownBy(() -> start(pod))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContainingAll(why, "Let an init container copy the key");

    labels = "setkeeper.io/restored-from: shop";
    start(pod);
    assertThat(new FilePermissions(pod, this::find).addedMode()).isZero();
  }

  @Test
  void theChartsInitContainerMakesACopyThatOnlyItsOwnerReads() throws Exception {
    assertThat(copy("install", "-m", "0400", "-o", "mongodb", "/secret/key", "/copy/key"))
        .isEqualTo("r--------");
  }

  @Test
  void aPlainCopyKeepsTheRightThatFsGroupAddsUntilItsModeIsSet() throws Exception {
    assertThat(copy("cp", "-p", "/secret/key", "/copy/")).isEqualTo("r--r-----");
    assertThat(
            copy(
                "sh", "-c", "cp /secret/key /copy; chown 999:999 /copy/key && chmod 400 /copy/key"))
        .isEqualTo("r--------");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/host/key", "/copy/../../key", "/unmounted/key", "key"})
  void nothingIsCopiedOutOfThePodsOwnVolumes(String target) {
    assertThatThrownBy(() -> copy("cp", "/secret/key", target))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContaining("has the argument " + target);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp /a /b && mongod", "cp $KEY /b", "cp /a /b > /c", "cp /a /b || true"})
  void aScriptThatDoesMoreIsNoCopy(String script) {
    assertThat(matches("sh", "-c", script)).isFalse();
  }
}
