package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Protection;
import io.setkeeper.simulator.time.Network;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The registry of all mongods of a run. It knows the place (a pod, by its name) that a host name
 * resolves to, and the process that runs there. A place without a process refuses connections,
 * unless its machine is off: then nothing answers.
 */
public final class Mongods {
  /** The release that a set starts with. */
  public static final MongoVersion FIRST_RELEASE = new MongoVersion(5, 0);

  final VirtualTime timeline;
  final Network network;
  final SeededRandom random;
  final Trace trace;
  final Timing timing;

  /** Whether the mongods run with the manifests' two parameters for the oplog fetcher. */
  boolean hasQuickFetcher;

  final List<Observer> observers = new ArrayList<>();
  private final Map<HostPort, String> names = new HashMap<>();
  private final Map<String, SimulatedMongod> processes = new LinkedHashMap<>();
  private final Set<String> off = new HashSet<>();
  private final Map<String, Disk> disks = new HashMap<>();
  private boolean hasStalls;
  private boolean writeConcernSet;
  private boolean isShard;
  private int initiated;
  private int addresses;
  private Function<String, Protection> protections = _ -> new Protection(false, false, Set.of());

  public Mongods(
      VirtualTime timeline, Network network, SeededRandom random, Trace trace, Timing timing) {
    this.timeline = timeline;
    this.network = network;
    this.random = random;
    this.trace = trace;
    this.timing = timing;
  }

  /** Adds an observer of all mongods. */
  public void observe(Observer observer) {
    observers.add(observer);
  }

  /** Makes a host name resolve to a place. It may have resolved to another one before. */
  public void name(HostPort host, String place) {
    names.put(host, place);
  }

  /** Returns an IP address that no pod has had. */
  public String newAddress() {
    return "10.0.%d.%d".formatted(addresses / 250, addresses++ % 250 + 1);
  }

  /** Removes a host name: its pod is gone, or no pod has the address any more. */
  public void forget(HostPort host) {
    names.remove(host);
  }

  /** Returns the place that a host name resolves to, or empty. */
  public Optional<String> resolve(HostPort host) {
    return Optional.ofNullable(names.get(host));
  }

  @Nullable String placeOf(HostPort host) {
    return names.get(host);
  }

  /** Starts a process of the first release. The previous one at this place must have ended. */
  public SimulatedMongod start(String place, Volume volume) {
    return start(place, volume, FIRST_RELEASE);
  }

  /** Starts a process of some release. */
  public SimulatedMongod start(String place, Volume volume, MongoVersion release) {
    if (processes.containsKey(place)) {
      throw new IllegalStateException("a mongod runs at " + place + " already");
    }
    SimulatedMongod mongod = new SimulatedMongod(this, place, volume, release);
    processes.put(place, mongod);
    mongod.begin();
    return mongod;
  }

  /** Returns the process at a place, frozen or not, or empty. */
  public Optional<SimulatedMongod> at(String place) {
    return Optional.ofNullable(processes.get(place));
  }

  @Nullable SimulatedMongod process(String place) {
    return processes.get(place);
  }

  void ended(SimulatedMongod mongod) {
    processes.remove(mongod.place(), mongod);
  }

  /** Closes the connections of a process that has ended. The members that synced from it notice. */
  void closed(String place) {
    for (SimulatedMongod other : List.copyOf(processes.values())) {
      MongodContext there = other.self;
      if (there.replication.syncsFrom(place)) {
        network.send(
            place,
            other.place(),
            () -> {
              if (there.answers()) {
                there.replication.sourceClosed(place);
              }
            });
      }
    }
  }

  /**
   * Switches a machine on or off. A machine that is off answers nothing. One that is on refuses
   * connections to a port without a process.
   */
  public void power(String place, boolean on) {
    if (on) {
      off.remove(place);
    } else {
      off.add(place);
    }
  }

  /** Sets whether the mongod at a place and the others accept each other. */
  public void trust(String place, boolean trusted) {
    network.trust(place, trusted);
  }

  /** Returns whether the API server and a place reach each other. */
  public boolean reachesApi(String place) {
    return network.reaches(place, Network.API) && network.reaches(Network.API, place);
  }

  /**
   * Returns whether the machine at a place refuses connections, because no process listens there.
   */
  public boolean refuses(String place) {
    SimulatedMongod mongod = processes.get(place);
    return mongod == null ? !off.contains(place) : !mongod.listening();
  }

  /**
   * Returns whether a connection from one place to another is refused, instead of getting no
   * answer.
   */
  boolean refuses(String from, String place) {
    return refuses(place) && network.reaches(from, place) && network.reaches(place, from);
  }

  /** Returns a {@code replicaSetId} that no set has yet. */
  String newReplicaSetId() {
    initiated++;
    return "%024x".formatted(initiated);
  }

  /** Runs {@code setDefaultRWConcern}, for good. */
  public void setDefaultWriteConcern() {
    writeConcernSet = true;
  }

  /** Makes the set a shard of a cluster, for good. */
  public void joinShardedCluster() {
    isShard = true;
  }

  /**
   * Returns whether a config may change the implicit write concern (source:
   * replication_coordinator_impl.cpp). A shard asks its config servers, but only before it weakens
   * the write concern.
   */
  boolean mayImply(boolean one) {
    return writeConcernSet || (isShard && !one);
  }

  /** Returns what decides the default write concern, as far as a member reports it. */
  DefaultWriteConcern defaultWriteConcern() {
    return DefaultWriteConcern.of(
        isShard
            ? DefaultWriteConcern.Source.CHECKED_BY_MONGOD
            : writeConcernSet
                ? DefaultWriteConcern.Source.FIXED
                : DefaultWriteConcern.Source.CONFIG);
  }

  /** Gives the mongods the two parameters for the oplog fetcher that the manifests have. */
  public void useQuickFetcher() {
    hasQuickFetcher = true;
  }

  /** Sets how the mongod at each place protects itself. */
  public void protect(Function<String, Protection> byPlace) {
    protections = byPlace;
  }

  /** Returns how the mongod at a place protects itself, or empty if it does not answer. */
  public Optional<Protection> protection(String place) {
    return at(place).filter(mongod -> !mongod.frozen()).map(_ -> protections.apply(place));
  }

  /** Returns the disk at a place. */
  public Disk disk(String place) {
    return disks.computeIfAbsent(place, _ -> new Disk(timeline));
  }

  /** Makes this a run with stalls. Only then do the sidecars take samples, which slows a run. */
  public void enableStalls() {
    hasStalls = true;
  }

  public boolean hasStalls() {
    return hasStalls;
  }
}
