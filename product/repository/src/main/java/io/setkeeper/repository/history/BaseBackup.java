package io.setkeeper.repository.history;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.OpTime;
import java.util.Optional;

/**
 * A copy of a member's files.
 *
 * @param id its name in the repository
 * @param set the {@code replicaSetId}
 * @param at the newest entry of its oplog, which a majority had
 * @param features the featureCompatibilityVersion of the files; empty if it is not known
 * @param bytes the size of the files; 0 if it is not known
 */
public record BaseBackup(
    String id, String set, OpTime at, Optional<MongoVersion> features, long bytes) {
  /** A base backup whose size is not known. */
  public BaseBackup(String id, String set, OpTime at, Optional<MongoVersion> features) {
    this(id, set, at, features, 0);
  }

  /** A base backup whose featureCompatibilityVersion is not known. */
  public BaseBackup(String id, String set, OpTime at) {
    this(id, set, at, Optional.empty());
  }

  /**
   * The release that is needed to open the files; empty if this one can. Of two that can, it is the
   * newer one, because the oplog after the base backup may raise the featureCompatibilityVersion.
   */
  public Optional<MongoVersion> needsInsteadOf(MongoVersion release) {
    return features
        .filter(it -> !release.opens(it))
        .map(it -> it.upgradePathTo(release).stream().findFirst().orElse(it));
  }

  /** Whether the files are known to have another featureCompatibilityVersion. */
  boolean differsFrom(MongoVersion now) {
    return features.filter(it -> !it.equals(now)).isPresent();
  }
}
