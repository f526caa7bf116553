package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.DerivedParts;
import io.setkeeper.restore.common.LiveShardedSource;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.TargetTime;
import io.setkeeper.restore.repository.LostSet;
import io.setkeeper.restore.repository.Overrides;
import io.setkeeper.restore.repository.RebuiltSet;
import io.setkeeper.restore.repository.RepositorySecret;
import io.setkeeper.restore.repository.RepositorySource;
import io.setkeeper.restore.repository.SetRebuilder;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.testkit.FakeApi;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects of the restore of a cluster that {@code create} has written. */
class ShardedRestoreTest {
  private static final Instant NOW = Instant.ofEpochSecond(10_000);
  private static final String COPY = "shop-19700101-002500";
  private static final List<ObjectNode> CREATED =
      ExampleSet.created(Optional.of(new NewSet.Sharding(2, 2)));

  /** The converted set {@code mongo} has left at 2000, and the second shard has come at 3000. */
  private static final Topology TOPOLOGY =
      new Topology(
          "shop",
          List.of(
              new Topology.Shard(
                  "rs0", "mongo", new Window(1000, 2000), List.of(new Window(500, 2000))),
              new Topology.Shard("shop-shard-0", "shop-shard-0", 1200),
              new Topology.Shard("shop-shard-1", "shop-shard-1", 3000)),
          List.of(new Topology.Change(new Window(1800, 1900), "a collection was being moved")));

  private final List<ObjectNode> objects =
      new ArrayList<>(CREATED.stream().map(ObjectNode::deepCopy).toList());
  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();

  ShardedRestoreTest() {
    for (String set : List.of("shop-config", "shop-shard-0", "shop-shard-1")) {
      ObjectNode pod = Meta.create("v1", "Pod", "prod", set + "-2");
      BackupReport report =
          new BackupReport(
                  NOW, List.of(new Window(1000, 9000)), Optional.empty(), Optional.empty(), "")
              .withTopology(Optional.of(TOPOLOGY));
      Json.with(pod, "metadata", "annotations").put(Annotations.BACKUP_REPORT, report.json());
      objects.add(pod);
    }
  }

  @Test
  void theShardsAreThoseOfTheSecondEvenIfOneIsDeleted() {
    List<RestoredPart> parts = plan(request(1500));

    assertThat(parts)
        .map(it -> it.original().set().name())
        .containsExactly("shop-config", "mongo", "shop-shard-0", "shop-router");
    assertThat(parts.get(1).original().set().setName()).isEqualTo("rs0");
    assertThat(parts.get(1).manifests().statefulSet().toString())
        .contains("\"prod/mongo\"", "rs0/mongo-0.mongo." + COPY + ".svc.cluster.local:27017");
    assertThat(all(parts))
        .map(it -> it.ref().toString())
        .doesNotHaveDuplicates()
        .contains("service/mongo", "serviceaccount/mongo-setkeeper");
  }

  @Test
  void noAddressOfTheOriginalAndNoOrderIsCopied() {
    Json.with(statefulSet("shop-shard-0"), "metadata", "annotations")
        .put(Annotations.DRAIN, "true");
    Json.with(statefulSet("shop-config"), "metadata", "annotations")
        .put(Annotations.CLUSTER_HOLD, "upgrade");
    Json.list(mongos(), "env")
        .addObject()
        .put("name", "URI")
        .put("value", "mongodb://shop-router-0.shop-router.prod/shop");

    List<RestoredPart> parts = plan(request(1500));

    assertThat(all(parts).toString())
        .doesNotContain(".prod", Annotations.DRAIN, Annotations.CLUSTER_HOLD);
    assertThat(parts.getLast().manifests().statefulSet().toString())
        .contains("shop-config/shop-config-0.shop-config." + COPY)
        .doesNotContain("--tlsAllowInvalidHostnames");
  }

  @Test
  void serversThatAShellStartsGetTheOptionsOfAReadOnlyRestore() {
    for (String name : List.of("shop-config", "shop-router")) {
      Container server = server(statefulSet(name)).container();
      ObjectNode container = (ObjectNode) server.tree();
      String script =
          Stream.of("command", "args")
              .flatMap(list -> Fields.texts(container, list).stream())
              .collect(Collectors.joining(" "));
      container.putArray("command").add("sh").add("-c");
      container.putArray("args").add("exec " + script);
    }

    List<RestoredPart> parts =
        plan(Requests.of(Instant.ofEpochSecond(1500), true, Optional.empty()));

    assertThat(server(parts.getFirst().manifests().statefulSet()).options())
        .map(MongodOption::value)
        .containsOnlyOnce("ttlMonitorEnabled=false");
    assertThat(parts)
        .allSatisfy(part ->
            assertThat(server(part.manifests().statefulSet()).options())
                .map(MongodOption::flag)
                .containsOnlyOnce("--tlsAllowInvalidHostnames"));
  }

