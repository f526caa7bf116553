package io.setkeeper.benchmarks;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.stall.ProgressSample;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.access.MemberHostnames;
import io.setkeeper.keeper.access.SidecarClusterAccess;
import io.setkeeper.keeper.stall.RestartRequests;
import io.setkeeper.keeper.stall.StallMonitor;
import io.setkeeper.keeper.users.SidecarUserAccess;
import io.setkeeper.keeper.users.UserTask;
import io.setkeeper.keeper.users.UserWorker;
import io.setkeeper.kubernetes.InformerCache;
import io.setkeeper.kubernetes.SecretCache;
import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.kubernetes.StateWriter;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.TempDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cost of one pass of the control loop over an idle set.
 *
 * <p>The pass is the production one: it reads the state, decides, and finds nothing to do. It runs
 * in this process, in the role of the primary's sidecar, against a sandbox of three members with
 * MongoDB 8.0. The time includes mongod's answers. The allocated bytes are those of all threads,
 * including the driver's and the informers'.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(value = 1, jvmArgsAppend = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error")
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 10, time = 1)
@SuppressWarnings("NullAway.Init") // JMH calls the method with @Setup first.
public class PassBench {
  private static final SetScope SCOPE =
      new SetScope(
          "default",
          "mongo",
          Map.of("role", "mongo", "environment", "test"),
          "mongo",
          "cluster.local",
          HostPort.DEFAULT_PORT);

  private final InstantSource clock = InstantSource.system();
  private final Policy policy = Policy.of("rs0");

  /** What {@link #down} closes, the latest first. */
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  private SidecarClusterAccess access;
  private SidecarMemory memory = SidecarMemory.NONE;

  @Setup
  public void up() throws Exception {
    Path state = open(TempDirectory.create("setkeeper-pass-")).path().resolve("state");
    Cli setkeeper = Cli.launcher().at("--state", state.toString());
    opened.push(() -> setkeeper.run("down", "--volumes"));
    try {
      setkeeper.ok("up", "--detach", "--mongod", "8.0", "--timeout", "240");
      connect(state, JsonMapper.shared().readTree(setkeeper.status()).path("primary").asString());
    } catch (Exception | AssertionError e) {
      down();
      throw e;
    }
  }

  private void connect(Path state, String pod) throws IOException {
    Config config = Config.fromKubeconfig(Files.readString(state.resolve("kubeconfig")));
    KubernetesClient client = open(new KubernetesClientBuilder().withConfig(config).build());
    InformerCache cluster = open(new InformerCache(client, SCOPE, () -> {}));
    HostPort own = new HostPort(address(state, pod), HostPort.DEFAULT_PORT);

    access =
        new SidecarClusterAccess(
            new SidecarClusterAccess.Own(pod, own, false),
            cluster,
            new StateWriter(client, SCOPE, cluster, pod, clock),
            open(new Mongods(() -> {})),
            new UserWorker(
                snapshot -> UserTask.of(snapshot, SCOPE, false),
                onChange ->
                    new SidecarUserAccess(
                        new SecretCache(client, SCOPE.namespace(), onChange),
                        SCOPE.statefulSet(),
                        HostPort::host,
                        own,
                        MongodAccess.OPEN,
                        clock),
                _ -> {},
                () -> {},
                () -> {}),
            new MemberHostnames(own, pod),
            new StallMonitor(
                (_, _) -> new ProgressSample.Failed(),
                () -> false,
                () -> {},
                InstantSource.system(),
                InstantSource.system()),
            new RestartRequests(),
            pods -> pods,
            outcome -> outcome,
            _ -> {});
    await("the StatefulSet")
        .atMost(Duration.ofMinutes(1))
        .until(() -> cluster.cached().statefulSet() instanceof StatefulSetView.Known);
  }

  private static String address(Path state, String pod) throws IOException {
    return Pattern.compile("(?m)^([0-9.]+)\\s+" + pod + "\\.")
        .matcher(Files.readString(state.resolve("hosts")))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private <T extends AutoCloseable> T open(T resource) {
    opened.push(resource);
    return resource;
  }

  @Benchmark
  public Reconciliation pass() throws Exception {
    Reconciliation pass = Reconciliation.run(access, policy, clock, memory);
    memory = pass.memory();
    if (pass.outcome().isPresent()) {
      down(); // JMH runs no @TearDown after a failure.
      throw new IllegalStateException("the set is not idle: " + pass.decision());
    }
    return pass;
  }

  @TearDown
  public void down() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }
}
