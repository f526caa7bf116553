package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.NamespaceSetup;
import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The GlusterFS pool of {@code e2e/cluster storage}, with {@code setkeeper glusterfs serve} on its
 * first machine, and with the provisioner and the node driver in the cluster.
 */
final class StoragePool implements AutoCloseable {
  /** The name of the resource lock. The cluster has room for one pool. */
  static final String LOCK = "the GlusterFS pool of e2e/cluster";

  /** The namespace of the provisioner and the node driver. */
  static final String OURS = "setkeeper-glusterfs";

  static final String PLUGIN = "kubernetes.io/glusterfs";
  static final String NO_PLUGIN = "kubernetes.io/glusterfs-without-plugin";

  private static final List<Integer> MACHINES = List.of(1, 2, 3);
  private static final Pattern BRICK = Pattern.compile("Brick1: 10\\.245\\.0\\.1(\\d):(\\S+)");
  private static final String HOOK = "/var/lib/glusterd/hooks/1/delete/pre/S90setkeeper.sh";

  private final Target target;
  private final Node node;
  private final String setkeeper;
  private final Path log;
  private Optional<Process> service = Optional.empty();

  private StoragePool(Target target, Path directory) {
    this.target = target;
    this.node = target.node().orElseThrow();
    this.setkeeper = target.checkout().resolve("setkeeper").toString();
    this.log = directory.resolve("volume-service.log");
  }

  static StoragePool start(Target target, Path directory) {
    try (KubernetesClient client = target.client()) {
      install(client, target.checkout());
    }
    StoragePool pool = new StoragePool(target, directory);
    Run.ok(pool.node.storage("up"));
    for (int machine : MACHINES) {
      pool.on(machine, "mkdir", "/srv/bricks");
      pool.on(machine, "sh", "-c", "\"$0\" glusterfs hook >\"$1\"", pool.setkeeper, HOOK);
      pool.on(machine, "chmod", "+x", HOOK);
    }
    pool.serve();
    return pool;
  }

  /** Does what {@code kubectl apply -k deploy/glusterfs} does, with a second provisioner name. */
  private static void install(KubernetesClient client, Path checkout) {
    TestSet.patiently("the namespace of an earlier pool is gone")
        .until(
            () -> Optional.ofNullable(client.namespaces().withName(OURS).get()),
            namespace -> namespace.filter(HasMetadata::isMarkedForDeletion).isEmpty());
    // Their parameters can't be changed.
    client.storage().v1().storageClasses().withName("glusterfs").delete();
    client.storage().v1().storageClasses().withName("glusterfs-without-plugin").delete();
    for (String file : List.of("namespace", "csi-driver", "access", "provisioner", "node")) {
      Path path = checkout.resolve("deploy/glusterfs/" + file + ".yaml");
      for (HasMetadata object : Manifests.read(client, path)) {
        if (object instanceof Deployment provisioner) {
          provisioner
              .getSpec()
              .getTemplate()
              .getSpec()
              .getContainers()
              .getFirst()
              .setEnv(
                  List.of(new EnvVar("SETKEEPER_PROVISIONERS", PLUGIN + "," + NO_PLUGIN, null)));
        }
        HasMetadata ignored = client.resource(object).createOr(NonDeletingOperation::update);
      }
    }
  }

  /** Runs a command on a machine, and returns its output. */
  String on(int machine, String... command) {
    return Run.ok(node.storage(arguments(machine, command)));
  }

  private static String[] arguments(int machine, String... command) {
    String[] all = new String[command.length + 2];
    all[0] = "exec";
    all[1] = Integer.toString(machine);
    System.arraycopy(command, 0, all, 2, command.length);
    return all;
  }

  /** Starts the volume service. */
  void serve() {
    try {
      Files.writeString(log, "");
      service =
          Optional.of(
              new Cli(
                      () -> new ProcessBuilder(node.storage(arguments(1, setkeeper))),
                      List.of(),
                      Run.LONG)
                  .builder("glusterfs", "serve", "--listen=10.245.0.11", "--bricks=/srv/bricks")
                  .redirectErrorStream(true)
                  .redirectOutput(log.toFile())
                  .start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    TestSet.patiently("the volume service").until(() -> url().isPresent());
  }

  /** Kills the volume service, and waits for its end. */
  void kill() {
    on(1, "pkill", "-KILL", "-f", "glusterfs serve");
    service.ifPresent(process -> process.onExit().join());
    service = Optional.empty();
  }

  /**
   * Describes the recipe's set with a StorageClass for this pool.
   *
   * @param provisioner the class's provisioner, which is also a part of its name
   */
  NamespaceSetup set(String namespace, String provisioner) {
    String resturl = url().orElseThrow();
    String storageClass = provisioner.substring(provisioner.indexOf('/') + 1);
    return TestSet.inNamespace(namespace)
        .editingRecipe(text ->
            text.replace("http://<heketi-rest-url>", resturl)
                .replace("kubernetes.io/glusterfs", provisioner)
                .replace("name: fast", "name: " + storageClass)
                .replace("storage-class: \"fast\"", "storage-class: " + storageClass));
  }

  /** The resturl that the service printed. */
  Optional<String> url() {
    return log()
        .lines()
        .filter(line -> line.startsWith("resturl: "))
        .map(line -> line.substring(9).replace("\"", ""))
        .findFirst();
  }

  /** The service's log. */
  String log() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The names of all volumes. */
  List<String> volumes() {
    return on(1, "gluster", "volume", "list").lines().filter(name -> !name.contains(" ")).toList();
  }

  /** The machine that has the files of a volume. */
  int machineOf(String volume) {
    return Integer.parseInt(brick(volume).group(1));
  }

  /** The directory with the files of a volume. */
  String directoryOf(String volume) {
    return brick(volume).group(2);
  }

  private Matcher brick(String volume) {
    String info = on(1, "gluster", "volume", "info", volume);
    Matcher brick = BRICK.matcher(info);
    assertThat(brick.find()).as(info).isTrue();
    return brick;
  }

  /** Cuts a machine off from the network. */
  void cut(int machine) {
    Run.ok(node.storage("cut", Integer.toString(machine)));
  }

  /** Connects a machine again. */
  void join(int machine) {
    Run.ok(node.storage("join", Integer.toString(machine)));
  }

  @Override
  public void close() {
    kill();
    Run.ok(node.storage("down"));
    try (KubernetesClient client = target.client()) {
      client.namespaces().withName(OURS).delete();
    }
  }
}
