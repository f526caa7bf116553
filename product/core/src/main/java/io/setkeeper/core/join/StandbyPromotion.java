package io.setkeeper.core.join;

import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The promotion of a standby: a forced recovery that gives up all members of the other site.
 *
 * <pre>
 *   {a* b c | 0 1 2}, a, b and c are lost → {0* | 1 2} → {0* 1 2}
 * </pre>
 *
 * <p>Nothing can stop a site that can't be reached. It has a majority of the old config, so it
 * accepts writes whenever it runs. The user must ensure that it stays off, or that no client writes
 * to it, until it reaches the promoted site. This is guaranteed without reaching it:
 *
 * <ol>
 *   <li>The promoted site wins when they meet. MongoDB orders configs by term, or by version if one
 *       was forced. The recovery raises the version by a million, and the promotion raises the term
 *       to the next million, called an epoch. The old site's elections and reconfigs don't catch up
 *       with either. The term is durable only after an election, so a primary that has lost it
 *       raises it again before the next reconfig.
 *   <li>The old site then stops accepting writes. Its members send heartbeats to the former
 *       standby, and get a config without themselves. That needs no sidecar and no API server. If
 *       only one member gets through, its sidecar records the version, and the others are frozen.
 *   <li>The old site keeps the writes that only it has. A removed member does not replicate, so it
 *       rolls nothing back, and a standby adds no member whose data is from an earlier epoch.
 * </ol>
 *
 * <p>The sites don't meet if the old one has also removed the other's members. The first point
 * fails if the old site is recovered by force too, or if it learns the new term without the new
 * config, and then holds an election. A removed member refuses a vote without naming its term
 * (measured). So that takes a member of either site that has adopted the term, and has not
 * installed the config yet. The term is raised directly before the config is forced to keep that
 * window short.
 */
public final class StandbyPromotion {
  /** The rule of a fenced site's sidecar that has no answer from the promoted site's primary. */
  public static final String AWAITED = "wait-for-promoted-site";

  private static final long EPOCH = 1_000_000;

  private StandbyPromotion() {}

  /** The number of promotions before an election term. */
  public static long epoch(long term) {
    return Math.max(0, term) / EPOCH;
  }

  /** The term with which a promoted member continues. */
  public static long termAfter(long term) {
    return (epoch(term) + 1) * EPOCH;
  }

  /** The last entry that the promoted member had of the old site; none without a promotion. */
  public static OpTime promotedAt(ReplicaSetConfig config) {
    for (Member member : config.members()) {
      String tag = member.tags().get(SiteRole.PROMOTED_AT_TAG);
      if (tag != null && tag.matches("[0-9]{1,18}(/[0-9]{1,10}){2}")) {
        long[] parts = Stream.of(tag.split("/", 3)).mapToLong(Long::parseLong).toArray();
        return new OpTime(parts[0], parts[1], parts[2]);
      }
    }
    return OpTime.NONE;
  }

  /** The member with that entry, which the old site gets with the config that removes it. */
  public static Member withPromotedAt(Member member, OpTime at) {
    String tag = at.term() + "/" + at.seconds() + "/" + at.increment();
    return at.isNone() || member.arbiterOnly()
        ? member
        : member.withTag(SiteRole.PROMOTED_AT_TAG, tag);
  }

  /** Whether a mongod that is no member may have writes that the primary of this term lacks. */
  public static boolean mayHaveDiverged(Mongod mongod, long term) {
    return switch (mongod) {
      case Mongod.Removed removed -> epoch(removed.written().term()) != epoch(term);
      case Mongod.InSet in -> epoch(in.applied().term()) != epoch(term);
      case Mongod.Uninitiated _, Mongod.Unknown _ -> false;
    };
  }

  /**
   * Whether a pod has learned that the other site was promoted, and has data from before. This
   * needs no answer from that site, and serves only messages. A forced config has no term.
   */
  public static boolean isFenced(Snapshot snapshot) {
    for (Pod pod : snapshot.pods()) {
      if (snapshot.mongod(pod.name()) instanceof Mongod.Removed removed
          && !removed.written().isNone()
          && removed
              .config()
              .filter(SiteRole::isUsedIn)
              .filter(it ->
                  snapshot.join().isPresent()
                      || !(snapshot.record() instanceof PersistedState.Initiated record
                          && record.hasReplaced(it)))
              .filter(
                  it -> it.version().term() < 0 || mayHaveDiverged(removed, it.version().term()))
              .flatMap(it -> Sites.of(snapshot, it))
              .filter(it -> it.role() == SiteRole.STANDBY)
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** A member of the other site that shows any sign of life to this one. */
  public static Optional<Member> answering(
      Snapshot snapshot, ReplicaSetConfig config, Sites sites) {
    return sites.other().stream()
        .filter(member ->
            answers(snapshot, config, member)
                || snapshot.pods().stream()
                    .flatMap(pod -> snapshot.inSet(config, pod).stream())
                    .anyMatch(in -> hears(in, member)))
        .findFirst();
  }

  /** A server that rejects the certificate or the credentials is running. */
  private static boolean answers(Snapshot snapshot, ReplicaSetConfig config, Member member) {
    Mongod answer = snapshot.sources().get(member.host());
    return (answer instanceof Mongod.InSet in
            && in.config().replicaSetId().equals(config.replicaSetId()))
        || (answer instanceof Mongod.Unknown unknown
            && unknown.access() != AccessFailure.NONE
            && unknown.access() != AccessFailure.HANDSHAKE);
  }

  private static boolean hears(Mongod.InSet mongod, Member member) {
    return mongod
        .config()
        .member(member.host())
        .flatMap(it -> mongod.peer(it.id()))
        .filter(it -> it.healthy() || Quorum.sendsHeartbeats(it, mongod))
        .isPresent();
  }
}
