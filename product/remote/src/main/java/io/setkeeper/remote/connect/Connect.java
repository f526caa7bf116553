package io.setkeeper.remote.connect;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.kubernetes.PodInformer;
import io.setkeeper.mongodb.connection.HelloStream;
import io.setkeeper.mongodb.connection.HelloStream.News;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSockets;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.proxy.ReplicaSetProxy;
import io.setkeeper.proxy.Upstream;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Forwards;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The open proxies of one replica set, or of the routers of a sharded cluster. They follow its
 * members as these come and go. Used by one thread.
 */
public final class Connect implements AutoCloseable {
  /**
   * How long to wait for a mongod that has not answered yet, before the other mongods' answers are
   * used.
   */
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  private final MongoSet set;

  /** The sharded cluster whose routers the pods are; empty for a replica set. */
  private final Optional<String> cluster;

  private final Optional<TlsSockets> tls;
  private final Forwards forwards;
  private final PodInformer watch;
  private final HelloListeners listening;
  private final MissingPods missingPods;
  private final ReplicaSetProxy proxies;
  private final ProxyPorts ports;
  private final Semaphore wakeup = new Semaphore(0);
  private ProxiesSnapshot view = ProxiesSnapshot.BLANK;

  private Connect(
      Kube kube, Optional<String> cluster, MongoSet set, MongodAccess access, ProxyPorts ports) {
    this.set = set;
    this.cluster = cluster;
    this.tls = access.tls().map(TlsSockets::new);
    this.watch = watch(kube, set, wakeup::release);
    this.forwards = new Forwards(kube, set.namespace());
    this.listening = new HelloListeners(set, forwards, access, wakeup::release);
    this.missingPods =
        new MissingPods((pod, why) -> forwards.failure(pod, why).why(), cluster.isPresent());
    this.proxies = ports.proxies();
    this.ports = ports;
  }

  /**
   * Opens the watches. The proxies are opened when the members are known.
   *
   * @param deployment a replica set, or a sharded cluster whose routers are used. Its client is not
   *     closed before this object
   * @param access the TLS settings; its credentials are not used
   * @param ports the ports for the proxies
   * @throws CommandException if the StatefulSet no longer exists, or if the API server does not
   *     answer
   * @throws IllegalArgumentException if a file that {@code access} names is not valid
   */
  public static Connect open(MongoDeployment deployment, MongodAccess access, ProxyPorts ports) {
    return new Connect(
        deployment.kube(), deployment.clusterName(), deployment.servers(), access, ports);
  }

  private static PodInformer watch(Kube kube, MongoSet set, Runnable onChange) {
    try {
      return PodInformer.open(kube.client(), set.namespace(), set.name(), onChange)
          .orElseThrow(set::gone);
    } catch (IllegalStateException e) {
      throw new CommandException("No proxy can be opened: " + e.getMessage(), "Try again");
    }
  }

  /**
   * Waits until the members are known and have their proxies, and returns the connection string.
   *
   * @param reporter receives every change
   * @throws CommandException if it is not allowed, or if no mongod reports a replica set in time
   */
  public String untilReady(Duration timeout, ConnectReporter reporter) throws InterruptedException {
    long start = System.nanoTime();
    while (true) {
      step(reporter);
      checkFatalErrors();
      Duration passed = Duration.ofNanos(System.nanoTime() - start);
      if (view.uri().isPresent() && (haveAllAnswered() || passed.compareTo(ANSWER_TIMEOUT) > 0)) {
        ports.check(view.membership().orElseThrow());
        return view.uri().orElseThrow();
      }
      if (passed.compareTo(timeout) > 0) {
        throw tooLate(timeout);
      }
      if (wakeup.tryAcquire(100, TimeUnit.MILLISECONDS)) {
        wakeup.drainPermits();
      }
    }
  }

  /** Follows the set until the thread is interrupted. */
  public void stay(ConnectReporter reporter) throws InterruptedException {
    while (true) {
      wakeup.acquire();
      wakeup.drainPermits();
      step(reporter);
    }
  }

  private void step(ConnectReporter reporter) {
    ProxiesSnapshot before = view;
    view = nextView(before);
    if (!view.equals(before)) {
      reporter.report(view);
    }
  }

  private ProxiesSnapshot nextView(ProxiesSnapshot before) {
    List<Pod> pods = watch.pods().orElseGet(List::of);
    if (watch.pods().isPresent()) {
      listening.follow(pods);
    }
    Map<String, News> heard = listening.heard();
    Optional<Membership> membership =
        cluster
            .map(name -> Membership.ofRouters(name, set, pods, heard, before.membership()))
            .orElseGet(() -> Membership.of(set, pods, heard, before.membership()))
            .or(before::membership);
    membership.ifPresent(this::open);
    return new ProxiesSnapshot(
        membership,
        new TreeMap<>(proxies.ports()),
        missingPods.of(pods, heard, membership, before.unavailable()),
        watch.trouble());
  }

