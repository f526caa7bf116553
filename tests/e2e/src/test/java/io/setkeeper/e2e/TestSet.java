package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;
import io.setkeeper.testkit.Writer;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;

/**
 * A StatefulSet of mongods in its own namespace. Closing it deletes the namespace, without waiting
 * for the end.
 */
final class TestSet implements AutoCloseable {
  /** The time-out for each wait. It is long, because the machine may be busy with other work. */
  static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final Target target;
  private final KubernetesClient client;
  private final Mongods mongods;
  private final String namespace;
  private final String name;

  private final String login;

  private TestSet(Target target, String namespace, String name, String login) {
    this(target, namespace, name, login, _ -> {});
  }

  private TestSet(
      Target target,
      String namespace,
      String name,
      String login,
      Consumer<MongoClientSettings.Builder> security) {
    this.target = target;
    this.namespace = namespace;
    this.name = name;
    this.login = login;
    this.client = target.client();
    this.mongods = new Mongods(client, login, security);
  }

  /** Creates an empty namespace for a set. */
  static TestSet in(Target target, String namespace, String name) {
    return in(target, namespace, name, "");
  }

  /** Creates an empty namespace for a set whose mongods require a login, {@code USER:PASSWORD}. */
  static TestSet in(Target target, String namespace, String name, String login) {
    TestSet set = new TestSet(target, namespace, name, login);
    set.deleteNamespace();
    set.client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();
    return set;
  }

  /** A set that somebody else has created. */
  static TestSet existing(Target target, String namespace, String name) {
    return new TestSet(target, namespace, name, "");
  }

  /**
   * Returns the same set for another user, {@code USER:PASSWORD}. The caller closes only one of
   * both.
   */
  TestSet as(String other) {
    return new TestSet(target, namespace, name, other);
  }

  /**
   * Returns the same set with credentials and TLS for its mongods. The caller closes only one of
   * both.
   */
  TestSet securedBy(Consumer<MongoClientSettings.Builder> security) {
    return new TestSet(target, namespace, name, login, security);
  }

  /** Returns another set of the same namespace. The caller closes only one of both. */
  TestSet beside(String other) {
    return new TestSet(target, namespace, other, login);
  }

  /**
   * Creates or updates an object. It does not use server-side apply, for which Kubernetes 1.20
   * needs all defaults spelled out.
   */
  void apply(HasMetadata object) {
    HasMetadata ignored =
        unhindered(
            () ->
                client
                    .resource(object)
                    .inNamespace(namespace)
                    .createOr(NonDeletingOperation::update));
  }

  /** Starts a client that writes on the usual route, and waits until it writes. */
  Writer startWriter(String collection) {
    return Route.to(this).startWriter(collection);
  }

  /** Changes the StatefulSet, as a user does with {@code kubectl edit}. */
  void edit(UnaryOperator<StatefulSet> change) {
    StatefulSet ignored = unhindered(() -> statefulSet().edit(change));
  }

  /**
   * Repeats a change after a conflict. fabric8 reads an object before it writes it, and is refused
   * if a controller or the kubelet wrote in between.
   */
  private static <T> T unhindered(Callable<T> change) {
    return await("a change without a conflict")
        .atMost(TIMEOUT)
        .ignoreExceptionsMatching(
            e ->
                e instanceof KubernetesClientException refused
                    && refused.getCode() == HttpURLConnection.HTTP_CONFLICT)
        .until(change, Objects::nonNull);
  }

  RollableScalableResource<StatefulSet> statefulSet() {
    return client.apps().statefulSets().inNamespace(namespace).withName(name);
  }

  void scale(int replicas) {
    statefulSet().scale(replicas);
  }

