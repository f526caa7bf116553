package io.setkeeper.chart;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The test of the objects' names, labels and annotations, also as a part of another chart. */
class MetadataTest {
  private static String at(Map<String, ObjectNode> objects, String object, String path) {
    return requireNonNull(objects.get(object), object).at(path).toString();
  }

  @Test
  void everyObjectHasTheNamespaceAndTheCommonLabelsBesideItsOwn() {
    Map<String, ObjectNode> objects =
        Chart.render(
            "mongo",
            "1.34.0",
            "commonLabels.team=shop",
            "commonAnnotations.owner=ann",
            "statefulSet.annotations.a=set",
            "service.annotations.a=service",
            "serviceAccount.labels.a=account",
            "backup.secret=backups",
            "backup.snapshotClass=snapshots",
            "monitoring.metrics=true",
            "monitoring.alerts=true",
            "monitoring.board=true");

    assertThat(objects.values())
        .extracting(object -> object.path("metadata").toString())
        .allSatisfy(metadata ->
            assertThat(metadata)
                .contains("\"team\":\"shop\"", "\"owner\":\"ann\"", "\"namespace\":\"default\""));
    assertThat(at(objects, "StatefulSet mongo", "/metadata/annotations/a")).contains("set");
    assertThat(at(objects, "Service mongo-primary", "/metadata/annotations/a")).contains("service");
    assertThat(at(objects, "ServiceAccount mongo-setkeeper", "/metadata/labels/a"))
        .contains("account");
    assertThat(at(objects, "StatefulSet mongo", "/spec")).doesNotContain("team");
  }

  @Test
  void aSetWithAnotherNameHasNothingOfTheReleasesName() {
    String[] values = {"fullnameOverride=db", "backup.secret=b", "backup.snapshotClass=s"};

    assertThat(Chart.render("shop", "1.34.0", values))
        .isEqualTo(Chart.render("db", "1.34.0", values[1], values[2]));
  }

  @Test
  void labelsOfOnesOwnReplaceThoseOfTheNamespacesThatMayConnect() {
    Map<String, ObjectNode> objects =
        Chart.render(
            "mongo",
            "1.34.0",
            "networkPolicy.clientNamespaces.team=shop",
            "monitoring.metrics=true",
            "monitoring.namespaces.team=metrics");

    assertThat(at(objects, "NetworkPolicy mongo", "/spec/ingress/0/from/1"))
        .contains("{\"team\":\"shop\"}");
    assertThat(at(objects, "NetworkPolicy mongo-metrics", "/spec/ingress/0/from/0"))
        .contains("{\"team\":\"metrics\"}");
    assertThat(Chart.render("mongo", "1.34.0", "networkPolicy.clientNamespaces=false").toString())
        .doesNotContain("namespaceSelector");
    assertThat(Chart.render("mongo", "1.34.0", "networkPolicy.clientNamespaces=null").toString())
        .doesNotContain("namespaceSelector");
  }

  @Test
  void aParentChartSwitchesItNamesItAndRemovesItsUser(@TempDir Path parent) throws IOException {
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        {apiVersion: v2, name: mongo, version: 1.0.0, dependencies: [
          {name: setkeeper-mongo, version: "*", alias: orders, condition: orders.enabled},
          {name: setkeeper-mongo, version: "*", alias: users, condition: users.enabled}]}
        """);
    Files.writeString(
        parent.resolve("values.yaml"),
        """
        global: {region: north}
        users: {enabled: false}
        orders:
          enabled: true
          secureDefaults: false
          nameOverride: orders
          podSecurityContext: {enabled: false}
          mongod: {securityContext: {runAsUser: ""}}
        """);
    Files.writeString(
        Files.createDirectory(parent.resolve("templates")).resolve("_helpers.tpl"),
        "{{ define \"mongo.labels\" }}of: the-parent{{ end }}");
    new Helm(Chart.DIRECTORY)
        .packageIt()
        .withDestination(Files.createDirectory(parent.resolve("charts")))
        .call();

    String text = new Helm(parent).template().withName("shop").withKubeVersion("1.34.0").call();

    assertThat(Documents.objects(text).keySet())
        .contains("StatefulSet shop-orders", "Service shop-orders")
        .allMatch(name -> name.contains(" shop-orders"));
    assertThat(text).contains("runAsNonRoot").doesNotContain("999", "enabled", "the-parent");
  }
}
