package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.Privilege;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.backup.KeptStatefulSet;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.desired.DesiredObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.users.DeclarationSecrets;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreRequest.BackupMode;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.repository.LostSet;
import io.setkeeper.restore.repository.Overrides;
import io.setkeeper.restore.repository.RepositorySecret;
import io.setkeeper.restore.repository.RepositorySource;
import io.setkeeper.restore.repository.SetRebuilder;
import io.setkeeper.status.backup.BackupVariables;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the reference set gets from a restore, apart from its data. */
class CompleteSetTest {
  private static final Instant TIME = Instant.ofEpochSecond(1500);
  private static final String ADDRESS = "rest:http://127.0.0.1/shop";
  private static final List<ObjectNode> CREATED = ExampleSet.created(Optional.empty());

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final Kube kube = fixture.kube();
  private List<ObjectNode> original = CREATED;
  private List<ObjectNode> given = List.of();
  private boolean hasRelated = true;
  private String address = ADDRESS;
  private String password = "sesame";
  private Optional<String> storedKeys = Optional.empty();
  private Optional<Long> cutoff = Optional.empty();
  private Optional<LeakedCredentials> leaked = Optional.empty();

  @Test
  void aLostSetGetsEveryObjectOfCreate() {
    List<ObjectNode> restored = lost(BackupMode.ON);

    assertThat(restored)
        .map(CompleteSetTest::id)
        .filteredOn(it -> !it.endsWith("-restore-repository"))
        .containsExactlyInAnyOrderElementsOf(CREATED.stream().map(CompleteSetTest::id).toList());
    assertThat(restored)
        .containsAll(
            CREATED.stream().filter(it -> !id(it).matches("(Secret|StatefulSet)/.*")).toList());
    ObjectNode statefulSet = find(restored, "StatefulSet/shop");
    assertThat(PodEditor.of(statefulSet).initContainers().names()).endsWith("restore", "seed");
    PodEditor.of(statefulSet).initContainers().remove("restore"::equals);
    assertThat(statefulSet.path("spec")).isEqualTo(find(CREATED, "StatefulSet/shop").path("spec"));
  }

