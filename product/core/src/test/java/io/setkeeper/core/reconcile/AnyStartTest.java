package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.testkit.Property;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Random sets of up to nine members, some with annotations, come to rest. If an annotation can't be
 * followed, the sidecar says so. Two rules that undo each other would never come to rest.
 */
class AnyStartTest {
  private static final int PODS = 9;

  @Test
  void whateverIsWishedTheStepsEnd() {
    Property.sample(
        2_000,
        any -> {
          List<Member> start = any.value(parts -> start(parts.random()));
          CalmWorld world = CalmWorld.having(start, start.getFirst().id());
          world.annotations(any.value(parts -> annotations(parts.random())));
          world.scale(any.number(1, PODS), PODS);
          Reconciliation last = Steps.untilNothingIsDone(world);
          assertThat(last.decision()).isNotInstanceOf(Decision.ReadAgain.class);
          assertThat(world.config().voters()).hasSizeLessThanOrEqualTo(7);
        });
  }

  /** Random members, of which the first is electable. */
  private static List<Member> start(Random random) {
    int primary = random.nextInt(PODS);
    List<Member> members = new ArrayList<>();
    members.add(Member.voter(primary, CalmWorld.host(primary)));
    int voters = 1;
    for (int i = 0; i < PODS; i++) {
      if (i != primary && random.nextBoolean()) {
        int votes = voters < 7 ? random.nextInt(2) : 0;
        voters += votes;
        boolean hidden = random.nextInt(6) == 0;
        double priority = votes == 0 || hidden ? 0 : random.nextInt(3);
        members.add(
            new Member(i, CalmWorld.host(i), votes, priority, hidden, 0, false, false, Map.of()));
      }
    }
    return members;
  }

  private static AnnotationSpec annotations(Random random) {
    Map<Integer, MemberSpec> settings = new HashMap<>();
    for (int ordinal = 0; ordinal < PODS; ordinal++) {
      if (random.nextInt(3) == 0) {
        settings.put(ordinal, settings(random));
      }
    }
    return AnnotationSpec.NONE.withMembers(settings);
  }

  private static MemberSpec settings(Random random) {
    return new MemberSpec(
        random.nextBoolean() ? OptionalInt.of(random.nextInt(2)) : OptionalInt.empty(),
        random.nextBoolean() ? OptionalDouble.of(random.nextInt(3)) : OptionalDouble.empty(),
        random.nextInt(3) == 0 ? Optional.of(random.nextBoolean()) : Optional.empty(),
        random.nextInt(4) == 0 ? OptionalLong.of(random.nextInt(2) * 60L) : OptionalLong.empty(),
        random.nextInt(6) == 0,
        Map.of());
  }
}
