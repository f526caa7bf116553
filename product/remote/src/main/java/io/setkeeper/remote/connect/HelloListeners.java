package io.setkeeper.remote.connect;

import io.setkeeper.core.state.Pod;
import io.setkeeper.mongodb.connection.HelloStream;
import io.setkeeper.mongodb.connection.HelloStream.News;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Forwards;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The hello streams of the mongods whose pods run. Used by one thread. */
final class HelloListeners implements AutoCloseable {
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
        .removeIf(
            subscription -> {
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
