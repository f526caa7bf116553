package io.setkeeper.core.plan.spread;

import io.setkeeper.core.quorum.SinglePoint;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * One change that takes a vote away from a node or zone that the set can't lose.
 *
 * @param kind whether it is about nodes or about zones
 * @param podUid that of the member's pod before the move
 * @param avoided the nodes or zones to which the pod must not go, each with the name of a node
 *     there
 * @param needed the number of other nodes or zones that must have room for a member
 */
public record Move(
    Way way,
    SinglePoint.Kind kind,
    int ordinal,
    String pod,
    String podUid,
    Map<String, String> avoided,
    int needed) {

  /** What moves, from the cheapest to the most expensive. */
  public enum Way {
    /** The vote goes to a member that has none. */
    VOTE,
    /** The pod restarts elsewhere, and its volume follows it. */
    POD,
    /** The member gets a new volume elsewhere. */
    VOLUME
  }

  public Move {
    avoided = Collections.unmodifiableMap(new TreeMap<>(avoided));
  }

  /** Whether another move needs the same room, whichever member it moves. */
  public boolean isLike(Move other) {
    return way == other.way && kind == other.kind;
  }
}
