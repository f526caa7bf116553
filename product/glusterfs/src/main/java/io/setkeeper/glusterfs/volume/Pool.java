package io.setkeeper.glusterfs.volume;

import io.setkeeper.glusterfs.gluster.Peer;
import java.util.List;
import java.util.Optional;

/** The machines and the volumes of a trusted storage pool, as they were at one moment. */
public record Pool(List<Peer> peers, List<PoolVolume> all) {
  /** Copies the lists. */
  public Pool {
    peers = List.copyOf(peers);
    all = List.copyOf(all);
  }

  /** The complete volumes. */
  public List<Volume> volumes() {
    return all.stream()
        .filter(PoolVolume.Complete.class::isInstance)
        .map(any -> ((PoolVolume.Complete) any).volume())
        .toList();
  }

  /** The volumes that may be deleted without a request. */
  public List<PoolVolume.Unfinished> unfinished() {
    return all.stream()
        .filter(PoolVolume.Unfinished.class::isInstance)
        .map(any -> (PoolVolume.Unfinished) any)
        .toList();
  }

  /** The complete volume with an id. */
  public Optional<Volume> volume(String id) {
    return volumes().stream().filter(volume -> volume.id().equals(id)).findFirst();
  }

  /** Whether the pool has a volume with an id, complete or not. */
  public boolean has(String id) {
    return volume(id).isPresent() || unfinished().stream().anyMatch(one -> one.id().equals(id));
  }

  /** The complete volume with a name. */
  public Optional<Volume> named(String name) {
    return volumes().stream().filter(volume -> volume.name().equals(name)).findFirst();
  }

  /** Whether somebody else's volume has a name. */
  public boolean isForeign(String name) {
    return all.contains(new PoolVolume.Foreign(name));
  }

  /** The machines whose glusterd does not answer. */
  public List<Peer> unavailable() {
    return peers.stream().filter(peer -> !peer.connected()).toList();
  }
}
