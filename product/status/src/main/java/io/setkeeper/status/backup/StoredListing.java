package io.setkeeper.status.backup;

import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.ReceivedBackups;
import io.setkeeper.repository.sharding.ClusterBackups;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One listing of a repository, which may be an isolated one.
 *
 * @param repository its address, without a password
 * @param receivedBefore the user's cutoff
 */
public record StoredListing(
    String repository,
    ReceivedBackups received,
    Optional<Instant> receivedBefore,
    TopologyReader topologies) {
  /** Reads the newest topology of config servers; empty for any other set. */
  public interface TopologyReader {
    Optional<Topology> read(StoredSet set) throws InterruptedException;
  }

  public StoredListing {
    if (receivedBefore.isPresent() && received.state().isEmpty()) {
      throw new CommandException(
          "The repository %s is not an isolated one, so it does not know when it received its backups"
              .formatted(repository),
          "Omit --received-before, or specify the repository that backup pull writes to");
    }
  }

  /**
   * The StatefulSets, with the sharded clusters that they form.
   *
   * @param target limits each set of an isolated repository to what it had when that time became
   *     restorable
   */
  public StoredSets sets(Optional<Instant> target) throws InterruptedException {
    Optional<Receipts> isolated =
        received.state().map(it -> new Receipts(received, it, receivedBefore));
    List<StoredSet> all = isolated.map(it -> it.sets(target)).orElse(received.side().sets());
    List<StoredCluster> clusters = new ArrayList<>();
    for (StoredSet set : all) {
      try {
        topologies
            .read(set)
            .ifPresent(it ->
                clusters.add(new StoredCluster(set.namespace(), ClusterBackups.of(set, it, all))));
      } catch (RuntimeException e) {
        // A forged one can have any content.
        throw new CommandException(
            "The list of the shards of %s in %s can't be read: %s"
                .formatted(set.of(), repository, e.getMessage()),
            isolated.isPresent()
                ? "Try again. To ignore it, add --received-before @"
                    + isolated.get().all().receipt(set.topologies().getLast())
                : set.topologies().size() > 1
                    ? "Try again. If it is damaged, revert to the previous list: restic forget "
                        + set.topologies().getLast()
                    : "Try again, or check the repository for corruption: restic check --read-data");
      }
    }
    return new StoredSets(repository, all, clusters, isolated);
  }
}
