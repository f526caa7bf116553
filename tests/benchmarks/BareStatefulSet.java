import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.core.users.ConnectionOptions;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.Document;

/**
 * Three mongods on the workers without a sidecar, for comparison with a {@link ReferenceSet}. They
 * have its image, parameters, volumes, timeouts and connection options, but neither authentication
 * nor TLS.
 */
record BareStatefulSet(Harness harness, ClusterSet cluster) {
  private static final String SERVICE =
      """
      metadata: {name: mongo}
      spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {role: mongo}}
      """;
  private static final String STATEFUL_SET =
      """
      metadata: {name: mongo}
      spec:
        serviceName: mongo
        replicas: 3
        podManagementPolicy: Parallel
        selector: {matchLabels: {role: mongo}}
        template:
          metadata: {labels: {role: mongo}}
          spec:
            terminationGracePeriodSeconds: 1
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {role: mongo}}}
            containers:
            - name: mongo
              command: [mongod, --replSet=rs0, --bind_ip_all]
              readinessProbe: {tcpSocket: {port: 27017}, periodSeconds: 2}
              volumeMounts: [{name: data, mountPath: /data/db}]
      """;

  /** The settings that Setkeeper gives a set on several nodes. */
  private static final String SETTINGS =
      "{electionTimeoutMillis: 4000, heartbeatIntervalMillis: 200, heartbeatTimeoutSecs: 1}";

  /** Creates and initiates the set, and waits until all members are healthy. */
  void createLike(StatefulSet reference) throws Exception {
    StatefulSet set = Serialization.unmarshal(STATEFUL_SET, StatefulSet.class);
    ElectionTimeouts.place(set);
    set.getSpec().setVolumeClaimTemplates(reference.getSpec().getVolumeClaimTemplates());
    var pod = set.getSpec().getTemplate().getSpec();
    var referencePod = reference.getSpec().getTemplate().getSpec();
    pod.setSecurityContext(referencePod.getSecurityContext());
    Container mongod = pod.getContainers().getFirst();
    Container model = referencePod.getContainers().getFirst();
    mongod.setImage(model.getImage());
    mongod.setResources(model.getResources());
    mongod.setArgs(
        model.getCommand().stream().filter(it -> it.startsWith("--setParameter=")).toList());
    cluster.create(List.of(Serialization.unmarshal(SERVICE, Service.class), set));
    cluster.awaitRollout();

    List<Document> members =
        IntStream.range(0, 3)
            .mapToObj(id -> new Document("_id", id).append("host", host("mongo-" + id)))
            .toList();
    Document config =
        new Document("_id", "rs0")
            .append("members", members)
            .append("settings", Document.parse(SETTINGS));
    awaitSuccess("mongo-0", new Document("replSetInitiate", config));
    cluster.mongods().awaitHealthy(3);
  }

  /** Makes the member on this node the primary, and returns its pod. */
  String movePrimaryTo(String node) throws Exception {
    cluster.mongods().awaitHealthy(3);
    String pod =
        cluster
            .kubernetes()
            .pods()
            .inNamespace(cluster.namespace())
            .withField("spec.nodeName", node)
            .list()
            .getItems()
            .getFirst()
            .getMetadata()
            .getName();
    awaitSuccess(pod, new Document("replSetStepUp", 1));
    harness.await(pod + " is primary", () -> cluster.mongods().primary().equals(pod));
    return pod;
  }

  /** The connection string, with the options of a connection Secret. */
  String uri() {
    return "%s&w=majority&%s"
        .formatted(
            cluster.uri().replace("/?", "/" + ReferenceSet.NAME + "?"),
            ConnectionOptions.FAILOVER.text());
  }

  private void awaitSuccess(String pod, Document command) throws Exception {
    try (MongoClient client =
        MongoClients.create("mongodb://%s/?directConnection=true".formatted(host(pod)))) {
      harness.await(command.toJson(), () -> BareSet.succeeds(client.getDatabase("admin"), command));
    }
  }

  private String host(String pod) {
    return "%s.mongo.%s.svc.cluster.local:27017".formatted(pod, cluster.namespace());
  }
}
