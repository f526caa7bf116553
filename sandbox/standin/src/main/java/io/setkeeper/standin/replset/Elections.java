package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The election data that a member remembers: its own candidacy, from the start of the election
 * until it is no longer primary, and its last vote. mongod does not keep a vote for itself.
 */
public record Elections(Optional<Candidature> candidature, Optional<Vote> vote) {

  /** The data of a member that has not taken part in any election. */
  public static final Elections NONE = new Elections(Optional.empty(), Optional.empty());

  /**
   * {@code electionCandidateMetrics}.
   *
   * @param reason why it ran, in mongod's terms: "electionTimeout", "stepUpRequest",
   *     "stepUpRequestSkipDryRun", "priorityTakeover", "catchupTakeover"
   * @param date when it ran for election
   * @param term the term of the election
   * @param lastCommitted the newest committed write at that time
   * @param lastSeen the newest write at that time
   * @param votesNeeded how many votes it needed
   * @param priority its own priority at that time
   * @param electionTimeoutMillis the setting at that time
   * @param priorPrimaryId the previous primary, if it knew one
   * @param targetCatchup the optime that it had to catch up to, if any
   * @param catchUpOps how many operations it caught up; empty in a set of one
   * @param newTermStart when it wrote the first entry of its term
   * @param majorityAvailable when that entry was committed
   */
  public record Candidature(
      String reason,
      Instant date,
      long term,
      OpTime lastCommitted,
      OpTime lastSeen,
      int votesNeeded,
      double priority,
      int electionTimeoutMillis,
      OptionalInt priorPrimaryId,
      Optional<OpTime> targetCatchup,
      Optional<Long> catchUpOps,
      Optional<Instant> newTermStart,
      Optional<Instant> majorityAvailable) {

    Document toDocument() {
      Document document =
          new Document("lastElectionReason", reason)
              .append("lastElectionDate", date)
              .append("electionTerm", term)
              .append("lastCommittedOpTimeAtElection", lastCommitted.toDocument())
              .append("lastSeenOpTimeAtElection", lastSeen.toDocument())
              .append("numVotesNeeded", votesNeeded)
              .append("priorityAtElection", priority)
              .append("electionTimeoutMillis", (long) electionTimeoutMillis);
      priorPrimaryId.ifPresent(id -> document.append("priorPrimaryMemberId", id));
      targetCatchup.ifPresent(
          target -> document.append("targetCatchupOpTime", target.toDocument()));
      catchUpOps.ifPresent(ops -> document.append("numCatchUpOps", ops));
      newTermStart.ifPresent(start -> document.append("newTermStartDate", start));
      majorityAvailable.ifPresent(at -> document.append("wMajorityWriteAvailabilityDate", at));
      return document;
    }
  }

  /**
   * {@code electionParticipantMetrics}.
   *
   * @param granted whether it voted for the candidate
   * @param term the term of the election
   * @param date when it voted
   * @param candidateId the candidate's {@code _id}
   * @param reason why it refused, or empty
   * @param lastApplied its own position at that time
   * @param maxApplied the newest position in the set that it knew of at that time
   * @param priority its own priority at that time
   * @param newTermStart when the new primary wrote the first entry of its term, once this member
   *     has it
   * @param newTermApplied when this member applied that entry
   */
  public record Vote(
      boolean granted,
      long term,
      Instant date,
      int candidateId,
      String reason,
      OpTime lastApplied,
      OpTime maxApplied,
      double priority,
      Optional<Instant> newTermStart,
      Optional<Instant> newTermApplied) {

    Document toDocument() {
      Document document =
          new Document("votedForCandidate", granted)
              .append("electionTerm", term)
              .append("lastVoteDate", date)
              .append("electionCandidateMemberId", candidateId)
              .append("voteReason", reason)
              .append("lastAppliedOpTimeAtElection", lastApplied.toDocument())
              .append("maxAppliedOpTimeInSet", maxApplied.toDocument())
              .append("priorityAtElection", priority);
      newTermStart.ifPresent(start -> document.append("newTermStartDate", start));
      newTermApplied.ifPresent(applied -> document.append("newTermAppliedDate", applied));
      return document;
    }
  }
}
