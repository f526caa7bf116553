package io.setkeeper.core.decision;

import io.setkeeper.core.quorum.Quorum;
import java.util.Optional;

/**
 * The reason for a decision, for a person: one line says what, and one line says why.
 *
 * @param rule the name of the rule
 * @param what what is done, or waited for
 * @param why the facts that lead to it
 * @param before the quorum before the change
 * @param after the quorum after the change
 * @param awaited the member whose pod or mongod is waited for
 */
public record Reason(
    String rule,
    String what,
    String why,
    Optional<Quorum> before,
    Optional<Quorum> after,
    Optional<String> awaited) {

  private static final String WAITING_FOR = "Waiting for ";

  /** A reason without a change of the quorum. */
  public static Reason of(String rule, String what, String why) {
    return new Reason(rule, what, why, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** The reason for a wait for one member. */
  public static Reason waitingFor(String rule, String member, String why) {
    String what = WAITING_FOR + member;
    return new Reason(rule, what, why, Optional.empty(), Optional.empty(), Optional.of(member));
  }

  /**
   * A reason from a pod's annotations, in which sidecars name the awaited member only in the text.
   */
  public static Reason published(String rule, String what, String why) {
    return what.matches(WAITING_FOR + "\\S+")
        ? waitingFor(rule, what.substring(WAITING_FOR.length()), why)
        : of(rule, what, why);
  }

  /** The same reason with the quorum before and after. */
  public Reason with(Quorum quorumBefore, Quorum quorumAfter) {
    return new Reason(
        rule, what, why, Optional.of(quorumBefore), Optional.of(quorumAfter), awaited);
  }

  @Override
  public String toString() {
    String quorum =
        before.isPresent() && after.isPresent()
            ? "; before: " + before.get() + "; after: " + after.get()
            : "";
    return what + "\n  because " + why + " [" + rule + quorum + "]";
  }
}
