package io.setkeeper.mongodb.backup;

/**
 * A replica set that the StatefulSet had before the present one, and whose backups are still there.
 *
 * @param id its {@code replicaSetId}, which its snapshots have in the tag {@code set}
 * @param seconds from the first second that can be restored to the last one; there can be gaps
 */
public record EarlierSet(String id, Window seconds) {}
