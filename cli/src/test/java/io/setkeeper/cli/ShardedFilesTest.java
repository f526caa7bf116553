package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.users.UserObjects;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** The commands that write and read the files of a sharded cluster. */
class ShardedFilesTest {
  private static final String IMAGE = "--sidecar-image=example.org/a/keeper:1";
  private static final String BACKUP = "--backup=s3:https://s3.example.org/shop";

  @TempDir private static Path created = Path.of("");
  @TempDir private Path directory = Path.of("");

  @BeforeAll
  static void createOnce() {
    run("create shop --shards=2 -o", created).succeeded();
  }

  @BeforeEach
  void copy() throws IOException {
    FileTree.copy(created, directory);
  }

  private static Run run(String command, Path last) {
    String withImage = command.replaceFirst("^(create|modernize)", "$0 " + IMAGE);
    List<String> words =
        Stream.concat(Stream.of(withImage.split(" ", -1)), Stream.of(last.toString())).toList();
    return InProcess.run(words);
  }

  private static List<String> texts(Path path) {
    return SourceReader.read(List.of(path.toString())).stream()
        .map(it -> it.source().text())
        .toList();
  }

  private static List<String> findings(Path path) {
    return Json.MAPPER
        .readTree(run("check -o json", path).out())
        .valueStream()
        .map(it -> Json.text(it, "check"))
        .toList();
  }

  private String part(String name) throws IOException {
    return Files.readString(directory.resolve("shop-" + name + ".yaml"));
  }

