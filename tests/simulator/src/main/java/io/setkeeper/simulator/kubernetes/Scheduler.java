package io.setkeeper.simulator.kubernetes;

import io.setkeeper.core.plan.spread.Move;
import io.setkeeper.core.plan.spread.Placeholder;
import io.setkeeper.core.plan.spread.Placeholder.Role;
import io.setkeeper.core.plan.spread.Placeholder.State;
import io.setkeeper.core.quorum.SinglePoint.Kind;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.mongod.Volume;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The simulated scheduler of a set whose pods share nodes and zones. It honours the room on each
 * node, cordons, the reach of volumes and the anti-affinity of placeholder pods. Among the nodes
 * that are left, it picks any, or the fullest.
 */
public final class Scheduler {
  /** The nodes that can attach a volume. */
  public enum Reach {
    NODE,
    ZONE,
    ANYWHERE
  }

  /** A node. */
  public static final class Node {
    public final String name;
    private final Optional<String> zone;

    /** The number of members and trial pods that fit on it. */
    public int room;

    public boolean isCordoned;
    public boolean isOff;

    public Node(String name, Optional<String> zone) {
      this.name = name;
      this.zone = zone;
    }

    /** Its own name or its zone's. */
    public Optional<String> place(Kind kind) {
      return kind == Kind.ZONE ? zone : Optional.of(name);
    }

    /** A pod as it is on this node. */
    public Pod holding(Pod pod) {
      return pod.withPlacement(Placement.on(name)).withZone(zone);
    }

    private boolean isBeside(Node other, Kind kind) {
      return place(kind).equals(other.place(kind));
    }
  }

  /** A placeholder pod. It has a node only while it is placed. */
  private static final class Holder {
    final Move move;
    final Role role;
    final long created;
    Optional<Node> node = Optional.empty();
    State state = State.PENDING;

    Holder(Move move, Role role, long created) {
      this.move = move;
      this.role = role;
      this.created = created;
    }

    void place(Node on) {
      if (state == State.PENDING) {
        state = State.PLACED;
        node = Optional.of(on);
      }
    }

    void fail() {
      state = State.FAILED;
      node = Optional.empty();
    }
  }

  private final Nodes kubelets;
  private final VirtualTime timeline;
  private final SeededRandom random;
  private final List<Node> nodes;
  private final Reach reach;
  private final boolean packs;
  private final List<Holder> holders = new ArrayList<>();
  private final Map<Volume, Node> volumes = new HashMap<>();
  private final Map<String, Node> nodesByUid = new HashMap<>();
  private final Map<String, Long> firstSeenByUid = new HashMap<>();
  private boolean isAutoscaled;

  public Scheduler(Nodes kubelets, VirtualTime timeline, SeededRandom random, List<Node> nodes) {
    this.kubelets = kubelets;
    this.timeline = timeline;
    this.random = random;
    this.nodes = nodes;
    this.reach = random.oneOf(List.of(Reach.values()));
    this.packs = random.happens(0.7);
    kubelets.scheduleWith(this::bind);
  }

  public List<Node> nodes() {
    return nodes;
  }

  /** Sets whether a trial pod without room waits for an autoscaler, instead of failing. */
  public void autoscale(boolean isOn) {
    isAutoscaled = isOn;
  }

  /** The snapshot with the nodes and zones of its pods. */
  public Snapshot placed(Snapshot snapshot) {
    return snapshot.withPods(
        snapshot.pods().stream()
            .map(pod ->
                nodeOf(pod.uid())
                    .map(it -> it.holding(pod))
                    .orElseGet(() -> pod.withPlacement(Placement.UNKNOWN)))
            .toList());
  }

  public Optional<Node> nodeOf(String podUid) {
    return Optional.ofNullable(nodesByUid.get(podUid));
  }

  public List<PodRun> podsOn(Node node) {
    return kubelets.pods().stream().filter(it -> node.equals(nodesByUid.get(it.uid()))).toList();
  }

  /** The time since the scheduler first saw a pod. */
  public Duration ageOf(PodRun pod) {
    return since(firstSeenByUid.getOrDefault(pod.uid(), timeline.now()));
  }

  /** The pods for which it has found no node yet. */
  public List<PodRun> pending() {
    return kubelets.pods().stream()
        .filter(it -> firstSeenByUid.containsKey(it.uid()) && nodeOf(it.uid()).isEmpty())
        .toList();
  }

  /** Whether a pod has blockers and no node, although it would have one without placeholders. */
  public boolean isBlocked(PodRun pod) {
    return nodes.stream().anyMatch(it -> isRepelled(pod.ordinal(), it))
        && nodes.stream().noneMatch(it -> takes(it, pod))
        && !nodesFor(pod).isEmpty();
  }

