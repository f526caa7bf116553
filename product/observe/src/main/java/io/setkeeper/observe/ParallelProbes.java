package io.setkeeper.observe;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Probes of several mongods at the same time. */
public final class ParallelProbes {
  private ParallelProbes() {}

  /** The state of each pod's mongod, by pod name. */
  public static Map<String, Mongod> ask(Collection<Pod> pods, Function<Pod, Mongod> probe) {
    return ask(pods, Pod::name, probe);
  }

  /** The answer of each target's mongod, by the target's key. */
  public static <T, K, A> Map<K, A> ask(
      Collection<T> targets, Function<T, K> key, Function<T, A> probe) {
    Map<K, A> answers = new ConcurrentHashMap<>();
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      for (T target : targets) {
        each.execute(() -> answers.put(key.apply(target), probe.apply(target)));
      }
    }
    return answers;
  }

  public static Mongod.Unknown withoutAddress() {
    return new Mongod.Unknown("its pod has no address yet", false);
  }
}
