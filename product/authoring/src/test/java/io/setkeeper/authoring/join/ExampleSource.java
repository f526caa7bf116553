package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.JoinPurpose;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.authoring.create.Platform;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.BackupOptions;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.mongodb.survey.ServerSurvey;
import io.setkeeper.mongodb.survey.StartupOptions;
import io.setkeeper.mongodb.survey.SurveyProbe.Role;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.Environment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A source in the shape of Bitnami's replica set, which a test changes before it joins. */
final class ExampleSource {
  static final String HOST = "old-0.old-headless.legacy.svc.cluster.local";
  static final String TLS = "net: {tls: {mode: 'requireTLS', CAFile: '/certs/ca'}}";

  final Instant now = Instant.now();
  final ObjectNode object =
      yaml(
          """
          kind: StatefulSet
          metadata: {name: old, namespace: legacy}
          spec:
            selector: {matchLabels: {app: old, component: mongodb}}
            template:
              metadata: {labels: {app: old, component: mongodb, version: "1"}}
              spec:
                containers:
                - name: mongodb
                  image: docker.io/bitnami/mongodb:7.0.14-debian-12-r0
                  command: [/scripts/setup.sh]
                  env:
                  - {name: MONGODB_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: old, key: password}}}
                  - {name: MONGODB_REPLICA_SET_KEY_FILE, value: /secrets/key}
                  volumeMounts:
                  - {name: secrets, mountPath: /secrets}
                  - {name: data, mountPath: /data/db}
                volumes:
                - {name: secrets, secret: {secretName: old}}
                - {name: data, persistentVolumeClaim: {claimName: data}}
          """);
  final ObjectNode secret = yaml("stringData: {password: hunter2, key: oldkey123}");
  final List<JsonNode> policies = new ArrayList<>();
  final List<Member> members =
      new ArrayList<>(
          List.of(
              Member.voter(0, HostPort.parse(HOST)),
              Member.arbiter(
                  1, HostPort.parse("old-arbiter-0.old-arbiter.legacy.svc.cluster.local"))));
  String options = "security: {keyFile: '/key'}";
  String version = "7.0.14-8";
  String namespace = "shop";
  Role role = Role.PRIMARY;
  long gibibytes = 1;
  Set<String> users = Set.of("root@admin");
  Optional<OplogWindow> oplog = Optional.empty();
  Optional<CertificateText> served = Optional.empty();
  Optional<CertificateText> given = Optional.empty();
  Optional<String> context = Optional.empty();
  Optional<BackupOptions> backup = Optional.empty();
  Platform platform = Platform.DEFAULT;
  String setName = "rs0";
  List<String> writeModes = List.of();
  long defaultAcknowledgments;
  boolean defaultsToOne;
  boolean acceptsRisks;
  boolean hasImageAndStorage;
  boolean isUnmanaged;
  boolean standby;
  String capabilities = "";
  NetworkSettings network = NetworkSettings.NONE;

  static ObjectNode yaml(String text) {
    return ParsedFile.of("test", text).trees().getFirst().deepCopy().asObject();
  }

  ObjectNode pod() {
    return object.withObject("/spec/template/spec");
  }

  ObjectNode container() {
    return pod().withObject("/containers/0");
  }

  /** Gives it TLS, with the CA's certificate and key in its Secret. */
  CertificateAuthority withTls() {
    CertificateAuthority ca = CertificateAuthority.create(now);
    options += ", " + TLS;
    served = Optional.of(ca.issue("CN=old", List.of(HOST), now).withoutKey());
    Json.with(secret, "stringData")
        .put("unrelated", CertificateAuthority.create(now).text().text())
        .put("ca-cert", ca.certificate().text())
        .put("ca-key", ca.text().keyText());
    return ca;
  }

  SourceWorkload workload() {
    return new SourceWorkload(
        new JoinAddress.Workload("legacy", Meta.kind(object).toLowerCase(Locale.ROOT), "old"),
        object,
        Map.of(
            Kind.POD,
                List.of(runningPod("old-0", "mongodb"), runningPod("old-arbiter-0", "arbiter")),
            Kind.SERVICE,
                List.of(
                    yaml(
                        "{metadata: {name: old-headless}, spec: {selector: {app: old}, ports: [{port: 27017}]}}")),
            Kind.NETWORK_POLICY, policies,
            Kind.PERSISTENT_VOLUME_CLAIM,
                List.of(
                    yaml(
                        "{metadata: {name: data}, spec: {resources: {requests: {storage: 8Gi}}}}"))),
        (kind, name) -> Optional.of(secret).filter(_ -> kind == Kind.SECRET && name.equals("old")),
        isUnmanaged);
  }

  private JsonNode runningPod(String name, String component) {
    return yaml("{metadata: {name: %s, labels: {app: old, component: %s}, annotations: {setkeeper.io/capabilities: '%s'}}, status: {phase: Running}}"
            .formatted(name, component, capabilities))
        .set("spec", pod());
  }

  NewSet join() {
    SourceWorkload workload = workload();
    StartupOptions parsed = new StartupOptions(BsonDocument.parse("{" + options + "}"));
    ServerSurvey.Replication replication =
        new ServerSurvey.Replication(
            new ReplicaSetConfig(
                setName, new ConfigVersion(1, 1), members, Optional.of("123456789012345678901234")),
            members.getFirst().host(),
            List.of(PeerView.of(0, MemberState.PRIMARY, true, OpTime.NONE)),
            oplog,
            defaultsToOne,
            defaultAcknowledgments,
            writeModes,
            Optional.empty());
    JoinSource.Server server =
        new JoinSource.Server(
            HostPort.parse(HOST),
            role,
            new ServerSurvey(
                version,
                parsed,
                gibibytes << 30,
                Set.of("shop"),
                users,
                Optional.of(replication).filter(_ -> role == Role.PRIMARY)),
            parsed.keyFile().flatMap(_ -> workload.key()).map(MemberKeys::parse),
            served.flatMap(it -> SourceTls.of(it, workload.pemTexts())));
    Quantity size = Quantity.parse("2Gi").orElseThrow();
    return JoiningSet.fit(
        new JoinRequest(
            workload.address(),
            standby ? JoinPurpose.STANDBY : JoinPurpose.MIGRATION,
            context,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            acceptsRisks,
            hasImageAndStorage,
            hasImageAndStorage,
            new Environment(Map.of()),
            _ -> Optional.empty()),
        new JoinSource(
            Optional.of(workload),
            Optional.of(server),
            given,
            SourceKinds.ofWorkload(workload).stream().toList()),
        new NewSet(
            "shop",
            NewSet.DEFAULT_DOMAIN,
            new NewSet.Members(3, "mongo:8.0", size, "1", size, platform),
            new NewSet.User("shop-app", "shop", "readWrite"),
            new CertificateSource.OwnCa(),
            List.of(),
            new ModernizeOptions(
                    "setkeeper/keeper:1", true, Optional.empty(), Optional.empty(), namespace)
                .withBackup(backup)
                .withNetwork(network),
            Optional.empty()),
        "",
        now);
  }
}
