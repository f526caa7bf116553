package io.setkeeper.glusterfs.volume;

import static java.util.stream.Collectors.joining;

import io.setkeeper.glusterfs.gluster.Peer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The choice of the machines for a new volume.
 *
 * <p>The members of a replica set must not share a machine, or its loss takes their majority. With
 * the PVC's name, the set is known: {@code {A: mongo-0, B: mongo-1, C: } + mongo-2 → C}. Without
 * it, machines take turns, so that volumes that are created one after another are apart.
 *
 * <p>A volume never moves. So if a machine is unavailable when only it would keep the members
 * apart, the request is refused until the machine is back.
 */
public sealed interface BrickPlacement {
  /** The members of a usual replica set. */
  int MEMBERS = 3;

  /** The machines for the copies, each a different one. */
  record Chosen(List<Peer> peers) implements BrickPlacement {}

  /** There are no machines for it. */
  record Refused(String reason) implements BrickPlacement {}

  /**
   * Chooses the machines.
   *
   * @param peers those that may get a volume
   * @param all all of the service's volumes in the pool
   */
  static BrickPlacement of(VolumeRequest request, List<Peer> peers, List<Volume> all) {
    // Kubernetes has only one PVC of a name, so another volume for it belongs to a deleted one.
    List<Volume> volumes =
        all.stream()
            .filter(volume -> request.pvc().isEmpty() || !volume.pvc().equals(request.pvc()))
            .toList();
    if (peers.size() < request.copies()) {
      return new Refused(
          "%d replicas need %d machines, and the pool has %d for volumes (%s): add one (gluster peer"
                  .formatted(request.copies(), request.copies(), peers.size(), hosts(peers))
              + " probe), or request fewer replicas (volumetype)");
    }
    List<Peer> chosen =
        peers.stream().sorted(order(request, peers, volumes)).limit(request.copies()).toList();
    List<Peer> unavailable = chosen.stream().filter(peer -> !peer.connected()).toList();
    return unavailable.isEmpty()
        ? new Chosen(chosen)
        : new Refused(
            "it is the turn of %s, which does not answer, and another machine may have a member of"
                    .formatted(hosts(unavailable))
                + " the same replica set: start glusterd there, or leave it out (--exclude "
                + unavailable.getFirst().host()
                + ")");
  }

  private static Comparator<Peer> order(
      VolumeRequest request, List<Peer> peers, List<Volume> volumes) {
    Comparator<Peer> connected = Comparator.comparing(peer -> !peer.connected());
    Comparator<Peer> unused =
        Comparator.<Peer, Instant>comparing(peer -> lastUse(peer, volumes))
            .thenComparing(Peer::host);
    Optional<String> set = request.set();
    if (set.isPresent()) {
      Predicate<Volume> sameSet = volume -> volume.pvc().map(PvcName::set).equals(set);
      return Comparator.<Peer>comparingLong(peer -> count(peer, volumes, sameSet))
          .thenComparing(connected)
          .thenComparingLong(peer -> count(peer, volumes, _ -> true))
          .thenComparing(unused);
    }
    // If enough others are there, a set is kept apart without the machine that is unavailable.
    boolean enough = peers.stream().filter(Peer::connected).count() >= MEMBERS;
    return enough ? connected.thenComparing(unused) : unused;
  }

  private static long count(Peer peer, List<Volume> volumes, Predicate<Volume> which) {
    return volumes.stream().filter(which).filter(volume -> volume.isOn(peer.id())).count();
  }

  private static Instant lastUse(Peer peer, List<Volume> volumes) {
    return volumes.stream()
        .filter(volume -> volume.isOn(peer.id()))
        .map(Volume::created)
        .max(Comparator.naturalOrder())
        .orElse(Instant.MIN);
  }

  private static String hosts(List<Peer> peers) {
    return peers.stream().map(Peer::host).collect(joining(", "));
  }
}
