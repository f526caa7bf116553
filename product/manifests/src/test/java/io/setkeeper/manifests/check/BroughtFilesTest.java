package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Requirements;
import io.setkeeper.manifests.modernize.Result;
import io.setkeeper.manifests.modernize.Runs;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people bring them: what check says about them, and what modernize does. */
class BroughtFilesTest {
  private static final String SET =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {clusterIP: None, selector: {app: db}}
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
              command: [mongod, --replSet, rs0, --bind_ip_all]
              volumeMounts: [{name: data, mountPath: /data/db}, {name: key, mountPath: /keys}]
            - name: sidecar
              image: setkeeper/keeper:1.0
              env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=db}, {name: MONGODB_USERNAME, value: a}]
      """;
  private static final String COMMAND = "command: [mongod, --replSet, rs0, --bind_ip_all]";
  private static final String KEYED =
      SET.replace("--bind_ip_all", "--bind_ip_all, --keyFile, /keys/key");
  private static final String BITNAMI =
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
              command: [/scripts/start.sh]
              env: [{name: MONGODB_REPLICA_SET_NAME, value: rs0}%s]
      """;

  private static Bundle bundle(String text) {
    return new Bundle(List.of(ParsedFile.of("db.yaml", text)), "default");
  }

  /** The findings of the command check, each as one text. */
  private static List<String> check(String text) {
    Requirements.checkSets(bundle(text));
    return Checks.run(Scope.ofFiles(bundle(text), Optional.empty())).stream()
        .map(finding -> String.join("\n", FindingText.lines(finding)))
        .toList();
  }

  private static Result modernize(String text) {
    return Modernizer.modernize(List.of(new Source("db.yaml", text)), Runs.PLAIN);
  }

  private static String object(String kind, String content) {
    return "---\n{apiVersion: v1, kind: %s, metadata: {name: db}, %s}\n".formatted(kind, content);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "', defaultMode: 0400' | '' | the mode 0644, and | Write defaultMode: 0400",
        "0400 | 0400, items: [{key: k, path: key, mode: 0444}] | the mode 0444 | no other mode",
        "Context: {} | Context: {fsGroup: 999} | 0440 because of the pod's fsGroup | init container",
        "Context: {} | Context: {runAsUser: 1001} | runs as user 1001 | init container",
        "'command: [mongod,' | 'args: [mongod,' | entry point starts mongod as user 999 | init container"
      })
  void aKeyFileThatMongodRefusesOrCannotReadIsAnError(
      String what, String by, String problem, String remedy) {
    assertThat(check(KEYED)).isEmpty();

    String text = KEYED.replace(what, by);
    assertThat(check(text)).singleElement().asString().contains("ERROR", problem, remedy);
    assertThat(modernize(text).findings())
        .extracting(it -> it.code().label())
        .containsExactly("key-file");
  }

  @Test
  void perconasMongodAcceptsAKeyFileThatItsGroupReadsOnlyWithItsOption() {
    String grouped = KEYED.replace("Context: {}", "Context: {fsGroup: 1001}");
    String percona = grouped.replace("mongo:8.0", "percona/percona-server-mongodb:8.0");

    assertThat(check(percona)).singleElement().asString().contains("the mode 0440");
    assertThat(check(percona.replace("--keyFile", "--relaxPermChecks, --keyFile"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "stringData: {key: open-sesame} | characters that are not valid in base64",
        "data: {key: b3Blbi1zZXNhbWU=} | characters that are not valid in base64",
        "stringData: {key: \"- abcdefgh\\n- open_sesame\"} | characters that are not valid in"
            + " base64",
        "stringData: {key: abc} | a key of 3 characters"
      })
  void aKeyThatMongodRefusesIsAnErrorThatDoesNotShowIt(String content, String problem) {
    assertThat(check(KEYED + object("Secret", content)))
        .singleElement()
        .asString()
        .contains("ERROR", "entry key of Secret db", problem)
        .doesNotContain("sesame");
  }

  @ParameterizedTest
  @ValueSource(strings = {"abc+\\ndef/\\ngh==\\n", "- abcdefgh\\n- 12345678\\n"})
  void aKeyMayHaveSeveralLinesOrBeAList(String key) {
    assertThat(check(KEYED + object("Secret", "stringData: {key: \"" + key + "\"}"))).isEmpty();
  }

  @Test
  void variablesFromAConfigMapCountButDoNotStopASandbox() {
    String text =
        SET.replace("env:", "envFrom: [{prefix: MONGO_, configMapRef: {name: db}}]\n        env:")
            + object("ConfigMap", "data: {PORT: '27018', SIDECAR_POD_LABELS: app=overridden}");

    assertThat(check(text))
        .singleElement()
        .asString()
        .contains("connects to port 27018", "Correct it in the ConfigMap");
    assertThat(Checks.runInSandbox(Scope.ofFiles(bundle(text), Optional.empty()))).isEmpty();
    assertThat(
            check(
                text.replace("db}}]\n        env:", "db}}, {secretRef: {name: x}}]\n        env:")))
        .as("a later source that the files lack may have another port")
        .isEmpty();
  }

  @Test
  void aFirstUserFromASecretIsFound() {
    String text =
        SET.replace(COMMAND, "args: [--replSet, rs0]\n        envFrom: [{secretRef: {name: db}}]")
            + object("Secret", "stringData: {MONGO_INITDB_ROOT_USERNAME: root}");
    assertThat(check(text)).singleElement().asString().contains("[init-data]");
  }

  @Test
  void aSetWhoseOptionsAreInAConfigMapIsCheckedAndNotHalfChanged() {
    String text =
        SET.substring(0, SET.indexOf("      - name: sidecar"))
                .replace(
                    COMMAND,
                    "command: [sh, -c, mongod $FLAGS]\n        env: [{name: FLAGS, valueFrom:"
                        + " {configMapKeyRef: {name: db, key: flags}}}]")
            + object("ConfigMap", "data: {flags: --replSet rs0 --bind_ip_all}");

    assertThat(check(text)).singleElement().asString().contains("[no-sidecar]");
    assertThatThrownBy(() -> modernize(text)).hasMessageContaining("by variables from a ConfigMap");
  }

  @Test
  void aSetThatScriptsStartIsRefusedAsAWholeWithItsArbiter() {
    String data = BITNAMI.formatted("db", "");
    String both =
        data + BITNAMI.formatted("vote", ", {name: MONGODB_REPLICA_SET_MODE, value: arbiter}");

    assertThat(check(data)).singleElement().asString().contains("[second-initiator]");
    assertThat(check(both))
        .hasSize(2)
        .allMatch(finding -> finding.startsWith("ERROR db.yaml: StatefulSet db:"))
        .anyMatch(finding -> finding.contains("more members in StatefulSet vote"));
    assertThatThrownBy(() -> modernize(both))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageStartingWith("StatefulSet db in db.yaml: the scripts of image");
  }

  @Test
  void anArbiterGetsNoSidecarButAnotherSetOfTheSameNameDoes() {
    String other = "---\n" + SET.substring(0, SET.indexOf("      - name: sidecar"));

    assertThatThrownBy(() -> modernize(SET + other.replace(": db", ": db-arbiter")))
        .hasMessageContaining("more members in StatefulSet db-arbiter");
    assertThat(modernize(SET + other.replace(": db", ": shop")).findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "apiVersion: apps/v1, kind: Deployment, spec: {template: {spec: {containers: [{image: mongo, args: [--replSet, rs0]}]}}}"
            + " | Deployment db in db.yaml runs the replica set's mongod, and has to become a StatefulSet",
        "apiVersion: v1, kind: Pod, spec: {containers: [{image: mongo}]} | Pod db in db.yaml runs mongod, and",
        "apiVersion: psmdb.percona.com/v1, kind: PerconaServerMongoDB | is the resource of an operator",
        "services: {db: {image: mongo}} | a file of Docker Compose"
      })
  void aMongoDbOfAnotherKindIsCalledByItsName(String content, String message) {
    String text = "{metadata: {name: db}, %s}".formatted(content);
    assertThatThrownBy(() -> check(text)).hasMessageContaining(message);
    assertThatThrownBy(() -> modernize(text)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"app/v1", "v1", "apps/v2", "apps.k8s.io/v1"})
  void anApiVersionThatNoClusterServesIsNamed(String version) {
    String text = SET.replace("apps/v1", version);
    assertThat(check(text))
        .singleElement()
        .asString()
        .contains("ERROR", "the apiVersion " + version, "Write apiVersion: apps/v1");
    assertThat(modernize(text).findings())
        .extracting(it -> it.code().label())
        .contains("api-version");
  }

  @ParameterizedTest
  @CsvSource({
    "MONGO_TLS_CA_FILE, 'If you mean MONGO_TLS_CA,'",
    "MONGO_SIDECAR_SLEEP, If you mean MONGO_SIDECAR_SLEEP_SECONDS",
    "KUBERNETES_CLUSTER_DOMAN, If you mean KUBERNETES_CLUSTER_DOMAIN",
    "SETKEEPER_BACKUP_KEEP, Move it",
    "SETKEEPER_COLOUR, Remove it"
  })
  void aVariableWithoutEffectIsNamedWithTheOneThatWasMeant(String name, String remedy) {
    String text = SET.replace("MONGODB_USERNAME", name);
    assertThat(check(text)).singleElement().asString().contains("WARNING", name, remedy);
    assertThat(modernize(text).findings())
        .extracting(it -> it.code().label())
        .containsExactly("unknown-variable");
  }

  @Test
  void aVariableThatAnotherOneUsesHasAnEffect() {
    assertThat(
            check(
                SET.replace("value: a}", "value: $(MONGO_X)}")
                    .replace("env: [", "env: [{name: MONGO_X, value: a}, ")))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ">~mongod --replSet rs0~--noprealloc~--oplogSize 128",
        ">-~mongod --replSet rs0~--noprealloc --oplogSize 128",
        "> # why~mongod --replSet rs0 --oplogSize 128~--noprealloc",
        ">~mongod --replSet rs0 --storageEngine~mmapv1 --oplogSize 128",
        "|~mongod --replSet rs0 \\~--noprealloc \\~--oplogSize 128",
        "mongod~--replSet rs0~--noprealloc~--oplogSize 128",
        "'mongod --replSet rs0~--noprealloc~--oplogSize 128'",
        "\"mongod --replSet rs0\\t--noprealloc~--oplogSize 128\""
      })
  void aDeadOptionLeavesAScalarOfAnyStyle(String scalar) {
    String command = "command:\n        - sh\n        - -c\n        - ";
    Result result = modernize(SET.replace(COMMAND, command + scalar.replace("~", "\n          ")));

    assertThat(result.findings()).isEmpty();
    String text = result.files().getFirst().text();
    assertThat(bundle(text).sets().findFirst().orElseThrow().member().options())
        .extracting(MongodOption::flag)
        .contains("--replSet", "--oplogSize", "--bind_ip_all")
        .doesNotContain("--noprealloc", "--storageEngine");
    assertThat(text.contains("# why")).isEqualTo(scalar.contains("# why"));
  }

  @Test
  void theEntryPointLeavesAShellToRoot() {
    String shell = "args: [bash, -c, mongod --replSet rs0 --bind_ip_all --keyFile /keys/key]";

    assertThat(check(SET.replace(COMMAND, shell))).isEmpty();
    assertThat(check(KEYED.replace("[mongod,", "[docker-entrypoint.sh,")))
        .singleElement()
        .asString()
        .contains("user 999");
  }

  @ParameterizedTest
  @CsvSource({
    "cp /from/key /keys/key, 1",
    "install -m 0400 /from/* /keys, 1",
    "cp /bin/tool /keys; sha256sum /from/key > /keys/key, 0",
    "install -d /keys && base64 -d /from/key > /keys/key, 0"
  })
  void aSecretIsTheKeyOnlyIfAnInitContainerCopiesIt(String script, int errors) {
    String init =
        "initContainers: [{name: init, image: busybox, command: [sh, -c, '%s'], volumeMounts:"
            + " [{name: from, mountPath: /from}, {name: key, mountPath: /keys}]}]";
    String text =
        KEYED
            .replace("[{name: key, secret:", "[{name: key, emptyDir: {}}, {name: from, secret:")
            .replace("securityContext: {}", init.replace("%s", script));

    assertThat(check(text + object("Secret", "stringData: {key: open-sesame}"))).hasSize(errors);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vault:secret/db#key", "<path:db#key>", "${KEY}", "$KEY", "{{ .key }}"})
  void aPlaceholderIsNotTakenForTheKey(String key) {
    assertThat(check(KEYED + object("Secret", "stringData: {key: '" + key + "'}"))).isEmpty();
  }

  @Test
  void aSecretWithoutEntriesMayGetTheCredentialsLater() {
    String text =
        KEYED
            .replace(", {name: MONGODB_USERNAME, value: a}", "")
            .replace("env:", "envFrom: [{secretRef: {name: db}}]\n        env:");

    assertThat(check(text + object("Secret", "data: {}"))).isEmpty();
    assertThat(check(text + object("Secret", "stringData: {OTHER: a}")))
        .singleElement()
        .asString()
        .contains("[sidecar-login]");
  }

  @Test
  void theOfficialImageHasNoScriptsThatFormASet() {
    String standalone =
        BITNAMI
            .formatted("cache", "")
            .replace("bitnami/mongodb", "mongo")
            .replace("/scripts/start.sh", "mongod");

    assertThat(check(SET + standalone)).isEmpty();
  }
}