  @Test
  void aRestoreOfARestoredSetCanEndThePauseOfItsTtlIndexes() {
    ObjectNode config = statefulSet("shop-config");
    Json.list((ObjectNode) server(config).container().tree(), "args")
        .add(ServerOptions.NO_TTL_OPTION);
    RestoreRequest request =
        Requests.of(Instant.ofEpochSecond(1500), false, Optional.empty())
            .withTtl(Optional.of(true));
    assertThat(plan(request).getFirst().manifests().statefulSet().toString())
        .as("the owner's own option")
        .contains(ServerOptions.NO_TTL);

    Json.with(config, "metadata", "labels").put(RestoreManifests.LABEL, "earlier");

    assertThat(server(plan(request).getFirst().manifests().statefulSet()).options())
        .map(MongodOption::value)
        .doesNotContain(ServerOptions.NO_TTL);
  }

  private static MongodSpec server(ObjectNode statefulSet) {
    return PodTemplate.of(statefulSet).server().orElseThrow();
  }

  @Test
  void thePodsAreToldThatTheyRestoreAPartOfACluster() {
    assertThat(all(plan(request(1500))).toString())
        .contains("SETKEEPER_RESTORE_PART_AS")
        .doesNotContain("SETKEEPER_RESTORE_AS");
  }

  @Test
  void aSecondBeforeAllThatFitIntoAReportIsLeftToThePods() {
    List<Window> daily =
        Stream.iterate(4000, it -> it + 10)
            .limit(BackupReport.MOST + 1)
            .map(it -> new Window(it, it + 5))
            .toList();
    Json.with(objects.getLast(), "metadata", "annotations")
        .put(
            Annotations.BACKUP_REPORT,
            new BackupReport(NOW, daily, Optional.empty(), Optional.empty(), "").json());

    assertThat(plan(request(4001))).map(it -> it.original().set().name()).contains("shop-shard-1");
    assertRefused(request(4017), "the backups of shop-shard-1 do not cover the target time");
  }

  @Test
  void routersWhoseConfigServersAreNotInTheManifestAreRefused() {
    mongos()
        .without("args")
        .putArray("command")
        .add("mongos")
        .add("--configdb")
        .add("$(FROM_A_SECRET)");

    assertRefused(request(1500), "HIDDEN_CONFIG_DB");
  }

  @Test
  void aPreparedSecretThatLeadsToTheOriginalIsRefused() {
    ObjectNode secret = Meta.create("v1", "Secret", "mine", "shop-auth");
    secret
        .putObject("data")
        .put(
            "host",
            Base64.getEncoder()
                .encodeToString(
                    "shop-router-0.shop-router.prod.svc:27017".getBytes(StandardCharsets.UTF_8)));
    objects.add(secret);

    assertRefused(request(1500).forParts("mine", "mongo"), "OLD_ADDRESS");
  }

  @Test
  void aNamespaceWithAnotherShardOfTheClusterIsRefused() {
    ObjectNode later = statefulSet("shop-shard-1").deepCopy();
    Json.with(later, "metadata").put("namespace", "mine");
    objects.add(later);

    assertRefused(request(1500).forParts("mine", "mongo"), "PARTS_LEFT");
  }

  @Test
  void aSecondThatCantBeRestoredIsRefusedWithItsCause() {
    assertRefused(request(1850), "a collection was being moved");
    assertRefused(request(700), "statefulset/mongo --from");
  }

