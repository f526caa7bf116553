package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MemberKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rotations in a cluster of four parts. Every decision follows from the state alone, as after an
 * interruption.
 */
class LockstepTest {
  private static final int ROUTERS = 3;

  private final List<String> marks = new ArrayList<>(Collections.nCopies(4, ""));
  private final List<String> history = new ArrayList<>();
  private int rolling = -1;
  private MemberKeys keys = MemberKeys.of("a");
  private String cas = "a";
  private String certificate = "a";

  /** Plays a plan to its end. A replacement of pods ends only when the plan waits for it. */
  private <S> void play(
      Lockstep<S> order,
      IntFunction<List<S>> left,
      ObjIntConsumer<S> apply,
      IntConsumer restart,
      Runnable check) {
    while (history.size() < 30) {
      List<Lockstep.Part<S>> parts =
          IntStream.range(0, marks.size())
              .mapToObj(i ->
                  new Lockstep.Part<>(
                      state(i), left.apply(i), SecretRotation.next(state(i), left.apply(i))))
              .toList();
      int turn = order.next(parts);
      if (parts.get(turn).next() instanceof Next.Do<S>(S step)) {
        assertThat(rolling).isNegative();
        history.add(order.isOwn(step) ? String.valueOf(turn) : step.toString());
        apply.accept(step, turn);
      } else if (parts.get(turn).next() instanceof Next.Wait<S>) {
        restart.accept(rolling);
        rolling = -1;
      } else {
        return;
      }
      check.run();
    }
  }

  private SetState state(int part) {
    return new SetState(
        Optional.of(new SetState.RollOut(0, 1, Optional.empty())).filter(_ -> part == rolling),
        Optional.empty(),
        Optional.empty());
  }

  private void replace(int part, String mark) {
    marks.set(part, mark);
    rolling = part;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
  void anyTwoProcessesHaveAKeyInCommonWheneverAShardAppears(int afterSteps) {
    List<MemberKeys> started = new ArrayList<>(Collections.nCopies(4, keys));

    play(
        KeyRotation.ORDER,
        i -> KeyRotation.steps(keys, marks.get(i), "a"::equals),
        (step, part) -> {
          if (history.size() == afterSteps + 1) {
            marks.add("");
            started.add(keys);
          }
          switch (step) {
            case ADD_KEY -> keys = new MemberKeys(List.of("a", "b"));
            case REMOVE_FORMER_KEY -> keys = MemberKeys.of("b");
            case REPLACE_PODS -> replace(part, KeyRotation.mark(keys));
          }
        },
        part -> started.set(part, keys),
        // A pod may restart with the present file at any time.
        () ->
            assertThat(keys.keys())
                .anyMatch(key -> started.stream().allMatch(it -> it.keys().contains(key))));

    assertThat(String.join(" ", history))
        .matches("ADD_KEY 0 1 2 3( 4)? REMOVE_FORMER_KEY 0 1 2 3( 4)?");
  }

  @Test
  void everyProcessTrustsEveryCertificateDuringAChangeOfTheCa() {
    List<String> trusted = new ArrayList<>(Collections.nCopies(4, "a"));
    List<String> shown = new ArrayList<>(trusted);

    play(
        CertificateRotation.ORDER,
        i -> CertificateRotation.steps(certificates(i, shown.get(i))),
        (step, part) -> {
          switch (step) {
            case ADD_CA -> cas = "ab";
            case WRITE_CERTIFICATE -> certificate = "b";
            case LOAD -> shown.set(part, certificate);
            case REMOVE_FORMER_CA -> cas = "b";
            case REPLACE_PODS -> replace(part, CertificateRotation.mark(cas, certificate));
          }
        },
        part -> {
          trusted.set(part, cas);
          shown.set(part, certificate);
        },
        () ->
            assertThat(Stream.concat(trusted.stream(), Stream.of(cas)))
                .allSatisfy(it -> assertThat(it).contains(shown).contains(certificate)));

    assertThat(String.join(" ", history))
        .isEqualTo("ADD_CA 0 1 2 3 WRITE_CERTIFICATE 3 0 1 2 REMOVE_FORMER_CA 0 1 2 3");
  }

  private CertificateState certificates(int part, String shown) {
    CertificateState.Trust trust = CertificateState.Trust.of(cas.contains("b"), cas.contains("a"));
    return new CertificateState(
        trust,
        CertificateRotation.isTrustRead(marks.get(part), cas, trust),
        certificate.equals("b"),
        shown.equals("b"),
        part != ROUTERS);
  }
}