  private void edit(String name, String pattern, String by) throws IOException {
    assertThat(part(name)).containsPattern(pattern);
    Files.writeString(
        directory.resolve("shop-" + name + ".yaml"), part(name).replaceAll(pattern, by));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--replicas=1 --routers=1 --ipv6 --allow-port=9216 --storage-class=ssd --cluster-domain=k8s.test",
        "--kubernetes=1.34 --backup-snapshots=csi --backup-ca=s3 --cert-manager --external=r{ordinal}.example.org "
            + BACKUP
      })
  void aGrownClusterInARestrictedNamespaceHasNoFaultAndNothingToModernize(String options)
      throws IOException {
    Path own = directory.resolve("own");
    run("create shop -n a --shards=1 %s -o".formatted(options), own).succeeded();
    assertThat(run("add shard -f", own).succeeded().out()).doesNotContain("certificate");
    Files.writeString(
        own.resolve("namespace.yaml"),
        "apiVersion: v1\nkind: Namespace\nmetadata: {name: a, labels: {pod-security.kubernetes.io/enforce: restricted}}\n");
    List<String> before = texts(own);

    assertThat(findings(own)).isEmpty();
    assertThat(run("modernize --in-place", own).succeeded().err()).doesNotContain("shop-router");
    assertThat(texts(own)).isEqualTo(before);
  }

  @Test
  void onlyTheRoutersLetOtherPodsReachThePortOfMongoDb() throws IOException {
    for (String name : List.of("config", "shard-1", "router")) {
      assertThat(
              ParsedFile.of(name, part(name)).trees().stream()
                  .flatMap(it -> Fields.objects(it, "spec", "ingress").stream())
                  .filter(rule -> rule.path("ports").toString().contains("27017"))
                  .flatMap(rule -> rule.findValues("podSelector").stream())
                  .map(it -> Fields.strings(it, "matchLabels")))
          .containsExactly(name.equals("router") ? Map.of() : Map.of(Labels.CLUSTER, "shop"));
    }
  }

  @Test
  void noPodReachesTheSidecars() throws IOException {
    for (String name : List.of("config", "shard-1", "router")) {
      assertThat(
              ParsedFile.of(name, part(name)).trees().stream()
                  .flatMap(it -> Fields.objects(it, "spec", "ingress").stream())
                  .filter(rule -> rule.findValue("ipBlock") == null))
          .singleElement()
          .satisfies(rule ->
              assertThat(rule.findValuesAsString("port")).containsExactly("27017", "15008"));
    }
  }

  @Test
  void aFurtherShardOpensTheSidecarsPortIfItsClusterDoes() throws IOException {
    run("modernize --in-place --allow-port=8427", directory).succeeded();
    run("modernize --in-place --allow-port=9216", directory).succeeded();
    run("add shard -f", directory).succeeded();

    assertThat(
            ParsedFile.of("", part("shard-2")).trees().stream()
                .flatMap(it -> Fields.objects(it, "spec", "ingress").stream())
                .filter(rule -> rule.toString().contains("setkeeper.io/client"))
                .map(rule -> rule.findValuesAsString("port")))
        .containsExactly(List.of("8427", "9216"));
    assertThat(part("shard-2")).isEqualTo(part("shard-1").replace("shard-1", "shard-2"));
  }

  @Test
  void anAllowedPortIsOpenForClientsAlsoOnAFurtherShardUnlessItLeadsToMongod() throws IOException {
    run("modernize --in-place --allow-port=9216 --allow-port=4143 --allow-port=27017", directory)
        .succeeded();
    run("add shard -f", directory).succeeded();

    assertThat(
            ParsedFile.of("", part("shard-2")).trees().stream()
                .flatMap(it -> Fields.objects(it, "spec", "ingress").stream())
                .filter(rule -> rule.toString().contains("setkeeper.io/client"))
                .flatMap(rule -> rule.findValuesAsString("port").stream()))
        .containsExactly("9216");
    assertThat(part("shard-2")).isEqualTo(part("shard-1").replace("shard-1", "shard-2"));
  }

  @Test
  void backupsThatAreAddedLaterShareOneRepositoryAndOnePassword() throws IOException {
    run("modernize --in-place " + BACKUP, directory).succeeded();

    assertThat(List.of(part("config"), part("shard-0"), part("shard-1")))
        .allSatisfy(it ->
            assertThat(it)
                .contains("name: shop-backup\n", "name: shop-backup-password")
                .doesNotContain("RESTIC_"));
    assertThat(directory.resolve("private/backup.yaml"))
        .content()
        .containsOnlyOnce("RESTIC_PASSWORD");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          router  | (?s).+                    | ''                         | cluster-parts
          shard-1 | .*--shardsvr.*            | ''                         | cluster-parts
          shard-1 | - shop-shard-1            | - shop-shard-0             | cluster-parts
          router  | shop-config/              | rs0/                       | configdb
          router  | default.svc               | other.svc                  | configdb
          router  | local:27017               | local:27019                | configdb
          router  | clusterIP: None           | ''                         | router-service
          router  | .*--bind_ip_all.*         | ''                         | bind-address
          router  | secretName: shop-auth     | secretName: other          | cluster-key
          router  | .*--keyFile.*\\n.*         | ''                         | cluster-key
          router  | requireTLS                | disabled                   | cluster-tls
          shard-0 | .*--port.*\\n.*            | ''                         | cluster-port
          config  | .*--dbpath.*\\n.*          | ''                         | no-volume
          """)
  void checkFindsAMistakeInAPart(String part, String pattern, String by, String check)
      throws IOException {
    edit(part, pattern, by);

    assertThat(findings(directory)).contains(check);
  }

  @Test
  void routersMayNameTheConfigServersByShortNames() throws IOException {
    edit("router", ".default.svc.cluster.local:27017", "");

    assertThat(findings(directory)).isEmpty();
  }

  @Test
  void modernizeAddsTheCoordinatorsPermissionsAndThePodsLabel() throws IOException {
    edit("config", "# Finds the shards(.*\n){4}", "");
    edit("router", " {8}setkeeper.io/cluster: shop\n", "");
    assertThat(findings(directory)).containsExactlyInAnyOrder("cluster-rights", "cluster-label");

    run("modernize --in-place", directory).succeeded();

    assertThat(findings(directory)).isEmpty();
  }

  @Test
  void aFurtherShardDiffersFromTheLastOnlyInItsName() throws IOException {
    assertThat(run("add shard cluster/shop -f", directory).succeeded().out())
        .doesNotContain("NetworkPolicy");

    assertThat(part("shard-2")).isEqualTo(part("shard-1").replace("shard-1", "shard-2"));
  }

  @ParameterizedTest
  @CsvSource({
    "--replicas=1, setkeeper rotate certificates shop",
    "--issuer=ca, kubectl patch certificate shop-tls"
  })
  void aShardAfterTheSpareNamesLeadsToANewCertificate(String option, String command) {
    Path own = directory.resolve("own");
    run("create shop --shards=1 %s -o".formatted(option), own).succeeded();

    assertThat(run("add shard --number=16 -f", own).succeeded().out())
        .doesNotContain("certificate");
    assertThat(run("add shard -f", own).succeeded().out())
        .contains("*.shop-shard-17.default.svc.cluster.local", command);
  }

  @ParameterizedTest
  @CsvSource({
    "create a --shards=0 -o, --shards can't be 0",
    "create a --routers=2 -o, needs --shards",
    "add shard --number=1 -f, Use --number 2",
    "add shard other -f, cluster/shop",
    "add shard --replicas=0 -f, 0 members"
  })
  void aMistakeIsRefusedAndNothingIsWritten(String command, String message) {
    Run run = run(command, directory);

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(message);
    assertThat(texts(directory)).isEqualTo(texts(created));
  }

  @Test
  void aFurtherShardSaysThatItLacksThePortsOfAForbiddenPolicy() throws IOException {
    ObjectNode sets = Json.object();
    ParsedFile.of("", part("shard-1")).trees().stream()
        .filter(it -> Json.text(it, "kind").equals("StatefulSet"))
        .forEach(sets.putArray("items")::add);
    sets.withObject("/items/0/metadata").put("namespace", "shop");
    try (FakeApi api = new FakeApi()) {
      api.with("GET /apis/apps/v1/namespaces/shop/statefulsets", sets.toString())
          .with("GET /api/v1/namespaces/shop/persistentvolumeclaims", "{\"items\": []}")
          .with("GET /api/v1/namespaces/shop/configmaps", "{\"items\": []}")
          .forbidding(
              "GET /apis/networking.k8s.io/v1/namespaces/shop/networkpolicies/shop-shard-1", "no");

      assertThat(
              run("add shard --kubeconfig=%s -o".formatted(api.kubeconfig(directory)), directory)
                  .succeeded()
                  .out())
          .contains("The NetworkPolicy shop-shard-1 is missing, or you may not get it");
    }
  }

  @ParameterizedTest
  @CsvSource({"clusterMonitor read@local, false", "clusterMonitor readWrite@shop, true"})
  void aShardMayDeclareAUserForMonitoringButNotForAnApplication(String roles, boolean isMisplaced)
      throws IOException {
    Files.writeString(
        directory.resolve("metrics.yaml"),
        UserObjects.userSecret("default", "metrics", "metrics", "sesame", "admin", roles));
    edit("shard-0", "sandbox.setkeeper.io/.*", "setkeeper.io/users: metrics");
    run("modernize --in-place", directory).succeeded();

    assertThat(findings(directory)).isEqualTo(isMisplaced ? List.of("cluster-users") : List.of());
  }

  @Test
  void aNewClusterNeedsExternalAddressesOnlyForItsRouters() {
    Path own = directory.resolve("own");
    run("create shop --shards=1 --cert-manager --external=a.example.org,b.example.org -o", own)
        .succeeded();

    assertThat(external(own))
        .containsExactlyInAnyOrder(
            "shop-router-0-external", "shop-router-1-external", "shop-router-external");
    assertThat(own.resolve("certificates.yaml"))
        .content()
        .contains("a.example.org", "b.example.org");
    assertThat(own.resolve("shop-shard-0.yaml")).content().doesNotContain("external");
  }

  @Test
  void externalAccessIsEnabledFollowsTheNumberOfRoutersAndIsDisabled() throws IOException {
    String enable = "modernize --in-place --external=r{ordinal}.example.org";
    assertThat(run(enable, directory.resolve("shop-shard-0.yaml")).err())
        .contains("the files have none");
    run(enable, directory).succeeded();
    edit("router", "replicas: 2", "replicas: 3");
    assertThat(findings(directory)).containsExactly("external-service");

    run("modernize --in-place", directory).succeeded();
    assertThat(external(directory)).hasSize(4).contains("shop-router-2-external");

    run("modernize --in-place --external=none", directory).succeeded();
    assertThat(external(directory)).isEmpty();
  }

  @Test
  void routersWithoutTlsAreNotExposed() throws IOException {
    edit("router", "requireTLS", "disabled");

    assertThat(run("modernize --in-place --external=r{ordinal}.example.org", directory).err())
        .contains("must not be reachable from outside");
    assertThat(external(directory)).isEmpty();
  }

  private static List<String> external(Path path) {
    return texts(path).stream()
        .flatMap(it -> ParsedFile.of("", it).trees().stream())
        .map(Json::name)
        .filter(it -> it.endsWith("-external"))
        .toList();
  }
}
