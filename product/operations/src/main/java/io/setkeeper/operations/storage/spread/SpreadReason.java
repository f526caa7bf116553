package io.setkeeper.operations.storage.spread;

import io.setkeeper.core.plan.StepReason;
import java.util.Optional;

/** The reason codes of {@link SpreadProcedure}. */
public enum SpreadReason implements StepReason.Code {
  POINT("cause"),
  PASS_VOTE("pod kind"),
  FIND_ROOM("pod kind places"),
  RESTART("pod"),
  RESUME("pod"),
  OR_REPLACE("pod"),
  WHEN_STEPS_BEGIN(""),
  CHECKING("pod kind places"),
  CHECKING_WITH_VOLUME("pod kind places"),
  MOVING_VOTE("pod"),
  MOVING_POD("pod"),
  MOVING_MEMBER("pod"),
  DELETING_POD("pod"),
  RELEASING(""),
  NOT_SCHEDULED("pod"),
  CANCELLED("pod"),
  VOTE_MOVED("pod"),
  MOVED("pod node"),
  VOLUME_LOCAL("pod"),
  VOLUME_STAYS("pod"),
  NO_ROOM("pod room kind places cause"),
  VOLUME_UNKNOWN("pod"),
  BINDS_AT_ONCE("storageClass pod"),
  NO_FREE_VOLUME("storageClass size pod"),
  ROLLBACK_FILES("pod"),
  VOTE_RETURNED("pod"),
  NO_MOVE(""),
  ONE_MACHINE(""),
  PERSON_SPREADS(""),
  SCALED_DOWN("pod"),
  STANDBY(""),
  TOO_FEW_VOTERS(""),
  PLACEHOLDER_REFUSED("cause"),
  RECORD_INVALID("annotation");

  private final String facts;

  SpreadReason(String facts) {
    this.facts = facts;
  }

  /** The title of the Event for a step of an automatic move; empty if it gets none. */
  public static Optional<String> event(StepReason step) {
    return switch (step.code()) {
      case SpreadReason.MOVING_VOTE, SpreadReason.MOVING_POD, SpreadReason.MOVING_MEMBER ->
          Optional.of("Member move started");
      case SpreadReason.VOTE_MOVED, SpreadReason.MOVED -> Optional.of("Member moved");
      case SpreadReason.CANCELLED -> Optional.of("Member move cancelled");
      default -> Optional.empty();
    };
  }

  @Override
  public String facts() {
    return facts;
  }
}
