package io.setkeeper.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.cli.AppliedFiles;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.writeback.EditedFiles;
import io.setkeeper.operations.writeback.LiveSets;
import io.setkeeper.operations.writeback.PrintedChange;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a replica set follow its changes, and {@code check} notices if they do not. */
class ManifestOptionTest {
  private static final String FILE = "statefulset.yaml";
  private static final String SECRETS = "private/secrets.yaml";
  private static final String IMAGE = "mongo:8.0.123";

  @TempDir private static Path created = Path.of("");

  @AutoClose private AppliedFiles shop;

  @BeforeAll
  static void create() {
    AppliedFiles.create(created);
  }

  @BeforeEach
  void apply(@TempDir Path directory) throws IOException {
    shop = new AppliedFiles(created, directory);
  }

  private EditedFiles files(Aspect aspect) {
    return new EditedFiles(shop.paths(), shop.live("shop", aspect), Environment.ofProcess());
  }

  private Run scale(Path files) {
    return shop.run("scale", "sts/shop", "--replicas=5", "-f", files.toString());
  }

  @Test
  void scaleChangesOneLineOfAFileFromWindows() throws IOException {
    shop.edit(FILE, it -> "\uFEFF" + it.replace("\n", "\r\n"));
    String before = shop.text(FILE);

    assertThat(scale(shop.directory).out()).contains("Updated " + shop.directory.resolve(FILE));
    assertThat(shop.text(FILE)).isEqualTo(before.replace("replicas: 3", "replicas: 5"));
    assertThat(scale(shop.directory).out()).contains("Nothing to change");
  }

  @Test
  void theFilesOfAnotherNamespaceAreRefusedBeforeAnyChange() throws IOException {
    shop.edit(FILE, it -> it.replace("namespace: shop", "namespace: test"));

    Run output = scale(shop.directory);

    assertThat(output.exitCode()).isEqualTo(2);
    assertThat(output.err()).contains("StatefulSet shop of namespace 'shop' is not in");
    assertThat(shop.api.requests()).allMatch(it -> it.startsWith("GET"));
    assertThat(shop.check().out()).contains("[apply-new]");
  }

  @Test
  void anImageBehindAnAnchorIsRefusedBeforeAnyChange() throws IOException {
    shop.edit(FILE, it -> it.replace(IMAGE, "*image").replaceFirst("\\*image", "&image " + IMAGE));

    assertThatThrownBy(() -> files(Aspect.VERSION))
        .hasMessageContaining(FILE + " can't be changed at line");
  }

  @Test
  void aResumedUpgradeEditsAllThreeImagesAndKeepsAnEditMadeMeanwhile() throws IOException {
    String before = shop.text(FILE);
    shop.replace(IMAGE, "mongo:8.3.101");

    EditedFiles files = files(Aspect.VERSION);
    assertThat(shop.text(FILE)).isEqualTo(before);
    shop.edit(FILE, it -> it.replace("replicas: 3", "replicas: 7"));
    files.changed();

    assertThat(shop.text(FILE))
        .isEqualTo(before.replace(IMAGE, "mongo:8.3.101").replace("replicas: 3", "replicas: 7"));
  }

  @Test
  void aFileThatBreaksDuringAnOperationIsReportedAtItsEnd() throws IOException {
    EditedFiles files = files(Aspect.VERSION);
    shop.edit(FILE, it -> it + "[");

    files.changed();

    assertThatThrownBy(files::finish).hasMessageContaining("has finished, but the files are not");
  }

  @Test
  void withoutFilesAResumedUpgradePrintsEveryContainer() {
    shop.replace(IMAGE, "mongo:8.3.101");

    assertThat(new PrintedChange(shop.live("shop", Aspect.VERSION)).finish().get(1))
        .endsWith(
            """
            spec:
              template:
                spec:
                  containers:
                  - name: mongo
                    image: mongo:8.3.101
                  - name: backup
                    image: mongo:8.3.101
                  initContainers:
                  - name: key
                    image: mongo:8.3.101
                  - name: seed
                    image: mongo:8.3.101\
            """);
  }

