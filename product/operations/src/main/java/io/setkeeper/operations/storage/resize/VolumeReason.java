package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import java.util.Optional;

/** The reason codes of {@link ResizeProcedure}. */
public enum VolumeReason implements StepReason.Code {
  VOLUME("size"),
  VOLUME_OF_CLASS("size storageClass"),
  REQUEST("size storageClass claim anew"),
  WITH_SIZE("size"),
  WITH_CLASS("name"),
  WITH_PVC("name"),
  WITH_NEW_VOLUMES(""),
  GROW("pod from to"),
  REPLACE("volume"),
  TAKE_VOTE("pod"),
  TAKE_PRIMARY_VOTE("pod"),
  RENEW("pod"),
  RENEW_WITHIN("pod time"),
  RENEW_BY_SEED("pod time"),
  RETURN_VOTE("pod"),
  MARK("pod"),
  UNMARK("pod"),
  WHEN_STEPS_BEGIN(""),
  SYNC_ESTIMATE("data time"),
  SEED_ESTIMATE("time"),
  SEED_EXCLUDED(""),
  SEED_TOO_SMALL("megabytes"),
  SEED_NO_BACKUP(""),
  SEED_TEST_FAILED(""),
  GROWING("pod from to"),
  GROWTH_PENDING("pod"),
  GROWTH_PROBLEM("claim cause"),
  RESTARTING_TO_GROW("pod"),
  NOT_REPLACED("command"),
  REPLACEMENT_FAILS("cause command"),
  REPLACED("volume"),
  TAKING_VOTE("pod"),
  RENEWING("pod volume"),
  POD_WITHOUT_PVC("pod"),
  SEEDING("progress"),
  NOT_SEEDED("sync why"),
  SYNCING("pod"),
  SYNCING_FOR("pod time"),
  RETURNING_VOTE("pod"),
  MARKING("pod"),
  UNMARKING("pod"),
  READ_STATUS("advice"),
  ALREADY_RESIZED("volume"),
  RESIZED("volume"),
  NO_CLAIM_TEMPLATES(""),
  SEVERAL_CLAIM_TEMPLATES("names"),
  UNKNOWN_CLAIM_TEMPLATE("claim names"),
  OWNED_BY_OPERATOR("kind name"),
  KEPT_BY_ARGO("application request"),
  KEPT_BY_UNNAMED_ARGO("request"),
  KEPT_BY_FLUX("kind name fluxNamespace request"),
  HAS_FINALIZER("finalizer"),
  CLASS_IS_FIXED("request"),
  CANT_SHRINK("claim size request"),
  CANT_GROW("storageClass request"),
  NO_CLASS(""),
  UNKNOWN_CLASS("name"),
  SEVERAL_VOLUMES(""),
  HAS_ARBITER("host"),
  NOT_IN_CONFIG("pod"),
  ONLY_IN_CONFIG("pod annotation value"),
  UNSAFE_REPLACEMENT("cause"),
  VOLUME_TOO_SMALL("data size"),
  OPLOG_TOO_SHORT("covered time data"),
  QUOTA_EXCEEDED("cause"),
  LIMIT_EXCEEDED("cause"),
  STATEFUL_SET_LOST("");

  private final String facts;

  VolumeReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }

  /** Errors that alternate with the wait for the new StatefulSet are no progress. */
  @Override
  public Optional<StepReason.Code> retryOf() {
    return this == NOT_REPLACED || this == REPLACEMENT_FAILS
        ? Optional.of(NOT_REPLACED)
        : Optional.empty();
  }

  /** This step in the words for a set. The members of a standby have no vote to remove. */
  public VolumeReason on(ObservedSet set) {
    if (!set.isStandby()) {
      return this;
    }
    return switch (this) {
      case TAKE_VOTE -> MARK;
      case RETURN_VOTE -> UNMARK;
      case TAKING_VOTE -> MARKING;
      case RETURNING_VOTE -> UNMARKING;
      default -> this;
    };
  }
}
