package io.setkeeper.operations.migrate;

import io.setkeeper.authoring.join.JoinAddress;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.migration.MigrationStep;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.remote.cluster.Kube;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The check that a step of a migration or a switch breaks no connected client. */
public final class ConnectedClientCheck {
  /**
   * A driver that polls needs two heartbeats of 10 s to connect to a member that has become
   * visible.
   */
  static final Duration DISCOVERY = Duration.ofSeconds(20);

  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\..*|\\[::1]");

  private final MigrateClient client;
  private final Kube kube;

  /** The clients that were missing in every comparison so far. A short connection drops out. */
  private Optional<Set<String>> suspects = Optional.empty();

  private Optional<Instant> since = Optional.empty();

  public ConnectedClientCheck(MigrateClient client, Kube kube) {
    this.client = client;
    this.kube = kube;
  }

  /** The result of one comparison. */
  public record Finding(Optional<StepReason> obstacle, List<StepReason> notes) {
    static final Finding NONE = new Finding(Optional.empty(), List.of());

    public List<StepReason> asNotes() {
      return Stream.concat(notes.stream(), obstacle.stream()).toList();
    }
  }

  /** Whether the clients have had enough time since the first call. */
  public boolean isOverdue(Instant now) {
    since = since.or(() -> Optional.of(now));
    return now.isAfter(since.orElseThrow().plus(DISCOVERY));
  }

  /** Forgets the earlier comparisons, because the members have changed. */
  public void reset() {
    suspects = Optional.empty();
    since = Optional.empty();
  }

  /**
   * Compares the clients of the members that a step demotes or removes with those of their
   * successors.
   */
  public Finding before(MigrationStep step, ObservedSet set) {
    MigrationMembers sides = MigrationMembers.of(set.snapshot());
    List<Member> source = sides.source();
    List<Member> own = sides.own();
    // While the new members are hidden, the source's secondaries at least reveal direct
    // connections.
    List<Member> successors =
        sides.visible(own).isEmpty()
            ? source.stream().filter(it -> !sides.primary().equals(Optional.of(it))).toList()
            : own;
    return switch (step) {
      case TAKE_OVER -> compare(set, sides.primaryAmong(source), sides.visible(successors), false);
      case HAND_BACK -> compare(set, sides.primaryAmong(own), sides.visible(source), false);
      case LEAVE -> compare(set, sides.running(own), sides.visible(source), true);
      case REMOVE_SOURCE -> compare(set, sides.running(source), sides.primaryAmong(own), true);
      case REJOIN, ANNOUNCE, CLEAN_UP -> Finding.NONE;
    };
  }

  private Finding compare(ObservedSet set, List<Member> from, List<Member> to, boolean removes) {
    if (from.isEmpty()) {
      return Finding.NONE;
    }
    Map<Member, List<ConnectedClient>> clients = new HashMap<>();
    for (Member member : Stream.concat(from.stream(), to.stream()).distinct().toList()) {
      try {
        clients.put(
            member,
            client.clients(set, member).stream()
                .filter(it -> !isInSamePod(set, member, it))
                .toList());
      } catch (IOException e) {
        return new Finding(
            Optional.of(
                MigrateReason.CLIENTS_UNKNOWN.with(
                    MemberNames.of(set.snapshot(), member), String.valueOf(e.getMessage()))),
            List.of());
      }
    }
    Map<String, String> pods = podsByAddress(set);
    Function<ConnectedClient, String> name =
        it -> "%s (%s)".formatted(pods.getOrDefault(it.host(), it.host()), it.name());
    Set<String> all = new TreeSet<>();
    Set<String> missing = new TreeSet<>();
    for (Member member : from) {
      List<ConnectedClient> own = clients.getOrDefault(member, List.of());
      own.stream().map(name).forEach(all::add);
      to.stream()
          .flatMap(
              it -> ClientComparison.missing(own, clients.getOrDefault(it, List.of())).stream())
          .map(name)
          .forEach(missing::add);
    }
    suspects.ifPresent(missing::retainAll);
    suspects = Optional.of(missing);
    MigrationMembers sides = MigrationMembers.of(set.snapshot());
    StepReason note =
        removes
            ? MigrateReason.STILL_CONNECTED.with(sides.names(from), List.copyOf(all))
            : MigrateReason.CLIENTS_OF_PRIMARY.with(List.copyOf(all));
    return new Finding(
        Optional.of(
                MigrateReason.CLIENTS_WOULD_BREAK.with(
                    sides.names(from), sides.names(to), List.copyOf(missing)))
            .filter(_ -> !missing.isEmpty()),
        all.isEmpty() ? List.of() : List.of(note));
  }

  /**
   * A pod's probes and exporter stay with their mongod. On a machine, a local client may be the
   * application.
   */
  private static boolean isInSamePod(ObservedSet set, Member member, ConnectedClient connected) {
    String host = member.host().host();
    boolean isPod =
        set.snapshot().pod(member.host()).isPresent()
            || SourceInstallation.address(set).isPresent()
            || Situation.of(set.snapshot()).hasSourceInPods()
            || host.contains(".svc.");
    return isPod
        && !LOOPBACK.matcher(host).matches()
        && List.of("127.0.0.1", "::1").contains(connected.host());
  }

  private Map<String, String> podsByAddress(ObservedSet set) {
    Map<String, String> pods = new HashMap<>();
    Stream.concat(
            Stream.of(Json.namespace(set.statefulSet())),
            SourceInstallation.address(set).map(JoinAddress.Workload::namespace).stream())
        .distinct()
        .flatMap(namespace -> kube.listIfAllowed(Kind.POD, namespace).orElse(List.of()).stream())
        .filter(pod ->
            !new PodObject(pod).hasEnded() && !Json.at(pod, "spec", "hostNetwork").asBoolean(false))
        .forEach(pod ->
            new PodObject(pod)
                .ip()
                .ifPresent(ip ->
                    pods.put(ip, "pod %s/%s".formatted(Json.namespace(pod), Json.name(pod)))));
    return pods;
  }

  /**
   * The search for clients that would not follow the primary to another member. Pure.
   *
   * <p>A driver that knows the replica set monitors every visible member. So a client that is
   * missing on one of them has a direct connection, took its server for a standalone, or has no
   * route there.
   */
  static final class ClientComparison {
    private ClientComparison() {}

    /**
     * The clients of one member that another one lacks. Behind NAT, the two see different addresses
     * for one client. So addresses count only if the second member has fewer clients of that name.
     */
    static List<ConnectedClient> missing(List<ConnectedClient> from, List<ConnectedClient> to) {
      return from.stream()
          .filter(client -> {
            Predicate<ConnectedClient> named = it -> it.name().equals(client.name());
            Predicate<ConnectedClient> same = named.and(it -> it.host().equals(client.host()));
            return count(from, named) > count(to, named) && count(from, same) > count(to, same);
          })
          .toList();
    }

    private static int count(List<ConnectedClient> clients, Predicate<ConnectedClient> which) {
      return clients.stream().filter(which).mapToInt(it -> Math.max(1, it.monitors())).sum();
    }
  }
}
