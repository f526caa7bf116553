package io.setkeeper.core.backup;

import io.setkeeper.core.backup.FileOptions.Option;
import io.setkeeper.core.vitals.OplogSpec;
import java.util.Optional;

/**
 * The size limit for the oplog in a seeded or restored member's files. They come with the limit of
 * another volume, and mongod chooses one only when it creates an oplog. All sizes are in MiB.
 *
 * @param present the limit in the files
 * @param volume the free space that the volume had without the files
 * @param available the free space that it would have without the oplog
 */
public record OplogLimit(long present, long volume, long available) {
  /** mongod's default is this share of the free space, up to {@link #LARGEST_DEFAULT}. */
  private static final int DEFAULT_SHARE = 20;

  private static final long LARGEST_DEFAULT = 50 * 1024;

  /**
   * The limit that the member would have after an initial sync. As in {@link OplogSpec#fits}, a
   * requested one leaves a quarter of the free space. If unknown options may have set the present
   * limit, it stays as long as it fits.
   */
  public long wanted(FileOptions options) {
    long byDefault = Math.clamp(volume / DEFAULT_SHARE, OplogSpec.MIN_MEBIBYTES, LARGEST_DEFAULT);
    long largest = Math.max(byDefault, available / 4 * 3);
    Optional<Long> requested =
        size(options, Option.DECLARED_OPLOG_SIZE).or(() -> size(options, Option.OPLOG_SIZE));
    if (requested.isPresent()) {
      return Math.min(requested.get(), largest);
    }
    return !options.isComplete() && present <= largest ? present : byDefault;
  }

  /** The nearest limit that the files can get: mongod resizes no oplog to less than 990 MiB. */
  public long possible(FileOptions options) {
    long wanted = wanted(options);
    return wanted >= OplogSpec.MIN_MEBIBYTES ? wanted : Math.min(present, OplogSpec.MIN_MEBIBYTES);
  }

  private static Optional<Long> size(FileOptions options, Option option) {
    return options.value(option).filter(it -> it.matches("[1-9][0-9]{0,11}")).map(Long::parseLong);
  }
}
