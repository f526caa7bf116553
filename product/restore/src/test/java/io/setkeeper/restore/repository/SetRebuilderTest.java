package io.setkeeper.restore.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.MemberCertificate;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.RestoreRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set with authentication and TLS, as the chart makes it, of which only the description is left.
 */
class SetRebuilderTest {
  private static final String STATEFUL_SET =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: mongo, namespace: shop}
      spec:
        serviceName: members
        replicas: 3
        selector: {matchLabels: {role: mongo}}
        template:
          metadata: {labels: {role: mongo}}
          spec:
            serviceAccountName: keeper
            nodeSelector: {pool: db}
            initContainers:
            - name: key
              image: mongo:8.0
              command: [install, -m, "0400", /etc/secret/key, /etc/key/key]
              volumeMounts: [{name: secret, mountPath: /etc/secret}, {name: key, mountPath: /etc/key}]
            - {name: backup-program, image: setkeeper/backup, args: [install, /program]}
            containers:
            - name: mongo
              image: mongo:8.0
              command: [mongod, --replSet, rs0, --config, /etc/mongod/mongod.conf, --keyFile, /etc/key/key]
              volumeMounts:
              - {name: data, mountPath: /data/db}
              - {name: key, mountPath: /etc/key}
              - {name: tls, mountPath: /etc/tls}
              - {name: config, mountPath: /etc/mongod}
            - name: sidecar
              image: setkeeper/keeper
              env:
              - {name: SETKEEPER_KEY_FILE, value: /etc/secret/key}
              - {name: MONGO_SSL_ENABLED, value: "true"}
              - {name: MONGO_TLS_CA, value: /etc/tls/ca.crt}
              - {name: MONGODB_USERNAME, valueFrom: {secretKeyRef: {name: login, key: username}}}
              - {name: MONGODB_PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
              volumeMounts: [{name: secret, mountPath: /etc/secret}, {name: tls, mountPath: /etc/tls}]
            - name: exporter
              image: exporter
              envFrom: [{secretRef: {name: exporter}}]
            - name: backup
              image: mongo:8.0
              command: [/opt/setkeeper/java/bin/java]
              env:
              - {name: SETKEEPER_BACKUP_OF, value: shop/mongo}
              - {name: RESTIC_CACERT, value: /etc/bucket/ca}
              envFrom: [{secretRef: {name: mongo-backup}}]
              volumeMounts: [{name: data, mountPath: /data/db}, {name: bucket, mountPath: /etc/bucket}]
            volumes:
            - {name: key, emptyDir: {}}
            - {name: secret, secret: {secretName: login, items: [{key: key, path: key}]}}
            - {name: tls, secret: {secretName: tls}}
            - {name: config, configMap: {name: mongod}}
            - {name: bucket, configMap: {name: bucket-ca}}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {storageClassName: fast}
      """;

  private static final String OPTIONS =
      """
      {"config": "/etc/mongod/mongod.conf", "replication": {"replSet": "rs0"}, "net": {"bindIp": "*", "tls": {
       "mode": "requireTLS", "certificateKeyFile": "/etc/tls/tls.pem", "CAFile": "/etc/tls/ca.crt",
       "certificateKeyFilePassword": "<password>"}}}
      """;

  private static final StoredSet STORED = new StoredSet("shop/mongo", Backups.NONE, List.of());

  private String statefulSet = STATEFUL_SET;
  private String options = OPTIONS;
  private String files = "";
  private String existing = "";
  private Map<String, String> caller = Map.of();
  private Overrides differences = Overrides.NONE;

  private Map<String, String> access = Map.of("RESTIC_PASSWORD", "sesame");
  private boolean ipv6;
  private RestoreRequest.BackupMode backups = RestoreRequest.BackupMode.OFF;

  private static List<String> faults(Map<String, String> files, String certificate, String ca) {
    return MemberCertificate.faults(
        new CertificateText(certificate, files.getOrDefault(certificate, "")),
        new CertificateText(ca, files.getOrDefault(ca, "")),
        List.of("mongo-0.new"),
        Instant.now());
  }

  private static List<JsonNode> parse(String yaml) {
    return ParsedFile.of("file", yaml).trees();
  }

  private RebuiltSet rebuild(boolean isLocal) {
    String description =
        "{\"statefulSet\": %s, \"variables\": {\"MONGODB_USERNAME\": \"ann\"}, \"mongodOptions\": %s}"
            .formatted(parse(statefulSet).getFirst(), options);
    return rebuild(
        LostSet.of(STORED, Optional.of(description), parse(files)).beside(parse(existing)),
        isLocal);
  }

  private RebuiltSet rebuild(LostSet lost, boolean isLocal) {
    RepositorySecret repository = new RepositorySecret(access, Map.of("RESTIC_CACERT", "my CA"));
    SetRebuilder.Options wish =
        new SetRebuilder.Options(
            isLocal,
            ipv6,
            differences,
            repository,
            new Environment(caller),
            _ -> List.of("*.new"),
            Instant.now(),
            backups);
    return RepositorySource.of(List.of(), Optional.empty(), List.of(lost), wish).sets().getFirst();
  }

  private static Map<String, String> values(RebuiltSet rebuilt, Kind kind, String name) {
    return new SecretsAndConfigMaps(
            rebuilt.original().around().stream().map(Manifest::object).toList())
        .values(new Entry(kind, name, ""));
  }

  private static PodEntries pod(RebuiltSet rebuilt) {
    return new PodEntries(Json.with(rebuilt.original().statefulSet(), "spec", "template", "spec"));
  }

  @Test
  void backupsWithACloudIdentityGetNoneOfTheCommandsKeys() {
    ObjectNode withIdentity = parse(STATEFUL_SET).getFirst().asObject();
    BackupIdentity.addTo(
        PodEditor.of(withIdentity), new CloudIdentity.Aws("arn:aws:iam::1:", "backups"));
    statefulSet = withIdentity.toString();
    backups = RestoreRequest.BackupMode.SEPARATE;
    access =
        Map.of(
            "RESTIC_REPOSITORY", "s3:s3.example.org/shop",
            "RESTIC_PASSWORD", "sesame",
            "AWS_REGION", "eu-west-1",
            "AWS_ACCESS_KEY_ID", "personal",
            "AWS_SECRET_ACCESS_KEY", "personal",
            "AWS_SESSION_TOKEN", "personal");

    RebuiltSet rebuilt = rebuild(false);

    assertThat(values(rebuilt, Kind.SECRET, "mongo-backup"))
        .containsKeys("RESTIC_REPOSITORY", "AWS_REGION")
        .doesNotContainValue("personal");
    assertThat(values(rebuilt, Kind.SECRET, "mongo-restore-repository")).containsValue("personal");
    assertThat(pod(rebuilt).editor().volumes().names()).contains("backup-identity");
    assertThat(rebuilt.notes().storedKeys()).isEmpty();
  }

  @Test
  void backupsWithACloudIdentityGetTheRegionOfTheirAddress() {
    ObjectNode withIdentity = parse(STATEFUL_SET).getFirst().asObject();
    BackupIdentity.addTo(
        PodEditor.of(withIdentity), new CloudIdentity.Aws("arn:aws:iam::1:", "backups"));
    statefulSet = withIdentity.toString();
    backups = RestoreRequest.BackupMode.SEPARATE;
    access =
        Map.of(
            "RESTIC_REPOSITORY", "s3:s3.ap-east-1.amazonaws.com/shop", "RESTIC_PASSWORD", "sesame");

    assertThat(values(rebuild(false), Kind.SECRET, "mongo-backup"))
        .containsEntry("AWS_REGION", "ap-east-1");
  }

  @Test
  void allThatThePodsNeedIsRecreated() {
    assertThat(rebuild(false).original().around())
        .extracting(it -> it.ref().type().singular() + "/" + it.ref().name())
        .containsExactlyInAnyOrder(
            "service/members",
            "serviceaccount/keeper",
            "role/mongo-setkeeper",
            "rolebinding/mongo-setkeeper",
            "networkpolicy/mongo",
            "configmap/mongod",
            "secret/login",
            "secret/mongo-ca",
            "secret/tls",
            "secret/mongo-restore-repository");
  }

  @Test
  void theSecretOfACsiVolumeIsTakenFromTheManifests() {
    statefulSet =
        STATEFUL_SET.replace(
            "emptyDir: {}", "csi: {driver: vault, nodePublishSecretRef: {name: vault}}");
    files = "{apiVersion: v1, kind: Secret, metadata: {name: vault}}";

    assertThat(rebuild(false).original().around())
        .map(it -> it.ref().toString())
        .contains("secret/vault");

    files = "";
    assertThatThrownBy(() -> rebuild(false))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("vault");
  }

  @Test
  void onlyNetworkPoliciesThatSelectThePodsAreRestored() {
    assertThat(rebuild(false).notes().hasNewPolicy()).isTrue();

    String policy =
        "---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: %s}, spec: {podSelector: {%s}}}\n";
    String role = "matchExpressions: [{key: role, operator: In, values: [%s]}]";
    files =
        policy.formatted("all", "")
            + policy.formatted("db", role.formatted("mongo"))
            + policy.formatted("web", role.formatted("web"));

    assertThat(rebuild(false).original().around())
        .filteredOn(it -> it.ref().type() == Kind.NETWORK_POLICY)
        .map(it -> it.ref().name())
        .containsExactly("all", "db");
    assertThat(rebuild(false).notes().hasNewPolicy()).isFalse();
  }

  @Test
  void onAClusterWithIpv6MongodListensWithItAndGetsTheOptionOnce() {
    assertThat(mongodCommand()).doesNotContain("--ipv6");

    ipv6 = true;
    assertThat(mongodCommand()).containsOnlyOnce("--ipv6");

    statefulSet = statefulSet.replace("rs0, --config", "rs0, --ipv6, --config");
    assertThat(mongodCommand()).containsOnlyOnce("--ipv6");
  }

  private String mongodCommand() {
    return pod(rebuild(false)).pod().at("/containers/0/command").toString();
  }

  @Test
  void noVariableNamesALostFileWithKeys() {
    statefulSet =
        statefulSet.replace(
            "- {name: RESTIC_CACERT, value: /etc/bucket/ca}",
            "- {name: AWS_SHARED_CREDENTIALS_FILE, value: /etc/bucket/keys}\n"
                + "        - {name: AWS_PROFILE, value: shop}");

    assertThat(rebuild(false).original().statefulSet().toString()).doesNotContain("AWS_");
    files = "{apiVersion: v1, kind: ConfigMap, metadata: {name: bucket-ca}, data: {keys: x}}";
    assertThat(rebuild(false).original().statefulSet().toString()).contains("AWS_PROFILE");
  }

  @Test
  void theUserKeepsItsNameAndGetsANewPasswordAndKey() {
    RebuiltSet rebuilt = rebuild(false);

    assertThat(values(rebuilt, Kind.SECRET, "login"))
        .containsOnlyKeys("username", "password", "key")
        .containsEntry("username", "ann")
        .containsEntry("password", rebuilt.credentials().get("MONGODB_PASSWORD"));
    assertThat(rebuilt.notes().password()).contains(new SecretEntry("login", "password"));
  }

  @Test
  void theCallersPasswordIsTakenOnlyForTheSameUser() {
    caller = Map.of("MONGODB_USERNAME", "ann", "MONGODB_PASSWORD", "mine");
    assertThat(rebuild(false).credentials()).containsEntry("MONGODB_PASSWORD", "mine");
    assertThat(rebuild(false).notes().password()).isEmpty();

    caller = Map.of("MONGODB_USERNAME", "bob", "MONGODB_PASSWORD", "mine");
    assertThat(rebuild(false).credentials())
        .containsEntry("MONGODB_USERNAME", "ann")
        .doesNotContainValue("mine");
  }

  @Test
  void credentialsFromEnvFromComeBackThere() {
    statefulSet =
        statefulSet
            .replaceAll(" *- \\{name: MONGODB_.*\n", "")
            .replace(
                "image: setkeeper/keeper",
                "image: setkeeper/keeper\n        envFrom: [{secretRef: {name: all}}]");

    assertThat(values(rebuild(false), Kind.SECRET, "all"))
        .containsOnlyKeys("MONGODB_USERNAME", "MONGODB_PASSWORD");
  }

  @Test
  void theCertificatesThatTheConfigFileNamesAreNew() {
    RebuiltSet rebuilt = rebuild(false);

    Map<String, String> files = values(rebuilt, Kind.SECRET, "tls");
    assertThat(files).containsOnlyKeys("ca.crt", "tls.pem");
    assertThat(faults(files, "tls.pem", "ca.crt")).isEmpty();
    assertThat(rebuilt.files()).isEqualTo(Map.of("MONGO_TLS_CA", files.get("ca.crt")));
  }

  @Test
  void theNewCaIsKeptWhereARenewalFindsIt() {
    RebuiltSet rebuilt = rebuild(false);

    JsonNode ca = secret(rebuilt, Meta.annotation(secret(rebuilt, "tls"), Annotations.CA_SECRET));
    String members = values(rebuilt, Kind.SECRET, "tls").getOrDefault("tls.pem", "");
    assertThat(CertificateSecrets.authorityIn(ca).hasIssued(new CertificateText("", members)))
        .isTrue();
    assertThat(Meta.annotation(ca, Annotations.CA_OF)).isEqualTo("mongo");
  }

  @Test
  void anotherSecretWithTheNameOfTheCaStays() {
    existing = "{apiVersion: v1, kind: Secret, metadata: {name: mongo-ca}, stringData: {a: b}}";

    assertThat(values(rebuild(false), Kind.SECRET, "mongo-restored-ca")).containsKey("tls.key");
  }

  private static JsonNode secret(RebuiltSet rebuilt, String name) {
    return rebuilt.original().around().stream()
        .filter(it -> it.ref().name().equals(name))
        .findFirst()
        .orElseThrow()
        .object();
  }

  @Test
  void theConfigFileHasOnlyWhatAFileMayHave() {
    assertThat(values(rebuild(false), Kind.CONFIG_MAP, "mongod").get("mongod.conf"))
        .contains("requireTLS", "bindIpAll")
        .doesNotContain("replSet", "password", "mongod.conf");
  }

  @Test
  void aSecretFromTheFilesIsTakenAsItIs() {
    files =
        "{apiVersion: v1, kind: Secret, metadata: {name: tls}, stringData: {ca.crt: ours, tls.pem:"
            + " ours}}";
    RebuiltSet rebuilt = rebuild(false);

    assertThat(values(rebuilt, Kind.SECRET, "tls"))
        .isEqualTo(Map.of("ca.crt", "ours", "tls.pem", "ours"));
    assertThat(rebuilt.notes().authority()).isEmpty();
  }

  @Test
  void aSecretFromTheFilesThatLacksAnEntryIsRefused() {
    files = "{apiVersion: v1, kind: Secret, metadata: {name: tls}, stringData: {ca.crt: ours}}";

    assertThatThrownBy(() -> rebuild(false))
        .hasMessageContainingAll("secret/tls (key tls.pem)", "-f");
  }

  @Test
  void theSecretsOfAPreparedNamespaceCountButNotAnEarlierRestoresCredentials() {
    existing =
        """
        {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {username: ann, password: there, key: k}}
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: mongo-restore-repository}, stringData: {RESTIC_PASSWORD: old}}
        """;
    RebuiltSet rebuilt = rebuild(false);

    assertThat(rebuilt.credentials()).containsEntry("MONGODB_PASSWORD", "there");
    assertThat(rebuilt.notes().password()).isEmpty();
    assertThat(values(rebuilt, Kind.SECRET, "mongo-restore-repository-2"))
        .containsEntry("RESTIC_PASSWORD", "sesame");
  }

  @Test
  void whatCanNotBeMadeIsAskedForByName() {
    options = "{}";

    assertThatThrownBy(() -> rebuild(false))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("configmap/mongod");
  }

  @Test
  void anExporterWithoutItsSecretDoesNotStopTheRestore() {
    assertThat(rebuild(false).notes().leftOut()).containsExactly("exporter");

    files = "{apiVersion: v1, kind: Secret, metadata: {name: exporter}}";
    assertThat(rebuild(false).notes().leftOut()).isEmpty();
  }

  @Test
  void theRepositoryIsReachedAsTheCallerHasReachedIt() {
    RebuiltSet rebuilt = rebuild(false);

    assertThat(values(rebuilt, Kind.SECRET, "mongo-restore-repository"))
        .isEqualTo(Map.of("RESTIC_PASSWORD", "sesame", "RESTIC_CACERT", "my CA"));
    assertThat(rebuilt.original().statefulSet().toString())
        .doesNotContain("sesame", "mongo-backup", "bucket");
  }

  @Test
  void aLaptopGetsOnlyWhatASandboxRuns() {
    RebuiltSet rebuilt = rebuild(true);

    assertThat(pod(rebuilt).containers())
        .extracting(it -> Json.text(it, "name"))
        .containsExactly("mongo", "sidecar", "backup");
    assertThat(rebuilt.notes().leftOut()).containsExactly("key", "exporter");
    assertThat(rebuilt.original().statefulSet().toString()).doesNotContain("fast", "nodeSelector");
  }

  @Test
  void onALaptopMongodHasTheSidecarsKeyWithoutTheInitContainer() {
    PodEntries pod = pod(rebuild(true));
    Container mongod = new Container("containers", 0, pod.containers().getFirst());

    assertThat(pod.ofFile(mongod, "/etc/key/key")).contains(new Entry(Kind.SECRET, "login", "key"));
  }

  @Test
  void aMissingClassIsRefusedAndAMissingNodeIsOnlyAWarning() {
    List<JsonNode> others = parse("{kind: StorageClass, metadata: {name: standard}}");
    ObjectNode same = rebuild(false).original().statefulSet();
    assertThatThrownBy(() -> SchedulingCheck.checkClasses(same, others))
        .hasMessageContainingAll("'fast'", "standard", "--storage-class");
    assertThat(SchedulingCheck.checkNodes(same, others).orElseThrow())
        .contains("pool=db", "--any-node");

    differences =
        new Overrides(
            Optional.of("standard"),
            Optional.of("new/setkeeper/keeper"),
            Optional.of("new/setkeeper/backup"),
            true);
    ObjectNode other = rebuild(false).original().statefulSet();
    SchedulingCheck.checkClasses(other, others);
    assertThat(SchedulingCheck.checkNodes(other, others)).isEmpty();
    assertThat(other.toString())
        .contains("standard", "new/setkeeper/keeper", "new/setkeeper/backup");
  }

  @ParameterizedTest
  @CsvSource({
    ":0.9.0, :0.10.0",
    ":0.10.0-SNAPSHOT, :0.10.0",
    ":0.11.0, :0.11.0",
    ":0.9.0-ours, :0.9.0-ours",
    ":0.9.0@sha256:ab, :0.9.0@sha256:ab"
  })
  void imagesOfAnEarlierVersionGetThisOne(String stored, String restored) {
    ObjectNode set = rebuild(false).original().statefulSet();
    PodTemplate pod = PodTemplate.of(set);
    ObjectNode sidecar = pod.sidecars().getFirst().tree().asObject();
    ObjectNode program =
        pod.initContainers().stream()
            .filter(Container::installsBackup)
            .findFirst()
            .orElseThrow()
            .tree()
            .asObject();
    sidecar.put("image", "ours:5000/setkeeper/keeper" + stored);
    program.put("image", "ours:5000/setkeeper/backup" + stored);
    Overrides current = Overrides.NONE.updatingTo(() -> "0.10.0");
    assertThat(current.updateNote(set).isPresent()).isEqualTo(!stored.equals(restored));

    current.applyTo(set, false);

    assertThat(Json.text(sidecar, "image")).isEqualTo("ours:5000/setkeeper/keeper" + restored);
    assertThat(Json.text(program, "image")).isEqualTo("ours:5000/setkeeper/backup" + restored);
  }

  @Test
  void tooFewNodesForRequiredSpreadingAreAWarning() {
    ObjectNode set = rebuild(false).original().statefulSet();
    Json.with(set, "spec").put("replicas", 3);
    Json.with(set, "spec", "template", "spec").remove("nodeSelector");
    List<JsonNode> nodes = parse("{kind: Node, metadata: {name: only}}");
    assertThat(SchedulingCheck.checkNodes(set, nodes)).isEmpty();

    new SpreadRules(set).require(new StatefulSetObject(set).podLabels(), true);

    assertThat(SchedulingCheck.checkNodes(set, nodes).orElseThrow())
        .contains("needs 3 nodes", "--any-node");
  }

  @Test
  void formatOneNeedsTheManifests() {
    assertThatThrownBy(() -> LostSet.of(STORED, Optional.empty(), List.of()))
        .hasMessageContainingAll("format 1", "-f");
  }

  @Test
  void formatOneTakesTheRecipesOwnFiles() throws IOException {
    List<JsonNode> recipe = new ArrayList<>();
    try (Stream<Path> all = Files.list(Path.of("../../examples/mongo"))) {
      for (Path file : all.filter(it -> it.toString().endsWith(".yaml")).toList()) {
        recipe.addAll(parse(Files.readString(file)));
      }
    }
    LostSet lost = LostSet.of(STORED, Optional.empty(), recipe);

    assertThat(rebuild(lost, true).original().of()).isEqualTo("shop/mongo");
    assertThatThrownBy(() -> rebuild(lost, false)).hasMessageContaining("modernize --backup");
  }

  @Test
  void thePodsStartWithoutTheCallersCredentials() {
    RebuiltSet rebuilt = rebuild(false);
    PodEntries pod = pod(rebuilt);

    assertThat(rebuilt.original().credentials()).contains("mongo-restore-repository");
    assertThat(pod.refersTo("Secret", "mongo-restore-repository")).isTrue();
    assertThat(pod.containers().stream().flatMap(it -> pod.neededBy(it).stream()))
        .extracting(Entry::object)
        .doesNotContain("mongo-restore-repository");
  }

  @Test
  void onALaptopAllFilesForTlsAreNewIfAnInitContainerJoinsOne() {
    statefulSet =
        statefulSet
            .replace(
                "      - {name: backup-program,",
                """
                      - name: join
                        image: mongo:8.0
                        command: [sh, -c, "cat /etc/tls/tls.crt /etc/tls/tls.key > /etc/pem/tls.pem"]
                        volumeMounts: [{name: tls, mountPath: /etc/tls}, {name: pem, mountPath: /etc/pem}]
                      - {name: backup-program,\
                """)
            .replace(
                "        - {name: config, mountPath",
                "        - {name: pem, mountPath: /etc/pem}\n        - {name: config, mountPath")
            .replace(
                "      - {name: key, emptyDir",
                "      - {name: pem, emptyDir: {}}\n      - {name: key, emptyDir");
    options = options.replace("/etc/tls/tls.pem", "/etc/pem/tls.pem");
    files =
        "{apiVersion: v1, kind: Secret, metadata: {name: tls}, stringData: {ca.crt: a, tls.crt: b,"
            + " tls.key: c}}";

    RebuiltSet rebuilt = rebuild(true);

    Map<String, String> files = values(rebuilt, Kind.SECRET, "mongo-files");
    assertThat(files).containsOnlyKeys("authority", "member");
    assertThat(faults(files, "member", "authority")).isEmpty();
    assertThat(rebuilt.files()).isEqualTo(Map.of("MONGO_TLS_CA", files.get("authority")));
  }

  @Test
  void aFileThatIsBothTheSidecarsCertificateAndItsKeyGetsBoth() {
    statefulSet =
        statefulSet.replace(
            "        - {name: MONGO_SSL_ENABLED, value: \"true\"}\n",
            """
            - {name: MONGO_TLS_CERT, value: /etc/tls/client.pem}
            - {name: MONGO_TLS_KEY, value: /etc/tls/client.pem}
            """
                .indent(8));

    assertThat(faults(values(rebuild(false), Kind.SECRET, "tls"), "client.pem", "ca.crt"))
        .isEmpty();
  }

  @Test
  void anEarlierSecondGetsTheVolumesOfALaterOneOnlyIfTheyAreLarger() {
    String description =
        """
        {"statefulSet": {"spec": {"volumeClaimTemplates": [{"metadata": {"name": "data"},
          "spec": {"resources": {"requests": {"storage": "%s"}}}}]}}}\
        """;
    String small = description.formatted("200Gi");
    String large = description.formatted("1Ti");

    assertThat(LostSet.withVolumesOf(large, small)).contains("1Ti");
    assertThat(LostSet.withVolumesOf(small, large)).contains("1Ti");
  }

  @Test
  void configServersWhoseRoleIsInALostConfigFileGetTheCoordinatorsPermissions() {
    ObjectNode set = (ObjectNode) parse(statefulSet).getFirst();
    Json.with(set, "metadata", "labels").put(Labels.CLUSTER, "shop");
    statefulSet = set.toString();
    int usual = rules();
    ObjectNode withRole = Json.parse(options);
    withRole.putObject("sharding").put("clusterRole", "configsvr");
    options = withRole.toString();

    assertThat(rules()).isGreaterThan(usual);
  }

  private int rules() {
    return rebuild(false).original().around().stream()
        .mapToInt(it -> it.object().path("rules").size())
        .sum();
  }

  @Test
  void theLostSecretOfARotationGetsTheWorkingPasswordWhateverItsName() {
    backups = RestoreRequest.BackupMode.SEPARATE;
    statefulSet =
        STATEFUL_SET.replace("mongo-backup}}", "mongo-backup}}, {secretRef: {name: next}}");
    files =
        "{apiVersion: v1, kind: Secret, metadata: {name: mongo-backup}, stringData: {RESTIC_PASSWORD: old}}";

    assertThat(values(rebuild(false), Kind.SECRET, "next"))
        .containsEntry("RESTIC_PASSWORD", "sesame");
  }

  @Test
  void aCopyTakesNoCredentialFromTheFilesButKeepsTheOtherSecrets() {
    String secret =
        "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {username: ann, password: old, key: old, ca.crt: old}}\n---\n";
    String given =
        Stream.of("login", "tls", "mongo-ca", "mongo-backup", "exporter")
            .map(secret::formatted)
            .collect(Collectors.joining());
    String description =
        "{\"statefulSet\": %s, \"variables\": {\"MONGODB_USERNAME\": \"ann\"}, \"mongodOptions\": %s}"
            .formatted(parse(statefulSet).getFirst(), options);
    LostSet lost = LostSet.of(STORED, Optional.of(description), parse(given));

    RebuiltSet rebuilt = rebuild(lost.without(lost.credentials()), false);

    assertThat(rebuilt.notes().replaced())
        .containsExactlyInAnyOrder(LeakedCredentials.Part.values());
    assertThat(rebuilt.original().around())
        .filteredOn(it -> it.object().toString().contains("\"old\""))
        .map(it -> it.ref().name())
        .containsExactly("exporter");
  }
}
