package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.problem.CredentialsProblem;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.Locale;

/** A replica set of a sharded cluster, with its state. */
public record ClusterSet(MongoSet set, ClusterRole role, StatusSnapshot state) {
  /** The StatefulSet's name. */
  public String name() {
    return set.name();
  }

  public SetStatus status() {
    return state.status();
  }

  /** Whether its state is not known, because the caller has no credentials. */
  public boolean lacksCredentials() {
    return status().problems().contains(CredentialsProblem.of(set));
  }

  /** Whether its state is not known, because a sidecar does not report it. */
  boolean lacksReport() {
    return status().problems().stream().anyMatch(it -> it.is(StatusCode.REPORT_MISSING));
  }

  /** Whether one of these problems is about one of its pods. */
  boolean hasPodIn(List<Diagnostic> problems) {
    return problems.stream().anyMatch(it -> set.owns(it.object().replaceFirst("^pod/", "")));
  }

  /** Its health in a word. */
  public String health() {
    if (lacksCredentials() || lacksReport()) {
      return "unknown";
    }
    return status().healthy() ? "healthy" : "unhealthy";
  }

  /** The role in text and JSON. */
  public String roleLabel() {
    return role.name().toLowerCase(Locale.ROOT);
  }

  /** The number of its ready pods. */
  public long ready() {
    return state.pods().stream().filter(PodInfo::isReady).count();
  }
}
