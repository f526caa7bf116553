package io.setkeeper.server.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.testkit.ExpectedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * Files as people bring them: {@code up} refuses what a cluster would, before it starts anything.
 */
class BroughtToUpTest {
  private static final String SET =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: db}
      stringData: {key: abcdefgh}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        selector: {matchLabels: {app: db}}
        volumeClaimTemplates: [{metadata: {name: data}}]
        template:
          metadata: {labels: {app: db}}
          spec:
            securityContext: {}
            volumes: [{name: key, secret: {secretName: db, defaultMode: 0400}}]
            containers:
            - name: mongo
              image: mongo:8.0
              command: [mongod, --replSet, rs0, --keyFile, /keys/key]
              volumeMounts: [{name: data, mountPath: /data/db}, {name: key, mountPath: /keys}]
            - name: sidecar
              image: setkeeper/keeper:1.0
              env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=db}]
      """;
  private static final String SCRIPTED =
      """
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: %s}
      spec:
        template:
          spec:
            containers:
            - name: mongodb
              image: bitnami/mongodb:8.0
              env: [{name: MONGODB_REPLICA_SET_NAME, value: rs0}%s]
      """;

  private final List<String> said = new ArrayList<>();

  private List<Manifest> up(String text) {
    return Manifests.of(List.of(SourceFile.made("db.yaml", text)), _ -> true, said::add);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "abcdefgh | open-sesame | has characters that are not valid in base64",
        "', defaultMode: 0400' | '' | has the mode 0644",
        "Context: {} | Context: {fsGroup: 999} | 0440 because of the pod's fsGroup",
        "Context: {} | Context: {runAsUser: 999} | only root can read the key file",
        "mongo:8.0 | percona/percona-server-mongodb:8.0 | only root can read the key file",
        "apps/v1 | app/v1 | no cluster serves a StatefulSet with the apiVersion app/v1"
      })
  void whatAClusterOrItsMongodRefusesIsRefused(String what, String by, String problem) {
    assertThat(up(SET)).hasSize(2);
    assertThat(said).isEmpty();

    assertThatThrownBy(() -> up(SET.replace(what, by)))
        .hasMessageStartingWith("StatefulSet db in db.yaml")
        .hasMessageContaining(problem);
  }

  @Test
  void aSetThatScriptsStartOrThatHasAnArbiterElsewhereIsRefusedAsAWhole() {
    String arbiter =
        SCRIPTED.formatted("vote", ", {name: MONGODB_REPLICA_SET_MODE, value: arbiter}");

    assertThatThrownBy(() -> up(SCRIPTED.formatted("db", "") + arbiter))
        .hasMessageStartingWith("StatefulSet db in db.yaml: the scripts of image");
    assertThatThrownBy(() -> up(SET + arbiter))
        .hasMessageContaining("more members in StatefulSet vote");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "apiVersion: apps/v1, kind: Deployment, spec: {template: {spec: {containers: [{image:"
            + " mongo, args: [--replSet, rs0]}]}}} | Deployment db in db.yaml runs the replica"
            + " set's mongod, and has to become a StatefulSet",
        "apiVersion: v1, kind: Pod, spec: {containers: [{image: mongo}]} | Pod db in db.yaml runs"
            + " mongod, and",
        "apiVersion: psmdb.percona.com/v1, kind: PerconaServerMongoDB | is the resource of an"
            + " operator",
        "services: {db: {image: mongo}} | a file of Docker Compose"
      })
  void aMongoDbOfAnotherKindIsCalledByItsName(String content, String message) {
    assertThatThrownBy(() -> up("{metadata: {name: db}, %s}".formatted(content)))
        .hasMessageContaining(message);
  }

  @Test
  void aVariableWithoutEffectIsNamedWithTheOneThatWasMeant() {
    up(SET.replace("env: [", "env: [{name: MONGO_SIDECAR_SLEEP, value: '2'}, "));

    assertThat(said)
        .singleElement()
        .asString()
        .contains("Warning", "MONGO_SIDECAR_SLEEP,", "If you mean MONGO_SIDECAR_SLEEP_SECONDS");
  }

  @Test
  void aFaultInAVariableFromAConfigMapIsNamed() {
    up(
        SET.replace("env:", "envFrom: [{configMapRef: {name: db}}]\n        env:")
            + "---\n"
            + "{apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {MONGO_PORT: '1'}}");

    assertThat(said).singleElement().asString().contains("connects to port 1");
  }

  @Test
  void whatTheEntryPointWouldRunIsNamedWithTheOptionForIt() {
    String seeded =
        SET.replace("volumes: [", "volumes: [{name: init, configMap: {name: init}}, ")
                .replace(
                    "volumeMounts: [",
                    "env: [{name: MONGO_INITDB_DATABASE, value: shop}, {name:"
                        + " MONGO_INITDB_ROOT_USERNAME, value: ann}]\n"
                        + "        volumeMounts: [{name: init, mountPath:"
                        + " /docker-entrypoint-initdb.d}, ")
            + "---\n"
            + "{apiVersion: v1, kind: ConfigMap, metadata: {name: init}, data: {tea.js: a, notes:"
            + " b}}";
    up(seeded);
    assertThat(said).as("a command replaces the entry point").isEmpty();

    up(seeded.replace("command: [mongod, ", "args: [").replace(", --keyFile, /keys/key", ""));

    assertThat(said).hasSize(2);
    assertThat(said.getFirst())
        .contains("would run /docker-entrypoint-initdb.d/tea.js.", "--seed DIR --database shop");
    assertThat(said.getLast()).contains("would create the user in MONGO_INITDB_ROOT_USERNAME");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[mongod, --replSet, rs0, --setParameter, a=1, --setParameter=b=1, --slowms, '5']",
        "[sh, -c, 'exec mongod --replSet rs0 --setParameter a=1 --setParameter=b=1 --slowms 5']"
      })
  void anOptionForMongodReplacesOnlyTheOneThatSetsTheSame(String command) {
    SetManifest set =
        SetManifest.only(
            up(SET.replace("[mongod, --replSet, rs0, --keyFile, /keys/key]", command)),
            "--mongod-option");

    set.add(
        Stream.of("--setParameter b=2", "slowms=-1", "notablescan")
            .map(MongodFlag::parse)
            .toList());

    assertThat(set.mongod().options())
        .map(it -> MongodFlag.of(it).word())
        .containsExactlyInAnyOrder(
            "--replSet=rs0",
            "--setParameter=a=1",
            "--setParameter=b=2",
            "--slowms=-1",
            "--notablescan");
  }

  @ParameterizedTest
  @CsvSource({"mounted-key, {}", "copied-key, {fsGroup: 999}"})
  void authenticationAndBackupsGiveTheExpectedPods(String name, String context) {
    SetManifest set =
        SetManifest.only(
            up(
                SET.replace(", --keyFile, /keys/key", "")
                    .replace("Context: {}", "Context: " + context)),
            "--auth");
    ObjectNode statefulSet = set.manifest().object();

    AddedAuthentication.to(set, Optional.empty());
    BackupContainer.addForSandbox(
        statefulSet, "default", ConfigMaps.NONE, Map.of("RESTIC_REPOSITORY", "/backups"));

    ExpectedFile.check("pods/" + name + ".yaml", Yaml.block(statefulSet) + "\n");
  }
}