  private void open(Membership membership) {
    Map<MemberAddress, Upstream> members = new HashMap<>();
    membership
        .pods()
        .forEach((member, pod) -> pod.ifPresent(p -> members.put(member, upstream(member, p))));
    ports.prefer(membership);
    try {
      proxies.update(members);
    } catch (IOException e) {
      throw new CommandException(
          "No proxy can be opened: " + e.getMessage(), "Stop the process that uses the port");
    }
  }

  private Upstream upstream(MemberAddress member, String pod) {
    HostPort local = forwards.to(pod, set.port());
    return Upstream.tcp(
        local.host(),
        local.port(),
        plain -> tls.isPresent() ? tls.get().over(plain, member.host()) : plain);
  }

  private boolean haveAllAnswered() {
    Map<String, News> heard = listening.heard();
    return (cluster.isPresent() || view.membership().flatMap(Membership::primary).isPresent())
        && watch.pods().orElseGet(List::of).stream()
            .filter(Pod::running)
            .allMatch(pod -> heard.containsKey(pod.name()));
  }

  private void checkFatalErrors() {
    if (cluster.isEmpty() && view.uri().isEmpty() && haveAllAnswered()) {
      throw new CommandException(
          "All pods of statefulset/%s are hidden members, and the other members get no proxy"
              .formatted(set.name()),
          "Connect to %s. If this is a standby, run setkeeper connect on the active site. During a migration, you can also move the primary first, with setkeeper migrate"
              .formatted(
                  view.membership().orElseThrow().strangers().stream()
                      .map(MemberAddress::toString)
                      .collect(Collectors.joining(", "))));
    }
    if (view.membership().isEmpty()) {
      forwards.denial().ifPresent(Connect::denied);
    }
    if (watch.pods().isEmpty()) {
      watch.trouble().ifPresent(Connect::notWatchable);
    }
  }

  private static void denied(String why) {
    throw new CommandException("No mongod can be reached: " + why, Forwards.REMEDY);
  }

  private static void notWatchable(String why) {
    throw new CommandException("The pods can't be watched: " + why, "Solve this, then try again");
  }

  private CommandException tooLate(Duration timeout) {
    String why =
        view.unavailable().isEmpty()
            ? "there is no pod"
            : String.join(
                "; ", view.unavailable().entrySet().stream().map(Object::toString).toList());
    return CommandException.notHealthy(
        cluster.isPresent()
            ? "No router of statefulset/%s answered within %d s: %s"
                .formatted(set.name(), timeout.toSeconds(), why)
            : "No mongod of statefulset/%s reported a replica set within %d s: %s"
                .formatted(set.name(), timeout.toSeconds(), why),
        "Check setkeeper explain, or wait longer: --timeout");
  }

  @Override
  public void close() {
    proxies.close();
    listening.close();
    watch.close();
    forwards.close();
  }

  /** The hello streams of the mongods whose pods run. Used by one thread. */
  private static final class HelloListeners implements AutoCloseable {
    private final MongoSet set;
    private final Forwards forwards;
    private final MongodAccess access;
    private final Runnable onNews;
    private final Map<String, Subscription> subscriptions = new HashMap<>();
    private final Map<String, News> heard = new ConcurrentHashMap<>();

    /** The stream of one incarnation of a pod. */
    private record Subscription(String uid, HelloStream watch) {}

    HelloListeners(MongoSet set, Forwards forwards, MongodAccess access, Runnable onNews) {
      this.set = set;
      this.forwards = forwards;
      this.access = access;
      this.onNews = onNews;
    }

    /**
     * Listens to the mongods of these pods, and to no others.
     *
     * @throws IllegalArgumentException if a file that the access settings name is not valid
     */
    void follow(List<Pod> pods) {
      Map<String, Pod> running = new HashMap<>();
      pods.stream().filter(Pod::running).forEach(pod -> running.put(pod.name(), pod));
      subscriptions
          .entrySet()
          .removeIf(subscription -> {
            Pod pod = running.get(subscription.getKey());
            boolean gone = pod == null || !pod.uid().equals(subscription.getValue().uid());
            if (gone) {
              subscription.getValue().watch().close();
              heard.remove(subscription.getKey());
            }
            return gone;
          });
      running.forEach((name, pod) -> subscriptions.computeIfAbsent(name, _ -> subscribe(pod)));
    }

    private Subscription subscribe(Pod pod) {
      return new Subscription(
          pod.uid(),
          new HelloStream(
              forwards.to(pod.name(), set.port()),
              pod.clusterHost().host(),
              access,
              news -> {
                heard.put(pod.name(), news);
                onNews.run();
              }));
    }

    /** The last answer of each pod's mongod. */
    Map<String, News> heard() {
      return Map.copyOf(heard);
    }

    @Override
    public void close() {
      subscriptions.values().forEach(subscription -> subscription.watch().close());
    }
  }
}
