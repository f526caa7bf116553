package io.setkeeper.manifests.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ClusterPartsTest {
  private static final String MODEL =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: mongo
        uid: "7"
        annotations: {setkeeper.io/users: app, setkeeper.io/drain: "true", meta.helm.sh/release-name: a}
      spec:
        serviceName: mongo
        selector: {matchLabels: {role: mongo}}
        template:
          metadata: {labels: {role: mongo, tier: db, sidecar.istio.io/inject: "false"}}
          spec:
            serviceAccountName: with-cloud-login
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchExpressions: [{key: role, operator: In, values: [mongo]}]}
            initContainers:
            - {name: restore, image: "mongo:8.0", env: [{name: SETKEEPER_BACKUP_OF, value: old/mongo}]}
            containers:
            - name: mongo
              image: mongo:8.0
              command: COMMAND
              resources: {limits: {memory: 64Gi}}
              volumeMounts:
              - {name: data, mountPath: /data/db}
              - {name: conf, mountPath: /conf}
              - {name: keys, mountPath: /keys}
            - name: sidecar
              image: setkeeper/keeper:1
              env:
              - {name: KUBERNETES_POD_LABELS, value: role=mongo}
              - {name: KUBERNETES_CLUSTER_DOMAIN, value: k8s.test}
            - {name: backup, image: "mongo:8.0", env: [{name: SETKEEPER_BACKUP_OF, value: db/mongo}]}
            volumes:
            - {name: conf, configMap: {name: conf}}
            - {name: keys, secret: {secretName: keys}}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {dataSource: {name: last-night}, resources: {requests: {storage: 2Ti}}}
      """;
  private static final String CONFIG_FILE =
      """
      replication: {replSetName: rs0}
      sharding: {clusterRole: shardsvr}
      security: {keyFile: /keys/key, authorization: enabled}
      net: {port: 27020, tls: {mode: requireTLS, allowConnectionsWithoutCertificates: true}}
      """;
  private static final ConfigMaps MAPS =
      _ -> Optional.of(Json.object().set("data", Json.object().put("mongod.conf", CONFIG_FILE)));
  private static final String PLAIN = "[mongod, --replSet, rs0, --wiredTigerCacheSizeGB=30]";
  private static final String WITH_FILE = "[mongod, -f, /conf/mongod.conf]";

  private static JsonNode model(String command) {
    return ParsedFile.of("", MODEL.replace("COMMAND", command)).trees().getFirst();
  }

  private static ClusterParts parts(String command) {
    return new ClusterParts("db", "mongo", model(command), MAPS);
  }

  private static PodTemplate pod(JsonNode part) {
    return new StatefulSetObject(part).template(MAPS);
  }

  @ParameterizedTest
  @ValueSource(strings = {PLAIN, WITH_FILE, "[sh, -c, 'exec mongod --replSet rs0 --shardsvr']"})
  void configServersGetTheirNameAndRoleAndKeepTheDirectoryOfTheVolume(String command) {
    PodTemplate pod = pod(parts(command).configServers(5));

    assertThat(pod.role()).contains(ClusterRole.CONFIG);
    assertThat(pod.member().flatMap(MongodSpec::setName)).contains("mongo-config");
    assertThat(pod.member().flatMap(it -> it.value("--dbpath"))).contains("/data/db");
    assertThat(pod.sidecars().getFirst().variable("CONFIG_SVR")).contains("true");
  }

  @Test
  void aShardTakesNeitherTheDataNorTheOrdersNorTheLabelsOfItsModel() {
    ClusterParts parts = parts(PLAIN);

    assertThat(parts.shard(1, 3).toString())
        .doesNotContain(
            "last-night", "restore", "drain", "users", "helm", "uid", "role", "tier", "rs0")
        .contains("db/mongo-shard-1", "sidecar.istio.io/inject", "2Ti", "64Gi");
    assertThat(parts.model()).isEqualTo(model(PLAIN));
  }

  @Test
  void aConvertedSetDoesNotSelectTheCopyOfItsCopy() {
    String text =
        MODEL.replace("COMMAND", PLAIN).replace("role: mongo", "app.kubernetes.io/name: mongodb");
    JsonNode first = ParsedFile.of("", text).trees().getFirst();

    JsonNode second = new ClusterParts("db", "mongo", first, MAPS).shard(1, 3);
    JsonNode third = new ClusterParts("db", "mongo", second, MAPS).shard(2, 3);

    assertThat(Fields.strings(third, "spec", "template", "metadata", "labels"))
        .doesNotContainEntry("app.kubernetes.io/name", "mongodb");
  }

  @Test
  void theConfigServersOfALargeShardAreSmall() {
    assertThat(parts(PLAIN).configServers(5).toString())
        .contains("\"replicas\":3", "20Gi", "\"4Gi")
        .doesNotContain("wiredTiger");
  }

  @Test
  void routersGetAuthenticationAndTlsFromAConfigFileAndOnlyTheirVolumes() {
    ClusterParts parts = parts(WITH_FILE);

    PodTemplate pod = pod(parts.routers(parts.configServers(1), 2));

    assertThat(pod.allContainers()).map(Container::name).containsExactly("mongos");
    assertThat(String.join(" ", Fields.texts(pod.containers().getFirst().tree(), "command")))
        .isEqualTo(
            "mongos --configdb mongo-config/mongo-config-0.mongo-config.db.svc.k8s.test:27020 --port 27020"
                + " --bind_ip_all --keyFile /keys/key --tlsMode requireTLS"
                + " --tlsAllowConnectionsWithoutCertificates");
    assertThat(pod.containers().getFirst().variable("KUBERNETES_CLUSTER_DOMAIN"))
        .contains("k8s.test");
    assertThat(pod.spec().path("volumes")).map(it -> Json.text(it, "name")).containsExactly("keys");
  }

  @Test
  void anAccountOfTheUsersGetsThePermissionsAndIsNotWrittenAgain() {
    PartFile file = PartFile.of(parts(PLAIN).shard(1, 3));

    assertThat(file.objects())
        .map(Meta::kind)
        .containsExactly(
            "Service",
            "Role",
            "RoleBinding",
            "PodDisruptionBudget",
            "NetworkPolicy",
            "StatefulSet");
    assertThat(file.objects().get(2).toString()).contains("with-cloud-login");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--keyFile=/data/db/key | would not have the file /data/db/key",
        "--config=/etc/other.conf | /etc/other.conf",
        "--dbpath=/keys | would share the volume",
        "--port=$(PORT) | known only at run time"
      })
  void aModelThatCannotBeCopiedIsRefused(String option, String why) {
    ClusterParts parts = parts("[mongod, --replSet, rs0, '%s']".formatted(option));

    assertThatThrownBy(() -> parts.routers(parts.configServers(1), 1))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContainingAll("statefulset/mongo", why);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[mongos, --configdb, c/h]",
        "[numactl, --interleave=all, /bin/mongos, --configdb=c/h]",
        "[sh, -c, 'exec mongos --configdb c/h']"
      })
  void aMongosIsARouterAndNoMongod(String command) {
    PodTemplate pod = pod(model(command));

    assertThat(pod.mongod()).isEmpty();
    assertThat(pod.router().flatMap(it -> it.value("--configdb"))).contains("c/h");
  }
}
