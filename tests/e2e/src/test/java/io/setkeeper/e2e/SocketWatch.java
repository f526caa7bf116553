package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Signals;
import io.setkeeper.fixture.TestSet;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.bson.Document;

/**
 * The view of somebody who may forward ports and has no password. Five times a second, it lists the
 * listening sockets in the pods of a set and of its restores, and tries each new one.
 */
final class SocketWatch implements AutoCloseable {
  private static final int MEMBER_PORT = 27017;
  private static final int SIDECAR_PORT = 8427;
  private static final int BACKUP_PORT = 8428;
  private static final int UNAUTHORIZED = 13;
  private static final int TIMEOUT_SECONDS = 5;

  private final TestSet set;
  private final SharedIndexInformer<Pod> pods;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, ContainerProcess> processOfPod = new HashMap<>();
  private final Set<ListeningSocket> tried = ConcurrentHashMap.newKeySet();
  private final Set<ListeningSocket> unknown = ConcurrentHashMap.newKeySet();
  private final Queue<String> findings = new ConcurrentLinkedQueue<>();
  private final Queue<String> refusals = new ConcurrentLinkedQueue<>();

  SocketWatch(TestSet set) {
    this.set = set;
    this.pods = set.client().pods().inAnyNamespace().inform();
    var _ =
        timer.scheduleWithFixedDelay(() -> reporting(this::scan), 0, 200, TimeUnit.MILLISECONDS);
  }

  /** The sockets that were unknown, or have given something away. */
  List<String> findings() {
    return List.copyOf(findings);
  }

  /**
   * The sockets that have refused the client, as {@code NAMESPACE/POD WHAT}. {@code WHAT} is the
   * port, or the data directory of a temporary mongod.
   */
  private List<String> refusals() {
    return List.copyOf(refusals);
  }

  /** Fails unless such a socket was tried. A temporary mongod that was missed shows nothing. */
  void assertWasRefusedBy(String regex) {
    TestSet.patiently("a refusal by " + regex)
        .untilAsserted(() -> assertThat(refusals()).anyMatch(it -> it.matches(regex)));
  }

