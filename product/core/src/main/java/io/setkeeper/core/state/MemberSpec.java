package io.setkeeper.core.state;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The settings of one member, from the annotation {@code setkeeper.io/member-N}. If a field is
 * empty, the config's value stays.
 *
 * @param votes 0 or 1
 * @param priority 0 to 1000
 * @param delaySecs {@code secondaryDelaySecs}
 * @param arbiter whether the member is added as an arbiter; this can't change on an existing member
 * @param tags the tags to set; other tags of the member stay
 */
public record MemberSpec(
    OptionalInt votes,
    OptionalDouble priority,
    Optional<Boolean> hidden,
    OptionalLong delaySecs,
    boolean arbiter,
    Map<String, String> tags) {

  /** No settings. */
  public static final MemberSpec NONE =
      new MemberSpec(
          OptionalInt.empty(),
          OptionalDouble.empty(),
          Optional.empty(),
          OptionalLong.empty(),
          false,
          Map.of());

  public MemberSpec {
    tags = Map.copyOf(tags);
  }

  /** The same settings for a member without a vote. It can't have a priority either. */
  public MemberSpec withoutVote() {
    return new MemberSpec(
        OptionalInt.of(0), OptionalDouble.empty(), hidden, delaySecs, arbiter, tags);
  }
}
