package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import java.util.Optional;

/**
 * The rule that changes one config at a time. The next reconfig waits until a majority has
 * installed the current config (manual: replSetReconfig; recorded: commitmentStatus of
 * replSetGetConfig).
 *
 * <p>Why this is safe: each config is committed before the next one, and two consecutive configs
 * differ by at most one vote. So every majority of the one shares a member with every majority of
 * the other. A primary that is elected under the new config therefore knows every write that was
 * acknowledged under the old one.
 */
final class ConfigCommitment {
  private ConfigCommitment() {}

  static Optional<Decision> decide(PrimaryView view) {
    if (view.own().committed()) {
      return Optional.empty();
    }
    return Optional.of(
        new Decision.Wait(
            Reason.of(
                "one-config-at-a-time",
                "Waiting for config %s to be committed".formatted(view.config().version()),
                "a majority has not installed it yet: " + view.quorum())));
  }
}