  private void reporting(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      findings.add("the watch has failed: " + e);
    }
  }

  private void scan() {
    for (Pod pod : ownPods()) {
      for (ListeningSocket socket : sockets(pod)) {
        if (tried.add(socket)) {
          Thread.ofVirtual().start(() -> reporting(() -> examine(pod, socket)));
        }
      }
    }
  }

  private List<Pod> ownPods() {
    List<Pod> all = pods.getStore().list();
    Set<String> namespaces =
        all.stream()
            .filter(this::restoresTheSet)
            .map(it -> it.getMetadata().getNamespace())
            .collect(Collectors.toCollection(TreeSet::new));
    namespaces.add(set.namespace());
    return all.stream()
        .filter(it -> namespaces.contains(it.getMetadata().getNamespace()))
        .filter(it -> Containers.statuses(it).anyMatch(c -> c.getState().getTerminated() == null))
        .toList();
  }

  private boolean restoresTheSet(Pod pod) {
    return Containers.of(pod.getSpec())
        .flatMap(it -> it.getEnv().stream())
        .anyMatch(it ->
            it.getName().equals("SETKEEPER_BACKUP_OF")
                && String.valueOf(it.getValue()).startsWith(set.namespace() + "/"));
  }

  private List<ListeningSocket> sockets(Pod pod) {
    String uid = pod.getMetadata().getUid();
    ContainerProcess process = processOfPod.get(uid);
    if (process == null || !process.isIn(pod)) {
      process =
          ContainerProcess.allIn(pod).filter(ContainerProcess::isMain).findFirst().orElse(null);
      processOfPod.put(uid, process);
    }
    return process == null ? List.of() : ListeningSocket.beside(process);
  }

  /** A socket that has not answered is tried again at the next scan, if it still listens. */
  private void examine(Pod pod, ListeningSocket socket) {
    Optional<ContainerProcess> owner =
        ContainerProcess.allIn(pod).filter(socket::belongsTo).findAny();
    String where = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    if (owner.isEmpty() || owner.get().program().isEmpty()) {
      tried.remove(socket);
      return;
    }
    String what =
        owner
            .get()
            .option("--dbpath")
            .filter(_ -> socket.port() != MEMBER_PORT)
            .orElse("" + socket.port());
    // A temporary mongod may listen for less than a second. Its parent must wait for this try.
    Optional<ContainerProcess> parent =
        owner.get().parent().filter(it -> what.startsWith("/") && it.isIn(pod));
    parent.ifPresent(it -> Signals.sendIfAlive("STOP", it.pid()));
    try (LocalPortForward forward = set.client().pods().resource(pod).portForward(socket.port())) {
      fault(pod, owner.get(), socket, forward.getLocalPort())
          .ifPresentOrElse(
              it -> findings.add("%s %s: %s".formatted(where, what, it)),
              () -> refusals.add(where + " " + what));
    } catch (IOException | MongoException | KubernetesClientException noAnswer) {
      tried.remove(socket);
    } finally {
      parent.ifPresent(it -> Signals.sendIfAlive("CONT", it.pid()));
    }
  }

  private Optional<String> fault(
      Pod pod, ContainerProcess owner, ListeningSocket socket, int forwarded) throws IOException {
    String program = owner.program();
    boolean isServer = program.equals("mongod") || program.equals("mongos");
    if (isServer && socket.port() == MEMBER_PORT) {
      return faultOfServer(forwarded, owner.read("cmdline").contains("requireTLS"));
    }
    if (isServer && socket.isLoopback()) {
      return credentialsOf(owner).or(() -> faultOfServer(forwarded, false));
    }
    if (program.equals("java") && socket.port() == SIDECAR_PORT) {
      // Its health and its metrics are public. It confirms no password but the right one.
      return unless(
          firstLine(forwarded, "POST /report HTTP/1.0\r\nContent-Length: 5\r\n\r\nguess"), " 503 ");
    }
    if (program.equals("java") && socket.port() == BACKUP_PORT && socket.isLoopback()) {
      return unless(
          firstLine(forwarded, "{\"since\": 0, \"minimum\": 1, \"token\": \"guess\"}\n"),
          "does not have the pod's password");
    }
    if (socket.isLoopback() && pod.getMetadata().getLabels().containsKey(Labels.MAINTENANCE_OF)) {
      // The CronJob's CLI forwards these ports to the members, and adds no credentials.
      return faultOfServer(forwarded, true);
    }
    // Its owner may be exiting, or only be testing whether the port is free.
    if (unknown.add(socket)) {
      throw new IOException("the next scan will show whether it still listens");
    }
    return Optional.of("%s has an unknown socket: %s".formatted(program, socket));
  }

  private static Optional<String> credentialsOf(ContainerProcess server) {
    return Stream.of(server.read("environ").split("\0", -1))
        .map(it -> it.replaceFirst("(?s)=.*", ""))
        .filter(it -> it.matches("(SECOND_)?(RESTIC|AWS|MONGODB)_.*"))
        .findFirst()
        .map("it has the variable "::concat);
  }

  /** The localhost exception would allow {@code replSetGetStatus}, and then the first user. */
  private static Optional<String> faultOfServer(int port, boolean hasTls) {
    try (MongoClient client = MongoClients.create(anonymous(port, hasTls))) {
      return Stream.of(
              new Document("find", "system.users"),
              new Document("listDatabases", 1),
              new Document("replSetGetStatus", 1))
          .filter(command -> !isRefused(client, command))
          .findFirst()
          .map(command -> "it does not require authentication for " + command.toJson());
    }
  }

  private static boolean isRefused(MongoClient client, Document command) {
    try {
      var _ = client.getDatabase("admin").runCommand(command);
      return false;
    } catch (MongoCommandException e) {
      if (e.getErrorCodeName().matches(".*(Shutdown|Interrupted).*")) {
        throw e;
      }
      return e.getErrorCode() == UNAUTHORIZED;
    }
  }

  private static MongoClientSettings anonymous(int port, boolean hasTls) {
    return MongoClientSettings.builder()
        .applicationName("setkeeper-e2e")
        .applyToClusterSettings(it ->
            it.hosts(List.of(new ServerAddress("127.0.0.1", port)))
                .serverSelectionTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS))
        .applyToSocketSettings(it -> it.readTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS))
        .applyToSslSettings(
            it -> it.enabled(hasTls).invalidHostNameAllowed(true).context(trustingAll()))
        .build();
  }

  private static SSLContext trustingAll() {
    try {
      return SSLUtils.sslContext(null, SSLUtils.trustManagers(null, null, true, null, null));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String firstLine(int port, String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(TIMEOUT_SECONDS * 1000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String line =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
              .readLine();
      if (line == null) {
        throw new IOException("the connection was closed");
      }
      return line;
    }
  }

  private static Optional<String> unless(String answer, String refusal) {
    return answer.contains(refusal) ? Optional.empty() : Optional.of("it answers " + answer);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    pods.close();
  }
}
