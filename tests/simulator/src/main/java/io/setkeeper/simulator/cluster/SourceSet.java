package io.setkeeper.simulator.cluster;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.mongod.Mongods;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.time.VirtualTime;
import io.setkeeper.simulator.trace.Trace;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The source of a migration: mongods on machines outside Kubernetes, without sidecars. It has no
 * members in a run whose pods form their own set.
 */
public final class SourceSet {
  /** The time in milliseconds after which every mongod has started. */
  private static final long STARTUP = 2_500;

  private final Mongods mongods;
  private final VirtualTime timeline;
  private final Trace trace;
  private final Map<String, Volume> volumes = new TreeMap<>();
  private List<Member> members = List.of();
  private boolean uninstalled;

  SourceSet(Mongods mongods, VirtualTime timeline, Trace trace) {
    this.mongods = mongods;
    this.timeline = timeline;
    this.trace = trace;
  }

  /** The address of the machine with this number. */
  public static HostPort host(int number) {
    return new HostPort("old-%d.example.org".formatted(number), HostPort.DEFAULT_PORT);
  }

  /** Starts a machine for each member, and initiates the set on the first one. */
  public void install(List<Member> initial) {
    members = List.copyOf(initial);
    for (Member member : members) {
      String place = member.host().host().split("\\.", 2)[0];
      volumes.put(place, new Volume(place));
      mongods.name(member.host(), place);
      start(place);
    }
    timeline.after(
        STARTUP,
        () -> running().getFirst().initiate(ReplicaSetConfig.initial(Names.SET, members), _ -> {}));
  }

  /** Switches all machines off for good, and deletes their volumes. */
  public void uninstall() {
    uninstalled = true;
    places().forEach(this::powerOff);
    volumes().forEach(Volume::wipe);
  }

  /** The members as they were before the migration. */
  public List<Member> members() {
    return members;
  }

  public boolean includes(Member member) {
    return members.stream().anyMatch(it -> it.host().equals(member.host()));
  }

  public List<String> places() {
    return List.copyOf(volumes.keySet());
  }

  public Collection<Volume> volumes() {
    return volumes.values();
  }

  /** The volume of a member; empty if it does not belong to the source. */
  public Optional<Volume> volume(Member member) {
    return mongods.resolve(member.host()).map(volumes::get);
  }

  /** The mongods that are alive, frozen or not. */
  public List<SimulatedMongod> running() {
    return volumes.keySet().stream().flatMap(place -> mongods.at(place).stream()).toList();
  }

  /** Switches a machine on and starts its mongod, unless it runs. */
  public void start(String place) {
    if (!uninstalled && mongods.at(place).isEmpty()) {
      mongods.power(place, true);
      mongods.start(place, Objects.requireNonNull(volumes.get(place)));
      trace(place, "'s mongod starts");
    }
  }

  /** Kills a mongod with SIGKILL. Its machine refuses connections. */
  public void kill(String place) {
    mongods.at(place).ifPresent(SimulatedMongod::kill);
    trace(place, "'s mongod is killed");
  }

  /** Switches a machine off. Nothing on it answers. */
  public void powerOff(String place) {
    mongods.power(place, false);
    mongods.at(place).ifPresent(SimulatedMongod::kill);
    trace(place, "'s machine goes off");
  }

  private void trace(String place, String what) {
    trace.add(timeline.now(), "pod/" + place, Trace.Kind.POD, place + what);
  }
}
