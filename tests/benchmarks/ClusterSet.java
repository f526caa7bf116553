import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The example's replica set on {@code e2e/cluster}, in one namespace after the other. */
final class ClusterSet implements AutoCloseable {
  static {
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
    // A pod that was recreated has another address.
    java.security.Security.setProperty("networkaddress.cache.ttl", "1");
    java.security.Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  private final KubernetesClient kubernetes = connect();
  private final Harness harness;
  private final Mongods mongods;
  private final String[] args;
  private String namespace = "";
  private Map<String, String> addresses = Map.of();
  private long listed;

  /**
   * @param args the benchmark's options, of which it reads {@code --version} and {@code
   *     --mongod-image}
   */
  ClusterSet(Harness harness, String[] args) {
    this.harness = harness;
    this.args = args;
    mongods = new Mongods(harness, this::pods);
  }

  private static KubernetesClient connect() {
    Config config = Config.autoConfigure(null);
    try {
      return new KubernetesClientBuilder().withConfig(config).build();
    } catch (KubernetesClientException notRsa) {
      config.setClientKeyAlgo("EC"); // fabric8 takes every PKCS #8 key for an RSA key
      return new KubernetesClientBuilder().withConfig(config).build();
    }
  }

  KubernetesClient kubernetes() {
    return kubernetes;
  }

  Mongods mongods() {
    return mongods;
  }

  String namespace() {
    return namespace;
  }

  /** Continues in this namespace, and creates it if it is missing. */
  void use(String name) {
    namespace = name;
    listed = 0;
    System.err.println(name);
    kubernetes
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .serverSideApply();
  }

  /** Runs the deed in a new namespace, and deletes that. */
  void inNamespace(String name, Harness.Deed deed) throws Exception {
    use(name);
    try {
      deed.run();
    } finally {
      mongods.close();
      delete(name);
    }
  }

  /** Deletes a namespace, and waits until it is gone. */
  void delete(String name) throws Exception {
    kubernetes.apps().statefulSets().inNamespace(name).delete();
    kubernetes.namespaces().withName(name).delete();
    harness.await(name + " is gone", () -> kubernetes.namespaces().withName(name).get() == null);
  }

  /** The recipe as {@code modernize} writes it, with a change to the StatefulSet. */
  List<HasMetadata> recipe(UnaryOperator<StatefulSet> change) throws Exception {
    return recipe(List.of("--storage-class", "standard"), change);
  }

  /** The same with these options of {@code modernize}, which must name a StorageClass. */
  List<HasMetadata> recipe(List<String> options, UnaryOperator<StatefulSet> change)
      throws Exception {
    String tag = Harness.option(args, "--version", "0.1.0-SNAPSHOT");
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    Path said = directory.resolve("said");
    Path output = directory.resolve("modern");
    List<String> command =
        new ArrayList<>(
            List.of(
                "./setkeeper",
                "modernize",
                "--kubernetes",
                kubernetes.getKubernetesVersion().getMajor()
                    + "."
                    + kubernetes.getKubernetesVersion().getMinor().replaceAll("[^0-9].*", ""),
                "--sidecar-image",
                "setkeeper/keeper:" + tag,
                "--namespace",
                namespace,
                "-o",
                output.toString(),
                "examples/mongo"));
    command.addAll(options);
    Process modernize =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    if (modernize.waitFor() != 0) {
      throw new IllegalStateException(Files.readString(said));
    }
    String mongod = Harness.option(args, "--mongod-image", "setkeeper/mongod:8.0");
    List<HasMetadata> objects = new ArrayList<>();
    try (Stream<Path> files = Files.walk(output)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".yaml")).sorted().toList()) {
        String text =
            Files.readString(file)
                .replaceAll("(?m)^(\\s*-?\\s*image:\\s*)mongo\\s*$", "$1" + mongod);
        try (InputStream in =
            new java.io.ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))) {
          objects.addAll(kubernetes.load(in).items());
        }
      }
    }
    Harness.delete(directory);
    return objects.stream()
        .map(object -> object instanceof StatefulSet set ? change.apply(set) : object)
        .toList();
  }

  /** The StatefulSet with an image of the old sidecar, and without probes and hook. */
  StatefulSet withOldSidecar(StatefulSet recipe, String image) {
    return recipe
        .edit()
        .editSpec()
        .editTemplate()
        .editSpec()
        .withTerminationGracePeriodSeconds(10L)
        .removeMatchingFromInitContainers(c -> c.getName().equals("mongo-sidecar"))
        .removeMatchingFromContainers(c -> c.getName().equals("mongo-sidecar"))
        .editMatchingContainer(c -> c.getName().equals("mongo"))
        .withLifecycle(null)
        .withReadinessProbe(null)
        .endContainer()
        .addNewContainer()
        .withName("mongo-sidecar")
        .withImage(image)
        .withEnv(
            new EnvVar("MONGO_SIDECAR_POD_LABELS", "role=mongo,environment=test", null),
            new EnvVar("KUBERNETES_MONGO_SERVICE_NAME", "mongo", null),
            new EnvVar("KUBE_NAMESPACE", namespace, null))
        .endContainer()
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }

  /** The ids of the processes of a container. */
  List<Long> processes(String pod, String container) throws Exception {
    var status = kubernetes.pods().inNamespace(namespace).withName(pod).get().getStatus();
    return NodeProcesses.of(
        Stream.concat(
                status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
            .filter(it -> it.getName().equals(container))
            .findFirst()
            .orElseThrow()
            .getContainerID());
  }

  void create(List<HasMetadata> objects) {
    objects.forEach(object -> kubernetes.resource(object).inNamespace(namespace).create());
  }

  /** Restarts the pods one by one, and waits for the end. */
  void restart() throws Exception {
    statefulSet().rolling().restart();
    awaitRollout();
  }

  void awaitRollout() throws Exception {
    harness.await(
        "the rollout",
        () -> {
          StatefulSet now = statefulSet().get();
          var status = now.getStatus();
          return now.getMetadata().getGeneration().equals(status.getObservedGeneration())
              && status.getUpdateRevision().equals(status.getCurrentRevision())
              && now.getSpec().getReplicas().equals(status.getReadyReplicas());
        });
  }

  String uri() {
    return uri(3);
  }

  String uri(int members) {
    return IntStream.range(0, members)
        .mapToObj(i -> "mongo-%d.mongo.%s.svc.cluster.local:27017".formatted(i, namespace))
        .collect(Collectors.joining(",", "mongodb://", "/?replicaSet=rs0"));
  }

  RollableScalableResource<StatefulSet> statefulSet() {
    return kubernetes.apps().statefulSets().inNamespace(namespace).withName("mongo");
  }

  private List<Pod> list() {
    return kubernetes.pods().inNamespace(namespace).withLabel("role", "mongo").list().getItems();
  }

  /**
   * The addresses of the pods that have one. They are read once a second, so that polling costs
   * little.
   */
  Map<String, String> pods() {
    if (System.nanoTime() - listed > 1_000_000_000L) {
      addresses = addresses();
      listed = System.nanoTime();
    }
    return addresses;
  }

  private Map<String, String> addresses() {
    return list().stream()
        .filter(pod -> pod.getStatus().getPodIP() != null)
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(),
                pod -> pod.getStatus().getPodIP(),
                (one, other) -> one,
                TreeMap::new));
  }

  @Override
  public void close() {
    mongods.close();
    kubernetes.close();
  }
}
