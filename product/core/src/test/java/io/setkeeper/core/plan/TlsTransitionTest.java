package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The paths between the modes of TLS, and every mixture of pods on them. */
class TlsTransitionTest {
  private static final TlsUse PLAIN = TlsUse.of(TlsMode.DISABLED);

  /** The templates with which a set works. */
  private static final List<TlsUse> WORKING =
      Stream.of(TlsMode.values())
          .flatMap(mode -> Stream.of(new TlsUse(mode, false), new TlsUse(mode, true)))
          .filter(use -> accepts(use.mode(), use.sidecars()))
          .toList();

  /** What MongoDB's manual says about the modes, once more. */
  private static boolean accepts(TlsMode mode, boolean tls) {
    return switch (mode) {
      case DISABLED -> !tls;
      case ALLOW, PREFER -> true;
      case REQUIRE -> tls;
    };
  }

  private static boolean sends(TlsMode mode) {
    return mode.compareTo(TlsMode.ALLOW) > 0;
  }

  private static void everybodyReachesEverybody(List<TlsUse> all, TlsUse template) {
    List<TlsUse> pods = all.stream().distinct().toList();
    assertThat(pods)
        .allSatisfy(to -> {
          assertThat(pods).allMatch(from -> accepts(to.mode(), sends(from.mode())));
          assertThat(pods).allMatch(from -> accepts(to.mode(), from.sidecars()));
          assertThat(accepts(to.mode(), template.sidecars())).as("a reader outside").isTrue();
        });
  }

  @Test
  void everybodyReachesEverybodyWhileAnyStepReplacesThePods() {
    Property.enumerate(any -> {
      TlsUse now = any.oneOf(WORKING);
      TlsMode target = any.oneOf(TlsMode.class);
      List<Boolean> replaced = any.list(1, 7, Any::flag);
      TlsUse before = now;
      for (TlsUse step : TlsTransition.steps(now, target)) {
        TlsUse old = before;
        everybodyReachesEverybody(
            replaced.stream().map(isNew -> isNew ? step : old).toList(), step);
        before = step;
      }
      assertThat(before).isEqualTo(TlsUse.of(target));
    });
  }

  @Test
  void anyStepCanBeTakenBackInItsMiddle() {
    Property.enumerate(any -> {
      TlsUse now = any.oneOf(WORKING);
      TlsMode target = any.oneOf(TlsMode.class);
      TlsMode other = any.oneOf(TlsMode.class);
      List<Boolean> replaced = any.list(1, 7, Any::flag);
      TlsUse before = now;
      for (TlsUse step : TlsTransition.steps(now, target)) {
        TlsUse old = before;
        List<TlsUse> pods = replaced.stream().map(isNew -> isNew ? step : old).toList();
        List<TlsUse> present = Stream.concat(pods.stream(), Stream.of(step)).toList();

        TlsUse back = TlsTransition.during(present, other);

        for (int i = 0; i < pods.size(); i++) {
          List<TlsUse> mixed = new ArrayList<>(pods);
          Collections.fill(mixed.subList(i, mixed.size()), back);
          everybodyReachesEverybody(mixed, back);
        }
        before = step;
      }
    });
  }

  @Test
  void thePathIsThatOfMongoDbsManual() {
    List<TlsUse> up = TlsTransition.steps(PLAIN, TlsMode.REQUIRE);

    assertThat(up)
        .containsExactly(
            new TlsUse(TlsMode.ALLOW, false),
            new TlsUse(TlsMode.PREFER, true),
            new TlsUse(TlsMode.REQUIRE, true));
    assertThat(TlsTransition.steps(up.getLast(), TlsMode.DISABLED))
        .containsExactly(up.get(1), up.get(0), PLAIN);
  }

  @Test
  void aModeHasItsOldNameToo() {
    assertThat(TlsMode.parse("preferSSL")).contains(TlsMode.PREFER);
    assertThat(TlsMode.parse("requireTLS")).contains(TlsMode.REQUIRE);
    assertThat(TlsMode.parse("sometimes")).isEmpty();
  }
}
