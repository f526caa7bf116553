package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.Diagnostic.Severity;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.modernize.Requirements;
import io.setkeeper.manifests.modernize.Runs;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One change of a sound manifest for each check, and what it finds. */
class ChecksTest {
  private static final String SOUND =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}}
      ---
      """
          + Runs.withSidecar(
              """
              - name: sidecar
                image: setkeeper/keeper:1.0
                env: [{name: MONGO_SIDECAR_POD_LABELS, value: app=db}]
              """);

  private static List<Diagnostic> findings(String text) {
    return Checks.run(Scope.ofFiles(bundle(text), Optional.empty()));
  }

  private static Bundle bundle(String text) {
    return new Bundle(List.of(ParsedFile.of("db.yaml", text)), "default");
  }

  private static String with(String what, String by) {
    assertThat(SOUND).contains(what);
    return SOUND.replace(what, by);
  }

  @Test
  void aSoundManifestHasNoFindings() {
    assertThat(findings(SOUND)).isEmpty();
  }

  @Test
  void onlyMongodsOwnImageCanOpenItsBackups() {
    String backup =
        """
              - name: backup
                image: mongo:8.0
                command: [java]
                env: [{name: SETKEEPER_BACKUP_OF, value: shop/db}]
          volumeClaimTemplates:
        """;
    String text = with("  volumeClaimTemplates:\n", backup);

    assertThat(findings(text)).isEmpty();
    assertThat(findings(text.replace("mongo:8.0\n        command", "mongo:7.0\n        command")))
        .extracting(it -> it.code().label())
        .containsExactly("backup");
  }

  @Test
  void aRetentionThatTheBackupProcessRefusesIsAnError() {
    String backup =
        """
              - name: backup
                image: mongo:8.0
                command: [java]
                env: [{name: SETKEEPER_BACKUP_OF, value: shop/db}, {name: SETKEEPER_BACKUP_KEEP, value: 6w}]
          volumeClaimTemplates:
        """;
    String text = with("  volumeClaimTemplates:\n", backup);

    assertThat(findings(text)).isEmpty();
    assertThat(findings(text.replace("6w", "6m")))
        .singleElement()
        .asString()
        .contains("SETKEEPER_BACKUP_KEEP", "'6m' is neither");
  }

  @Test
  void anArchiveIntervalThatTheBackupProcessRefusesIsAnError() {
    String backup =
        """
              - name: backup
                image: mongo:8.0
                command: [java]
                env: [{name: SETKEEPER_BACKUP_OF, value: shop/db}, {name: SETKEEPER_BACKUP_ARCHIVE_EVERY, value: 15s}]
          volumeClaimTemplates:
        """;
    String text = with("  volumeClaimTemplates:\n", backup);

    assertThat(findings(text)).isEmpty();
    assertThat(findings(text.replace("15s", "15m")))
        .singleElement()
        .asString()
        .contains("SETKEEPER_BACKUP_ARCHIVE_EVERY", "'15m' is not an interval from 10s to 1m");
    String withTest = text.replace("ARCHIVE_EVERY", "RESTORE_TEST");
    assertThat(findings(withTest.replace("15s", "'false'"))).isEmpty();
    assertThat(findings(withTest.replace("15s", "never")))
        .singleElement()
        .asString()
        .contains("SETKEEPER_BACKUP_RESTORE_TEST", "'never' is neither true nor false");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TZ: Asia/Shanghai |
          TZ: CST-8 |
          TZ: "${ZONE}" |
          SETKEEPER_BACKUP_EVERY: 6h |
          SETKEEPER_BACKUP_KEEP: 7d |
          TZ: Asia/Beijing | TZ in Secret backup: 'Asia/Beijing' is not a name
          TZ: UTC+8 | UTC+8' is ambiguous
          SETKEEPER_BACKUP_EVERY: 2d | 2d is not a period
          SETKEEPER_BACKUP_RECOVERY_TIME: soon | soon is invalid
          SETKEEPER_BACKUP_PAUSE_WRITES: "1" | 1' is neither true nor false
          SETKEEPER_BACKUP_VOLUME_LIMIT: 1Gi | 1Gi' is not a number of bytes
          SETKEEPER_BACKUP_EVRY: 6h | If you mean SETKEEPER_BACKUP_EVERY
          SETKEEPER_BACKUP_KEEP: 30d | has no effect, because container backup sets it too
          """)
  void aSettingInTheBackupsSecretTakesEffectOrIsNamed(String entry, @Nullable String expected) {
    String backup =
        """
              - name: backup
                image: mongo:8.0
                command: [java]
                envFrom: [{secretRef: {name: backup}}]
                env: [{name: SETKEEPER_BACKUP_OF, value: shop/db}, {name: SETKEEPER_BACKUP_KEEP, value: 7d}]
          volumeClaimTemplates:
        """;
    String text =
        with("  volumeClaimTemplates:\n", backup)
            + "\n---\napiVersion: v1\nkind: Secret\nmetadata: {name: backup}\nstringData: {%s}\n"
                .formatted(entry);

    if (expected == null) {
      assertThat(findings(text)).isEmpty();
    } else {
      assertThat(findings(text)).singleElement().asString().contains(expected);
    }
  }

  @Test
  void theBackupProcessMustKnowTheSizeLimitOfItsWorkDirectory() {
    String backup =
        """
              - name: backup
                image: mongo:8.0
                command: [java]
                workingDir: /work
                volumeMounts: [{name: work, mountPath: /work}]
                env: [{name: SETKEEPER_BACKUP_OF, value: shop/db}, {name: OTHER, value: "1048576"}]
              volumes: [{name: work, emptyDir: {sizeLimit: 1Mi}}]
          volumeClaimTemplates:
        """;
    String text = with("  volumeClaimTemplates:\n", backup);

    assertThat(findings(text))
        .singleElement()
        .asString()
        .contains("sizeLimit of 1Mi", "SETKEEPER_BACKUP_VOLUME_LIMIT with the value \"1048576\"");
    assertThat(findings(text.replace("OTHER", "SETKEEPER_BACKUP_VOLUME_LIMIT"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "[--replSet, rs0] | [--replSet, rs0, --auth] | key-file",
        "[--replSet, rs0] | [--replSet, rs0, --keyFile, /none] | key-file",
        "[--replSet, rs0] | [--replSet, rs0, --keyFile, /none] | sidecar-login",
        "[--replSet, rs0] | [--replSet, rs0, --tlsMode, requireTLS] | sidecar-tls",
        "[--replSet, rs0] | [--replSet, rs0, --tlsOnNormalPorts] | sidecar-tls",
        "[--replSet, rs0] | [--replSet, rs0, --bind_ip, localhost] | bind-address",
        "[--replSet, rs0] | [--replSet, rs0, --port, '27018'] | sidecar-port",
        "[--replSet, rs0] | [--replSet, rs0, --nojournal] | removed-option",
        "[--replSet, rs0] | [--config, /etc/mongod.conf] | unknown-options",
        "[--replSet, rs0] | [--quiet] | set-name",
        "args: | env: [{name: MONGO_INITDB_ROOT_USERNAME, value: a}], args: | init-data",
        "mountPath: /data/db | mountPath: /data | no-volume",
        "mountPath: /data/db | mountPath: /data/db/ | -",
        "mountPath: /data/db | mountPath: /backup | no-volume",
        "true, selector: {app: db} | true, selector: {app: web} | service-selector",
        "matchLabels: {app: db} | matchLabels: {app: web} | selector",
        "value: app=db | value: app=web | sidecar-labels",
        "containers: | hostNetwork: true, containers: | host-network",
        "clusterIP: None | type: ClusterIP | headless-service",
        "clusterIP: None | type: NodePort | headless-service",
        "mongo:8.0 | mongo:4.2 | mongodb-version",
        "mongo:8.0 | mongo:8 | mongodb-version",
        "mongo:8.0 | mongo:9-noble | mongodb-version",
        "mongo:8.0 | mongo:noble | mongodb-version",
        "mongo:8.0 | mongo:latest | mongodb-version",
        "mongo:8.0 | mongo:7 | -",
        "mongo:8.0 | registry/mongo:0.1.0-SNAPSHOT | -",
        "value: app=db | value: app=db}, {name: PORT, value: 27017 | unquoted-value",
        "[--replSet, rs0] | [--replSet, rs0, --port, 27017] | unquoted-value",
        "metadata: {labels: {app: db}} | metadata: {labels: {app: db, version: 8.0}} | unquoted-value",
        "metadata: {labels: {app: db}} | metadata: {labels: {app: db}, annotations: {scrape: true}} | unquoted-value",
        "replicas: 3 | replicas: '3' | quoted-value",
        "publishNotReadyAddresses: true | publishNotReadyAddresses: 'true' | quoted-value",
        "mongo:8.0 | bitnami/mongodb:8.0 | -",
        "{name: data}} | {name: data}, spec: {storageClassName: x}} | storage-class",
        "StatefulSet, metadata: {name: db} | StatefulSet, metadata: {name: db, ownerReferences: [{kind: MongoDBCommunity, name: x}]} | operator"
      })
  void aFaultIsFound(String what, String by, String check) {
    String flow = SOUND.replace("StatefulSet\nmetadata", "StatefulSet, metadata");
    assertThat(flow).contains(what);
    String text =
        flow.replace(what, by)
            .replace("StatefulSet, metadata", "StatefulSet\nmetadata")
            .replace("], args:", "]\n        args:")
            .replace("true, containers:", "true\n      containers:");
    List<String> names = findings(text).stream().map(it -> it.code().label()).toList();
    if (check.equals("-")) {
      assertThat(names).isEmpty();
    } else {
      assertThat(names).contains(check);
    }
  }

  @Test
  void whatIsMissingInACompleteViewIsAnError() {
    String text = SOUND.substring(SOUND.indexOf("---"));
    assertThat(findings(text)).extracting(Diagnostic::severity).containsExactly(Severity.WARNING);

    Scope cluster = new Scope(bundle(text), Set.of("Service"), Optional.empty());
    assertThat(Checks.run(cluster))
        .singleElement()
        .satisfies(finding -> assertThat(finding.isError()).isTrue())
        .extracting(Diagnostic::cause)
        .asString()
        .contains("is not in the cluster");
  }

  @Test
  void theSchemaOfAnotherKindHasNoValues() {
    String schema =
        """
        ---
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: things.example.com}
        spec: {versions: [{schema: {openAPIV3Schema: {properties: {labels: {nullable: true}}}}}]}
        """;
    assertThat(findings(SOUND + schema)).isEmpty();
  }

  @Test
  void twoBudgetsForAPodAreAnError() {
    String budget =
        """
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: NAME}
        spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}
        """;
    assertThat(findings(SOUND + budget.replace("NAME", "a") + budget.replace("NAME", "b")))
        .extracting(it -> it.code().label())
        .containsExactly("two-budgets");
  }

  @Test
  void aJobThatInitiatesTheSetIsASecondInitiator() {
    String job =
        """
        ---
        apiVersion: batch/v1
        kind: Job
        metadata: {name: init}
        spec: {template: {spec: {containers: [{args: ["mongosh db-0.db --eval 'rs.initiate()'"]}]}}}
        """;
    assertThat(findings(SOUND + job))
        .singleElement()
        .satisfies(finding -> assertThat(finding.object()).isEqualTo("Job init"))
        .extracting(it -> it.code().label())
        .isEqualTo("second-initiator");
  }

  @Test
  void aNamespaceThatEnforcesTheRestrictedStandardRefusesThePods() {
    String namespace =
        """
        ---
        apiVersion: v1
        kind: Namespace
        metadata: {name: default, labels: {pod-security.kubernetes.io/enforce: restricted}}
        """;
    assertThat(findings(SOUND + namespace))
        .extracting(it -> it.code().label())
        .containsOnly("pod-security");
  }

  @Test
  void aStandaloneMongodIsNamed() {
    String alone = with("args: [--replSet, rs0]", "args: [--quiet]").replace("MONGO_", "X_");
    Bundle bundle = bundle(alone.replace("setkeeper/keeper:1.0", "log-shipper"));
    assertThatThrownBy(() -> Requirements.checkSets(bundle))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContaining("StatefulSet db in db.yaml runs mongod without --replSet");
  }
}