  /** Returns the existing pods by ordinal. */
  List<Pod> pods() {
    return client.pods().inNamespace(namespace).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().matches(name + "-[0-9]+"))
        .sorted(Comparator.comparingInt(TestSet::ordinal))
        .map(Images::there)
        .toList();
  }

  /** Returns the UIDs of the pods by ordinal. */
  List<String> uids() {
    return pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
  }

  /**
   * Returns a pod. Empty while it does not exist, between its end and the creation of its
   * successor.
   */
  Optional<Pod> findPod(String podName) {
    return Optional.ofNullable(client.pods().inNamespace(namespace).withName(podName).get())
        .map(Images::there);
  }

  /** Returns a pod that must exist. */
  Pod pod(String podName) {
    Optional<Pod> pod = findPod(podName);
    assertThat(pod).as("pod %s", podName).isPresent();
    return pod.orElseThrow();
  }

  /** Returns how often the kubelet restarted a container. */
  int restarts(String podName, String container) {
    return Containers.statuses(pod(podName))
        .filter(status -> status.getName().equals(container))
        .mapToInt(ContainerStatus::getRestartCount)
        .sum();
  }

  /** Deletes a pod, and waits until its successor exists and the set is whole. */
  void deleteAndAwaitAnew(String podName) {
    String before = pod(podName).getMetadata().getUid();
    delete(podName);
    patiently(podName + " anew")
        .until(
            () ->
                findPod(podName).filter(p -> !p.getMetadata().getUid().equals(before)).isPresent());
    awaitWhole(3, 3);
  }

  void delete(String podName) {
    client.pods().inNamespace(namespace).withName(podName).delete();
  }

  /** Kills the process of a container with SIGKILL, on e2e/cluster or in a sandbox. */
  void kill(String podName, String container) {
    if (target.sandbox().isEmpty()) {
      target.node().orElseThrow().killContainer(pod(podName), container);
      return;
    }
    Optional<ProcessHandle> process =
        Setkeeper.status(Setkeeper.direct(this))
            .path("processes")
            .valueStream()
            .filter(it -> it.path("pod").asString().equals(podName))
            .filter(it -> it.path("container").asString().equals(container))
            .findFirst()
            .flatMap(it -> ProcessHandle.of(it.path("pid").asLong()));
    assertThat(process.map(ProcessHandle::destroyForcibly)).contains(true);
  }

  /** Deletes the claims of a pod. Its volumes are deleted once the pod is gone. */
  void deleteClaimsOf(String podName) {
    client.persistentVolumeClaims().inNamespace(namespace).list().getItems().stream()
        .filter(claim -> claim.getMetadata().getName().endsWith("-" + podName))
        .forEach(claim -> client.resource(claim).delete());
  }

  /** Returns the set as its primary reports it. Empty while no primary answers. */
  Optional<Seen> now() {
    return pods().stream()
        .map(mongods::ask)
        .flatMap(Optional::stream)
        .filter(Seen::writable)
        .max(Comparator.comparingLong(Seen::term));
  }

  /** Waits until the set has this many healthy members and this many voters. */
  Seen awaitWhole(int members, long voters) {
    return patiently("%d members, %d votes".formatted(members, voters))
        .until(
            this::now,
            now -> now.filter(s -> s.isWhole(members) && s.voters() == voters).isPresent())
        .orElseThrow();
  }

  /**
   * Waits until this many pods are ready. The sidecar of a pod that has just started may not answer
   * the preStop hook yet.
   */
  void awaitReady(int replicas) {
    patiently(replicas + " ready pods")
        .until(
            () ->
                Integer.valueOf(replicas)
                    .equals(statefulSet().get().getStatus().getReadyReplicas()));
  }

  /** Waits for a primary that answers, and returns the set as it reports it. */
  Seen seen() {
    return patiently("a primary that answers")
        .pollDelay(Duration.ZERO)
        .until(this::now, Optional::isPresent)
        .orElseThrow();
  }

  /** Returns the pod of the primary, in a set that has one. */
  String primary() {
    return seen().self();
  }

  /** Returns the members' {@code _id}s by pod. */
  Map<String, Integer> ids() {
    Map<String, Integer> ids = new TreeMap<>();
    seen().members().forEach(m -> ids.put(m.pod(), m.id()));
    return ids;
  }

  /**
   * Returns the members' terms by pod. A term never goes back, so it shows every election
   * afterwards, even one that nobody won.
   */
  Map<String, Long> terms() {
    Map<String, Long> terms = new TreeMap<>();
    for (Pod pod : pods()) {
      String podName = pod.getMetadata().getName();
      terms.put(
          podName,
          patiently("the term of " + podName)
              .ignoreExceptionsInstanceOf(MongoException.class)
              .until(() -> term(pod), term -> term > 0));
    }
    return terms;
  }

  /** Uses a new port-forward, because one from before a cut may hang. */
  private long term(Pod pod) {
    try (Mongods fresh = mongods.copy()) {
      return Mongods.number(fresh.run(pod, new Document("replSetGetStatus", 1)), "term");
    }
  }

  Target target() {
    return target;
  }

  KubernetesClient client() {
    return client;
  }

  Mongods mongods() {
    return mongods;
  }

  String namespace() {
    return namespace;
  }

  String name() {
    return name;
  }

  /** The login, {@code USER:PASSWORD}. Empty if the mongods require none. */
  String login() {
    return login;
  }

  static ConditionFactory patiently(String what) {
    return await(what)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptionsInstanceOf(KubernetesClientException.class);
  }

  private static int ordinal(Pod pod) {
    String podName = pod.getMetadata().getName();
    return Integer.parseInt(podName.substring(podName.lastIndexOf('-') + 1));
  }

  /** Kubernetes deletes the pods first, and they wait for each other while their set exists. */
  private void removeNamespace() {
    client
        .apps()
        .statefulSets()
        .inNamespace(namespace)
        .list()
        .getItems()
        .forEach(it -> client.resource(it).delete());
    client.namespaces().withName(namespace).delete();
  }

  /** Deletes the namespace with all data, and waits until it is gone. */
  void deleteNamespace() {
    removeNamespace();
    patiently("namespace " + namespace + " is gone")
        .until(() -> client.namespaces().withName(namespace).get() == null);
  }

  @Override
  public void close() {
    mongods.close();
    try {
      removeNamespace();
    } finally {
      client.close();
    }
  }
}
