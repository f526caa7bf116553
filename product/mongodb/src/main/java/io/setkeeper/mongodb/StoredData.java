package io.setkeeper.mongodb;

import java.time.Duration;

/**
 * The data of a member, which another one copies in its initial sync.
 *
 * @param bytes the size of all databases on the volume, with the oplog
 * @param oplogWindow the time that the oplog covers when it is full, if the set is written to as
 *     until now; zero if that is not known
 */
public record StoredData(long bytes, Duration oplogWindow) {}
