package io.setkeeper.cli.create;

import static io.setkeeper.cli.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code --backup-identity}, and the commands that it prints, with scripts as the clouds' CLIs. */
class CloudIdentityTest {
  private static final String TENANT = "11111111-1111-1111-1111-111111111111";
  private static final String CLIENT = "22222222-2222-2222-2222-222222222222";
  private static final String AWS =
      "--backup=s3:s3.eu-west-1.amazonaws.com/acme/shop --backup-identity=arn:aws:iam::123456789012:role/db/shop";
  private static final String GOOGLE = "--backup=gs:acme:/shop --backup-identity=gke:acme-prod";
  private static final String AZURE =
      "--backup=azure:backups:/shop --backup-identity=azure:acme/" + TENANT + "/" + CLIENT;

  /** Each prints the arguments of a command that changes something, one in a line. */
  private static final String CLIS =
      """
      kubectl() { [ "$1" = create ] && echo "$*" || echo '{"issuer":"https://oidc.example.org/id/7","jwks_uri":"https://other"}'; }
      aws() { printf '%s\\n' "${@//$'\\n'/}"; }
      gcloud() { if [ "$1" = projects ]; then echo 42; else printf '%s\\n' "$@"; fi; }
      az() { case $* in *--query*) echo found ;; *) printf '%s\\n' "$@" ;; esac; }
      """;

  @TempDir private Path directory = Path.of("");

  private Run create(String name, String options) {
    String words =
        "create shop -n shop --sidecar-image=example.org/a/keeper:1 -o %s %s"
            .formatted(directory.resolve(name), options);
    return run(words.split(" ", -1));
  }

  private List<JsonNode> objects(String path) {
    return SourceReader.read(List.of(directory.resolve(path).toString())).stream()
        .flatMap(it -> ParsedFile.of("file", it.source().text()).trees().stream())
        .toList();
  }

  private List<String> containersWith(String path, String text) {
    return objects(path).stream()
        .flatMap(it -> Stream.of("initContainers", "containers").map(it::findPath))
        .flatMap(JsonNode::valueStream)
        .filter(it -> it.toString().contains(text))
        .map(it -> Json.text(it, "name"))
        .toList();
  }

  private List<String> pasted(String options, String clis) {
    String commands =
        create("shop", options)
            .succeeded()
            .out()
            .lines()
            .dropWhile(it -> !it.startsWith("Let the pods use the bucket"))
            .filter(it -> it.startsWith("  "))
            .collect(Collectors.joining("\n"));
    return Run.of(directory, Map.of(), List.of("bash", "-c", clis + commands))
        .out()
        .lines()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {AWS, AZURE, AWS + " --kubernetes=1.34"})
  void onlyTheContainersThatOpenTheRepositoryGetTheToken(String options) {
    create("shop", options).succeeded();

    assertThat(containersWith("shop", "/etc/setkeeper/backup-identity"))
        .containsExactlyInAnyOrder("backup", "seed", "restore-test");
    assertThat(run("check", directory.resolve("shop").toString()).out())
        .contains("No faults found");
  }

  @ParameterizedTest
  @CsvSource({AWS + ", AWS_REGION, eu-west-1", AZURE + ", AZURE_ACCOUNT_NAME, acme"})
  void theSecretIsCompleteWithoutKeys(String options, String variable, String value) {
    assertThat(create("shop", options).succeeded().out()).doesNotContain("Add the credentials");

    assertThat(objects("shop/private/secrets.yaml"))
        .filteredOn(it -> Json.name(it).equals("shop-backup"))
        .map(it -> Json.text(it, "stringData", variable))
        .containsExactly(value);
  }

  @Test
  void modernizeReplacesOneIdentityWithAnother() {
    create("shop", AWS).succeeded();
    String path = directory.resolve("shop").toString();
    List<String> words =
        List.of(
            "modernize",
            "--in-place",
            path,
            "--sidecar-image=example.org/a/keeper:1",
            "--backup-identity=gke:acme-prod");

    Run modernized = run(words);

    assertThat(modernized.succeeded().err()).contains("shop/sa/shop-setkeeper", "remove any");
    assertThat(objects("shop").toString()).doesNotContain("AWS_", "backup-identity");
    assertThat(containersWith("shop", "acme-prod")).hasSize(3);
    assertThat(run(words).err()).contains("Nothing to change");
  }

