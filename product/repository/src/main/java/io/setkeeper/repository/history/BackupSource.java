package io.setkeeper.repository.history;

import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The choice of the member beside which the backups are made. Pure.
 *
 * <p>Its process archives the oplog, which needs nothing but a secondary. It also copies the files.
 * The member is locked meanwhile, and neither votes nor acknowledges a write (measured). So there
 * is a base backup only if the set has a majority without the member:
 *
 * <pre>
 *   {0* 1 2}   → 2, because 0 and 1 are a majority
 *   {0* 1 | 2} → 2, which has no vote
 *   {0* 1}     → 1, which archives the oplog, but is not copied
 * </pre>
 *
 * <p>A member that is not a pod of the StatefulSet has no backup process, so it is never chosen.
 *
 * <p>All backup processes choose by the same rule. If they see the set differently for a moment,
 * two of them may archive the oplog, which does no harm.
 */
public final class BackupSource {
  /** A member without a vote first, then the one that would be the last to become primary. */
  private static final Comparator<Member> LEAST_NEEDED =
      Comparator.comparing(Member::voting)
          .thenComparingDouble(Member::priority)
          .thenComparing(Comparator.comparingInt(Member::id).reversed());

  /** A pod's host: the StatefulSet's name, an ordinal, and the domain. */
  private static final Pattern POD = Pattern.compile("([^.]+-)[0-9]+(\\..+)");

  private BackupSource() {}

  /** The member; empty if the set has no healthy secondary, or no primary. */
  public static Optional<Member> of(Mongod.InSet seen, Predicate<Member> isForeign) {
    return seen.config().members().stream()
        .filter(member -> seen.primary().isPresent() && isSecondary(seen, member))
        .filter(isForeign.negate())
        .min(LEAST_NEEDED);
  }

  /** The member if its files may be copied now. */
  public static Optional<Member> toCopy(Mongod.InSet seen, Predicate<Member> isForeign) {
    return of(seen, isForeign).filter(member -> !member.voting() || hasSpareVoter(seen));
  }

  /**
   * The member to lock, at the cost of a pause of the writes, in a set that is too small for {@link
   * #toCopy}: the secondary of two voters, or else the only voter. A larger set waits for its
   * unavailable members instead.
   */
  public static Optional<Member> withPause(Mongod.InSet seen, Predicate<Member> isForeign) {
    long voters =
        seen.config().members().stream().filter(it -> it.voting() && !it.arbiterOnly()).count();
    if (voters > 2 || toCopy(seen, isForeign).isPresent()) {
      return Optional.empty();
    }
    return voters == 2 ? of(seen, isForeign) : seen.primary().filter(isForeign.negate());
  }

  /**
   * The members whose names do not fit the StatefulSet of this mongod. If the names can't be
   * compared, as with IP addresses, every voter counts as a pod: otherwise two processes could each
   * lock a voter.
   */
  public static Predicate<Member> foreignByName(Mongod.InSet seen) {
    Optional<String> own = seen.self().flatMap(BackupSource::withoutOrdinal);
    return member ->
        member.id() != seen.selfId()
            && own.flatMap(ours ->
                    withoutOrdinal(member).map(it -> !it.startsWith(ours) && !ours.startsWith(it)))
                .orElse(!member.voting());
  }

  /** Ends with a dot, so that a shortened domain is a prefix of the full one. */
  private static Optional<String> withoutOrdinal(Member member) {
    return Optional.of(POD.matcher(member.host().host()))
        .filter(Matcher::matches)
        .map(it -> it.group(1) + it.group(2) + ".");
  }

  private static boolean isSecondary(Mongod.InSet seen, Member member) {
    return member.delaySecs() == 0
        && seen.peer(member.id())
            .filter(
                peer -> peer.healthy() && peer.state() == MemberState.SECONDARY && !peer.stalled())
            .isPresent();
  }

  private static boolean hasSpareVoter(Mongod.InSet seen) {
    return Quorum.of(seen.config(), seen).spare() > 0;
  }
}
