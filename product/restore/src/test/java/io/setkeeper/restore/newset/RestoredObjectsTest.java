package io.setkeeper.restore.newset;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.restore.Requests;
import io.setkeeper.restore.common.LiveShardedSource;
import io.setkeeper.restore.common.LiveSource;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.repository.LostSet;
import io.setkeeper.restore.repository.Overrides;
import io.setkeeper.restore.repository.RepositorySecret;
import io.setkeeper.restore.repository.RepositorySource;
import io.setkeeper.restore.repository.SetRebuilder;
import io.setkeeper.testkit.ExpectedFile;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects that each kind of restore sends to the API server. */
class RestoredObjectsTest {
  private static final Instant TIME = Instant.ofEpochSecond(1500);
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(10_000));
  private static final Environment NO_VARIABLES = new Environment(Map.of());
  private static final Map<String, List<ObjectNode>> CREATED =
      Map.of(
          "set", ExampleSet.created(Optional.empty()),
          "sharded", ExampleSet.created(Optional.of(new NewSet.Sharding(1, 2))));

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final FakeApi api = fixture.api();
  private final Kube kube = fixture.kube();

  @ParameterizedTest
  @CsvSource({
    "set, restore",
    "set, at",
    "set, from",
    "set, from-sandbox",
    "recipe, restore",
    "recipe, at",
    "recipe, from-sandbox",
    "sharded, restore",
    "sharded, at",
    "sharded, from",
    "sharded, from-sandbox"
  })
  void theObjectsAreTheExpectedOnes(String kind, String command) throws Exception {
    List<ObjectNode> objects =
        kind.equals("recipe") ? recipe() : CREATED.getOrDefault(kind, List.of());
    RestoreRequest request = Requests.of(TIME, command.equals("at"), Optional.empty());
    String namespace =
        request.namespace(
            kind.equals("recipe") ? "mongo" : "shop", new RestorePoint(TIME), ZoneOffset.UTC);
    fixture.store("prod", objects);
    // A restore does not depend on writing in the namespace of its source.
    api.with("POST /api/v1/namespaces/prod/configmaps", ApiResponse.NOT_FOUND);
    RestoreSource source = source(objects, command, namespace);
    Operation restore =
        new Operation(() ->
            new RestoreProcedure(
                Optional.of(kube), source, request, CLOCK.withZone(ZoneOffset.UTC)));
    assertThat(restore.plan().blocked()).isEmpty();
    assertThat(api.requests()).allMatch(it -> it.startsWith("GET"));
    assertThat(restore.step()).isInstanceOf(StepResult.Begun.class);
    if (!request.readOnly()) {
      assertThat(restore.step()).asString().contains("STREAMS_NOT_RESTORED");
    }
    assertThat(restore.step()).isInstanceOf(StepResult.Applied.class);
    assertThat(restore.step()).isInstanceOf(StepResult.Applied.class);

    ExpectedFile.check(
        "restore/%s-%s.txt".formatted(kind, command),
        api.requests().stream()
            .filter(it -> it.startsWith("POST") && !it.contains("\"name\":\"setkeeper-restore-"))
            .distinct()
            .map(it -> stable(Json.parse(it.substring(it.indexOf('{')))))
            .collect(Collectors.joining("\n", "", "\n")));
  }

  @Test
  void aShardThatIsAddedAfterARestoreIntoASandboxCanReadItsKeyFile() throws IOException {
    List<ObjectNode> objects = CREATED.getOrDefault("sharded", List.of());
    fixture.store("prod", objects);
    Original restored =
        source(objects, "from-sandbox", "back")
            .shards(List.of(new Topology.Shard("shop-shard-0", "shop-shard-0", 0)))
            .getFirst();

    PodTemplate added =
        PodTemplate.of(
            new ClusterParts("back", "shop", restored.statefulSet(), ConfigMaps.NONE).shard(1, 1));

    assertThat(PodAuthentication.keyOf(added)).isPresent();
    assertThat(new KeyFileAccess(added.spec(), added.member().orElseThrow()).fault()).isEmpty();
  }

  private RestoreSource source(List<ObjectNode> objects, String command, String namespace) {
    List<ObjectNode> sets =
        objects.stream().filter(it -> BackupContainer.in(it).isPresent()).toList();
    Optional<LiveShardedSource> cluster =
        ShardedCluster.in(kube, "prod").stream()
            .findFirst()
            .map(it -> new LiveShardedSource(kube, it, CLOCK, _ -> {}));
    if (!command.startsWith("from")) {
      return cluster.isPresent()
          ? cluster.get()
          : new LiveSource(kube, MongoSet.of(sets.getFirst()).orElseThrow(), NO_VARIABLES, _ -> {});
    }
    List<LostSet> lost =
        sets.stream()
            .map(it -> {
              BackupContainer.removeRestore(it);
              return new LostSet(it, List.of(), Map.of("MONGODB_USERNAME", "ann"), Json.object());
            })
            .toList();
    SetRebuilder.Options options =
        new SetRebuilder.Options(
            command.endsWith("sandbox"),
            false,
            Overrides.NONE,
            new RepositorySecret(
                Map.of("RESTIC_PASSWORD", "sesame"), Map.of("RESTIC_CACERT", "CA")),
            NO_VARIABLES,
            set ->
                RepositorySource.certificateNames(set, cluster.map(_ -> "shop"), lost, namespace),
            Instant.now(),
            RestoreRequest.BackupMode.OFF);
    return RepositorySource.of(
        List.of(new Window(0, 9000)), cluster.flatMap(it -> it.archive().cluster()), lost, options);
  }

  private static List<ObjectNode> recipe() throws IOException {
    List<ObjectNode> objects = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("../../examples/mongo"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".yaml")).toList()) {
        ParsedFile.of("", Files.readString(file))
            .trees()
            .forEach(it -> objects.add((ObjectNode) it));
      }
    }
    for (ObjectNode object : objects) {
      Json.with(object, "metadata").put("namespace", "prod");
      if (Meta.kind(object).equals("StatefulSet")) {
        var _ =
            BackupContainer.addForSandbox(
                object.put("apiVersion", "apps/v1"), "prod", ConfigMaps.NONE, Map.of());
      }
    }
    return objects;
  }

  /** An object without its random values, with a line for each named item. */
  private static String stable(ObjectNode object) {
    ObjectNode annotations = Json.with(object, "metadata", "annotations");
    assertThat(annotations.remove(Annotations.RESTORE_ID)).isNotNull();
    if (annotations.isEmpty()) {
      Json.with(object, "metadata").remove("annotations");
    }
    if (Meta.kind(object).equals("Secret")) {
      for (String field : List.of("data", "stringData")) {
        if (object.has(field)) {
          Map<String, String> entries = new TreeMap<>(Fields.strings(object, field));
          ObjectNode masked = object.putObject(field);
          entries.keySet().forEach(key -> masked.put(key, "..."));
          Optional.ofNullable(entries.get("tls-combined.pem"))
              .filter(_ -> field.equals("data"))
              .ifPresent(it -> masked.put("tls-combined.pem", hosts(it)));
        }
      }
    }
    for (JsonNode container : object.at("/spec/template/spec/initContainers")) {
      if (Json.text(container, "name").equals("restore")) {
        List<ObjectNode> variables =
            Fields.objects(container, "env").stream()
                .sorted(Comparator.comparing(it -> Json.text(it, "name")))
                .toList();
        ((ObjectNode) container).putArray("env").addAll(variables);
      }
    }
    return object
        .toString()
        .replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "ID")
        .replace("{\"name\"", "\n  {\"name\"");
  }

  private static String hosts(String base64) {
    String pem = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    byte[] bytes =
        pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")).getBytes(StandardCharsets.UTF_8);
    try {
      return ((X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(bytes)))
          .getSubjectAlternativeNames().stream()
              .map(it -> it.getLast().toString())
              .collect(Collectors.joining(" "));
    } catch (CertificateException e) {
      throw new AssertionError(e);
    }
  }
}
