package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.ReferencedObjects;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.status.backup.BackupDirectory;
import io.setkeeper.status.backup.SetBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class BackupContainerTest {
  private static final BackupDirectory DIRECTORY = new BackupDirectory(Path.of("/backups"));

  private static ObjectNode statefulSet(String options) {
    return Json.parse(
        """
        {"apiVersion": "apps/v1", "kind": "StatefulSet",
         "metadata": {"name": "mongo", "namespace": "shop", "uid": "1", "labels": {"team": "db"},
           "annotations": {"setkeeper.io/paused": "yes"}},
         "spec": {"serviceName": "mongo", "replicas": 3,
           "template": {"metadata": {"labels": {"role": "mongo"}}, "spec": {"containers": [
             {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0"%s],
              "volumeMounts": [{"name": "data", "mountPath": "/data/db"}]},
             {"name": "sidecar", "image": "setkeeper"}]}},
           "volumeClaimTemplates": [{"metadata": {"name": "data"}}]},
         "status": {"replicas": 3}}\
        """
            .formatted(options));
  }

  private static boolean add(ObjectNode statefulSet) {
    return BackupContainer.addForSandbox(
        statefulSet, "shop", ConfigMaps.NONE, DIRECTORY.variables(Duration.ofHours(24)));
  }

  private static JsonNode container(JsonNode statefulSet, String list, String name) {
    return Fields.objects(statefulSet, "spec", "template", "spec", list).stream()
        .filter(container -> Json.text(container, "name").equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theContainerSeesTheMembersFilesAndCantChangeThem() {
    ObjectNode statefulSet = statefulSet("");

    assertThat(add(statefulSet)).isTrue();
    assertThat(container(statefulSet, "containers", "backup").path("volumeMounts"))
        .hasToString("[{\"name\":\"data\",\"mountPath\":\"/data/db\",\"readOnly\":true}]");
    assertThat(SetBackups.variables(statefulSet))
        .isEqualTo(
            Map.of(
                "RESTIC_REPOSITORY", "/backups",
                "RESTIC_PASSWORD_FILE", "/backups/password",
                "SETKEEPER_BACKUP_OF", "shop/mongo",
                "SETKEEPER_BACKUP_PORT", "27017",
                "SETKEEPER_BACKUP_DATA", "/data/db",
                "SETKEEPER_BACKUP_EVERY", "PT24H"));
    assertThat(SetBackups.directory(statefulSet)).contains(DIRECTORY);
  }

  @Test
  void itLogsInAsTheSidecarDoes() {
    ObjectNode statefulSet = statefulSet(", \"--keyFile\", \"/key\"");
    ObjectNode sidecar = (ObjectNode) container(statefulSet, "containers", "sidecar");
    sidecar
        .putArray("env")
        .add(Json.parse("{\"name\": \"MONGO_PORT\", \"value\": \"27017\"}"))
        .add(Json.parse("{\"name\": \"SETKEEPER_KEY_FILE\", \"value\": \"/etc/keeper/key\"}"));
    sidecar
        .putArray("volumeMounts")
        .add(Json.parse("{\"name\": \"key\", \"mountPath\": \"/etc/keeper\"}"));

    assertThat(add(statefulSet)).isTrue();
    assertThat(SetBackups.variables(statefulSet))
        .containsEntry("SETKEEPER_KEY_FILE", "/etc/keeper/key")
        .doesNotContainKey("MONGO_PORT");
    assertThat(container(statefulSet, "containers", "backup").path("volumeMounts").get(1))
        .hasToString("{\"name\":\"key\",\"mountPath\":\"/etc/keeper\",\"readOnly\":true}");
  }

  @ParameterizedTest
  @CsvSource({
    "'\"--dbpath\", \"/elsewhere\"', do not store their data on a volume",
    "'\"--directoryperdb\"', --directoryperdb"
  })
  void aSetThatCantBeBackedUpIsRefused(String options, String why) {
    assertThatThrownBy(() -> add(statefulSet(", " + options)))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContaining("statefulset/mongo")
        .hasMessageContaining(why);
  }

  @Test
  void theSidecarsRecordIsNotCopiedThoughTheServiceAccountHasItsName() {
    ObjectNode original = statefulSet("");
    ObjectNode pod = Json.with(original, "spec", "template", "spec");
    pod.put("serviceAccountName", "mongo-setkeeper");
    pod.putArray("volumes")
        .add(Json.parse("{\"name\": \"config\", \"configMap\": {\"name\": \"mongod-conf\"}}"))
        .add(Json.parse("{\"name\": \"key\", \"secret\": {\"secretName\": \"mongo-key\"}}"));

    assertThat(
            Stream.of(
                    Ref.to(Kind.CONFIG_MAP, "shop", "mongo-setkeeper"),
                    Ref.to(Kind.CONFIG_MAP, "shop", "mongod-conf"),
                    Ref.to(Kind.SECRET, "shop", "mongo-key"),
                    Ref.to(Kind.SERVICE, "shop", "mongo"))
                .filter(object -> ReferencedObjects.needs(original, object))
                .map(Ref::name))
        .containsExactly("mongod-conf", "mongo-key", "mongo");
  }

  @Test
  void aRestoredSetStartsThoughTheOriginalNamesItsNamespaceAndHasNoPods() {
    ObjectNode original = statefulSet("");
    boolean added = add(original);
    Json.with(original, "spec").put("replicas", 0);
    ((ObjectNode) container(original, "containers", "sidecar"))
        .put("image", "setkeeper/keeper")
        .putArray("env")
        .add(Json.parse("{\"name\": \"KUBE_NAMESPACE\", \"value\": \"shop\"}"))
        .add(Json.parse("{\"name\": \"MONGO_PORT\", \"value\": \"27017\"}"));

    ObjectNode restored = restored(original, List.of()).statefulSet();

    assertThat(added).isTrue();
    assertThat(restored.path("spec").path("replicas").asInt()).isEqualTo(3);
    assertThat(container(restored, "containers", "sidecar").path("env"))
        .hasToString("[{\"name\":\"MONGO_PORT\",\"value\":\"27017\"}]");
  }

  @Test
  void aRestoredSetHasANamespaceOfItsOwnAndMayDeclineBackups() {
    ObjectNode original = statefulSet("");
    boolean added = add(original);
    ObjectNode service =
        Json.parse(
            """
            {"metadata": {"name": "mongo", "namespace": "shop", "resourceVersion": "7"},
             "spec": {"clusterIP": "10.0.0.7", "clusterIPs": ["10.0.0.7"], "type": "NodePort",
               "selector": {"role": "mongo"}, "ports": [{"port": 27017, "nodePort": 30017}]}}\
            """);

    RestoreManifests restored =
        restored(
            original, List.of(new Manifest("", Ref.to(Kind.SERVICE, "shop", "mongo"), service)));

    assertThat(added).isTrue();
    assertThat(restored.namespace()).isEqualTo("mongo-20261217-140307");
    assertThat(restored.manifests())
        .extracting(manifest -> manifest.ref().namespace())
        .containsOnly("mongo-20261217-140307");
    assertThat(restored.manifests().getFirst().object())
        .hasToString(
            "{\"metadata\":{\"name\":\"mongo\",\"namespace\":\"mongo-20261217-140307\"},"
                + "\"spec\":{\"clusterIP\":\"None\",\"selector\":{\"role\":\"mongo\"},"
                + "\"ports\":[{\"port\":27017}]},"
                + "\"apiVersion\":\"v1\",\"kind\":\"Service\"}");
    assertThat(SetBackups.directory(restored.statefulSet())).isEmpty();
    assertThat(restored.statefulSet().path("metadata"))
        .hasToString(
            "{\"name\":\"mongo\",\"namespace\":\"mongo-20261217-140307\","
                + "\"labels\":{\"team\":\"db\",\"setkeeper.io/restored-from\":\"shop\"}}");
    JsonNode restore = container(restored.statefulSet(), "initContainers", "restore");
    assertThat(restore.path("args")).hasToString("[\"restore\"]");
    assertThat(restore.path("env").toString())
        .contains(
            "{\"name\":\"SETKEEPER_RESTORE_TO\",\"value\":\"1797516187\"}",
            "\"mongo-0.mongo.mongo-20261217-140307.svc.cluster.local:27017\"");
  }

  @Test
  void theRestoreGetsTheStorageOptionsOfTheMembers() {
    ObjectNode original = statefulSet(", \"--wiredTigerCollectionBlockCompressor\", \"zstd\"");
    var _ = add(original);

    JsonNode restore =
        container(restored(original, List.of()).statefulSet(), "initContainers", "restore");

    assertThat(Container.of(restore).variable(RestoreProtocol.FILE_OPTIONS))
        .contains("complete\n--wiredTigerCollectionBlockCompressor=zstd");
  }

  @Test
  void theRestoreOfAModernizedSetHasItsProgramAndCanWriteToTheVolume() {
    ObjectNode original = statefulSet(", \"--tlsMode\", \"requireTLS\"");
    ObjectNode pod = Json.with(original, "spec", "template", "spec");
    Json.list(pod, "containers")
        .add(
            Json.parse(
                """
                {"name": "backup", "image": "mongo", "command": ["java", "@/opt/setkeeper/backup"],
                 "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "$(SETKEEPER_NAMESPACE)/mongo"}],
                 "envFrom": [{"secretRef": {"name": "mongo-backup"}}],
                 "volumeMounts": [{"name": "data", "mountPath": "/data/db", "readOnly": true},
                   {"name": "program", "mountPath": "/opt/setkeeper", "readOnly": true}]}\
                """));
    pod.putArray("initContainers")
        .add(Json.parse("{\"name\": \"keeper\", \"restartPolicy\": \"Always\"}"))
        .add(Json.parse("{\"name\": \"backup-program\", \"image\": \"setkeeper/backup\"}"));

    ObjectNode restored = restored(original, List.of()).statefulSet();

    assertThat(Fields.objects(restored, "spec", "template", "spec", "initContainers"))
        .extracting(container -> Json.text(container, "name"))
        .containsExactly("backup-program", "restore", "keeper");
    JsonNode restore = container(restored, "initContainers", "restore");
    assertThat(restore.path("volumeMounts").toString())
        .contains("{\"name\":\"data\",\"mountPath\":\"/data/db\"}")
        .contains("{\"name\":\"program\",\"mountPath\":\"/opt/setkeeper\",\"readOnly\":true}");
    assertThat(restore.path("env").toString())
        .contains("{\"name\":\"SETKEEPER_BACKUP_OF\",\"value\":\"shop/mongo\"}")
        .doesNotContain("$(SETKEEPER_NAMESPACE)");
    assertThat(restore.path("envFrom").toString()).contains("mongo-backup");
    assertThat(container(restored, "containers", "mongo").path("command").toString())
        .endsWith("\"--tlsAllowInvalidHostnames\"]");
  }

  @Test
  void theRestoredPodsHaveThePermissionsAndThePodSecurityOfTheOriginals() {
    ObjectNode original = statefulSet("");
    boolean added = add(original);
    ObjectNode namespace =
        Json.parse(
            """
            {"metadata": {"name": "shop", "labels": {"team": "db",
              "pod-security.kubernetes.io/enforce": "restricted"}}, "spec": {"finalizers": []}}\
            """);
    ObjectNode account =
        Json.parse("{\"metadata\": {\"name\": \"keeper\"}, \"secrets\": [{\"name\": \"token\"}]}");
    ObjectNode binding =
        Json.parse(
            """
            {"metadata": {"name": "keeper"}, "roleRef": {"kind": "Role", "name": "keeper"},
             "subjects": [{"kind": "ServiceAccount", "name": "keeper", "namespace": "shop"}]}\
            """);

    RestoreManifests restored =
        restored(
            original,
            List.of(
                new Manifest("", Ref.to(Kind.NAMESPACE, "", "shop"), namespace),
                new Manifest("", Ref.to(Kind.SERVICE_ACCOUNT, "shop", "keeper"), account),
                new Manifest("", Ref.to(Kind.ROLE_BINDING, "shop", "keeper"), binding)));
    List<Manifest> copies = restored.manifests();

    assertThat(added).isTrue();
    assertThat(restored.inNamespace().ref())
        .isEqualTo(Ref.to(Kind.NAMESPACE, "", "mongo-20261217-140307"));
    assertThat(restored.inNamespace().object().path("metadata"))
        .hasToString(
            "{\"name\":\"mongo-20261217-140307\","
                + "\"labels\":{\"pod-security.kubernetes.io/enforce\":\"restricted\"}}");
    assertThat(copies.getFirst().object().has("secrets")).isFalse();
    assertThat(copies.get(1).object().path("subjects").get(0).path("namespace").asString())
        .isEqualTo("mongo-20261217-140307");
  }

  @Test
  void aSetWhoseFilesTheCopyWouldUseIsNotRestored() {
    ObjectNode original = statefulSet("");
    boolean added = add(original);
    Json.with(original, "spec").remove("volumeClaimTemplates");
    Json.with(original, "spec", "template", "spec")
        .putArray("volumes")
        .add(Json.parse("{\"name\": \"data\", \"hostPath\": {\"path\": \"/srv/mongo\"}}"));

    assertThat(added).isTrue();
    assertThatThrownBy(() -> restored(original, List.of()))
        .isInstanceOfSatisfying(
            BlockedException.class,
            e ->
                assertThat(e.blocked().why()).isEqualTo(RestoreReason.SHARED_VOLUME.with("mongo")));
  }

  @Test
  void theRepositoryOfAClusterIsNoDirectoryHere() {
    ObjectNode original = statefulSet("");
    boolean added = add(original);
    ((ObjectNode) container(original, "containers", "backup")).putArray("command").add("java");

    assertThat(added).isTrue();
    assertThat(SetBackups.directory(original)).isEmpty();
  }

  @Test
  void thePastIsReadFromOneMemberWithoutASidecarAndWithTheImageThatWasAskedFor() {
    ObjectNode original = statefulSet("");
    var _ = add(original);
    ((ObjectNode) container(original, "containers", "sidecar")).put("image", "setkeeper/keeper");
    ObjectNode past = restored(original, List.of()).statefulSet();

    Requests.of(Instant.EPOCH, true, Optional.of("mongo:7.0")).applyTo(past);

    assertThat(past.path("spec").path("replicas").asInt()).isOne();
    assertThat(past.findValuesAsString("image")).containsExactly("mongo:7.0", "mongo:7.0");
  }

  @Test
  void theSizeOfTheVolumesAndTheWishToTryAnywayReachThePods() {
    ObjectNode original = statefulSet("");
    var _ = add(original);
    RestoreRequest request =
        new RestoreRequest(
            new RestoreTarget.Latest(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Quantity.parse("200Gi"),
            true);

    ObjectNode restored =
        RestoreManifests.of(
                new Original(MongoSet.of(original).orElseThrow(), original, List.of()),
                request,
                new RestorePoint(Instant.EPOCH),
                ZoneOffset.UTC)
            .statefulSet();

    assertThat(restored.findValuesAsString("storage")).containsExactly("200Gi");
    assertThat(container(restored, "initContainers", "restore").path("env"))
        .contains(Json.object().put("name", "SETKEEPER_RESTORE_ANYWAY").put("value", "true"));
    assertThat(restored(original, List.of()).statefulSet().toString()).doesNotContain("ANYWAY");
  }

  @Test
  void onlyItsOwnRestoreTellsAPodThatTheSetIsComplete() {
    ObjectNode original = statefulSet("");
    var _ = add(original);
    RestoreManifests first = restored(original, List.of());

    String name = first.completion(original).ref().name();

    assertThat(first.statefulSet().toString()).contains(name);
    assertThat(restored(original, List.of()).statefulSet().toString()).doesNotContain(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec mongod --replSet rs0 --tlsMode requireTLS",
        "mongod $OPTIONS --tlsMode requireTLS",
        "/scripts/start.sh"
      })
  void aMongodThatAScriptStartsAcceptsTheOriginalCertificates(String script) {
    ObjectNode original = statefulSet("");
    var _ = add(original);
    ObjectNode mongod = (ObjectNode) container(original, "containers", "mongo");
    (script.startsWith("/") ? List.of(script) : List.of("sh", "-c", script))
        .forEach(mongod.putArray("command")::add);
    Json.list(mongod, "volumeMounts")
        .addObject()
        .put("name", "scripts")
        .put("mountPath", "/scripts");
    Json.list(Json.with(original, "spec", "template", "spec"), "volumes")
        .addObject()
        .put("name", "scripts")
        .putObject("configMap")
        .put("name", "scripts");
    ObjectNode scripts = Meta.create("v1", "ConfigMap", "shop", "scripts");
    scripts
        .putObject("data")
        .put("start.sh", "#!/bin/sh\nexec mongod --replSet rs0 --tlsMode requireTLS\n");

    RestoreManifests restored =
        restored(original, List.of(Original.manifest(Kind.CONFIG_MAP, scripts)));

    assertThat(
            new Original(
                    MongoSet.of(original).orElseThrow(), restored.statefulSet(), restored.others())
                .template()
                .member()
                .orElseThrow()
                .options())
        .map(MongodOption::flag)
        .containsOnlyOnce("--tlsAllowInvalidHostnames");
  }

  private static RestoreManifests restored(ObjectNode original, List<Manifest> around) {
    return RestoreManifests.of(
        new Original(MongoSet.of(original).orElseThrow(), original, around),
        Requests.of(Instant.EPOCH, false, Optional.empty())
            .withBackups(RestoreRequest.BackupMode.OFF)
            .withTtl(Optional.of(true)),
        new RestorePoint(Instant.parse("2026-12-17T14:03:07Z")),
        ZoneOffset.UTC);
  }
}