  @Test
  void withoutFilesAResizePrintsTheWholePvcTemplate() {
    PrintedChange printed = new PrintedChange(shop.live("shop", Aspect.STORAGE));
    shop.replace("20Gi", "50Gi");

    assertThat(printed.finish().get(1)).contains("name: data", "ReadWriteOnce", "storage: 50Gi");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: 3  | replicas: 1  | 1 | scale it from 3 to 1 replicas [apply-replicas]
          replicas: 3  | replicas: 5  | 0 | scale it from 3 to 5
          mongo:8.0.123 | mongo:7.0.1  | 1 | downgrade MongoDB from mongo:8.0.123 to mongo:7.0.1
          mongo:8.0.123 | mongo:8.0.4  | 1 | downgrade MongoDB
          mongo:8.0.123 | mongo:8.0.130 | 0 | change the image
          20Gi         | 10Gi         | 1 | the file has 10Gi, and the live StatefulSet has 20Gi
          requireTLS   | disabled     | 1 | change TLS from requireTLS to disabled
          --keyFile    | --noauth     | 1 | change authentication from required to off
          shop-tls     | other        | 0 | other TLS settings: volumes
          """)
  void checkSaysWhatAnApplyWouldDoAndItsRemedyRestoresTheFile(
      String text, String by, int code, String finding) throws IOException {
    String before = shop.text(FILE);
    shop.edit(FILE, it -> it.replace(text, by));

    Run found = shop.check();
    assertThat(found.out()).as(found.err()).contains(finding);
    assertThat(found.exitCode()).isEqualTo(code);

    String remedy = Printed.command(found.out(), "setkeeper check");
    assertThat(AppliedFiles.plain(Stream.of(remedy.split(" ", -1)).skip(1)).out())
        .startsWith("No ");
    assertThat(shop.directory.resolve(FILE)).hasContent(before);
    assertThat(shop.api.requests()).allMatch(it -> it.startsWith("GET"));
  }

  @Test
  void whatTheServerAndTheCommandsAddIsNoFinding() {
    shop.replace("20Gi", "20480Mi");
    shop.replace(
        "\"image\":",
        "\"terminationMessagePath\":\"/dev/termination-log\",\"imagePullPolicy\":\"IfNotPresent\",\"image\":");
    shop.replace("\"fieldPath\":", "\"apiVersion\":\"v1\",\"fieldPath\":");
    shop.change(
        "StatefulSet shop",
        it -> {
          Json.with(it, "spec").put("podManagementPolicy", "OrderedReady");
          Json.with(it, "metadata", "annotations").put(Annotations.COMPATIBILITY, "8.0");
          Json.with(it, "spec", "template", "metadata", "annotations")
              .put("rotate.setkeeper.io/key-file", "a");
        });

    assertThat(shop.check().out()).startsWith("No ");
  }

  @Test
  void anImmutableFieldIsAnError() throws IOException {
    shop.edit(
        FILE, it -> it.replace("  replicas: 3", "  replicas: 3\n  podManagementPolicy: Parallel"));

    assertThat(shop.check().out()).contains("ERROR", "[apply-immutable]", "back to 'OrderedReady'");
  }

  @Test
  void aPlainCheckFindsABackupContainerOfAnotherVersion() throws IOException {
    shop.edit(FILE, it -> it.replaceFirst("(name: backup\n +image: )\\S+", "$1mongo:7.0"));

    assertThat(AppliedFiles.plain(Stream.of("check", shop.directory.toString())).out())
        .contains("ERROR", "mongo:7.0", "[backup]");
  }

  @ParameterizedTest
  @CsvSource({
    "KEY_FILE, shop-auth, stringData, key",
    "PASSWORD, shop-auth, stringData, password",
    "CERTIFICATES, shop-tls, data, ca.crt",
    "CERTIFICATES, shop-ca, data, tls.key",
    "USER_PASSWORDS, shop-app, stringData, username"
  })
  void aRotationUpdatesThePrivateFileAndPrintsNoSecret(
      Aspect aspect, String secret, String section, String key) throws IOException {
    Path file = shop.directory.resolve(SECRETS);
    String[] check = {"check", shop.directory.toString(), file.toString()};
    shop.change("Secret " + secret, it -> Json.with(it, section).put(key, "bmV3bmV3"));
    assertThat(shop.run(check).out()).contains(key + " [apply-credentials]").doesNotContain("bmV3");
    assertThat(new PrintedChange(shop.live("shop", aspect)).finish()).isEmpty();

    assertThat(files(aspect).finish()).containsExactly("Updated " + file);

    assertThat(shop.run(check).out()).doesNotContain("[apply-");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  key: ENC[x]\nsops: {version: 3}",
        "  key: \\${KEY}",
        "  key: \\$KEY_2",
        "  key: vault:secret/data/shop#key",
        "  key: changeme",
        "  key: ''",
        "data: {key: PGtleT4=}"
      })
  void anEncryptedOrTemplatedSecretGetsNoCredentials(String entry) throws IOException {
    shop.edit(SECRETS, it -> it.replaceFirst("  key: .*", entry));
    String before = shop.text(SECRETS);
    EditedFiles files = files(Aspect.KEY_FILE);

    files.changed();

    assertThat(shop.text(SECRETS)).isEqualTo(before);
    assertThat(files.remaining(RotationReason.UPDATE_SECRET.with("key", "shop-auth", "")))
        .isPresent();
    assertThat(files.finish()).singleElement().asString().startsWith("No file was edited");
  }

  @Test
  void checkAcceptsAStorageClassThatOnlyTheClusterHas() throws IOException {
    shop.edit(FILE, it -> it.replaceFirst("( +)accessModes:", "$1storageClassName: fast\n$0"));
    shop.replace("\"accessModes\"", "\"storageClassName\":\"fast\",\"accessModes\"");
    assertThat(shop.check().out()).contains("StorageClass fast", "[storage-class]");

    shop.api.with(
        "GET /apis/storage.k8s.io/v1/storageclasses",
        "{\"items\": [{\"metadata\": {\"name\": \"fast\"}}]}");

    assertThat(shop.check().succeeded().out()).doesNotContain("[storage-class]");
  }

  @Test
  void checkReportsADummyKeyButDoesNotWriteTheLiveOne() throws IOException {
    shop.edit(SECRETS, it -> it.replaceFirst("  key: .*", "  key: changeme"));

    assertThat(
            shop.run(
                    "check",
                    shop.directory.toString(),
                    shop.directory.resolve(SECRETS).toString(),
                    "--fix")
                .out())
        .contains("[apply-credentials]", "It has placeholder values");
    assertThat(shop.text(SECRETS)).contains("key: changeme");
  }

  @Test
  void aLiteralPasswordOfTheLiveSetDoesNotReplaceItsPlaceholder() throws IOException {
    shop.edit(
        FILE,
        it -> it.replaceAll("( +)env:\n", "$0$1- {name: MONGO_PASSWORD, value: \\$PASSWORD}\n"));
    String before = shop.text(FILE);
    shop.replace("\"env\":[", "\"env\":[{\"name\":\"MONGO_PASSWORD\",\"value\":\"hunter2\"},");

    assertThat(shop.run("check", shop.directory.toString(), "--fix").exitCode()).isZero();

    assertThat(shop.text(FILE)).contains("$PASSWORD").isEqualTo(before);
  }

  @Test
  void aPrintedChangeHidesLiteralPasswords() {
    shop.replace("\"env\":[", "\"env\":[{\"name\":\"MONGO_PASSWORD\",\"value\":\"hunter2\"},");
    shop.replace(
        "\"--keyFile\"",
        "\"--tlsClusterPassword\",\"hunter2\",\"--sslPEMKeyPassword=hunter2\",\"--keyFile\"");

    assertThat(new PrintedChange(shop.live("shop", Aspect.TLS)).finish().get(1))
        .contains("MONGO_PASSWORD", "--tlsClusterPassword", "--sslPEMKeyPassword=KEEP-YOUR-VALUE")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas: 2\nsetkeeper: {replicas: 3}\n", "creation_rules: []\n"})
  void aFileOfAParentChartOrOfAnotherToolIsRefusedBeforeAnyChange(String text) throws IOException {
    Path file = shop.asRelease(text);

    Run output = scale(file);

    assertThat(output.exitCode()).isEqualTo(2);
    assertThat(output.err()).contains("not that of a parent chart");
    assertThat(file).hasContent(text);
    assertThat(shop.api.requests()).allMatch(it -> it.startsWith("GET"));
  }

  @Test
  void aValuesFileMayHaveEveryKeyOfTheChartsSchema() throws IOException {
    String schema = Files.readString(Path.of("../deploy/chart/values.schema.json"));

    assertThat(ChartValues.accepts(Json.parse(schema).required("properties"))).isTrue();
  }

  @Test
  void aConversionGivesTheManifestItsRoleAndMovesTheUsers() throws IOException {
    EditedFiles files = files(Aspect.SHARDING);
    shop.replace("\"--keyFile\"", "\"--shardsvr\",\"--keyFile\"");
    shop.change(
        "StatefulSet shop",
        it -> {
          Json.with(it, "metadata", "labels").put(Labels.CLUSTER, "shop");
          Json.with(it, "metadata", "annotations").remove(Annotations.USERS);
        });
    Files.writeString(
        shop.directory.resolve("shop-config.yaml"),
        """
        apiVersion: v1
        kind: Secret
        metadata:
          name: shop-app-connection
          namespace: shop
          labels:
            setkeeper.io/users-of: shop-config
        """);

    files.changed();

    assertThat(shop.text(FILE))
        .contains(
            "Bypass=false\"\n        - \"--shardsvr\"\n        #", "setkeeper.io/cluster: shop")
        .doesNotContain("setkeeper.io/users:");
    assertThat(shop.text("access.yaml")).doesNotContain("kind: Secret");
  }

  @Test
  void aStoppedSetKeepsValuesThatTheChartAccepts() throws IOException {
    Path values = shop.asRelease("replicas: 3\n");

    assertThat(shop.run("scale", "sts/shop", "--replicas=0", "-f", values.toString()).out())
        .contains("no value for 0 replicas");
    assertThat(values).hasContent("replicas: 3\n");
  }

  @Test
  void aRotationInASandboxLeavesThePrivateFileAlone() throws IOException {
    String before = shop.text(SECRETS);
    shop.change("Secret shop-auth", it -> Json.with(it, "stringData").put("key", "sandbox"));
    LiveSets live = shop.live("shop", Aspect.KEY_FILE);
    RuntimeTarget sandbox =
        new SandboxTarget(
            new StateDirectory(shop.directory.resolveSibling("state")), new Environment(Map.of()));

    var _ =
        new EditedFiles(
                shop.paths(),
                new LiveSets(live.kube(), sandbox, "shop", live.aspects(), live.reader()),
                Environment.ofProcess())
            .finish();

    assertThat(shop.text(SECRETS)).isEqualTo(before);
  }

  @Test
  void aMigrationStaysInTheFilesUntilItHasFinished() throws IOException {
    String before = shop.text(FILE);
    String seeds = "join.setkeeper.io/seeds";
    shop.edit(
        FILE,
        it ->
            it.replaceFirst(
                "(?m)^  annotations:\n",
                "$0    " + seeds + ": old:27017\n    setkeeper.io/size: replicas\n"));
    Path policies =
        Files.writeString(
            shop.directory.resolve("join.yaml"),
            """
            # For the migration
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: shop-join}
            spec:
              ingress: [{from: [{podSelector: {matchLabels: {app: old}}}]}]
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: shop-join-old, namespace: legacy}
            spec:
              ingress: [{from: [{podSelector: {matchLabels: {app.kubernetes.io/instance: shop}}}]}]
            """);
    shop.change(
        "StatefulSet shop", it -> Json.with(it, "metadata", "annotations").put(seeds, "old"));
    assertThat(files(Aspect.JOIN).finish().getFirst()).startsWith("Nothing to change");

    shop.change("StatefulSet shop", it -> Json.with(it, "metadata", "annotations").remove(seeds));
    assertThat(shop.check().out()).contains("[apply-join]");
    assertThat(files(Aspect.JOIN).finish()).contains("Deleted " + policies);
    assertThat(shop.text(FILE)).isEqualTo(before);
  }

  @Test
  void aFinishedMigrationLeavesOnlyPeersInTheValuesThatMayBeClients() throws IOException {
    String peers = "  from:\n  - ipBlock: {cidr: 192.0.2.0/24}\n";
    Path values = shop.asRelease("replicas: 3\njoin:\n  seeds: [old]\n" + peers);
    EditedFiles files =
        new EditedFiles(
            List.of(values.toString()), shop.live("shop", Aspect.JOIN), Environment.ofProcess());

    files.changed();
    assertThat(values).hasContent("replicas: 3\njoin:\n" + peers);

    Files.writeString(values, "replicas: 3\njoin:\n  seeds: [old]\n");
    files.changed();
    assertThat(values).hasContent("replicas: 3\n");
  }

  @Test
  void aFinishedMigrationDeletesTheSourcesPolicyBesideTheValues() throws IOException {
    Path values = shop.asRelease("replicas: 3\njoin:\n  seeds: [old]\n");
    Path policy =
        Files.writeString(
            values.resolveSibling("join.yaml"),
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: shop-join-old, namespace: legacy}
            spec:
              ingress: [{from: [{podSelector: {matchLabels: {app.kubernetes.io/instance: shop}}}]}]
            """);

    assertThat(
            new EditedFiles(
                    List.of(String.valueOf(values.getParent())),
                    shop.live("shop", Aspect.JOIN),
                    Environment.ofProcess())
                .finish())
        .containsExactlyInAnyOrder("Updated " + values, "Deleted " + policy);
  }

  @Test
  void theValuesOfAReleaseAreEdited() throws IOException {
    Path values =
        shop.asRelease("# Ours\nreplicas:\nstorage:\nmongod:\n  args:\n  - --transitionToAuth\n");

    new EditedFiles(
            List.of(values.toString()), shop.live("shop", Aspect.values()), Environment.ofProcess())
        .changed();

    assertThat(values)
        .hasContent(
            """
            # Ours
            replicas: 3
            storage:
              size: "20Gi"
            mongod:
              args: []
              image: mongo:8.0.123
            tls:
              secret: shop-tls
              generate: false
              mode: requireTLS
              clientsWithoutCertificates: true
            auth:
              secret: shop-auth
              generate: false
              mode: required
            backup:
              secret: shop-backup
              passwordSecret: shop-backup-password
              second:
                secret: ""
                passwordSecret: ""
            """);
  }

  @Test
  void aSecretThatTheChartHasGeneratedStaysGenerated() throws IOException {
    var _ = shop.asRelease("");
    shop.change(
        "Secret shop-auth",
        it -> Json.with(it, "metadata", "annotations").put("chart.setkeeper.io/generated", "true"));

    assertThat(new PrintedChange(shop.live("shop", Aspect.AUTHENTICATION)).finish())
        .contains(
            "Or add to helm upgrade: --set auth.secret= --set auth.generate=true --set auth.mode=required");
  }

  /** An overlay with a patch, and a kubectl that renders it as the unchanged base. */
  private Path overlay() throws IOException {
    Path prod = Files.createDirectory(shop.directory.resolveSibling("prod"));
    Files.writeString(prod.resolve("kustomization.yaml"), "resources: [../shop]\n");
    Files.writeString(
        prod.resolve("patch.yaml"),
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: shop}
        spec:
          template:
            spec:
              containers:
              - name: mongo
                resources: {limits: {memory: 9Gi}}
        """);
    Files.setPosixFilePermissions(
        Files.writeString(
            prod.resolve("kubectl"), "#!/bin/sh\ncat \"$2/../shop/statefulset.yaml\"\n"),
        PosixFilePermissions.fromString("rwx------"));
    return prod;
  }

  private String finish(Aspect aspect, Path programs, Path... files) {
    return String.join(
        "\n",
        new EditedFiles(
                Stream.of(files).map(Path::toString).toList(),
                shop.live("shop", aspect),
                new Environment(Map.of("PATH", programs.toString())))
            .finish());
  }

  @ParameterizedTest
  @CsvSource({"STORAGE, 20Gi, 30Gi", "TLS, requireTLS, preferTLS"})
  void anOverlayWhoseBaseWouldUndoTheChangeGetsItPrinted(Aspect aspect, String from, String to)
      throws IOException {
    Path prod = overlay();
    Path patch = prod.resolve("patch.yaml");
    String before = Files.readString(patch);
    shop.replace(from, to);

    assertThat(finish(aspect, prod, prod))
        .startsWith("Applying the kustomization")
        .contains(to)
        .isEqualTo(finish(aspect, prod, patch));
    assertThat(finish(aspect, shop.directory, prod))
        .as("without kubectl")
        .contains("could not be rendered", to)
        .doesNotContain("Nothing to change");
    assertThat(finish(aspect, prod, prod, shop.directory))
        .isEqualTo("Updated " + shop.directory.resolve(FILE));
    assertThat(finish(aspect, prod, prod)).startsWith("Nothing to change");
    assertThat(patch).hasContent(before);
  }

  @Test
  void aPatchAloneIsNotTakenForTheManifest() throws IOException {
    Path prod = overlay();
    assertThat(shop.run("check", prod.toString()).err())
        .contains("kubectl kustomize " + prod)
        .doesNotContain("--replSet");

    Files.delete(prod.resolve("kustomization.yaml"));
    assertThat(finish(Aspect.STORAGE, prod, prod)).startsWith("The files have only a patch");
  }

  @Test
  void checkNamesFilesThatLackTheRetention() {
    String variable = "{\"name\":\"SETKEEPER_BACKUP_OF\"";
    shop.replace(variable, "{\"name\":\"SETKEEPER_BACKUP_KEEP\",\"value\":\"7d\"}," + variable);
    assertThat(shop.check().out()).doesNotContain("[apply-backup]");

    shop.replace("\"7d\"", "\"7d,monthly=12\"");
    assertThat(shop.check().out())
        .contains("[apply-backup]", "from 7d,monthly=12 to 14d", "acknowledge --retention 14d");
  }

  @Test
  void theFilesFollowANewBackupPasswordAndASecondRepository() throws IOException {
    String before = shop.text(FILE);
    EditedFiles files = files(Aspect.REPOSITORIES);
    shop.replace(
        "{\"secretRef\":{\"name\":\"shop-backup-password\"}}",
        "{\"secretRef\":{\"name\":\"next\"}},{\"prefix\":\"SECOND_\",\"secretRef\":{\"name\":\"b\",\"optional\":true}}");
    assertThat(shop.check().out())
        .contains("[apply-backup]", "ERROR", "change the backup repository");

    var _ = files.finish();
    shop.replace("\"next\"", "\"last\"");
    var _ = files(Aspect.REPOSITORIES).finish();

    assertThat(shop.text(FILE))
        .isEqualTo(
            before.replaceAll(
                "shop-backup-password(\n( +optional: true\n)?)",
                "last$1"
                    + "- prefix: SECOND_\n  secretRef:\n    name: b\n    optional: true"
                        .indent(8)));
    assertThat(shop.check().out()).contains("No faults found");
  }

  @Test
  void aNewBackupPasswordIsAddedOnceToThePrivateSecrets() throws IOException {
    ManifestDirectory directory = new ManifestDirectory(shop.directory);
    String before = shop.text(SECRETS);

    assertThat(directory.addPassword("shop", "next", "new")).isTrue();
    assertThat(directory.addPassword("shop", "next", "new")).isTrue();
    assertThat(directory.addPassword("shop", "next", "other")).isFalse();

    assertThat(shop.text(SECRETS)).startsWith(before).containsOnlyOnce("\"bmV3\"");
    assertThat(Files.getPosixFilePermissions(directory.secrets())).hasSize(2);
    assertThat(shop.check().out()).contains("No faults found");
    Files.delete(shop.directory.resolve("private/.gitignore"));
    assertThat(directory.addPassword("shop", "last", "newer")).isFalse();
  }
}
