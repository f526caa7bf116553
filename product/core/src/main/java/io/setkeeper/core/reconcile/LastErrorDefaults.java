package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import java.util.Optional;

/**
 * The rule that warns of a default write concern that no MongoDB from 5.0 on accepts.
 *
 * <p>Up to 4.4 a config can have its own default in {@code settings.getLastErrorDefaults}. From 5.0
 * on, mongod ends at its start if it finds one (fatal 5624100; source: repl_set_config_checks.cpp).
 * So a rollout to 5.0 would stop at its first member, and that member could not even learn a
 * corrected config.
 *
 * <p>The sidecar does not correct the config: that would change what clients are promised. It
 * prints the commands that keep the promise. First the same default is set in the new way, then the
 * old one is removed, so it applies all the time.
 */
final class LastErrorDefaults {
  private LastErrorDefaults() {}

  static Optional<Decision> decide(PrimaryView view) {
    return remedy(view)
        .map(remedy ->
            new Decision.Converged(
                Reason.of(
                    ImplicitWriteConcern.RULE,
                    "Nothing to do, but MongoDB 5.0 would not start with this config",
                    remedy)));
  }

  /** What to do about a member that is down, if an upgrade can be the reason; else nothing. */
  static String afterUpgrade(PrimaryView view) {
    return remedy(view)
        .map(remedy ->
            "; if it was upgraded, give its pod the old image again first, because " + remedy)
        .orElse("");
  }

  private static Optional<String> remedy(PrimaryView view) {
    return view.own()
        .defaultWriteConcern()
        .lastErrorDefaults()
        .map(concern ->
            "no mongod from 5.0 on starts with settings.getLastErrorDefaults in the config; before you change the image, run on the primary (the first command on a mongos, if this is a shard): db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: %s}); cfg = rs.conf(); cfg.settings.getLastErrorDefaults = {w: 1, wtimeout: 0}; rs.reconfig(cfg)"
                .formatted(concern));
  }
}
