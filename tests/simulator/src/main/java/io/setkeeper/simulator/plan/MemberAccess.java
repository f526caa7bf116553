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
import java.util.function.UnaryOperator;

/**
 * What the mongods need to accept each other: the files of two Secrets, and TLS and authentication
 * in the pod template. A mongod reads both when it starts. A new pod gets the present files. In a
 * pod that exists, the kubelet may not have updated them yet.
 *
 * <p>The invariant {@code members-accept-each-other} holds if each mongod that starts and each one
 * that runs accept each other. {@code sidecars-can-log-in} holds if the Secret and its user exist
 * when a pod starts whose sidecar logs in.
 */
final class MemberAccess implements PodEvents {
  /**
   * The files of the Secrets.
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
   * @param keyMark the annotation that shows with which key file the pods were started
   * @param caMark the same for the certificates
   */
  record Template(TlsUse tls, AuthMode auth, String keyMark, String caMark) {
    Template with(TlsUse other) {
      return new Template(other, auth, keyMark, caMark);
    }

    Template with(AuthMode other) {
      return new Template(tls, other, keyMark, caMark);
    }

    Template withKeyMark(String other) {
      return new Template(tls, auth, other, caMark);
    }

    Template withCaMark(String other) {
      return new Template(tls, auth, keyMark, other);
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
  private int keyVersion;
  private int certificateVersion;

  /** Whether the Secret with the sidecars' credentials exists. */
  boolean hasCredentials;

  /** Whether their user exists. */
  boolean hasUser;

  MemberAccess(SimulatedCluster cluster, SeededRandom random) {
    this.cluster = cluster;
    this.random = random;
    templates.put(0, new Template(TlsUse.of(TlsMode.DISABLED), AuthMode.OFF, "", ""));
    cluster.nodes().observe(this);
  }

  Files files() {
    return files;
  }

  /** A patch of the Secret with the key file (module operations, ObservedSecret). */
  Write write(MemberKeys keys) {
    return Write.naming(Write.Precondition.RESOURCE_VERSION, () -> keyVersion, () -> keyVersion++)
        .and(() -> files = new Files(keys, files.issuer(), files.trusted()));
  }

  /** A patch of the Secret with the certificates. */
  Write write(String issuer, Set<String> trusted) {
    return Write.naming(
            Write.Precondition.RESOURCE_VERSION,
            () -> certificateVersion,
            () -> certificateVersion++)
        .and(() -> files = new Files(files.keys(), issuer, trusted));
  }

  Template template() {
    return templates.lastEntry().getValue();
  }

  Template templateOf(PodRun pod) {
    return templates.floorEntry(pod.template()).getValue();
  }

  /** A patch of some fields of the pod template. */
  Write replacePods(UnaryOperator<Template> patch) {
    return Write.toStatefulSet(
        cluster, () -> templates.put(cluster.nodes().rollOut(), patch.apply(template())));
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
    if (templateOf(pod).auth() != AuthMode.OFF && !hasUser) {
      cluster.violates(
          new Violation(
              "sidecars-can-log-in",
              "the user of the sidecar of %s does not exist".formatted(pod.name())));
    }
    cluster.nodes().pods().stream()
        .filter(other -> other.mongod().isPresent())
        .filter(other -> !other.equals(pod) && !acceptEachOther(pod, other))
        .map(other ->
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
