package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The chart's defaults, which a new set gets and an existing one does not. */
@Tag("cluster")
@Tag("long")
@Needs({Need.HELM_3, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.BACKUPS})
@ResourceLock(Nodes.LOCK)
class HelmDefaultsIT {
  private static final Page HELM = new Page("docs/deploy/helm.md");

  /** The last commit whose chart had no authentication by default. */
  private static final String EARLIER = "d7d02c62f";

  /** The test cluster has no Prometheus Operator. */
  private static final String PROMETHEUS_KIND =
      """
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: %2$s.monitoring.coreos.com}
      spec:
        group: monitoring.coreos.com
        scope: Namespaced
        names: {kind: %1$s, plural: %2$s}
        versions:
        - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      """;

  private final Target target = Target.fromProperties();
  @TempDir private Path directory = Path.of("");

  @Test
  void theValuesOfTheManualGiveASetThatMeetsTheChecklistAndIsRestored() throws IOException {
    ReferenceSet shop = ReferenceSet.of(TestSet.in(target, "helm-defaults", "shop"));
    Files.writeString(
        directory.resolve("kinds.yaml"),
        PROMETHEUS_KIND.formatted("PodMonitor", "podmonitors")
            + PROMETHEUS_KIND.formatted("PrometheusRule", "prometheusrules"));
    // The variable is the checklist's remedy for a machine with Linux 6.19 or later.
    Files.writeString(
        directory.resolve("values.yaml"),
        HELM.block("yaml", "maxStorage")
                .replaceFirst("image: \\S+", "image: " + target.keeperImage())
                .replace("className: mongodb", "className: " + DiskFault.STORAGE_CLASS)
            + "\nmongod: {image: '%s', env: {GLIBC_TUNABLES: glibc.pthread.rseq=1}, resources: {requests: {cpu: 50m, memory: 2Gi}, limits: {memory: 2Gi}}}\n"
                .formatted(target.mongodImage())
            + Installation.SCHEDULING);
    String kinds = directory.resolve("kinds.yaml").toString();
    try (Nodes _ = Nodes.up();
        Bucket bucket = new Bucket(target.node().orElseThrow(), directory);
        TestSet set = shop.members()) {
      Terminal terminal = Terminal.open(set, directory);
      terminal.type(
          "kubectl apply -f kinds.yaml\nkubectl wait --for=condition=established -f kinds.yaml");
      set.putSecret("shop-backup", bucket.forWriting());
      Installation.applyPolicy(terminal, terminal.type(HELM.command("helm install shop")), target);
      terminal.type("setkeeper status -n shop --context prod --wait --timeout 10m");
      shop.database("shop").getCollection("orders").insertOne(new Document());
      shop.awaitArchive(Instant.now().plusSeconds(1));

      String checked =
          terminal.type(
              "helm get manifest shop -n shop | setkeeper check - -n shop --context prod");

      System.out.println(checked);
      assertThat(checked.lines().filter(it -> it.matches(" +UNMET .*")))
          .isNotEmpty()
          .allMatch(it -> it.matches(" +UNMET +(Monitoring|Second repository|Rehearsal).*"));
      assertThat(
              List.of(
                  "Authentication", "TLS", "Certificate renewal", "Application user", "Backups"))
          .allSatisfy(it -> assertThat(checked).containsPattern(" met +" + it));
      try (TestSet copy = TestSet.in(target, "helm-restored", "shop")) {
        terminal.type(
            "setkeeper restore shop -n shop --context prod --to latest --replicas 1 --into "
                + copy.namespace());
        assertThat(ReferenceSet.of(copy).database("shop").getCollection("orders").countDocuments())
            .isOne();
      }

      terminal.type(new Page("docs/operate/stop.md").block("sh", "helm uninstall"));
      assertThat(set.kubectl().ok("get", "all,secrets,pvc,leases,configmaps", "-o", "name").lines())
          .containsExactlyInAnyOrder("configmap/kube-root-ca.crt", "secret/shop-backup");
    } finally {
      target.kubectl().ok("delete", "--ignore-not-found", "-f", kinds);
    }
  }

  @Test
  void aReleaseOfAnEarlierChartStaysWithoutAuthenticationUnderWrites() throws Exception {
    Files.writeString(
        directory.resolve("values.yaml"),
        """
        storage: {size: 1Gi, className: %s}
        mongod: {image: '%s'}
        keeper: {image: '%s'}
        """
            .formatted(target.storageClass(), target.mongodImage(), target.keeperImage()));
    try (TestSet set = TestSet.in(target, "helm-earlier", "mongo")) {
      Terminal terminal = Terminal.open(set, directory);
      terminal.type(
          """
          git -C '%s' archive %s:deploy/chart --prefix=earlier/ | tar -x
          helm install mongo ./earlier -n shop -f values.yaml\
          """
              .formatted(Checkout.ROOT, EARLIER));
      set.awaitWhole(3, 3);
      List<String> pods = set.uids();

      Scenario.underAWriter(
          set,
          "the upgrade of the chart",
          () -> {
            terminal.type("helm upgrade mongo deploy/chart -n shop -f values.yaml");
            terminal.type("kubectl rollout status statefulset/mongo -n shop");
          });

      assertThat(set.uids()).isEqualTo(pods);
      String template =
          "helm template mongo deploy/chart -n shop -f values.yaml --kube-version 1.34.0";
      assertThat(terminal.run(template).err()).contains("secureDefaults=false");
      assertThat(terminal.type(template + " --set secureDefaults=false"))
          .contains("kind: StatefulSet")
          .doesNotContain("--keyFile", "--tlsMode");
    }
  }
}
