package io.setkeeper.remote.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubernetesTarget;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCredentialsTest {
  private static final String SECRETS = "GET /api/v1/namespaces/shop/secrets/";
  private static final String SET =
      """
      {"metadata": {"name": "db", "namespace": "shop", "annotations": {"setkeeper.io/users": "db-app,db-migrator,db-logs"}},
       "spec": {"serviceName": "db", "template": {"spec": {"containers": [
         {"name": "mongo", "image": "mongo:8.0", "command": ["mongod", "--replSet=rs0", "--keyFile=/key"]}]}}}}
      """;

  @AutoClose private final FakeApi api;
  @AutoClose private final Kube kube;
  private final Path kubeconfig;
  private Map<String, String> variables = Map.of();

  ClientCredentialsTest(@TempDir Path directory) throws IOException {
    api = new FakeApi().with("GET /apis/apps/v1/namespaces/shop/statefulsets/db", SET);
    kubeconfig = api.kubeconfig(directory);
    kube = Kube.open(kubeconfig);
    declare("db-app", "app", "shop");
    declare("db-migrator", "migrator-alt", "shop");
    declare("db-logs", "app", "logs");
  }

  private void declare(String secret, String user, String database) {
    api.with(
        SECRETS + secret,
        """
        {"metadata": {"name": "%s"}, "stringData": {"username": "%s", "password": "sesame", "database": "%s", "roles": "read"}}\
        """
            .formatted(secret, user, database));
  }

  private String uri(Optional<String> user) {
    MongoDeployment.ReplicaSet set =
        new MongoDeployment.ReplicaSet(
            kube,
            new KubernetesTarget(
                KubeContext.read(
                    Optional.of(kubeconfig), Optional.empty(), new Environment(variables))),
            MongoSet.of(Json.parse(SET)).orElseThrow());
    return ClientCredentials.addTo("mongodb://db-0/", set, Optional.empty(), user);
  }

  @ParameterizedTest
  @CsvSource({
    "migrator-alt, migrator-alt:sesame@db-0/shop?authSource=shop",
    "migrator, migrator-alt:sesame@db-0/shop?authSource=shop",
    "db-logs, app:sesame@db-0/logs?authSource=logs",
    "app@logs, app:sesame@db-0/logs?authSource=logs"
  })
  void aNamedUserTakesPrecedenceOverTheVariables(String name, String expected) {
    variables = Map.of("MONGODB_USERNAME", "root", "MONGODB_PASSWORD", "other");

    assertThat(uri(Optional.of(name))).isEqualTo("mongodb://" + expected);
  }

  @ParameterizedTest
  @CsvSource({"app, matches several", "migrater, is not a declared user of statefulset/db"})
  void aNameThatIsAmbiguousOrUnknownIsRefused(String name, String expected) {
    assertThatThrownBy(() -> uri(Optional.of(name)))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining(expected);
  }

  @Test
  void aSecretThatMayNotBeReadIsNamed() {
    api.forbidding(SECRETS + "db-migrator", "no");

    assertThatThrownBy(() -> uri(Optional.of("migrator")))
        .hasMessageContaining("Secret db-migrator");
  }

  @ParameterizedTest
  @CsvSource({"sesame, /shop?authSource=shop", "other, /?authSource=admin"})
  void theVariablesOfADeclaredUserNeedNoDatabase(String password, String expected) {
    variables = Map.of("MONGODB_USERNAME", "migrator-alt", "MONGODB_PASSWORD", password);

    assertThat(uri(Optional.empty())).endsWith(expected);
  }
}
