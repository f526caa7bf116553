package io.setkeeper.cli.create;

import static io.setkeeper.cli.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.server.manifest.Manifests;
import io.setkeeper.server.manifest.SandboxSecrets;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class CreateCommandTest {
  private static final String IMAGE = "--sidecar-image=example.org/a/keeper:1";
  private static final String BACKUP = "--backup=s3:https://s3.example.org/shop";

  @TempDir private Path directory = Path.of("");

  private Run create(String given) {
    String words = given.contains("--sidecar-image=") ? given : given + " " + IMAGE;
    return run(
        Stream.concat(
                Stream.of("create", "-o", directory.toString()), Stream.of(words.split(" ", -1)))
            .toArray(String[]::new));
  }

  private Path secrets() {
    return new ManifestDirectory(directory).secrets();
  }

  private static String text(Path path) {
    return SourceReader.read(List.of(path.toString())).stream()
        .map(file -> file.source().text())
        .collect(Collectors.joining("---\n"));
  }

  private static List<JsonNode> objects(Path path) {
    return ParsedFile.of("all", text(path)).trees();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shop",
        "shop --openshift --mongod-env=TZ=UTC --mongod-env=N=1 " + BACKUP,
        "no -n 123 --database=true --user=007 --cpu=2 --cert-manager",
        "backup --replicas=1 --mongodb-image=7.0 --kubernetes=1.20 --issuer=ca --ipv6",
        "shop --storage-class=ssd --image-pull-secret=a" + " --cert-manager",
        "shop --mongodb-image=percona/percona-server-mongodb:8.0 --cluster-issuer=ca " + BACKUP,
        "shop --kubernetes=1.34 --backup-snapshots=csi --backup-ca=s3 --issuer=ca " + BACKUP,
        "shop --replicas=5 --external=shop-{ordinal}.example.org:27017 --cert-manager",
        "shop --external=db.example.org:{30000+ordinal} --roles=dbOwner,read@other --issuer=ca"
      })
  void checkFindsNothingAndModernizeChangesNothing(String words) {
    create(words).succeeded();
    String before = text(directory);
    String version = "--kubernetes=" + (words.contains("=1.20") ? "1.20" : "1.31");

    assertThat(run("check", directory.toString()).out().strip()).isEqualTo("No faults found");
    assertThat(run("check", directory.toString(), secrets().toString()).out().strip())
        .isEqualTo("No faults found");
    run("modernize", "--in-place", directory.toString(), version, IMAGE).succeeded();
    assertThat(text(directory)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop --cert-manager", "shop --cert-manager --shards=1"})
  void checkReportsAnExternalIssuerWithoutAnActiveSecretAndModernizeAddsIt(String words)
      throws IOException {
    create(words).succeeded();
    Path file = directory.resolve("certificates.yaml");
    Files.writeString(file, Files.readString(file).replace("shop-ca", "company"));
    assertThat(run("check", directory.toString()).out()).contains("Issuer company gets a new CA");

    run("modernize", "--in-place", directory.toString(), IMAGE).succeeded();

    assertThat(run("check", directory.toString()).out().strip()).isEqualTo("No faults found");
    assertThat(objects(directory))
        .filteredOn(it -> Meta.kind(it).equals("StatefulSet"))
        .isNotEmpty()
        .allMatch(it -> ActiveTlsSecret.of(PodTemplate.of(it)).isPresent());
    assertThat(objects(directory))
        .filteredOn(it -> Meta.labels(it).containsKey(Labels.ACTIVE_TLS_FOR))
        .map(Meta::kind)
        .containsExactlyInAnyOrder("Role", "RoleBinding", "Secret");
  }

  @Test
  void eachContainerHasResourcesAndNoPrivileges() {
    create("shop --memory=8Gi --cpu=2 --cert-manager " + BACKUP).succeeded();
    PodTemplate pod = new StatefulSetObject(objects(directory).getLast()).template(ConfigMaps.NONE);

    assertThat(pod.containers().getFirst().tree().path("resources").toString())
        .contains("8Gi", "\"2\"");
    assertThat(pod.allContainers())
        .hasSize(6)
        .map(Container::tree)
        .allSatisfy(it -> {
          assertThat(Json.text(it, "resources", "requests", "cpu")).isNotEmpty();
          assertThat(Json.text(it, "resources", "limits", "memory")).isNotEmpty();
          assertThat(it.path("securityContext").toString())
              .contains(
                  "\"runAsNonRoot\":true",
                  "\"allowPrivilegeEscalation\":false",
                  "ALL",
                  "RuntimeDefault");
        });
  }

  @Test
  void theCertificateHasTheClustersDomainAndTheOutsideNames() {
    create(
            "shop -n a --issuer=ca --cluster-domain=k8s.test"
                + " --external=m{ordinal}.db.example.org:27017")
        .succeeded();

    assertThat(text(directory.resolve("certificates.yaml")))
        .contains("*.shop.a.svc.k8s.test", ".db.example.org");
  }

  @Test
  void passwordsAndKeysAreOnlyInAPrivateFileThatGitIgnores() throws IOException {
    String said = create("shop " + BACKUP).succeeded().all();

    assertThat(objects(secrets()))
        .map(Json::name)
        .containsExactlyInAnyOrder(
            "shop-auth", "shop-app", "shop-ca", "shop-tls", "shop-backup", "shop-backup-password");
    assertThat(objects(directory)).noneMatch(it -> it.has("data") || it.has("stringData"));
    assertThat(said + text(directory))
        .doesNotContain(
            objects(secrets()).stream()
                .flatMap(it -> it.findValuesAsString("password").stream())
                .toList());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secrets())))
        .isEqualTo("rw-------");
    assertThat(secrets().resolveSibling(".gitignore")).hasContent("*\n!.gitignore");
  }

  @Test
  void aSecondRunKeepsTheSecretsAlsoIfTheManifestsAreGone() throws IOException {
    create("shop --cert-manager").succeeded();
    String before = text(secrets());
    for (SourceFile file : SourceReader.read(List.of(directory.toString()))) {
      Files.delete(file.path().orElseThrow());
    }

    assertThat(create("shop --cert-manager").err()).contains("secrets.yaml already exists");
    assertThat(text(secrets())).isEqualTo(before);
    assertThat(directory.resolve("statefulset.yaml")).doesNotExist();
  }

  @Test
  void backupsThatAreAddedLaterKeepTheirPasswordOutOfTheManifests() {
    create("shop --cert-manager").succeeded();

    Run run = run("modernize", "--in-place", directory.toString(), BACKUP, IMAGE).succeeded();

    assertThat(run.err()).contains("kubectl create -f");
    assertThat(text(directory)).contains("name: shop-backup-password").doesNotContain("RESTIC_");
    assertThat(objects(secrets().resolveSibling("backup.yaml")))
        .map(Json::name)
        .containsExactly("shop-backup", "shop-backup-password");
    assertThat(run("check", directory.toString()).out().strip()).isEqualTo("No faults found");
  }

  @Test
  void aSandboxGetsNoKeyOfProductionIfTheCaIsKeptElsewhere() throws IOException {
    create("shop").succeeded();
    var kept = objects(secrets()).stream().filter(it -> !Json.name(it).equals("shop-ca")).toList();
    Files.write(secrets(), kept.stream().map(it -> "---\n" + Yaml.block(it)).toList());

    assertThat(inSandbox(directory).toString())
        .contains("tls.key")
        .doesNotContain(
            kept.stream().flatMap(it -> it.findValuesAsString("tls.key").stream()).toList());
  }

  private List<JsonNode> inSandbox(Path... paths) {
    List<String> names = Stream.of(paths).map(Path::toString).toList();
    return Manifests.of(
            SandboxSecrets.addTo(SourceReader.read(names), names, false, _ -> {}),
            _ -> true,
            line -> assertThat(line).doesNotContainIgnoringCase("warning"))
        .stream()
        .<JsonNode>map(Manifest::object)
        .toList();
  }

  @Test
  void aSandboxGetsNoCredentialsOrKeyOfProductionUnlessTheFileIsNamed() {
    create("shop " + BACKUP).succeeded();
    List<String> credentials =
        objects(secrets()).stream()
            .flatMap(it ->
                Stream.of("password", "key", "tls.key", "tls-combined.pem")
                    .flatMap(key -> it.findValuesAsString(key).stream()))
            .toList();

    List<JsonNode> taken = inSandbox(directory);

    assertThat(inSandbox(directory))
        .containsAll(taken.stream().filter(it -> it.has("stringData")).toList());
    assertThat(taken).map(Json::name).contains("shop-auth", "shop-app", "shop-tls", "shop-ca");
    assertThat(taken.toString())
        .doesNotContain(credentials)
        .doesNotContain("RESTIC_", "shop-backup-password");
    assertThat(inSandbox(directory, secrets()).toString()).contains(credentials);
  }

  @Test
  void thePrintedCommandsLookForTakenNamesAndNameTheCluster() {
    assertThat(create("shop -n a --external=m{ordinal}.example.org:27017").succeeded().out())
        .containsSubsequence(
            "service/shop secret/shop-tls --ignore-not-found -n a",
            "kubectl apply",
            "status shop -n a --context CONTEXT",
            "CronJob shop-maintain renews",
            "uri --external shop -n a --context CONTEXT");
  }

  @Test
  void aRestoreNamesTheSecretsThatItDoesNotRead() {
    create("shop --cert-manager").succeeded();

    Run run =
        run(
            "restore",
            "--from=" + directory.resolve("none"),
            "--to=latest",
            "--into=past",
            "--state=" + directory.resolve("state"),
            "-f",
            directory.toString());

    assertThat(run.all()).contains("add -f " + secrets());
  }

  @Test
  void addingBackupsCanBeRepeatedAfterAFailureAndReportsAsJson() throws IOException {
    create("shop --cert-manager").succeeded();
    String[] words = {
      "modernize", "--in-place", directory.toString(), BACKUP, IMAGE, "--report=json"
    };
    Path obstacle = Files.createFile(directory.resolve("statefulset.yaml.new"));
    assertThat(run(words).err()).contains("Can't write");
    Files.delete(obstacle);

    assertThat(Json.parse(run(words).succeeded().err()).path("notes").toString())
        .contains("kubectl create -f");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
              Shop | lower-case
              shop --mongod-env==1 | not a variable name
              1shop | a letter first
              admin | --database
              shop -n a.b | --namespace
              shop --replicas=0 | 1 to 50
              shop --storage=100 | --storage
              shop --memory=2GB | --memory
              shop --cpu=0 | --cpu
              shop --mongodb-image=8 | follows each new MongoDB version
              shop --mongodb-image=4.4 | from 5.0 on
              shop --sidecar-image=mongo:8.0 | --mongodb-image mongo:8.0
              shop --roles=readwrite | readWrite
              shop --user=a:b | username
              shop --database=a.b | database
              shop --replicas=2 --backup=s3:a/b | three members
          shop --backup=/backups | names a directory
              shop --backup-snapshots=csi | --backup
              shop --external=10.0.0.1:27017 | --external
          """)
  void aMistakeIsNamedAndNothingIsWritten(String words, String message) {
    Run run = create(words + " --cert-manager");

    assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG);
    assertThat(run.err()).contains(message).hasLineCount(2).doesNotContain("bug");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void withoutARestoreTestTheBackupContainerRequestsHalfTheMemory() {
    create("shop --backup=s3:https://s3.example.org/shop --no-restore-test").succeeded();

    assertThat(directory.resolve("statefulset.yaml"))
        .content()
        .contains("SETKEEPER_BACKUP_RESTORE_TEST", "memory: 512Mi", "memory: 2560Mi")
        .doesNotContain("memory: 1Gi");
  }

  @Test
  void oneMemberHasBackupsIfItsWritesMayPause() {
    create("shop --replicas=1 --backup=s3:a/b --backup-pause-writes").succeeded();

    assertThat(directory.resolve("statefulset.yaml"))
        .content()
        .contains("SETKEEPER_BACKUP_PAUSE_WRITES");
  }

  @Test
  void withoutARestoreTestLargeVolumesNeedNoWorkVolume() {
    assertThat(create("shop --storage=100Gi --no-restore-test " + BACKUP).succeeded().out())
        .doesNotContain("work volume");

    assertThat(directory.resolve("statefulset.yaml")).content().doesNotContain("ephemeral:");
    assertThat(run("check", directory.toString()).out()).contains("No faults found");
  }

  @Test
  void beforeMongoDb7TheyStillGetOne() {
    Run created =
        create("shop --storage=100Gi --no-restore-test --mongodb-image=mongo:6.0 " + BACKUP);

    assertThat(created.succeeded().out()).contains("work volume of 150Gi");
    assertThat(directory.resolve("statefulset.yaml")).content().contains("ephemeral:");
  }

  @Test
  void aLargeSetGetsOneVolumeForItsRestoreTestAndCheckWarnsOfASmallOne() {
    String files = directory.toString();
    assertThat(create("shop --storage=100Gi " + BACKUP).succeeded().out())
        .contains("restore test gets a volume of 150Gi", "--restore-test-volume none");
    assertThat(directory.resolve("statefulset.yaml")).content().doesNotContain("ephemeral:");
    assertThat(directory.resolve("restore-test.yaml")).content().contains("storage: \"150Gi\"");
    assertThat(run("check", files).out()).contains("No faults found");

    for (String tooSmall : List.of("50Gi", "none")) {
      run(
              "modernize",
              "--in-place",
              files,
              "--sidecar-image=example.org/a/keeper:1",
              "--restore-test-volume",
              tooSmall)
          .succeeded();
      assertThat(run("check", files).out()).contains("--restore-test-volume 150Gi");
    }
  }

  @Test
  void largeVolumesBeforeMongoDb7GetAWorkVolumeAndCheckWarnsWithoutOne() {
    String files = directory.toString();
    assertThat(create("shop --storage=100Gi --mongodb-image=mongo:6.0 " + BACKUP).succeeded().out())
        .contains("work volume of 150Gi", "--backup-work-volume none");
    assertThat(run("check", files).out()).doesNotContain("--backup-work-volume");

    for (String tooSmall : List.of("50Gi", "none")) {
      run(
              "modernize",
              "--in-place",
              files,
              "--sidecar-image=example.org/a/keeper:1",
              "--backup-work-volume",
              tooSmall)
          .succeeded();
      assertThat(run("check", files).out()).contains("--backup-work-volume 150Gi");
    }
    run(
            "modernize",
            "--in-place",
            files,
            "--sidecar-image=example.org/a/keeper:1",
            "--backup-work-volume",
            "150Gi")
        .succeeded();
    assertThat(run("check", files).out()).doesNotContain("--backup-work-volume");
  }

  @Test
  void checkNamesTheOptionThatTheBackupsOfOneMemberLack() {
    String files = directory.toString();
    create("shop --replicas=1").succeeded();
    run("modernize", "--in-place", files, "--sidecar-image=example.org/a/keeper:1", BACKUP)
        .succeeded();
    assertThat(run("check", files).out()).contains("--backup-pause-writes");

    run(
            "modernize",
            "--in-place",
            files,
            "--sidecar-image=example.org/a/keeper:1",
            "--backup-pause-writes")
        .succeeded();
    assertThat(run("check", files).out()).doesNotContain("--backup-pause-writes");
  }
}
