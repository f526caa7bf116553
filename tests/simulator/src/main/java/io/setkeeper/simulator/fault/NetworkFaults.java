package io.setkeeper.simulator.fault;

import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * The network faults: partitions, one-way cuts, slow and lost messages, and outages of the API
 * server.
 */
final class NetworkFaults {
  private final FaultContext context;
  private final SimulatedCluster cluster;
  private final SeededRandom random;

  NetworkFaults(FaultContext context) {
    this.context = context;
    this.cluster = context.cluster();
    this.random = context.random();
  }

  void partition(List<PodRun> pods) {
    List<String> one = new ArrayList<>();
    List<String> other = new ArrayList<>();
    pods.forEach(pod -> (random.happens(0.5) ? one : other).add(pod.name()));
    cluster.source().places().forEach(place -> (random.happens(0.5) ? one : other).add(place));
    if (random.happens(0.5)) {
      (random.happens(0.5) ? one : other).add(Network.API);
    }
    if (isSplit(one, other)) {
      separate(one, other, 2_000, 40_000);
    }
  }

  /**
   * Cuts two groups off from each other, for a random time between {@code least} and {@code most}
   * milliseconds.
   */
  void separate(List<String> one, List<String> other, long least, long most) {
    cluster.traceFault("partition: %s | %s".formatted(one, other));
    cluster.network().partition(one, other);
    context.later(
        least,
        most,
        () -> {
          cluster.traceFault("partition ends: %s | %s".formatted(one, other));
          cluster.network().endPartition(one, other);
        });
  }

  /**
   * Returns whether both sides have a member. If one is empty and the other has at least two, one
   * moves over.
   */
  private static boolean isSplit(List<String> one, List<String> other) {
    List<String> empty = one.isEmpty() ? one : other;
    List<String> full = one.isEmpty() ? other : one;
    if (empty.isEmpty() && full.size() > 1) {
      empty.add(full.removeFirst());
    }
    return !empty.isEmpty();
  }

  void oneWay(String from, String to) {
    if (!from.equals(to)) {
      cluster.traceFault("no message gets from %s to %s".formatted(from, to));
      cluster.network().cut(from, to);
      context.later(
          2_000,
          40_000,
          () -> {
            cluster.traceFault("%s reaches %s again".formatted(from, to));
            cluster.network().heal(from, to);
          });
    }
  }

  void degrade() {
    double loss = random.oneOf(List.of(0.01, 0.05, 0.2));
    long slow = random.oneOf(List.of(20L, 200L, 2_000L));
    cluster.traceFault(
        "messages take up to %d ms, and %d in 100 are lost".formatted(slow, (int) (loss * 100)));
    cluster.network().degrade(loss, slow);
    context.later(
        3_000,
        30_000,
        () -> {
          cluster.traceFault("messages are fast again");
          cluster.network().degrade(0, 5);
        });
  }

  void apiDown() {
    cluster.traceFault("the API server is down");
    cluster.api().down();
    context.later(
        1_000,
        60_000,
        () -> {
          cluster.traceFault("the API server is up again");
          cluster.api().up();
        });
  }

  void apiCut(String pod) {
    String from = random.happens(0.5) ? pod : Network.API;
    String to = from.equals(pod) ? Network.API : pod;
    oneWay(from, to);
  }
}
