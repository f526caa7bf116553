package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One incarnation of a pod on its node. */
public final class PodRun {
  private final int ordinal;
  private final String name;
  private final String place;
  final HostPort host;
  private final String uid;
  private final Volume volume;
  private final int template;
  private final MongoVersion release;
  Optional<String> ip = Optional.empty();
  Optional<Duration> grace = Optional.empty();
  Optional<SimulatedMongod> mongod = Optional.empty();
  Optional<Sidecar> sidecar = Optional.empty();
  Optional<MemberCondition> condition = Optional.empty();
  DiskFailovers diskFailovers = DiskFailovers.NONE;
  boolean hasRestartProbe;
  int restarts;

  /** Whether its init container runs. */
  boolean seeding;

  /** How often its init container was started. */
  int seedRuns;

  /** The number of readiness probes that failed in a row. */
  int failedProbes;

  /**
   * Since when its sidecar could have known that its member can't join; negative while it could
   * not.
   */
  long uselessSince = -1;

  /** Whether Kubernetes considers it ready. */
  boolean ready;

  /** Whether its label says that it is primary. */
  boolean isPrimary;

  /** Whether its node is terminating it. */
  boolean ending;

  /** When its mongod container was started last. */
  Instant since = Instant.EPOCH;

  /** Whether its node is about to restart the mongod container. */
  boolean restarting;

  /** Returns whether its machine is off. */
  boolean lost;

  /** Whether it no longer exists. */
  boolean gone;

  PodRun(
      String namespace,
      int ordinal,
      String uid,
      Volume volume,
      int template,
      MongoVersion release) {
    this.ordinal = ordinal;
    this.name = Names.pod(ordinal);
    this.place = Names.place(namespace, ordinal);
    this.host = Names.host(namespace, ordinal);
    this.uid = uid;
    this.volume = volume;
    this.template = template;
    this.release = release;
  }

  public int ordinal() {
    return ordinal;
  }

  public String name() {
    return name;
  }

  /** Its place in the network. */
  public String place() {
    return place;
  }

  public String uid() {
    return uid;
  }

  public Volume volume() {
    return volume;
  }

  public Optional<SimulatedMongod> mongod() {
    return mongod.filter(SimulatedMongod::alive);
  }

  public Optional<Sidecar> sidecar() {
    return sidecar;
  }

  public boolean ready() {
    return ready;
  }

  public boolean terminating() {
    return grace.isPresent();
  }

  /** Returns whether its machine is off. */
  public boolean lost() {
    return lost;
  }

  /** The number of the pod template that it was made from. */
  public int template() {
    return template;
  }

  /** The release of MongoDB in its image. */
  public MongoVersion release() {
    return release;
  }

  /** Returns the pod as the API server shows it, with the name of its node or without. */
  Pod asObject(boolean namesNode) {
    return new Pod(
        name(),
        ordinal,
        uid,
        host,
        ip,
        mongod().isPresent(),
        grace,
        Optional.empty(),
        ready && isPrimary,
        mongod().map(running -> new MongodContainer("mongo:" + release, since, hasRestartProbe)),
        namesNode ? Placement.on("node-" + ordinal) : Placement.UNKNOWN,
        host,
        condition,
        diskFailovers,
        new Pod.Seed(seeding, ""));
  }
}
