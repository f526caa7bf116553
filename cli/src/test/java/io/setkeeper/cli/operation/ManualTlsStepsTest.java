package io.setkeeper.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.operations.security.tls.TlsOperation;
import io.setkeeper.operations.security.tls.TlsRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Tests of the lines for those who have mongod's options elsewhere. */
class ManualTlsStepsTest {
  /** The Secret does not exist. So this is the next error if no step is manual. */
  private static final String NO_SECRET = "There is no Secret 'mongo-tls' in namespace 'shop'";

  private static final String STATEFUL_SET =
      """
      {"metadata": {"name": "db", "namespace": "shop"},
       "spec": {"serviceName": "db", "template": {"spec": {
         "containers": [
           {"name": "mongo", "image": "mongo",
            "volumeMounts": [{"name": "config", "mountPath": "/etc/mongo"}]},
           {"name": "setkeeper", "image": "setkeeper/keeper"}],
         "volumes": [{"name": "config", "configMap": {"name": "db"}}]}}}}
      """;

  private static final String CONFIG_MAP =
      """
      {"data": {"mongod.conf": "replication: {replSetName: rs0}",
                "start.sh": "exec mongod --replSet rs0"}}
      """;

  @TempDir private Path directory = Path.of("");

  /** The error of {@code tls on} for a mongod with this command. */
  private String error(String... command) throws IOException {
    ObjectNode object = Json.parse(STATEFUL_SET);
    List.of(command).forEach(object.withArray("/spec/template/spec/containers/0/command")::add);
    MongoSet set = MongoSet.of(object).orElseThrow();
    Environment none = new Environment(Map.of());
    RuntimeTarget runtime = new SandboxTarget(new StateDirectory(directory), none);
    TlsSecret secret = new TlsSecret("mongo-tls", TlsSecret.CERTIFICATE, TlsSecret.CA);
    try (FakeApi api =
            new FakeApi()
                .with("GET /apis/apps/v1/namespaces/shop/statefulsets/db", object.toString())
                .with("GET /api/v1/namespaces/shop/configmaps/db", CONFIG_MAP);
        Kube kube = Kube.open(api.kubeconfig(directory));
        Operation operation =
            TlsOperation.of(
                new OperationTarget(
                    kube, runtime, set, () -> Access.of(none), InstantSource.system()),
                new TlsRequest.On(
                    Optional.of(secret), new CertificateSource.OwnCa(), false, false, false))) {
      CommandException refusal =
          new Wording(runtime, set).refusal(operation.plan().blocked().orElseThrow());
      return refusal.what() + "\n  " + refusal.remedy();
    }
  }

  @Test
  void aCommandLineIsChanged() throws IOException {
    assertThat(error("mongod", "--replSet", "rs0")).startsWith(NO_SECRET);
  }

  @Test
  void aScriptThatStartsOnlyMongodIsChanged() throws IOException {
    assertThat(error("sh", "-c", "exec mongod --replSet rs0")).startsWith(NO_SECRET);
  }

  @Test
  void aConfigFileIsLeftToItsOwnerWithTheLinesForEachStep() throws IOException {
    assertThat(error("mongod", "--config", "/etc/mongo/mongod.conf"))
        .contains("mongod.conf in ConfigMap db", "kubectl rollout restart -n shop statefulset/db")
        .contains("\n  1. net: {tls: {mode: allowTLS, certificateKeyFile: /etc/mongod/tls/")
        .contains("\n  2. net: {tls: {mode: preferTLS")
        .contains("MONGO_SSL_ENABLED \"true\"");
  }

  @Test
  void aScriptThatConnectsToMongodIsLeftToItsOwner() throws IOException {
    assertThat(error("sh", "-c", "mongod --replSet rs0 & mongosh /setup.js; wait"))
        .contains("the script in its command")
        .contains("1. --tlsMode allowTLS --tlsCertificateKeyFile");
  }

  @Test
  void aScriptInAConfigMapIsLeftToItsOwner() throws IOException {
    assertThat(error("sh", "/etc/mongo/start.sh"))
        .contains("start.sh in ConfigMap db", "1. --tlsMode allowTLS");
  }
}
