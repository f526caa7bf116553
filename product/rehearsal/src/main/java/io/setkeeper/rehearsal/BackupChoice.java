package io.setkeeper.rehearsal;

import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.repository.Overrides;
import io.setkeeper.status.backup.StoredSets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The backup that a rehearsal restores, as the user has described it.
 *
 * @param from the repository; empty for that of the running deployment
 * @param select with {@code from}, keeps the StatefulSets that the user means
 * @param inCluster the repository's address for the pods, if it is another one
 * @param files manifests whose objects the repository lacks
 */
public record BackupChoice(
    Optional<String> from,
    Optional<Instant> receivedBefore,
    UnaryOperator<StoredSets> select,
    Optional<String> inCluster,
    List<String> files,
    Overrides overrides,
    RestoreRequest restore) {}
