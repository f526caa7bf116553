package io.setkeeper.authoring.join;

import static io.setkeeper.authoring.join.ExampleSource.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.JoinValues;
import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.authoring.create.NextSteps;
import io.setkeeper.authoring.create.Platform;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.BackupOptions;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.users.KeyText;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.survey.SurveyProbe.Role;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.CommandException;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.ExpectedFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class JoiningSetTest {
  private final ExampleSource source = new ExampleSource();

  private Map<String, JsonNode> objects() {
    SetFiles files = SetFiles.of(source.join(), source.now);
    assertThat(files.findings()).isEmpty();
    return Stream.concat(files.manifests().stream().map(Source::text), Stream.of(files.secrets()))
        .flatMap(it -> ParsedFile.of("test", it).trees().stream())
        .collect(Collectors.toMap(it -> Meta.kind(it) + " " + Json.name(it), it -> it));
  }

  private JsonNode object(String name) {
    return Objects.requireNonNull(objects().get(name), name);
  }

  private SetFiles chartFiles() {
    NewSet set = source.join();
    return new JoinValues(set, set.join().orElseThrow()).files(source.now);
  }

  private void assertRefused(String... parts) {
    assertThatThrownBy(source::join)
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(parts)
        .hasMessageNotContainingAny("hunter2", "oldkey123");
  }

  @Test
  void aDelayedMemberOfTheSourceIsNamedAsNotCopied() {
    source.members.set(0, source.members.getFirst().withDelaySecs(3600));

    assertThat(source.join().join().orElseThrow().inheritanceNotes())
        .anyMatch(it -> it.contains("not copied") && it.contains("hidden and delayed members"));
  }

  @Test
  void theMembersGetTheNameVersionKeyAndVolumeSizeOfTheSource() {
    JsonNode set = object("StatefulSet shop");
    MongodSpec mongod = PodTemplate.of(set).member().orElseThrow();

    assertThat(mongod.setName()).contains("rs0");
    assertThat(mongod.container().image()).endsWith("/mongo:7.0.14");
    assertThat(mongod.tlsMode()).isEqualTo(TlsMode.DISABLED);
    assertThat(set.findValuesAsString("storage")).containsExactly("8Gi");
    assertThat(Meta.annotation(set, Annotations.SIZE)).contains("replicas");
    assertThat(Meta.annotation(set, Annotations.JOIN_SEEDS))
        .isEqualTo(ExampleSource.HOST + ":27017");
    assertThat(Json.at(set, "metadata", "annotations", Annotations.JOIN_ID).isString()).isTrue();
    assertThat(KeyText.in(object("Secret shop-auth"), "key")).contains("oldkey123");
  }

  @Test
  void theRootPasswordIsFoundInTheWorkloadsSecret() {
    assertThat(source.workload().administrator()).contains(Credentials.of("root", "hunter2"));
  }

  @Test
  void aFullVolumeGrowsToTwiceTheData() {
    source.gibibytes = 7;

    assertThat(source.join().members().storage()).hasToString("14Gi");
  }

  @Test
  void theOplogKeepsItsSizeAndRetentionOnVolumesWithRoomForIt() {
    source.oplog =
        Optional.of(
            new OplogWindow(Duration.ofDays(9), 20L << 30, 20L << 30, Duration.ofMinutes(90)));

    assertThat(object("StatefulSet shop").toString())
        .contains("20Gi", "42Gi", "--oplogMinRetentionHours=2");
    assertThat(chartFiles().manifests().getLast().text())
        .containsPattern("size: .?20Gi")
        .containsPattern("minRetention: .?2h");
  }

  @Test
  void anOplogThatExceedsTheVolumeIsReducedAndNamed() {
    source.oplog = Optional.of(new OplogWindow(Duration.ofDays(9), 1, 50L << 30, Duration.ZERO));

    assertThat(Meta.annotation(object("StatefulSet shop"), Annotations.OPLOG_SIZE))
        .isEqualTo("3584Mi");
    assertThat(source.join().join().orElseThrow().inheritanceNotes())
        .anyMatch(it -> it.contains("larger oplog, of 50 GiB"));
  }

  @Test
  void tagsAreCopiedExceptForLocationsWhichAreNamed() {
    source.members.set(
        0,
        source
            .members
            .getFirst()
            .withTags(Map.of("use", "${reports}", "dc", "east", "setkeeper", "priority")));

    assertThat(Meta.annotation(object("StatefulSet shop"), Annotations.MEMBER + 0))
        .isEqualTo("{\"tags\":{\"use\":\"${reports}\"}}");
    assertThat(chartFiles().manifests().getLast().text()).contains(Annotations.MEMBER + 0);
    assertThat(source.join().join().orElseThrow().inheritanceNotes())
        .anyMatch(it -> it.contains("not copied") && it.contains("dc=east"));
  }

  @Test
  void aSourceWithoutAuthenticationGetsMembersWithoutSecrets() {
    source.options = "";

    assertThat(objects().keySet()).noneMatch(it -> it.startsWith("Secret"));
    assertThat(object("StatefulSet shop").toString())
        .doesNotContain("keyFile", "setkeeper.io/users");
  }

  @Test
  void existingUsersAreNotDeclaredAgain() {
    source.users = Set.of("setkeeper@admin", "shop-app@shop");

    assertThat(objects()).doesNotContainKey("Secret shop-app");
    assertThat(KeyText.in(object("Secret shop-auth"), "username")).contains("setkeeper-2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"allowTLS", "preferTLS", "requireTLS"})
  void theCertificateComesFromTheSourcesCaAndTheModeIsTheSame(String mode) {
    CertificateAuthority ca = source.withTls();
    source.options = source.options.replace("requireTLS", mode);
    JsonNode secret = object("Secret shop-tls");
    PodTls tls = PodTls.of(PodTemplate.of(object("StatefulSet shop")));

    assertThat(
            ca.hasIssued(new CertificateText("new", KeyText.in(secret, "tls.crt").orElseThrow())))
        .isTrue();
    assertThat(KeyText.in(secret, "ca.crt")).contains(ca.certificate().text());
    assertThat(tls.use().mode()).hasToString(mode);
    assertThat(tls.anyClient()).isFalse();
  }

  @Test
  void withoutTheCasKeyOnlyACertificateFromItForTheNewNamesIsAccepted() {
    CertificateAuthority ca = source.withTls();
    Json.with(source.secret, "stringData").remove("ca-key");
    List<String> names = List.of("*.shop.shop.svc.cluster.local");

    assertRefused("whose key was not found", names.getFirst());
    source.given =
        Optional.of(CertificateAuthority.create(source.now).issue("CN=a", names, source.now));
    assertRefused("no root CA in the CA's file has signed");
    source.given = Optional.of(ca.issue("CN=a", List.of("other"), source.now));
    assertRefused("lacks the name");
    source.given = Optional.of(ca.issue("CN=a", names, source.now));
    assertThat(objects()).containsKey("Secret shop-tls").doesNotContainKey("Secret shop-ca");
  }

  @Test
  void aRootAndAnIntermediateCaMayBeInSeparateFiles() {
    source.withTls();
    Authority root = Authority.named("root");
    Authority team = root.intermediate("team");
    Json.with(source.secret, "stringData").put("root", root.pem()).put("team", team.pem());
    source.served =
        Optional.of(new CertificateText("old", team.memberPem(ExampleSource.HOST)).withoutKey());
    source.given =
        Optional.of(new CertificateText("new", team.memberPem("*.shop.shop.svc.cluster.local")));

    assertThat(
            new CertificateText("ca", KeyText.in(object("Secret shop-tls"), "ca.crt").orElseThrow())
                .split())
        .map(CertificateText::subject)
        .satisfiesExactly(
            it -> assertThat(it).contains("CN=team"), it -> assertThat(it).contains("CN=root"));
  }

  @Test
  void aCertificateOnlyForServersIsRefusedWithAllItsFaults() {
    source.withTls();
    String pem =
        Authority.named("web").issue("a", "other", KeyPurposeId.id_kp_serverAuth).combinedPem();
    source.given = Optional.of(new CertificateText("given", pem));

    assertRefused("no root CA", "serverAuth, clientAuth", "lacks the name *.shop");
  }

  @Test
  void allObstaclesAreListedAtOnce() {
    source.defaultsToOne = true;
    source.hasImageAndStorage = true;
    source.gibibytes = 100;
    source.oplog =
        Optional.of(new OplogWindow(Duration.ofMinutes(10), 1L << 30, 1L << 30, Duration.ZERO));
    source.members.add(Member.voter(2, HostPort.parse("old-1.old-headless")));
    Json.with(source.secret, "stringData").remove("key");
    Json.list(source.container(), "volumeMounts")
        .add(yaml("mountPath: /scripts/replicaSetConfigurationSettings.sh"));

    assertRefused(
        "setDefaultRWConcern",
        "--mongodb-image has 8.0",
        "--storage 2Gi",
        "replSetResizeOplog: 1, size: 17628",
        "m._id == 2",
        "--join-key-from",
        "replicaSetConfigurationSettings.enabled=false");
  }

  @Test
  void theNewMembersMustSatisfyTheWriteConcernsAlone() {
    source.defaultAcknowledgments = 3;
    assertThat(source.join().join()).isPresent();

    source.defaultAcknowledgments = 4;
    source.writeModes = List.of("bothSites");
    assertRefused("--replicas 4", "(bothSites) need member tags");
  }

  @ParameterizedTest
  @CsvSource({
    "old-0.old-headless.legacy.svc.corp.local, --cluster-domain corp.local",
    "db.example.org, --member-names",
    "192.0.2.1, --member-names",
    "[2001:db8::1], --member-names"
  })
  void theNamesOfTheSourcesMembersShowAMissingOption(String host, String option) {
    source.members.replaceAll(it -> it.withHost(new HostPort(host, 27017 + it.id())));
    assertRefused(option);

    source.acceptsRisks = true;
    assertThat(object("NetworkPolicy shop-join").findValuesAsString("component"))
        .contains("arbiter");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".legacy", ".legacy.svc", ".legacy.svc.cluster.local."})
  void everyFormOfAPodsNameIsAccepted(String suffix) {
    source.namespace = "legacy";
    source.members.replaceAll(
        it -> it.withHost(HostPort.parse("old-%d.old-headless%s".formatted(it.id(), suffix))));

    assertThat(source.join().join()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"_rs", "rs+1.a"})
  void anUnusualSetNameGetsManifestsButNoValues(String name) {
    source.setName = name;

    assertThat(PodTemplate.of(object("StatefulSet shop")).member().flatMap(MongodSpec::setName))
        .contains(name);
    assertThatThrownBy(this::chartFiles)
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("Omit --chart-values");
  }

  @Test
  void migrateGetsTheDirectoryOfTheValuesBecauseItAlsoHasThePolicies() {
    NewSet set = source.join();

    assertThat(
            new NextSteps(set, new ManifestDirectory(Path.of("shop")), "")
                .text(chartFiles(), new JoinValues(set, set.join().orElseThrow())))
        .containsPattern("setkeeper migrate .* -f shop\n");
  }

  @Test
  void onOpenShiftTheValuesLeaveUserAndGroupToAdmission() {
    source.platform = new Platform(Map.of(), true);

    assertThat(chartFiles().manifests().getLast().text())
        .containsPattern("runAsUser: [\"']{2}")
        .containsPattern("fsGroup: [\"']{2}");
  }

  @Test
  void aRiskCanBeAcceptedButAnObstacleCannot() {
    source.options = "security: {enableEncryption: true}";
    assertRefused("encrypts", "--join-anyway");

    source.acceptsRisks = true;
    assertThat(source.join().join().orElseThrow().notes()).anyMatch(it -> it.contains("encrypts"));

    source.version = "4.4.29";
    assertRefused("5.0 or later");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sharding: {clusterRole: \"shardsvr\"}|sharded cluster",
        "security: {clusterAuthMode: \"x509\"}|sendKeyFile",
        "net: {tls: {mode: \"preferTLS\"}}|--join-ca-from"
      })
  void anOptionOfTheSourceIsAnObstacle(String options, String message) {
    source.options = options;

    assertRefused(message);
  }

  @Test
  void perconasOperatorMustLeaveTheSetUnmanaged() {
    Json.with(source.object, "metadata")
        .putArray("ownerReferences")
        .add(yaml("{kind: PerconaServerMongoDB, name: db}"));
    assertRefused("kubectl patch psmdb db -n legacy");

    source.isUnmanaged = true;
    assertThat(source.join().join()).isPresent();
  }

  @Test
  void mongodbsOperatorIsRecognizedByItsAgent() {
    Json.list(source.pod(), "containers").add(yaml("name: mongodb-agent"));

    assertRefused("--cascade=orphan");
  }

  @Test
  void aReleaseOfTheSameNameWouldShareThePodsLabels() {
    source
        .object
        .withObject("/spec/template/metadata/labels")
        .put("app.kubernetes.io/name", "mongodb")
        .put("app.kubernetes.io/instance", "shop");
    assertThat(source.join().join()).isPresent();

    source.namespace = "legacy";
    assertRefused("setkeeper create shop-db --database shop");
  }

  @Test
  void theArbiterIsAdmittedAndOnlyBlockedDirectionsOfTheSourceAreOpened() {
    String policy =
        "{metadata: {name: %s}, spec: {podSelector: {matchLabels: {app: %s}}, policyTypes: [Ingress, Egress], egress: [{}], ingress: [%s]}}";
    source.policies.add(yaml(policy.formatted("closed", "old", "{from: [{podSelector: {}}]}")));
    source.policies.add(yaml(policy.formatted("open", "old", "{ports: [{port: 27017}]}")));
    source.policies.add(yaml(policy.formatted("other", "web", "")));

    assertThat(objects().keySet())
        .filteredOn(it -> it.contains("-join"))
        .containsExactlyInAnyOrder("NetworkPolicy shop-join", "NetworkPolicy shop-join-closed");
    assertThat(object("NetworkPolicy shop-join").findValuesAsString("component"))
        .containsExactly("mongodb", "arbiter");
    assertThat(Fields.texts(object("NetworkPolicy shop-join-closed"), "spec", "policyTypes"))
        .containsExactly("Ingress");
  }

  private void standalone() {
    source.role = Role.STANDALONE;
    source.options = "security: {authorization: 'enabled'}";
    source.object.put("kind", "Deployment");
    source.container().remove("command");
  }

  @Test
  void bitnamisStandaloneIsRestartedWithVariables() {
    standalone();

    assertRefused(
        "\"Recreate\"",
        "MONGODB_REPLICA_SET_MODE",
        "publishNotReadyAddresses",
        "old-member.legacy.svc.cluster.local:27017",
        "conf/keyfile");
  }

  @Test
  void theOfficialImageGetsArgumentsAndAKeyFileOfItsUser() {
    standalone();
    source.container().put("image", "mongo:7.0");

    assertRefused("\"args\":[\"--replSet\",\"rs0\",\"--keyFile\"", "\"-o\",\"999\"");
  }

  @Test
  void aPasswordInAStandalonesArgumentsIsNotPrinted() {
    standalone();
    source
        .container()
        .put("image", "mongo:7.0")
        .putArray("args")
        .add("--tlsCertificateKeyFilePassword=hunter2");

    assertRefused("Restart mongod with --replSet rs0");
  }

  @Test
  void withoutAContextTheUserChecksThatTheNamesAreFree() {
    source.withTls();
    NewSet set = source.join();

    assertThat(
            new NextSteps(set, new ManifestDirectory(Path.of("shop")), "")
                .text(SetFiles.of(set, source.now)))
        .contains("kubectl get statefulset/shop service/shop secret/shop-tls --ignore-not-found");
  }

  @Test
  void aStandaloneWithoutAVolumeMustNotRestart() {
    standalone();
    Json.list(source.pod(), "volumes").set(1, yaml("{name: data, emptyDir: {}}"));

    assertThatThrownBy(source::join)
        .hasMessageContaining("may delete its data")
        .hasMessageNotContaining("kubectl patch");
  }

  @Test
  void aMountAboveTheOfficialImagesOwnVolumeKeepsNoData() {
    standalone();
    source
        .container()
        .put("image", "mongo:7.0")
        .withObject("/volumeMounts/1")
        .put("mountPath", "/data");

    assertRefused("may delete its data");
  }

  /** The chart's tests render this file. */
  @Test
  void theChartGetsTheSameSettings() {
    source.withTls();
    source.options =
        source.options.replace("CAFile", "allowConnectionsWithoutCertificates: true, CAFile");
    source.backup =
        Optional.of(
            new BackupOptions(
                "s3:https://s3.example.org/shop",
                "sesame",
                "1",
                Optional.of("7d"),
                Optional.of("storage-ca")));
    SetFiles files = chartFiles();

    ExpectedFile.check("create/join-values.yaml", files.manifests().getLast().text());
    assertThat(ParsedFile.of("test", files.secrets()).trees())
        .map(Json::name)
        .containsExactly("shop-auth", "shop-ca", "shop-tls", "shop-backup");
    assertThat(files.secrets()).contains("RESTIC_PASSWORD: sesame");
  }
}
