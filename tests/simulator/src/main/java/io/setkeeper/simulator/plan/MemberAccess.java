package io.setkeeper.simulator.plan;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.PodEvents;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the mongods need to accept each other: the files of a Secret, and TLS and authentication in
 * the pod template. A mongod reads both when it starts. A new pod gets the present files. In a pod
 * that exists, the kubelet may not have updated them yet.
 *
 * <p>The invariant {@code members-accept-each-other} holds if each mongod that starts and each one
 * that runs accept each other.
 */
final class MemberAccess implements PodEvents {
  /**
   * The files of the Secret.
   *
   * @param issuer the CA that has signed the members' certificate
   * @param trusted the CAs in the CA's file
   */
  record Files(MemberKeys keys, String issuer, Set<String> trusted) {
    static final Files FIRST = new Files(MemberKeys.of("former"), "former", Set.of("former"));

    boolean accept(Files other) {
      return keys.fit(other.keys) && trusted.contains(other.issuer);
    }
  }

  /**
   * The parts of a pod template that the plans change.
   *
   * @param mark the annotation that shows with which files the pods were started
   */
  record Template(TlsUse tls, AuthMode auth, String mark) {
    Template with(TlsUse other) {
      return new Template(other, auth, mark);
    }

    Template with(AuthMode other) {
      return new Template(tls, other, mark);
    }

    /** Whether its mongod requires a key that the other one lacks. */
    boolean shutsOut(Template other) {
      return auth == AuthMode.REQUIRED && other.auth == AuthMode.OFF;
    }
  }

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final TreeMap<Integer, Template> templates = new TreeMap<>();
  private final Map<String, Files> readByPod = new HashMap<>();
  private Files files = Files.FIRST;

  MemberAccess(SimulatedCluster cluster, SeededRandom random) {
    this.cluster = cluster;
    this.random = random;
    templates.put(0, new Template(TlsUse.of(TlsMode.DISABLED), AuthMode.OFF, ""));
    cluster.nodes().observe(this);
  }

  Files files() {
    return files;
  }

  void write(Files changed) {
    files = changed;
  }

  Template template() {
    return templates.lastEntry().getValue();
  }

  Template templateOf(PodRun pod) {
    return templates.floorEntry(pod.template()).getValue();
  }

  /** Replaces the pods by those with another mark. */
  void replacePods(String mark) {
    replacePods(new Template(template().tls(), template().auth(), mark));
  }

  void replacePods(Template by) {
    templates.put(cluster.nodes().rollOut(), by);
  }

  /** The files that a pod's mongod has read. */
  Files readBy(PodRun pod) {
    return readByPod.getOrDefault(pod.uid(), Files.FIRST);
  }

  @Override
  public void mongodStarts(PodRun pod) {
    if (!readByPod.containsKey(pod.uid()) || random.happens(0.5)) {
      readByPod.put(pod.uid(), files);
    }
    cluster.nodes().pods().stream()
        .filter(other -> other.mongod().isPresent())
        .filter(other -> !other.equals(pod) && !acceptEachOther(pod, other))
        .map(
            other ->
                "the mongods of %s and %s reject each other".formatted(pod.name(), other.name()))
        .forEach(what -> cluster.violates(new Violation("members-accept-each-other", what)));
  }

  private boolean acceptEachOther(PodRun one, PodRun other) {
    return readBy(one).accept(readBy(other))
        && readBy(other).accept(readBy(one))
        && !templateOf(one).shutsOut(templateOf(other))
        && !templateOf(other).shutsOut(templateOf(one))
        && templateOf(one).tls().mixesWith(templateOf(other).tls());
  }
}