  @Test
  void aShardWithoutPodsIsRestoredButOnlyToANamedSecond() {
    objects.removeIf(it -> Json.name(it).startsWith("shop-shard-1"));

    assertThat(plan(request(5000))).map(it -> it.original().set().name()).contains("shop-shard-1");
    assertRefused(
        Requests.of(
            new RestoreTarget.Latest(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        "LATEST_UNKNOWN");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSetsOfALostClusterShareTheirNewSecretsWithNewRouters(boolean isLocal) {
    ClusterBackups backups = live().archive().cluster().orElseThrow();
    List<LostSet> lost =
        Stream.of("shop-config", "shop-shard-0")
            .map(name ->
                new LostSet(
                    statefulSet(name), List.of(), Map.of("MONGODB_USERNAME", "ann"), Json.object()))
            .toList();
    SetRebuilder.Options wish =
        new SetRebuilder.Options(
            isLocal,
            false,
            Overrides.NONE,
            new RepositorySecret(Map.of("RESTIC_PASSWORD", "sesame"), Map.of()),
            new Environment(Map.of()),
            _ -> List.of("localhost"),
            Instant.now(),
            RestoreRequest.BackupMode.OFF);
    RepositorySource source =
        RepositorySource.of(backups.windows(), Optional.of(backups), lost, wish);
    List<RebuiltSet> rebuilt = source.sets();

    List<RestoredPart> parts = plan(source, request(2500));

    JsonNode shard =
        new ClusterParts(COPY, "shop", parts.get(1).manifests().statefulSet(), ConfigMaps.NONE)
            .shard(1, 1);
    PodTemplate further = PodTemplate.of(shard);
    assertThat(new KeyFileAccess(further.spec(), further.member().orElseThrow()).fault())
        .as("the key file of a shard that is added later")
        .isEmpty();
    assertThat(rebuilt.getLast().credentials()).isEqualTo(rebuilt.getFirst().credentials());
    assertThat(rebuilt.getLast().files()).isNotEmpty().isEqualTo(rebuilt.getFirst().files());
    assertThat(all(parts))
        .map(it -> it.ref().toString())
        .contains("secret/shop-ca", "service/shop-router")
        .doesNotContain("secret/shop-restored-ca");
    assertThat(parts.getLast().manifests().statefulSet().toString())
        .contains("shop-auth", "shop-tls")
        .doesNotContain(".prod");
  }

  @Test
  void shardsStayClosedToTheOriginalsPodsWhileRoutersAdmitItsNamespace() {
    Map<String, Boolean> admits =
        all(plan(request(2500))).stream()
            .filter(it -> it.ref().type() == Kind.NETWORK_POLICY)
            .collect(
                Collectors.toMap(
                    it -> it.ref().name(),
                    it ->
                        Fields.objects(it.object(), "spec", "ingress").stream()
                            .map(ObjectNode::toString)
                            .anyMatch(rule -> rule.contains("27017") && rule.contains("prod"))));

    assertThat(admits)
        .isEqualTo(Map.of("shop-config", false, "shop-shard-0", false, "shop-router", true));
  }

  @Test
  void describedRoutersComeBackUnlessTheyNeedALostSecret() {
    ObjectNode described = statefulSet("shop-router");
    Json.with(described, "spec").put("replicas", 5);
    DerivedParts parts = new DerivedParts("shop", live().read());

    assertThat(parts.routers(described).orElseThrow().statefulSet()).isEqualTo(described);
    PodEditor.env(mongos()).add(PodEditor.secretVariable("TOKEN", "lost", "token"));
    assertThat(parts.routers(described)).isEmpty();
  }

  private void assertRefused(RestoreRequest request, String words) {
    assertThatThrownBy(() -> plan(request))
        .isInstanceOfSatisfying(
            BlockedException.class, e -> assertThat(e.blocked().toString()).contains(words));
  }

  private static RestoreRequest request(long second) {
    return Requests.of(Instant.ofEpochSecond(second), false, Optional.empty());
  }

  @Test
  void aClusterIsResumedOnlyOnceItsRoutersExistAndNeedsAShardForWrites() {
    List<RestoredPart> parts = plan(request(1500));
    RestoreState state =
        StartedRestore.describe(
            parts,
            parts.stream().flatMap(it -> it.credentials().stream()).toList(),
            new RestorePoint(Instant.EPOCH),
            Invocation.NONE);
    StartedRestore restore = new StartedRestore(kube, state);

    for (RestoredPart part : parts) {
      assertThat(restore.isCreated()).isFalse();
      ObjectNode set = part.requested().statefulSet();
      kube.create(restore.ref(Kind.STATEFUL_SET, Json.name(set)), state.marked(set));
    }

    assertThat(restore.isCreated()).isTrue();
    assertThat(state.source()).isEqualTo("cluster/shop");
    assertThat(restore.sets()).hasSize(parts.size() - 1);
    for (MongoSet set : restore.sets().subList(0, 2)) {
      assertThat(restore.mayHaveWrites()).isFalse();
      Ref map = restore.stateConfigMap(set.name());
      kube.create(map, Meta.create("v1", "ConfigMap", map.namespace(), map.name()));
    }
    assertThat(restore.mayHaveWrites()).isTrue();
    assertThat(restore.complete()).isTrue();
    assertThat(api.stored()).filteredOn(it -> it.contains("-restored-")).hasSize(parts.size() - 1);
  }

  private List<RestoredPart> plan(RestoreRequest request) {
    return plan(live(), request);
  }

  private List<RestoredPart> plan(RestoreSource source, RestoreRequest request) {
    RestorePlanner planner =
        new RestorePlanner(
            new Destination(Optional.of(kube), request),
            source,
            source.read(),
            request,
            new TargetTime(source, request, Clock.fixed(NOW, ZoneOffset.UTC)));
    TargetTime.Choice choice = planner.time().choose();
    assertThat(choice.isArchived()).isTrue();
    return planner.parts(choice);
  }

  private LiveShardedSource live() {
    fixture.store("prod", objects);
    return new LiveShardedSource(
        kube, ShardedCluster.in(kube, "prod").getFirst(), InstantSource.fixed(NOW), _ -> {});
  }

  private static List<Manifest> all(List<RestoredPart> parts) {
    return parts.stream().flatMap(it -> it.manifests().manifests().stream()).toList();
  }

  private ObjectNode statefulSet(String name) {
    return objects.stream()
        .filter(it -> Meta.kind(it).equals("StatefulSet") && Json.name(it).equals(name))
        .findFirst()
        .orElseThrow();
  }

  private ObjectNode mongos() {
    return Fields.objects(statefulSet("shop-router"), "spec", "template", "spec", "containers")
        .getFirst();
  }
}