  /** The nodes that would take a pod if there were no placeholders. */
  public List<Node> nodesFor(PodRun pod) {
    return nodes.stream().filter(it -> hasRoom(it, 0) && reaches(pod.ordinal(), it)).toList();
  }

  /** Whether a node takes another member beside this number of trial pods. */
  public boolean hasRoom(Node node, long trials) {
    return !node.isOff && !node.isCordoned && podsOn(node).size() + trials < node.room;
  }

  /** Whether a node can attach a member's volume. */
  public boolean reaches(int ordinal, Node node) {
    return reach == Reach.ANYWHERE
        || kubelets.volume(ordinal).map(volumes::get).stream()
            .allMatch(it -> it.isBeside(node, reach == Reach.ZONE ? Kind.ZONE : Kind.NODE));
  }

  /** Whether a running blocker keeps a member from a node. */
  public boolean isRepelled(int ordinal, Node node) {
    return holders.stream()
        .filter(it -> it.role == Role.BLOCKER && it.move.ordinal() == ordinal)
        .anyMatch(it -> it.node.filter(on -> on.isBeside(node, it.move.kind())).isPresent());
  }

  /** Lets the next pod of a member have its volume anywhere, because the PVC is deleted. */
  public void unbindVolume(int ordinal) {
    kubelets.volume(ordinal).ifPresent(volumes::remove);
  }

  public List<Placeholder> placeholders() {
    return holders.stream()
        .map(it -> new Placeholder(Optional.of(it.move), it.role, it.state, since(it.created)))
        .toList();
  }

  /** The nodes on which trial pods hold room. */
  public List<Node> reserved() {
    return holders.stream()
        .filter(it -> it.role == Role.TRIAL)
        .flatMap(it -> it.node.stream())
        .toList();
  }

  public void createBlockers(Move move) {
    for (Node node : nodes) {
      if (move.avoided().containsValue(node.name)) {
        Holder blocker = add(move, Role.BLOCKER);
        timeline.after(random.between(300, 6_000), () -> start(blocker, node));
      }
    }
  }

  public void createTrials(Move move) {
    for (int i = 0; i < move.needed(); i++) {
      Holder trial = add(move, Role.TRIAL);
      timeline.after(random.between(100, 3_000), () -> schedule(trial));
    }
  }

  public void delete(Predicate<Role> roles) {
    holders.removeIf(it -> roles.test(it.role));
  }

  /** Ends one of the placeholders. */
  public void evict() {
    if (!holders.isEmpty()) {
      random.oneOf(holders).fail();
    }
  }

  /** Ends the placeholders that have reached their lifetime. */
  public void expire() {
    holders.stream()
        .filter(it -> since(it.created).compareTo(Placeholder.LIFETIME) >= 0)
        .forEach(Holder::fail);
  }

  private Holder add(Move move, Role role) {
    Holder holder = new Holder(move, role, timeline.now());
    holders.add(holder);
    return holder;
  }

  private static void start(Holder blocker, Node node) {
    if (!node.isOff) {
      blocker.place(node);
    }
  }

  private void schedule(Holder trial) {
    Move move = trial.move;
    Optional<Node> found =
        pick(
            nodes.stream()
                .filter(it -> isOpen(it, move.ordinal()))
                .filter(it -> move.way() != Move.Way.POD || reaches(move.ordinal(), it))
                .filter(it -> reserved().stream().noneMatch(on -> on.isBeside(it, move.kind()))));
    if (found.isPresent()) {
      trial.place(found.get());
    } else if (isAutoscaled && holders.contains(trial)) {
      timeline.after(3_000, () -> schedule(trial));
    } else {
      trial.fail();
    }
  }

  private boolean bind(PodRun pod) {
    firstSeenByUid.putIfAbsent(pod.uid(), timeline.now());
    Optional<Node> found = pick(nodes.stream().filter(it -> takes(it, pod)));
    found.ifPresent(node -> {
      nodesByUid.put(pod.uid(), node);
      volumes.putIfAbsent(pod.volume(), node);
      kubelets.trace(pod, " is scheduled to " + node.name);
    });
    return found.isPresent();
  }

  private boolean takes(Node node, PodRun pod) {
    return isOpen(node, pod.ordinal()) && reaches(pod.ordinal(), node);
  }

  private boolean isOpen(Node node, int ordinal) {
    return hasRoom(node, reserved().stream().filter(node::equals).count())
        && !isRepelled(ordinal, node);
  }

  private Optional<Node> pick(Stream<Node> fitting) {
    List<Node> all = fitting.toList();
    return packs || all.isEmpty()
        ? all.stream().max(Comparator.comparingInt(it -> podsOn(it).size()))
        : Optional.of(random.oneOf(all));
  }

  private Duration since(long moment) {
    return Duration.ofMillis(timeline.now() - moment);
  }
}
