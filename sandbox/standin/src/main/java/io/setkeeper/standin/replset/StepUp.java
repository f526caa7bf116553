package io.setkeeper.standin.replset;

import static io.setkeeper.standin.replset.MongoError.COMMAND_FAILED;

import java.util.Optional;

/**
 * The rules for replSetStepUp: whether a member may run for election, and the error for a lost one.
 */
public final class StepUp {
  /** The error for a member that was not elected, whatever the reason. */
  public static final Refusal ELECTION_FAILED = new Refusal(COMMAND_FAILED, "Election failed.");

  private StepUp() {}

  /**
   * Returns why this member may not run for election now. A primary accepts the command and does
   * nothing.
   */
  public static Optional<Refusal> refusal(ReplicaSetState state) {
    return switch (state) {
      case ReplicaSetState.Uninitiated _ -> Optional.of(Replies.NOT_YET_INITIALIZED);
      case ReplicaSetState.Removed _ -> Optional.of(ELECTION_FAILED);
      case ReplicaSetState.Member member ->
          isPrimary(member) || mayRunForElection(member)
              ? Optional.empty()
              : Optional.of(ELECTION_FAILED);
    };
  }

  private static boolean isPrimary(ReplicaSetState.Member member) {
    return member.role().state() == MemberState.PRIMARY;
  }

  private static boolean mayRunForElection(ReplicaSetState.Member member) {
    return member.self().electable() && member.role().state() == MemberState.SECONDARY;
  }
}
