package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.LiveShardedSource;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreRequest.BackupMode;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.state.RestoreStore;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** The credentials, backups and TTL deletions that a restore from a running set gives its pods. */
class RestoredCredentialsTest {
  private static final Instant TIME = Instant.ofEpochSecond(1500);
  private static final Clock CLOCK = Clock.fixed(Instant.ofEpochSecond(10_000), ZoneOffset.UTC);
  private static final List<ObjectNode> SET = ExampleSet.created(Optional.empty());
  private static final List<ObjectNode> SHARDED =
      ExampleSet.created(Optional.of(new NewSet.Sharding(1, 2)));
  private static final RestoreRequest RESTORE = Requests.of(TIME, false, Optional.empty());
  private static final RestoreRequest AT = Requests.of(TIME, true, Optional.empty());

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final Kube kube = fixture.kube();
  private List<ObjectNode> original = SET.stream().map(ObjectNode::deepCopy).toList();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSetOfAtHasNoSecretOfTheOriginalOnceItHasItsData(boolean isSharded) throws Exception {
    original = isSharded ? SHARDED : SET;
    StartedRestore restore = restore(AT);

    assertThat(restore.deleteCredentials()).isEmpty();

    List<String> before = secrets("prod");
    assertThat(secrets(namespace(restore)))
        .isNotEmpty()
        .filteredOn(before::contains)
        .containsOnly("setkeeper");
    assertPodsCanStart(restore);
    try (PrivateDirectory files = PrivateDirectory.create()) {
      MongodAccess production =
          fixture.runtime().access(restore.sets().getFirst(), () -> MongodAccess.OPEN);
      MongodAccess access = restore.temporaryAccess(fixture.runtime(), production, files);
      assertThat(access.credentials().orElseThrow().password())
          .isIn(secrets(namespace(restore)))
          .isNotIn(before);
      assertThat(access.tls()).isPresent();
    }
  }

  @Test
  void theSetOfAtLacksAnExporterAndAPasswordThatIsInThePodTemplate() throws Exception {
    PodEditor pod = PodEditor.of(statefulSet());
    ObjectNode exporter = PodEditor.named("exporter").put("image", "exporter");
    PodEditor.env(exporter).add(PodEditor.secretVariable("URI", "shop-app-connection", "uri"));
    pod.containers().add(exporter);
    PodEditor.env(pod.containers().items().getFirst())
        .add(PodEditor.variable("MONGO_INITDB_ROOT_PASSWORD", "sesame"));

    StartedRestore restore = restore(AT);

    assertThat(restored(restore).toString()).doesNotContain("exporter", "sesame");
    assertThat(kube.find(restore.ref(Kind.SECRET, "shop-app-connection"))).isEmpty();
  }

  @Test
  void atRefusesAKeyFileThatItCannotReplace() {
    original =
        SET.stream()
            .map(
                it -> Json.parse(it.toString().replaceFirst("(--keyFile\"?[=,]\"?)/", "$1/vault/")))
            .toList();

    assertThat(operation(AT).plan().blocked())
        .map(it -> it.why().code())
        .contains(RestoreReason.SHARED_KEY);
  }

  @Test
  void aSetWithoutBackupsKeepsNoCredentialOfTheRepositoryWhereverTheOriginalHasIt()
      throws Exception {
    ObjectNode backup = BackupContainer.in(statefulSet()).orElseThrow();
    String shared =
        SecretEntry.ofPassword(PodTemplate.of(statefulSet()).sidecars().getFirst())
            .orElseThrow()
            .secret();
    Json.with(find("Secret", shared), "stringData").put("storage", "in a shared Secret");
    PodEditor.env(backup)
        .add(PodEditor.secretVariable("AWS_SECRET_ACCESS_KEY", shared, "storage"))
        .add(PodEditor.variable("SECOND_RESTIC_PASSWORD", "in the template"));
    String password =
        new SecretData(find("Secret", "shop-backup-password"))
            .text("RESTIC_PASSWORD")
            .orElseThrow();
    String[] credentials = {password, "in a shared Secret", "in the template"};
    StartedRestore restore = restore(RESTORE.withBackups(BackupMode.OFF));
    assertThat(secrets(namespace(restore))).contains(credentials);

    assertThat(restore.deleteCredentials()).isEmpty();

    assertThat(secrets(namespace(restore))).doesNotContain(credentials);
    assertThat(restored(restore).toString()).doesNotContain(credentials);
    assertPodsCanStart(restore);
  }

