import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A benchmark for what a client sees of the operations that replace all pods of a set with
 * authentication: {@code tls on}, {@code rotate key-file} with TLS, and {@code tls off}, beside a
 * rolling restart with TLS.
 *
 * <p>Run it like {@link OnCluster}: {@code e2e/cluster enter java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/Rotations.java [--runs N] [--version IMAGES' TAG] [--mongod-image IMAGE]}. It
 * needs {@code openssl}.
 *
 * <p>Each operation replaces the pods twice, so the set is also restarted twice in each of the
 * {@code N} rounds (1 by default).
 */
public final class Rotations {
  private static final long ASK_MILLIS = 500;
  private static final long WRITE_PAUSE_MILLIS = 40;
  private static final String USER = "keeper";
  private static final String PASSWORD = "correct-horse";

  private final Harness harness;
  private final ClusterSet set;

  private Rotations(Harness harness, ClusterSet set) {
    this.harness = harness;
    this.set = set;
  }

  public static void main(String[] args) throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "1"));
    Harness harness = new Harness(ASK_MILLIS);
    try (ClusterSet set = new ClusterSet(harness, args)) {
      set.inNamespace("figures-rotations", () -> new Rotations(harness, set).measure(runs));
    }
    harness.print();
  }

  private void measure(int runs) throws Exception {
    secret("key", Map.of("key", "TheMembersKnowEachOtherByThisKeyOfTheirs"));
    secret("tls", certificates());
    set.create(set.recipe(Rotations::withAuth));
    set.awaitRollout();
    String uri = set.uri().replace("://", "://" + USER + ":" + PASSWORD + "@");
    try (Writer writer = new Writer(uri, WRITE_PAUSE_MILLIS)) {
      harness.await("writes", () -> writer.done() > 100);
      for (int run = 1; run <= runs; run++) {
        underWrites(
            writer,
            "tls on",
            () -> setkeeper("tls", "on", "--secret", "tls", "--clients-without-certificates"));
        underWrites(writer, "two rolling restarts", this::restartTwice);
        underWrites(writer, "rotate key-file", () -> setkeeper("rotate", "key-file"));
        underWrites(writer, "tls off", () -> setkeeper("tls", "off"));
      }
      harness.note("acknowledged writes that are not there", writer.end().size());
    }
  }

  private void underWrites(Writer writer, String what, Harness.Deed action) throws Exception {
    int failures = writer.failures();
    long start = System.nanoTime();
    action.run();
    int done = writer.done();
    harness.await("writes", () -> writer.done() >= done + 50);
    harness.note(what + ": longest stall (s)", writer.stall(start).length());
    harness.note(what + ": failed writes", writer.failures() - failures);
  }

  private void restartTwice() throws Exception {
    set.restart();
    set.restart();
  }

  private void setkeeper(String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of("./setkeeper"));
    command.addAll(List.of(words));
    command.addAll(List.of("--kubeconfig", System.getenv("KUBECONFIG"), "-n", set.namespace()));
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().putAll(Map.of("MONGODB_USERNAME", USER, "MONGODB_PASSWORD", PASSWORD));
    run(process);
  }

  private static void run(ProcessBuilder builder) throws Exception {
    Process process = builder.redirectErrorStream(true).start();
    List<String> said = process.inputReader().lines().toList();
    if (process.waitFor() != 0) {
      throw new IllegalStateException(builder.command() + "\n" + String.join("\n", said));
    }
  }

  /** One certificate for all members, which is also its own authority. */
  private Map<String, String> certificates() throws Exception {
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    String command =
        "openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=mongo -keyout key -out crt"
            + " -addext subjectAltName=DNS:*.mongo.%s.svc.cluster.local".formatted(set.namespace());
    try {
      run(new ProcessBuilder(command.split(" ")).directory(directory.toFile()));
      String certificate = Files.readString(directory.resolve("crt"));
      String key = Files.readString(directory.resolve("key"));
      return Map.of("ca.crt", certificate, "tls-combined.pem", certificate + key);
    } finally {
      Harness.delete(directory);
    }
  }

  private void secret(String name, Map<String, String> data) {
    set.create(
        List.of(
            new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withStringData(data)
                .build()));
  }

  private static StatefulSet withAuth(StatefulSet set) {
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    Container mongod = container(pod, "mongo");
    mongod.getCommand().add("--keyFile=/etc/key/key");
    mountKey(pod, mongod, 0400);
    Container sidecar = container(pod, "mongo-sidecar");
    sidecar.getEnv().add(new EnvVar("MONGODB_USERNAME", USER, null));
    sidecar.getEnv().add(new EnvVar("MONGODB_PASSWORD", PASSWORD, null));
    sidecar.getEnv().add(new EnvVar("SETKEEPER_KEY_FILE", "/etc/key/key", null));
    mountKey(pod, sidecar, 0444);
    return set;
  }

  private static Container container(PodSpec pod, String name) {
    return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .filter(it -> it.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static void mountKey(PodSpec pod, Container container, int mode) {
    String volume = "key-of-" + container.getName();
    pod.getVolumes()
        .add(
            new VolumeBuilder()
                .withName(volume)
                .withNewSecret()
                .withSecretName("key")
                .withDefaultMode(mode)
                .endSecret()
                .build());
    container
        .getVolumeMounts()
        .add(new VolumeMountBuilder().withName(volume).withMountPath("/etc/key").build());
  }
}