  @Test
  void theRoleTrustsTheSetAndItsRestoresAndOnlyTheSetMayChangeTheRepository() {
    List<String> arguments = pasted(AWS, CLIS);
    List<ObjectNode> documents =
        arguments.stream().filter(it -> it.startsWith("{")).map(Json::parse).toList();

    assertThat(arguments).containsSequence("create-role", "--role-name", "shop", "--path", "/db/");
    assertThat(documents.getFirst().at("/Statement/0/Principal/Federated").asString())
        .isEqualTo("arn:aws:iam::123456789012:oidc-provider/oidc.example.org/id/7");
    assertThat(
            Fields.texts(
                documents.getFirst().findPath("StringEquals"), "oidc.example.org/id/7:sub"))
        .containsExactlyInAnyOrder(
            "system:serviceaccount:shop:shop-setkeeper",
            "system:serviceaccount:shop-restore:shop-setkeeper");
    assertThat(documents.getLast().findValuesAsString("Resource"))
        .containsExactly(
            "arn:aws:s3:::acme", "arn:aws:s3:::acme/shop/*", "arn:aws:s3:::acme/shop/*");
    assertThat(documents.getLast().path("Statement"))
        .filteredOn(it -> it.toString().matches(".*s3:(Put|Delete)Object.*"))
        .map(it -> Fields.texts(it, "Condition", "StringLike", "oidc.example.org/id/7:sub"))
        .containsExactly(List.of("system:serviceaccount:shop:*"));
    assertThat(arguments).startsWith("create namespace shop-restore");
    assertThat(objects("shop").toString()).doesNotContain("\"shop-restore\"");
  }

  @Test
  void eachSetOfAShardedClusterBecomesAPrincipalButNoRouter() {
    String pool =
        "principal://iam.googleapis.com/projects/42/locations/global/workloadIdentityPools/acme-prod.svc.id.goog/subject/ns/";

    assertThat(pasted(GOOGLE + " --shards=1", CLIS))
        .contains("gs://acme")
        .containsSequence(
            "roles/storage.objectUser", "--member", pool + "shop/sa/shop-config-setkeeper")
        .containsSequence(
            "roles/storage.objectViewer",
            "--member",
            pool + "shop-restore/sa/shop-config-setkeeper")
        .filteredOn(it -> it.startsWith("principal:"))
        .containsExactlyInAnyOrder(
            pool + "shop/sa/shop-config-setkeeper",
            pool + "shop/sa/shop-shard-0-setkeeper",
            pool + "shop-restore/sa/shop-config-setkeeper",
            pool + "shop-restore/sa/shop-shard-0-setkeeper");
  }

  @Test
  void theManagedIdentityGetsARoleOnTheContainerAlone() {
    assertThat(pasted(AZURE, CLIS))
        .containsSequence("--issuer", "https://oidc.example.org/id/7")
        .containsSequence("--subject", "system:serviceaccount:shop:shop-setkeeper")
        .doesNotContain("system:serviceaccount:shop-restore:shop-setkeeper")
        .containsSequence("--scope", "found/blobServices/default/containers/backups");
  }

  @ParameterizedTest
  @ValueSource(strings = {AWS, AZURE})
  void nothingIsTrustedIfTheClusterCannotBeRead(String options) {
    assertThat(pasted(options, CLIS + "kubectl() { return 1; }\n")).isEmpty();
  }

  @Test
  void aNewShardIsToldWhichAccountToTrust() {
    create("shop", AWS + " --shards=1").succeeded();

    assertThat(run("add", "shard", "-f", directory.resolve("shop").toString()).succeeded().out())
        .contains("ServiceAccount shop-shard-1-setkeeper in the namespaces shop and shop-restore");
  }

  @ParameterizedTest
  @CsvSource({
    "--backup=gs:acme:/ --backup-identity=acme, Use arn:aws:iam::ACCOUNT:role/NAME",
    "--backup=s3:s3.example.org/a --backup-identity=gke:acme-prod, --backup gs:BUCKET:/PATH",
    "--backup=gs:acme:/it's --backup-identity=gke:acme-prod, --backup gs:BUCKET:/PATH",
    "--backup-identity=gke:acme-prod, Add backups: --backup REPOSITORY"
  })
  void aMistakeIsRefusedWithItsRemedy(String options, String remedy) {
    Run refused = create("shop", options);

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains(remedy);
    assertThat(directory).isEmptyDirectory();
  }
}