  @Test
  void aWritableSetHasBackupsAndCertificateRenewalByDefault() throws Exception {
    StartedRestore restore = restore(RESTORE);

    assertThat(restore.credentials()).isEmpty();
    assertThat(BackupContainer.in(restored(restore))).isPresent();
    assertThat(kube.find(restore.ref(Kind.SECRET, "shop-ca"))).isPresent();
    assertThat(kube.find(restore.ref(Kind.CRON_JOB, "shop-maintain"))).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"past, , true", "past, true, false", "prod, , false", "prod, false, true"})
  void onlyASetInTheOriginalsPlaceDeletesExpiredDocumentsByDefault(
      String namespace, @Nullable Boolean ttl, boolean isPaused) {
    fixture.store("prod", original);
    RestoreRequest request = Requests.into(TIME, namespace).withTtl(Optional.ofNullable(ttl));

    ObjectNode restored =
        RestoreManifests.of(source().read(), request, new RestorePoint(TIME), ZoneOffset.UTC)
            .statefulSet();

    assertThat(restored.toString().contains(ServerOptions.NO_TTL)).isEqualTo(isPaused);
  }

  @Test
  void eachSetOfAPausedClusterHasACommandThatEnablesItsTtlIndexes() throws Exception {
    original = SHARDED;
    StartedRestore restore = restore(RESTORE);

    assertThat(PausedTtl.of(cluster("prod"))).isEmpty();
    assertThat(PausedTtl.of(cluster(namespace(restore))))
        .filteredOn(it -> it.contains("kubectl patch"))
        .map(it -> it.strip().split(" ", -1)[3])
        .containsExactly("shop-config", "shop-shard-0");
  }

  private MongoDeployment cluster(String namespace) {
    return new MongoDeployment.Sharded(
        kube, fixture.runtime(), ShardedCluster.in(kube, namespace).getFirst());
  }

  private void assertPodsCanStart(StartedRestore restore) {
    for (Ref set : restore.statefulSets()) {
      assertThat(new PodReferences(PodTemplate.of(kube.find(set).orElseThrow()).spec()).required())
          .allSatisfy(it -> {
            ObjectNode object = kube.find(restore.ref(it.kind(), it.name())).orElseThrow();
            assertThat(it.key().isEmpty() || object.findValue(it.key()) != null)
                .as("%s", it)
                .isTrue();
          });
    }
  }

  private StartedRestore restore(RestoreRequest request) throws InterruptedException {
    Operation operation = operation(request);
    StepResult result;
    do {
      result = operation.step();
      assertThat(result).isNotInstanceOf(StepResult.Blocked.class);
    } while (!result.toString().contains(RestoreReason.OBJECTS_CREATED.name()));
    return new StartedRestore(kube, new RestoreStore(kube).in("prod").getFirst());
  }

  private Operation operation(RestoreRequest request) {
    fixture.store("prod", original);
    return new Operation(() -> new RestoreProcedure(Optional.of(kube), source(), request, CLOCK));
  }

  private RestoreSource source() {
    return ShardedCluster.in(kube, "prod").isEmpty()
        ? new LiveSource(
            kube, MongoSet.of(statefulSet()).orElseThrow(), new Environment(Map.of()), _ -> {})
        : new LiveShardedSource(kube, ShardedCluster.in(kube, "prod").getFirst(), CLOCK, _ -> {});
  }

  private List<String> secrets(String namespace) {
    return kube.list(Kind.SECRET, namespace).stream()
        .flatMap(secret ->
            Stream.of("data", "stringData")
                .flatMap(it -> Fields.strings(secret, it).keySet().stream())
                .flatMap(key -> new SecretData(secret).text(key).stream()))
        .toList();
  }

  private static String namespace(StartedRestore restore) {
    return restore.state().namespace();
  }

  private ObjectNode restored(StartedRestore restore) {
    return kube.find(restore.statefulSets().getFirst()).orElseThrow();
  }

  private ObjectNode statefulSet() {
    return find("StatefulSet", "shop");
  }

  private ObjectNode find(String kind, String name) {
    return original.stream()
        .filter(it -> Meta.kind(it).equals(kind) && Json.name(it).equals(name))
        .findFirst()
        .orElseThrow();
  }
}