  @Test
  void theActiveTlsSecretOfARestoredSetIsEmptyAndItsSidecarsMayFillIt() {
    original = new ArrayList<>(CREATED.stream().map(ObjectNode::deepCopy).toList());
    ObjectNode statefulSet = find(original, "StatefulSet/shop");
    PodTls.mountActiveSecret(PodEditor.of(statefulSet));
    DesiredObjects.of(statefulSet, ConfigMaps.NONE).trees().stream()
        .filter(it -> id(it).endsWith("-active"))
        .forEach(original::add);
    find(original, "Secret/shop-tls-active").putObject("data").put("ca.crt", "b2xk");

    for (List<ObjectNode> restored : List.of(live(BackupMode.ON), lost(BackupMode.ON))) {
      assertThat(find(restored, "Secret/shop-tls-active").has("data")).isFalse();
      assertThat(pem(restored, "ca.crt").trusts(pem(restored, "tls-combined.pem"))).isTrue();
      assertThat(restored)
          .map(CompleteSetTest::id)
          .contains("Role/shop-tls-active", "RoleBinding/shop-tls-active");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostSetWithExpandedVolumesKeepsItsClaimTemplateAndGetsLargerPvcs(boolean hasFiles) {
    given = hasFiles ? CREATED : List.of();
    expandTo("3Ti");

    List<ObjectNode> restored = lost(BackupMode.ON);

    ObjectNode statefulSet = find(restored, "StatefulSet/shop");
    assertThat(statefulSet.at("/spec/volumeClaimTemplates"))
        .isEqualTo(find(CREATED, "StatefulSet/shop").at("/spec/volumeClaimTemplates"));
    assertThat(Meta.annotation(statefulSet, ExpandedStorage.KEY)).isEqualTo("data=3Ti");
    assertThat(restored)
        .filteredOn(it -> Meta.kind(it).equals("PersistentVolumeClaim"))
        .map(it -> Json.name(it) + " " + Pvcs.requested(it))
        .containsExactly("data-shop-0 3Ti", "data-shop-1 3Ti", "data-shop-2 3Ti");
    fixture.store("prod", restored);
    assertThat(RestoredFiles.of(kube, List.of(MongoSet.of(statefulSet).orElseThrow())).manifests())
        .noneMatch(it -> it.text().contains("3Ti"));
  }

  @ParameterizedTest
  @CsvSource({"3, 2", "5, 1"})
  void aLargerRestoredSetNeedsNoZoneForEachMember(int replicas, int requiredTerms) {
    original = CREATED.stream().map(ObjectNode::deepCopy).toList();
    ObjectNode statefulSet = find(original, "StatefulSet/shop");
    new SpreadRules(statefulSet).require(new StatefulSetObject(statefulSet).selector(), false);
    fixture.store("prod", original);
    MongoSet set = MongoSet.of(statefulSet).orElseThrow();
    Original from = new LiveSource(kube, set, new Environment(Map.of()), _ -> {}).read();

    ObjectNode restored =
        RestoreManifests.copy(from, "past", Requests.into(TIME, "past"), replicas).statefulSet();

    assertThat(restored.findPath("requiredDuringSchedulingIgnoredDuringExecution"))
        .hasSize(requiredTerms);
  }

  @Test
  void aRestoredSetKeepsTheOplogSettings() {
    original = CREATED.stream().map(ObjectNode::deepCopy).toList();
    Json.with(find(original, "StatefulSet/shop"), "metadata", "annotations")
        .put(Annotations.OPLOG_SIZE, "2Gi")
        .put(Annotations.OPLOG_RETENTION, "3d");

    for (List<ObjectNode> restored : List.of(live(BackupMode.ON), lost(BackupMode.ON))) {
      assertThat(OplogAnnotations.of(find(restored, "StatefulSet/shop")).values())
          .containsValues("2Gi", "3d");
    }
  }

  @Test
  void aTemporarySetHasTheExpandedSizeInItsClaimTemplate() {
    expandTo("3Ti");

    assertThat(find(live(BackupMode.OFF), "StatefulSet/shop").path("spec").toString())
        .contains("3Ti");
  }

  @Test
  void theLargerExpansionOfTwoDescriptionsApplies() {
    expandTo("2Ti");
    String small = description();
    expandTo("3Ti");

    assertThat(LostSet.withVolumesOf(description(), small)).contains("data=3Ti");
    assertThat(LostSet.withVolumesOf(small, description())).contains("data=3Ti");
  }

  private void expandTo(String size) {
    original = CREATED.stream().map(ObjectNode::deepCopy).toList();
    Json.with(find(original, "StatefulSet/shop"), "metadata", "annotations")
        .put(ExpandedStorage.KEY, "data=" + size);
  }

  @Test
  void aLostUserKeepsAllButItsPassword() {
    Declaration.User before = Declarations.user(find(CREATED, "Secret/shop-app"));
    Declaration.User after = Declarations.user(find(lost(BackupMode.ON), "Secret/shop-app"));

    assertThat(description()).doesNotContain(before.password());
    assertThat(after).usingRecursiveComparison().ignoringFields("password").isEqualTo(before);
  }

  @Test
  void theBackupsOfALostSetContinueWithTheCommandsCredentials() {

    assertThat(backupVariables(lost(BackupMode.ON)))
        .containsEntry("RESTIC_REPOSITORY", ADDRESS)
        .containsEntry("RESTIC_PASSWORD", "sesame")
        .containsEntry("RESTIC_REST_PASSWORD", "mine")
        .doesNotContainKey(Repository.READ_ONLY);
  }

  @Test
  void theCommandsKeysNeedConsentUnlessTheBackupsHaveOthersOrAreDeclined() {
    var _ = lost(BackupMode.ON);
    assertThat(storedKeys).contains("shop-backup");

    assertThat(lost(BackupMode.OFF))
        .filteredOn(it -> it.path("data").has("RESTIC_REST_PASSWORD"))
        .map(CompleteSetTest::id)
        .containsExactly("Secret/shop-restore-repository");
    assertThat(storedKeys).isEmpty();

    ObjectNode other = Meta.create("v1", "Secret", "prod", "shop-backup");
    other.putObject("stringData").put("RESTIC_REST_USERNAME", "backups");
    given = List.of(other);
    assertThat(backupVariables(lost(BackupMode.ON)))
        .containsEntry("RESTIC_REPOSITORY", ADDRESS)
        .doesNotContainKey("RESTIC_REST_PASSWORD");
    assertThat(storedKeys).isEmpty();

    address = "rest:http://ann:hers@127.0.0.1/shop";
    var _ = lost(BackupMode.ON);
    assertThat(storedKeys).isPresent();
  }

  @Test
  void savedSecretsAreUsedUnchanged() {
    given = CREATED;
    List<ObjectNode> restored = lost(BackupMode.ON);

    assertThat(restored)
        .containsAll(CREATED.stream().filter(it -> id(it).startsWith("Secret/")).toList());
    assertThat(backupVariables(restored))
        .containsEntry("RESTIC_REPOSITORY", ADDRESS)
        .doesNotContainKey("RESTIC_REST_PASSWORD");
  }

  @Test
  void aDrillKeepsItsOwnRepositoryWithTheOriginalsSecretsAndAfterAnApply() {
    given = CREATED;
    List<ObjectNode> restored = lost(BackupMode.SEPARATE);

    assertThat(backupVariables(restored).get("RESTIC_REPOSITORY"))
        .startsWith(ADDRESS + "/restored-");
    assertThat(Meta.annotation(find(restored, "StatefulSet/shop"), ServerFields.LAST_APPLIED))
        .contains("\"restore\"")
        .doesNotContain("RESTIC_REPOSITORY", "replicas");
  }

  @Test
  void aRestoreFromAMirrorDoesNotWriteToTheRepositoryInTheSavedSecrets() {
    given = CREATED;
    address = "rest:http://127.0.0.1/mirror";

    assertThat(backupVariables(lost(BackupMode.ON)).get("RESTIC_REPOSITORY"))
        .startsWith(ADDRESS + "/restored-");
  }

  @Test
  void aRecoveryFromTheSecondRepositoryRefusesTheSavedSecretsOfTheFirstByName() {
    original = CREATED.stream().map(ObjectNode::deepCopy).toList();
    Json.list(BackupContainer.in(find(original, "StatefulSet/shop")).orElseThrow(), "envFrom")
        .addObject()
        .put("prefix", "SECOND_")
        .putObject("secretRef")
        .put("name", "second")
        .put("optional", true);
    address = "rest:http://127.0.0.1/second";
    password = "of the second";

    given = CREATED.stream().filter(it -> id(it).startsWith("Secret/")).toList();
    assertThatThrownBy(() -> lost(BackupMode.ON))
        .hasMessageContaining("remove secret/shop-backup and secret/shop-backup-password from");
    assertThat(lost(BackupMode.SEPARATE)).containsAll(given);

    given = given.stream().filter(it -> !Json.name(it).equals("shop-backup")).toList();
    assertThatThrownBy(() -> lost(BackupMode.ON))
        .hasMessageContaining("remove secret/shop-backup-password from");

    given = given.stream().filter(it -> !Json.name(it).equals("shop-backup-password")).toList();
    assertThat(backupVariables(lost(BackupMode.ON)))
        .containsEntry("RESTIC_REPOSITORY", address)
        .containsEntry("RESTIC_PASSWORD", password);
  }

  @Test
  void aSeparatedSetThatIsLostAgainContinuesItsOwnRepository() {
    original = lost(BackupMode.SEPARATE);
    address = backupVariables(original).getOrDefault("RESTIC_REPOSITORY", "");
    List<ObjectNode> again = lost(BackupMode.ON);

    assertThat(backupVariables(again)).containsEntry("RESTIC_REPOSITORY", address);
    assertThat(PodTemplate.of(find(again, "StatefulSet/shop")).initContainers())
        .map(Container::name)
        .containsOnlyOnce("restore");
  }

  @Test
  void theOriginalsClientsReachAndVerifyASetInAnotherNamespace() {
    List<ObjectNode> restored = live(BackupMode.ON);
    CertificateText ca = pem(CREATED, "ca.crt");
    CertificateText certificate = pem(restored, "tls-combined.pem");

    assertThat(ca.trusts(certificate)).isTrue();
    assertThat(certificate.view(ca).names())
        .containsExactlyInAnyOrderElementsOf(
            new SetNames("past", "shop", "shop", "cluster.local", List.of()).hosts());
    assertThat(restored.toString()).doesNotContain("InvalidHostnames", "INVALID_HOSTNAMES");
    assertThat(
            find(restored, "NetworkPolicy/shop")
                .at("/spec/ingress/0/from")
                .findValuesAsString("kubernetes.io/metadata.name"))
        .containsExactly("prod");
    assertThat(restored)
        .map(CompleteSetTest::id)
        .contains("Secret/shop-app", "Secret/shop-app-connection", "Role/shop-users");
  }

  @Test
  void withoutTheCasKeyTheMembersAcceptTheOldCertificate() {
    original = CREATED.stream().filter(it -> !id(it).equals("Secret/shop-ca")).toList();

    assertThat(live(BackupMode.ON).toString()).contains("--tlsAllowInvalidHostnames");
  }

  @ParameterizedTest
  @CsvSource({"OFF, false", "ON, true"})
  void aSetGetsBackupsMaintenanceAndTheCasKeyUnlessTheUserDeclinesThem(
      BackupMode mode, boolean isPermanent) {
    List<ObjectNode> restored = live(mode);

    assertThat(BackupContainer.in(find(restored, "StatefulSet/shop")).isPresent())
        .isEqualTo(isPermanent);
    assertThat(restored.stream().anyMatch(it -> id(it).equals("CronJob/shop-maintain")))
        .isEqualTo(isPermanent);
    assertThat(restored.stream().anyMatch(it -> id(it).equals("Secret/shop-ca")))
        .isEqualTo(isPermanent);
  }

  @Test
  void theWrittenManifestsPassTheChecksAndHaveNoRestore() {
    List<ObjectNode> restored = lost(BackupMode.ON);
    fixture.store("prod", restored);
    MongoSet set = MongoSet.of(find(restored, "StatefulSet/shop")).orElseThrow();

    SetFiles files = RestoredFiles.of(kube, List.of(set));

    List<ParsedFile> parsed =
        Stream.concat(
                files.manifests().stream(), Stream.of(new Source("secrets.yaml", files.secrets())))
            .map(it -> ParsedFile.of(it.name(), it.text()))
            .toList();
    assertThat(Checks.run(Scope.ofFiles(new Bundle(parsed, "prod"), Optional.empty()))).isEmpty();
    assertThat(parsed.stream().flatMap(it -> it.trees().stream()).map(CompleteSetTest::id))
        .containsExactlyInAnyOrderElementsOf(CREATED.stream().map(CompleteSetTest::id).toList());
    assertThat(files.manifests())
        .map(Source::text)
        .noneMatch(
            it -> it.replaceAll("restore.test", "").contains("restore") || it.contains("\ndata:"));
  }

  @Test
  void aRoleFromTheDataIsDeclaredAsItWas() {
    Declaration role =
        new Declaration.Role(
            "audit",
            Principal.role("audit", "admin"),
            List.of(Principal.role("read", "shop")),
            Set.of(
                new Privilege(Map.of("cluster", "true"), "inprog"),
                new Privilege(Map.of("db", "shop", "collection", ""), "find")));

    assertThat(Declarations.read(Principal.Kind.ROLE, DeclarationSecrets.of(role, "prod")))
        .isEqualTo(role);
  }

  @Test
  void aDescriptionOfFormatTwoGivesAllButTheUsersSecret() {
    hasRelated = false;
    List<ObjectNode> restored = lost(BackupMode.ON);

    assertThat(restored)
        .map(CompleteSetTest::id)
        .contains("Role/shop-users", "Secret/shop-app-connection", "Secret/shop-backup")
        .doesNotContain("Secret/shop-app");
    assertThat(Meta.annotation(find(restored, "StatefulSet/shop"), Annotations.USERS))
        .isEqualTo("shop-app");
  }

  private String description() {
    ObjectNode description =
        Json.object()
            .set(
                "statefulSet",
                KeptStatefulSet.of(find(original, "StatefulSet/shop")).orElseThrow());
    description.putObject("variables").put("MONGODB_USERNAME", "setkeeper");
    description
        .putArray("related")
        .add(
            DeclarationSecrets.withoutPassword(
                    Principal.Kind.USER, find(original, "Secret/shop-app"))
                .orElseThrow());
    return (hasRelated ? description : description.without("related")).toString();
  }

  private List<ObjectNode> lost(BackupMode mode) {
    LostSet lost =
        LostSet.of(
            new StoredSet("prod/shop", Backups.NONE, List.of()), Optional.of(description()), given);
    RepositorySecret repository =
        new RepositorySecret(
            Map.of(
                "RESTIC_REPOSITORY",
                address,
                "RESTIC_PASSWORD",
                password,
                "RESTIC_REST_PASSWORD",
                "mine",
                Repository.READ_ONLY,
                "true"),
            Map.of(),
            cutoff);
    SetRebuilder.Options options =
        new SetRebuilder.Options(
            false,
            false,
            Overrides.NONE,
            repository,
            new Environment(Map.of()),
            set -> RepositorySource.certificateNames(set, Optional.empty(), List.of(lost), "prod"),
            Instant.now(),
            mode);
    RepositorySource source =
        RepositorySource.of(List.of(new Window(0, 9000)), Optional.empty(), List.of(lost), options);
    leaked = source.leaked();
    storedKeys = source.storedKeys();
    return restore(source, "prod", BackupMode.ON);
  }

  private List<ObjectNode> live(BackupMode mode) {
    fixture.store("prod", original);
    MongoSet set = MongoSet.of(find(original, "StatefulSet/shop")).orElseThrow();
    return restore(new LiveSource(kube, set, new Environment(Map.of()), _ -> {}), "past", mode);
  }

  private static List<ObjectNode> restore(RestoreSource source, String namespace, BackupMode mode) {
    RestoreRequest request = Requests.into(TIME, namespace).withBackups(mode);
    Original from =
        new RestoredCertificate(source.read(), namespace)
            .issue(_ -> Optional.empty(), List.of(), Instant.now());
    return RestoreManifests.of(from, request, new RestorePoint(TIME), ZoneOffset.UTC)
        .manifests()
        .stream()
        .map(Manifest::object)
        .toList();
  }

  private static Map<String, String> backupVariables(List<ObjectNode> objects) {
    return BackupVariables.of(
            BackupContainer.in(find(objects, "StatefulSet/shop")).orElseThrow(),
            (kind, name) ->
                objects.stream()
                    .filter(it -> id(it).equals(kind.kind() + "/" + name))
                    .findFirst()
                    .map(it -> it))
        .values();
  }

  private static CertificateText pem(List<ObjectNode> objects, String key) {
    return new CertificateText(
        key, new SecretData(find(objects, "Secret/shop-tls")).text(key).orElseThrow());
  }

  private static ObjectNode find(List<ObjectNode> objects, String id) {
    return objects.stream().filter(it -> id(it).equals(id)).findFirst().orElseThrow();
  }

  private static String id(JsonNode object) {
    return Meta.kind(object) + "/" + Json.name(object);
  }

  @Test
  void aSetFromAnIsolatedRepositoryHasNoBackupsAndOnlyItsTemporarySecretHasTheCredentials() {
    cutoff = Optional.of(1701L);

    List<ObjectNode> restored = lost(BackupMode.ON);

    PodTemplate pod = PodTemplate.of(find(restored, "StatefulSet/shop"));
    assertThat(pod.containers()).noneMatch(Container::isBackup);
    Container restore = pod.initContainers().getLast();
    assertThat(restore.variable(Repository.RECEIVED_BEFORE)).contains("1701");
    assertThat(restore.variable(BackupSettings.RESTORE_RECEIVED_TO)).contains("1500");
    assertThat(restore.hasVariable(BackupSettings.RESTORE_TO)).isFalse();
    assertThat(restored)
        .filteredOn(it ->
            it.path("data").has("RESTIC_PASSWORD") || it.path("data").has("RESTIC_REPOSITORY"))
        .map(CompleteSetTest::id)
        .containsExactly("Secret/shop-restore-repository");
    LeakedCredentials known = leaked.orElseThrow();
    assertThat(known.replaced()).containsExactly(LeakedCredentials.Part.values());
    assertThat(known.newPasswords()).containsExactly("shop-app");
    assertThat(known.backupSecrets())
        .map(it -> it.split(" ", 2)[0])
        .containsExactly("shop-backup", "shop-backup-password");
  }

  @Test
  void savedSecretsAreLeakedAndThoseOfTheOldRepositoryAreNotCreated() {
    cutoff = Optional.of(1701L);
    given = CREATED;

    assertThat(lost(BackupMode.ON))
        .map(CompleteSetTest::id)
        .noneMatch(it -> it.startsWith("Secret/shop-backup"));
    assertThat(leaked.orElseThrow().replaced()).isEmpty();
    assertThat(leaked.orElseThrow().newPasswords()).isEmpty();
  }

  @Test
  void aRestoredStandbyIsASetOfItsOwn() {
    original = CREATED.stream().map(ObjectNode::deepCopy).toList();
    given = original;
    Json.with(find(original, "StatefulSet/shop"), "metadata", "annotations")
        .put(Annotations.JOIN_SEEDS, "shop-0.prod.example:27017")
        .put(Annotations.JOIN_STANDBY, "true")
        .put(Annotations.SITE_REQUEST, "switch@7")
        .put(Annotations.REJOIN, "uid");

    for (List<ObjectNode> restored : List.of(live(BackupMode.ON), lost(BackupMode.ON))) {
      assertThat(find(restored, "StatefulSet/shop").toString())
          .doesNotContain(Annotations.JOIN_PREFIX);
    }
  }
}
