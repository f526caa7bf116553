package io.setkeeper.server.control;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.FailoverSettings;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The election timeout of a set on several nodes, for as long as the playground needs it. A sandbox
 * has one node, so its sets otherwise keep MongoDB's timeouts, which tolerate a busy machine. A
 * timeout that the user has chosen stays.
 */
record ProductionTimeouts(Overview sandbox, MongoSet set) {
  /** A copy of the annotation's value. It tells a later web UI that a killed one has written it. */
  private static final String WRITTEN = "sandbox.setkeeper.io/election-timeout";

  private static final Duration PAUSE = Duration.ofMillis(100);

  /** A paused set, or one without a primary, gets no new config. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Shortens the timeouts. Returns the members' election timeout; empty if none answers. */
  Optional<Duration> apply() {
    ObjectNode statefulSet = sandbox.kube().find(set.ref()).orElseThrow(set::gone);
    try (SetReader members = open()) {
      if (isOurs(statefulSet)
          || (Meta.annotation(statefulSet, Annotations.ELECTION_TIMEOUT).isEmpty()
              && haveAll(members, FailoverSettings.MONGODB.electionTimeout()))) {
        var _ = change(members, FailoverSettings.QUICK);
      }
      return settings(members).stream().map(FailoverSettings::electionTimeout).findFirst();
    }
  }

  /**
   * Returns to MongoDB's timeouts. Removing the annotation alone would leave the config as it is.
   */
  void revert() {
    if (sandbox.kube().find(set.ref()).filter(ProductionTimeouts::isOurs).isPresent()) {
      try (SetReader members = open()) {
        if (change(members, FailoverSettings.MONGODB.electionTimeout())) {
          annotate(null);
        }
      }
    }
  }

  private static boolean isOurs(ObjectNode statefulSet) {
    String written = Meta.annotation(statefulSet, WRITTEN);
    return !written.isEmpty()
        && written.equals(Meta.annotation(statefulSet, Annotations.ELECTION_TIMEOUT));
  }

  private SetReader open() {
    return SetReader.open(sandbox.kube(), sandbox.runtime(), set, sandbox.access(set));
  }

  /** Requests a timeout from the sidecars, and returns whether the members have it in time. */
  private boolean change(SetReader members, Duration timeout) {
    annotate(timeout.toSeconds() + "s");
    try {
      return Poll.of(PAUSE, PATIENCE).until(() -> haveAll(members, timeout));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void annotate(@Nullable String timeout) {
    ObjectNode patch = Json.object();
    Json.with(patch, "metadata", "annotations")
        .put(Annotations.ELECTION_TIMEOUT, timeout)
        .put(WRITTEN, timeout);
    sandbox.kube().patch(set.ref(), patch);
  }

  private static boolean haveAll(SetReader members, Duration timeout) {
    List<FailoverSettings> all = settings(members);
    return !all.isEmpty() && all.stream().allMatch(it -> it.equals(it.waiting(timeout)));
  }

  private static List<FailoverSettings> settings(SetReader members) {
    return members.snapshot().mongods().values().stream()
        .filter(Mongod.InSet.class::isInstance)
        .map(it -> ((Mongod.InSet) it).config().failover())
        .toList();
  }
}
