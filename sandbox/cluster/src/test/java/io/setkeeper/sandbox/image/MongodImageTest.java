package io.setkeeper.sandbox.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MongodImageTest {
  private static final MongodImage STAND_IN =
      new MongodImage(List.of("java", "-jar", "standin.jar"), true);
  private static final MongodImage NATIVE = new MongodImage(List.of("/usr/bin/mongod"), false);

  private static ContainerRequest request(String... command) {
    return mounting("/etc/keys", Path.of("/p/keys"), command);
  }

  private static ContainerRequest mounting(String mountPath, Path volume, String... command) {
    return new ContainerRequest(
        "default",
        "mongo-0",
        "127.79.1.10",
        "mongo",
        "mongo",
        List.of(command),
        List.of(),
        Map.of(),
        Map.of("/data/db", Path.of("/v/claim"), mountPath, volume),
        Path.of("/p/mongo"));
  }

  private static Container container(String image) {
    return new Container("containers", 0, Json.object().put("image", image));
  }

  @Test
  void flagsThatMongodRemovedAreDroppedFromTheRecipesCommand() {
    Launch launch =
        STAND_IN.launch(request("mongod", "--replSet", "rs0", "--smallfiles", "--noprealloc"));
    assertThat(String.join(" ", launch.command()))
        .isEqualTo("java -jar standin.jar --replSet rs0 --dbpath /v/claim --bind_ip 127.79.1.10");
    assertThat(launch.warnings()).singleElement().asString().contains("--smallfiles, --noprealloc");
  }

  @Test
  void aNativeMongodGetsASmallCacheAndNoSocketInTmp() {
    assertThat(String.join(" ", NATIVE.launch(request("mongod", "--replSet", "rs0")).command()))
        .isEqualTo(
            "/usr/bin/mongod --replSet rs0 --dbpath /v/claim --bind_ip 127.79.1.10"
                + " --nounixsocket --wiredTigerCacheSizeGB 0.25");
  }

  @Test
  void aRouterRunsTheMongosOfTheReleaseThatALinkLeadsTo(@TempDir Path directory)
      throws IOException {
    Path release = Files.createDirectory(directory.toRealPath().resolve("8.0"));
    Path link =
        Files.createSymbolicLink(
            directory.resolve("mongod"), Files.createFile(release.resolve("mongod")));
    MongodImage image = new MongodImage(List.of(link.toString()), false);
    ContainerRequest router =
        request("mongos", "--configdb=c/c-0", "--bind_ip_all", "--keyFile=/etc/keys/key");
    assertThatThrownBy(() -> image.launch(router)).hasMessageContaining("no mongos beside " + link);

    Files.copy(Path.of("/bin/sh"), release.resolve("mongos"));
    assertThat(String.join(" ", image.launch(router).command()))
        .isEqualTo(
            release
                + "/mongos --configdb=c/c-0 --keyFile=/p/keys/key --bind_ip 127.79.1.10 --nounixsocket"
                + " --setParameter mongosShutdownTimeoutMillisForSignaledShutdown=1000");
  }

  @Test
  void theStandInRefusesARouter() {
    assertThatThrownBy(() -> STAND_IN.launch(request("mongos", "--configdb=c/c-0")))
        .hasMessageContaining("--mongod 8.0");
  }

  @Test
  void aConfiguredCacheSizeIsKept() {
    assertThat(NATIVE.launch(request("mongod", "--wiredTigerCacheSizeGB=1")).command())
        .contains("--wiredTigerCacheSizeGB=1")
        .doesNotContain("0.25");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongod --replSet rs0 --bind_ip_all",
        "mongod --replSet rs0 --bind_ip 0.0.0.0",
        "mongod --replSet rs0 --bind_ip=localhost,mongo-0",
        "mongod --replSet rs0 --dbpath /data/db",
        "mongod --replSet rs0 --dbpath=/data/db --fork",
        "/usr/bin/mongod --replSet rs0",
        "docker-entrypoint.sh mongod --replSet rs0",
        "numactl --interleave=all mongod --replSet rs0"
      })
  void theNodeSetsTheAddressAndTheDataDirectory(String command) {
    assertThat(STAND_IN.launch(request(command.split(" "))).command())
        .endsWith("--replSet", "rs0", "--dbpath", "/v/claim", "--bind_ip", "127.79.1.10");
  }

  @Test
  void aSimpleShellLineIsUnderstood() {
    assertThat(STAND_IN.launch(request("sh", "-c", "exec mongod --replSet rs0")).command())
        .contains("--replSet", "rs0");
  }

  @Test
  void theMongodOfAShellScriptIsFound() {
    assertThat(
            STAND_IN
                .launch(request("sh", "-c", "chown x /data; N=rs0; exec mongod --replSet $N"))
                .command())
        .contains("--replSet", "rs0");
  }

  @Test
  void aScriptWithAnOptionThatOnlyItKnowsIsRefusedWithTheRemedy() {
    assertThatThrownBy(
            () -> STAND_IN.launch(request("sh", "-c", "exec mongod --replSet $(cat /name)")))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContaining("set the container's command to mongod");
  }

  @Test
  void theEntriesOfAConfigFileBecomeArgumentsUnlessTheCommandLineHasThem(@TempDir Path directory)
      throws IOException {
    Files.writeString(
        directory.resolve("mongod.conf"),
        """
        replication: {replSetName: rs0}
        net: {bindIpAll: true, port: 27117}
        storage: {dbPath: /data/db, directoryPerDB: true, journal: {enabled: true}}
        systemLog: {destination: file, path: /var/log/mongod.log}
        """);
    ContainerRequest request =
        mounting(
            "/etc/mongo",
            directory,
            "mongod",
            "--config",
            "/etc/mongo/mongod.conf",
            "--replSet",
            "rs1");
    Launch launch = STAND_IN.launch(request);
    assertThat(String.join(" ", launch.command()))
        .isEqualTo(
            "java -jar standin.jar --replSet rs1 --port 27117 --directoryperdb"
                + " --dbpath /v/claim --bind_ip 127.79.1.10");
    assertThat(launch.warnings()).singleElement().asString().contains("--journal");
  }

  @Test
  void anotherProgramOfTheImageIsRefused() {
    assertThatThrownBy(() -> STAND_IN.launch(request("mongodump", "--out", "/backup")))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContaining("mongodump");
  }

  @Test
  void pathsInVolumesAreTranslated() {
    assertThat(STAND_IN.launch(request("mongod", "--keyFile", "/etc/keys/key")).command())
        .contains("--keyFile", "/p/keys/key");
    assertThat(STAND_IN.launch(request("mongod", "--keyFile=/etc/keys/key")).command())
        .contains("--keyFile=/p/keys/key");
  }

  @Test
  void dataOutsideVolumesIsStoredInTheContainersDirectory() {
    assertThat(STAND_IN.launch(request("mongod", "--dbpath", "/elsewhere")).command())
        .contains("--dbpath", "/p/mongo/data");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongo",
        "mongo:7.0",
        "docker.io/library/mongo:8",
        "docker.io/mongo",
        "localhost:5000/mongo@sha256:abc",
        "percona/percona-server-mongodb:7.0",
        "mongodb/mongodb-community-server",
        "localhost/setkeeper/standin:0.1"
      })
  void imagesOfMongodMatch(String image) {
    assertThat(NATIVE.matches(container(image))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis",
        "mongo-express",
        "cvallance/mongo-k8s-sidecar",
        "localhost/setkeeper/keeper",
        "somebody/standin"
      })
  void otherImagesDoNot(String image) {
    assertThat(NATIVE.matches(container(image))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cvallance/mongo-k8s-sidecar",
        "docker.io/cvallance/mongo-k8s-sidecar:latest",
        "morphy2k/k8s-mongo-sidecar",
        "ghcr.io/setkeeper/setkeeper:0.1",
        "localhost/setkeeper/keeper:0.1",
        "setkeeper/keeper"
      })
  void knownSidecarImagesRunSetkeepersSidecar(String image) {
    assertThat(new SidecarImage(List.of("java")).matches(container(image))).isTrue();
  }

  @Test
  void aSidecarFindsTheFilesThatItsVariablesName() {
    ContainerRequest plain = request();
    ContainerRequest told =
        new ContainerRequest(
            plain.namespace(),
            plain.pod(),
            plain.address(),
            "setkeeper",
            "setkeeper/keeper",
            List.of(),
            List.of(),
            Map.of("SETKEEPER_KEY_FILE", "/etc/keys/key", "MONGO_PORT", "27017"),
            plain.mounts(),
            plain.directory());

    assertThat(new SidecarImage(List.of("java")).launch(told).environment())
        .containsEntry("SETKEEPER_KEY_FILE", "/p/keys/key")
        .containsEntry("MONGO_PORT", "27017");
  }
}
