package io.setkeeper.operations.sharding.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.operations.sharding.convert.ConversionProcedure.ConversionFiles;
import io.setkeeper.testkit.ExpectedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class ConversionManifestsTest {
  private final ObjectNode set =
      yaml(
          """
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: db, namespace: shop, resourceVersion: "7", annotations: {setkeeper.io/users: app}}
          spec:
            serviceName: db
            replicas: 3
            selector: {matchLabels: {role: mongo}}
            template:
              metadata: {labels: {role: mongo}}
              spec:
                containers:
                - {name: mongo, image: "mongo:8.0", command: [mongod, --replSet, rs0, --bind_ip_all], ports: [{name: db, containerPort: 27017}]}
                - {name: keeper, image: setkeeper/keeper}
          """);

  private static ObjectNode yaml(String text) {
    return (ObjectNode) ParsedFile.of("", text).trees().getFirst().deepCopy();
  }

  private ConversionManifests cluster(JsonNode... policies) {
    return new ConversionManifests(
        set, new StatefulSetObject(set).template(ConfigMaps.NONE), 2, List.of(policies));
  }

  private static JsonNode object(ConversionManifests cluster, String kind, String name) {
    return cluster.objects().stream()
        .filter(it -> Meta.kind(it).equals(kind) && Json.name(it).equals(name))
        .findFirst()
        .orElse(Json.object());
  }

  @Test
  void roleAndPortComeTogetherWithTheMarkForDirectClients() {
    ObjectNode patch = cluster().rolePatch();

    assertThat(Fields.texts(patch.at("/spec/template/spec/containers/0"), "command"))
        .containsExactly(
            "mongod", "--replSet", "rs0", "--shardsvr", "--port", "27017", "--bind_ip_all");
    assertThat(Meta.annotation(patch, Annotations.DIRECT_CLIENTS)).isEqualTo("true");
  }

  @Test
  void configServersBeginWithTheHoldAndEndWithTheUsers() {
    assertThat(
            Fields.strings(
                object(cluster(), "StatefulSet", "db-config"), "metadata", "annotations"))
        .containsOnlyKeys(Annotations.CLUSTER_HOLD);
    assertThat(cluster().parts().getFirst().text())
        .contains("setkeeper.io/users: app")
        .doesNotContain(Annotations.CLUSTER_HOLD);
    assertThat(cluster().shard().text()).doesNotContain("setkeeper.io/users", "resourceVersion");
  }

  @Test
  void theRoutersOfASetWithoutAPolicyCutNoClientOff() {
    assertThat(object(cluster(), "NetworkPolicy", "db-router")).isEmpty();
    assertThat(object(cluster(), "NetworkPolicy", "db-cluster")).isEmpty();
  }

  @Test
  void theRoutersAdmitWhomTheSetAdmitsAndThePartsReachEachOther() {
    ConversionManifests cluster =
        cluster(
            yaml(
                """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: strict}
                spec:
                  podSelector: {matchExpressions: [{key: role, operator: Exists}]}
                  policyTypes: [Ingress, Egress]
                  ingress: [{from: [{podSelector: {matchLabels: {app: billing}}}], ports: [{port: db}]}]
                  egress: [{ports: [{port: 53}]}]
                """));

    assertThat(object(cluster, "NetworkPolicy", "db-router").at("/spec/ingress"))
        .singleElement()
        .asString()
        .contains("billing", "27017");
    JsonNode among = object(cluster, "NetworkPolicy", "db-cluster");
    assertThat(among.at("/spec/ingress").toString())
        .contains(Labels.CLUSTER)
        .doesNotContain("billing");
    assertThat(among.at("/spec/egress").toString()).contains(Labels.CLUSTER, "53");
  }

  @Test
  void filesCanBeWrittenAgainButNoOtherOneIsOverwritten(@TempDir Path path) throws IOException {
    ConversionFiles directory = new ConversionFiles(path, cluster().parts());
    directory.write();
    assertThat(directory.obstacle()).isEmpty();
    Path file = Files.writeString(path.resolve("db-router.yaml"), "mine");
    assertThat(directory.obstacle()).contains(ConversionReason.FILE_EXISTS.with(file));
  }

  @Test
  void thePatchAndTheNewPartsAreTheExpectedOnes() {
    ExpectedFile.check(
        "patches/shard.jsonl",
        Stream.concat(Stream.of(cluster().rolePatch()), cluster().objects().stream())
            .map(ExampleSet::line)
            .collect(Collectors.joining()));
  }
}
