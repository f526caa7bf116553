package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Backups of a real mongod as they are on a cluster: added by {@code modernize}, with a login and
 * TLS.
 */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class SecuredBackupIT {
  static String old(Authority authority) {
    JsonMapper json = JsonMapper.shared();
    Instant expiry = Instant.now().plus(Duration.ofDays(30));
    TestCertificate members =
        authority.issue("mongo,O=shop", "*.mongo.default.svc.cluster.local", expiry);
    return """
      apiVersion: v1
      kind: Secret
      metadata: {name: mongo-users}
      stringData: {username: keeper, password: open-sesame, key: %s, ca: %s, pem: %s}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: mongo}
      spec: {clusterIP: None, ports: [{port: 27017}], selector: {role: mongo}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: mongo}
      spec:
        serviceName: mongo
        replicas: 3
        selector: {matchLabels: {role: mongo}}
        template:
          metadata: {labels: {role: mongo}}
          spec:
            containers:
            - name: mongo
              image: mongo
              command: [mongod, --replSet, rs0, --bind_ip_all, --keyFile, /etc/mongo/key, --tlsMode, requireTLS,
                --tlsCertificateKeyFile, /etc/mongo/pem, --tlsCAFile, /etc/mongo/ca, --tlsAllowConnectionsWithoutCertificates]
              volumeMounts:
              - {name: data, mountPath: /data/db}
              - {name: key, mountPath: /etc/mongo}
            - name: sidecar
              image: cvallance/mongo-k8s-sidecar
              env:
              - {name: MONGO_SIDECAR_POD_LABELS, value: role=mongo}
              - {name: SETKEEPER_KEY_FILE, value: /etc/sidecar/key}
              - {name: MONGO_SSL_ENABLED, value: "true"}
              - {name: MONGO_TLS_CA, value: /etc/sidecar/ca}
              - name: MONGODB_USERNAME
                valueFrom: {secretKeyRef: {name: mongo-users, key: username}}
              - name: MONGODB_PASSWORD
                valueFrom: {secretKeyRef: {name: mongo-users, key: password}}
              volumeMounts:
              - {name: key, mountPath: /etc/sidecar, readOnly: true}
            volumes:
            - name: key
              secret: {secretName: mongo-users, defaultMode: 256}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """
        .formatted(
            "k".repeat(64),
            json.writeValueAsString(authority.pem()),
            json.writeValueAsString(members.combinedPem()));
  }

  @TempDir private Path folder = Path.of("");
  private Cli setkeeper = Cli.sandbox(folder, folder);

  @BeforeEach
  void up() throws IOException {
    setkeeper =
        Cli.sandbox(folder, folder.resolve("state"))
            .with(Map.of("MONGODB_USERNAME", "keeper", "MONGODB_PASSWORD", "open-sesame"));
    Authority authority = Authority.named("authority");
    Files.writeString(folder.resolve("ca"), authority.pem());
    Path old = Files.writeString(folder.resolve("old.yaml"), old(authority));
    String modern = folder.resolve("modern").toString();
    Run modernized =
        setkeeper
            .bare()
            .run(
                "modernize",
                old.toString(),
                "--backup",
                folder.resolve("repository").toString(),
                "-o",
                modern);
    assertThat(modernized.exitCode()).as(modernized.out()).isZero();
    assertThat(modernized.out()).contains("keep a copy outside the cluster");
    setkeeper.up("-f", modern);
  }

  @AfterEach
  void down() {
    if (Files.exists(folder.resolve("state"))) {
      setkeeper.run("down", "--volumes");
    }
  }

  @Test
  void aSetWithALoginAndTlsIsRestoredAndItsPastIsRead() throws IOException {
    Status.await(setkeeper, status -> status.at("/backup/restorable/from").isNumber());
    try (MongoClient client = client(setkeeper.ok("uri"))) {
      BackedUpSet.orders(client).insertOne(new Document("_id", 7));
    }
    String written = BackedUpSet.thisSecond().toString();

    ProcessBuilder withLogin = asOnACluster("at", written);
    withLogin.command().add("--login");
    Process at = withLogin.start();
    try (MongoClient past = MongoClients.create(BackedUpSet.awaitLine(at, "mongodb://"))) {
      assertThat(BackedUpSet.orders(past).find()).containsExactly(new Document("_id", 7));
    } finally {
      at.destroy();
      at.onExit().join();
    }
    assertHasTheOrder(
        setkeeper.ok("restore", "--to", written, "--timeout=5m").lines().toList().getLast());
  }

  private ProcessBuilder asOnACluster(String verb, String time) {
    ProcessBuilder command =
        setkeeper
            .bare()
            .builder(
                List.of(
                    verb,
                    time,
                    "--kubeconfig=" + folder.resolve("state/kubeconfig"),
                    "--timeout=3m"));
    command.environment().put("MONGO_SSL_ENABLED", "true");
    command.environment().put("MONGO_TLS_CA", folder.resolve("ca").toString());
    return command;
  }

  private static void assertHasTheOrder(String uri) {
    try (MongoClient client = client(uri)) {
      assertThat(BackedUpSet.orders(client).find()).containsExactly(new Document("_id", 7));
    }
  }

  private static MongoClient client(String uri) {
    return MongoClients.create(
        uri.replace("mongodb://", "mongodb://keeper:open-sesame@") + "&authSource=admin");
  }
}
