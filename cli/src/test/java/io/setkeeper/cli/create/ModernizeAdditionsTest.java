package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.InProcess;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.server.manifest.Manifests;
import io.setkeeper.server.manifest.SandboxSecrets;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code modernize} adds what {@code create} can write from the start. */
class ModernizeAdditionsTest {
  private static final String CREATE =
      "create shop -n shop --cert-manager --backup=s3:s3.example.org/b ";

  @TempDir private Path directory = Path.of("");

  private Run run(String words, String files) {
    String line =
        words.replaceFirst("^(create|modernize) ", "$0--sidecar-image=example.org/a/keeper:1 ");
    return InProcess.run(
        Stream.concat(
                Stream.of(line.split(" +", -1)), Stream.of(directory.resolve(files).toString()))
            .toList());
  }

  /** The objects by kind and name, with each container's variables in one order. */
  private Map<String, JsonNode> objects(String files) {
    Map<String, JsonNode> objects = new TreeMap<>();
    for (Item item :
        SourceReader.objects(
                SourceReader.read(List.of(directory.resolve(files).toString())), "shop")
            .items()) {
      JsonNode tree = item.tree().deepCopy();
      for (JsonNode container : tree.findParents("env")) {
        List<JsonNode> sorted =
            container
                .path("env")
                .valueStream()
                .sorted(Comparator.comparing(JsonNode::toString))
                .toList();
        container.asObject().putArray("env").addAll(sorted);
      }
      objects.put(item.toString(), tree);
    }
    return objects;
  }

  @ParameterizedTest
  @ValueSource(strings = {"--cpu=2 --memory=8Gi --mongod-env=TZ=UTC", "--shards=1"})
  void theResultIsThatOfCreateAndASecondRunChangesNothing(String own) {
    String shards = own.startsWith("--shards") ? own : "";
    String options =
        own.replace(shards, "")
            + " --image-pull-secret=registry --mongod-env=GLIBC_TUNABLES=glibc.pthread.rseq=1 --monitoring --monitoring-label=a=b";
    run(CREATE + shards + " " + options + " -o", "created").succeeded();
    run(CREATE + shards + " -o", "edited").succeeded();

    assertThat(run("modernize --in-place " + options, "edited").succeeded().err())
        .contains("PodMonitor shop");

    Map<String, JsonNode> edited = objects("edited");
    assertThat(edited.keySet()).isEqualTo(objects("created").keySet());
    objects("created").forEach((name, it) -> assertThat(edited.get(name)).as(name).isEqualTo(it));
    assertThat(run("modernize --in-place " + options, "edited").err())
        .contains("Nothing to change");
  }

