package io.setkeeper.core.sharding;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.SidecarCode;

/** The result of a pass over a sharded cluster, with its reason. */
public sealed interface ClusterDecision {
  Reason reason();

  /** Send this one command, for the shard in this StatefulSet. */
  record Act(String statefulSet, ClusterAction action, Reason reason) implements ClusterDecision {}

  /** Wait. Something is due, but not yet. */
  record Wait(Reason reason) implements ClusterDecision {
    Wait(String rule, String what, String why) {
      this(Reason.of(rule, what, why));
    }
  }

  /** Do nothing until a person helps. The reason says what is wrong, and what to do. */
  record Refuse(String rule, String what, Diagnostic diagnostic) implements ClusterDecision {
    Refuse(String rule, String what, String cause, String remedy) {
      this(rule, what, SidecarCode.SHARD_CHANGE_REFUSED.error(cause, remedy));
    }

    @Override
    public Reason reason() {
      return Reason.of(rule, what, diagnostic.cause() + "; " + diagnostic.remedy());
    }
  }

  /** Nothing to do: the cluster has the wanted shards. */
  record Converged(Reason reason) implements ClusterDecision {
    Converged(String rule, String what, String why) {
      this(Reason.of(rule, what, why));
    }
  }
}