  @ParameterizedTest
  @CsvSource({"--replicas=3, readWrite", "--shards=1, 'readWrite,enableSharding'"})
  void aNewUsersPasswordGoesIntoThePrivateDirectory(String option, String roles) {
    run(CREATE + option + " -o", "shop").succeeded();

    assertThat(run("modernize --in-place --user=reports", "shop").succeeded().err())
        .contains("kubectl create -f " + directory.resolve("shop/private/shop-reports.yaml"));

    assertThat(objects("shop"))
        .containsKey("Secret shop-reports-connection")
        .doesNotContainKey("Secret shop-reports");
    assertThat(objects("shop").toString()).containsOnlyOnce("shop-app,shop-reports");
    assertThat(objects("shop/private").get("Secret shop-reports"))
        .asString()
        .contains("\"reports\"", roles);
    assertThat(run("check", "shop").out()).contains("No faults found");
    assertThat(run("modernize --user=reports", "shop").err()).contains("Nothing to change");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--in-place", "-o"})
  void noFileThatGitWouldAddGetsAPasswordAndCheckNamesOneThatHas(String output) throws Exception {
    git("init");
    Files.copy(
        Path.of("../deploy/manifests/statefulset.yaml"),
        Files.createDirectory(directory.resolve("old")).resolve("set.yaml"));
    String result = output.equals("-o") ? "new" : "old";
    String target = output.equals("-o") ? " -o " + directory.resolve(result) : " --in-place";
    String command = "modernize --backup=s3:s3.example.org/b --user=app";

    assertThat(run(command, "old")).returns(2, Run::exitCode).returns("", Run::out);
    run(command + target, "old").succeeded();

    assertThat(git("grep --untracked -il password:")).isEmpty();
    assertThat(objects(result + "/private"))
        .containsOnlyKeys(
            "Secret mongo-app", "Secret mongo-backup", "Secret mongo-backup-password");
    assertThat(
            run(
                    "modernize -o %s %s"
                        .formatted(directory.resolve("copy"), directory.resolve(result)),
                    result + "/private")
                .err())
        .contains("Git does not ignore");
    String check = "check " + directory.resolve(result);
    assertThat(run(check, result + "/private").out()).doesNotContain("Git");

    Files.delete(directory.resolve(result + "/private/.gitignore"));
    assertThat(run(check, result + "/private").out())
        .contains("Secret mongo-app", "Secret mongo-backup-password", "Git does not ignore")
        .doesNotContainPattern("Secret mongo-backup[ :]");
  }

  @ParameterizedTest
  @CsvSource({
    "s3:s3.example.org/b, false, false",
    "s3:s3.example.org/b, true, true",
    "/backups, false, true"
  })
  void aSandboxGetsOnlyLocalBackupsUnlessItIsAsked(String repository, boolean asks, boolean has)
      throws IOException {
    Files.copy(Path.of("../deploy/manifests/statefulset.yaml"), directory.resolve("set.yaml"));
    run("modernize --in-place --backup=" + repository, "").succeeded();

    for (List<String> names :
        List.of(
            List.of(directory.toString()), List.of(directory.toString(), directory + "/private"))) {
      List<Manifest> objects =
          Manifests.of(
              SandboxSecrets.addTo(SourceReader.read(names), names, asks, _ -> {}),
              _ -> true,
              asks,
              _ -> {});

      assertThat(BackupContainer.in(objects.getLast().object()).isPresent()).isEqualTo(has);
    }
  }

  @Test
  void checkNamesAPrivateFileThatGitTracksAndNoIgnoredSecretIsCopied() throws IOException {
    git("init");
    run(CREATE + "-o", "shop").succeeded();
    assertThat(run("check", "shop").out()).doesNotContain("Git");

    git("add --force shop/private/secrets.yaml");
    assertThat(run("check", "shop").out()).contains("Secret shop-auth", "Git does not ignore");

    Files.copy(directory.resolve("shop/private/secrets.yaml"), directory.resolve("shop/keys.yaml"));
    Files.writeString(directory.resolve(".gitignore"), "shop/keys.yaml");
    assertThat(run("modernize -o " + directory.resolve("copy"), "shop").err())
        .contains("keys.yaml to a file that Git does not ignore");
    assertThat(directory.resolve("copy")).doesNotExist();
  }

  @Test
  void aRepositoryIsRefusedForBackupsWhoseSecretAFreshCloneLacks() throws IOException {
    run(CREATE + "-o", "shop").succeeded();
    FileTree.delete(directory.resolve("shop/private"));
    String command = "modernize --in-place --backup=s3:s3.example.org/other";

    assertThat(run(command, "shop").err()).contains("--backup can't take effect");
    run(command + " --backup-keep=30d", "shop").succeeded();
  }

  private String git(String words) throws IOException {
    Process git =
        new ProcessBuilder(("git " + words).split(" ", -1)).directory(directory.toFile()).start();
    return new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"net-app", "controller"})
  void otherRolesForADeclaredUserAreRefusedWithItsSecret(String user) {
    run("create net --roles=dbOwner --user=%s -o".formatted(user), "net").succeeded();
    String command = "modernize --in-place --database=net --user=" + user;

    assertThat(run(command + " --roles=dbOwner", "net").err()).contains("Nothing to change");
    Run refused = run(command + " --roles=dbOwner,read@audit", "net");

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("Secret net-app declares", "kubectl patch secret net-app");
  }

  @Test
  void aParameterIsAddedChangedAndRemoved() {
    run("create shop --cert-manager -o", "shop").succeeded();
    Map<String, JsonNode> before = objects("shop");
    String command = "modernize --in-place --set-parameter=transactionLifetimeLimitSeconds=";

    run(command + "120", "shop").succeeded();
    run(command + "300", "shop").succeeded();

    assertThat(objects("shop").toString())
        .containsOnlyOnce("transactionLifetimeLimitSeconds")
        .contains("--setParameter=transactionLifetimeLimitSeconds=300");
    run(command, "shop").succeeded();
    assertThat(objects("shop")).isEqualTo(before);
  }

  @Test
  void aMemoryLimitBelowTheCacheIsRefusedAndFoundByCheck() throws IOException {
    run("create shop --cert-manager --memory=16Gi -o", "shop").succeeded();
    Path file = directory.resolve("shop/statefulset.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replaceFirst("( +- )\"--bind_ip_all\"\n", "$0$1--wiredTigerCacheSizeGB=6\n"));
    run("check", "shop").succeeded();

    assertThat(run("modernize --in-place --memory=4Gi", "shop").err()).contains("cache of 6 GB");

    Files.writeString(file, Files.readString(file).replace("16Gi", "4Gi"));
    assertThat(run("check", "shop").out()).contains("cache of 6 GB does not fit");
  }

  @Test
  void podsWithoutANetworkPolicyGetNoneForMonitoring() throws IOException {
    Files.writeString(
        directory.resolve("set.yaml"),
        Files.readString(Path.of("../deploy/manifests/statefulset.yaml"))
            + """
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: outside}
            spec: {type: NodePort, selector: {role: mongo}, ports: [{port: 27017}]}
            """);

    assertThat(run("modernize --monitoring", "set.yaml").out())
        .contains("kind: PodMonitor", "kind: PrometheusRule")
        .doesNotContain("kind: NetworkPolicy");
  }

  @ParameterizedTest
  @CsvSource({
    "--roles=read, need --user",
    "--user=a/b, --user can't be",
    "--user=auth, whose name is in use",
    "--user=a --database=admin, reserved",
    "--cpu=lots, --cpu",
    "--set-parameter=a=$(b), --set-parameter",
    "--memory=1Mi, --memory",
    "--image-pull-secret=A_B, --image-pull-secret",
    "--monitoring --no-monitoring, can't be combined"
  })
  void aWrongValueIsNamed(String options, String message) {
    run("create shop --cert-manager -o", "shop").succeeded();

    Run refused = run("modernize " + options, "shop");

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains(message);
  }
}
