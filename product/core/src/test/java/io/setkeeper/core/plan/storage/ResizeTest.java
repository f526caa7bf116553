package io.setkeeper.core.plan.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.storage.Resize.Volume;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResizeTest {
  /** A healthy set that follows each step. Its primary steps down when it loses its vote. */
  private record World(boolean templateFits, List<Volume> volumes) {
    World after(ResizeStep step) {
      return switch (step) {
        case ResizeStep.ReplaceStatefulSet() -> new World(true, volumes);
        case ResizeStep.GrowVolume(int ordinal) ->
            change(ordinal, v -> new Volume(v.ordinal(), true, v.votes(), v.held(), v.primary()));
        case ResizeStep.TakeVote(int ordinal) -> {
          boolean stepsDown = volume(ordinal).primary();
          int successor = ordinal == 0 ? 1 : 0;
          World taken = change(ordinal, v -> new Volume(v.ordinal(), v.fits(), false, true, false));
          yield stepsDown
              ? taken.change(
                  successor, v -> new Volume(v.ordinal(), v.fits(), v.votes(), v.held(), true))
              : taken;
        }
        case ResizeStep.RenewVolume(int ordinal) -> {
          assertThat(volume(ordinal).votes()).as("%d votes without data", ordinal).isFalse();
          assertThat(volume(ordinal).primary()).isFalse();
          assertThat(volumes.stream().filter(Volume::votes).count())
              .isGreaterThanOrEqualTo(ReplicaSetConfig.majorityOf(volumes.size()));
          yield change(ordinal, v -> new Volume(v.ordinal(), true, false, v.held(), false));
        }
        case ResizeStep.ReturnVote(int ordinal) ->
            change(ordinal, v -> new Volume(v.ordinal(), v.fits(), true, false, v.primary()));
      };
    }

    Volume volume(int ordinal) {
      return volumes.get(ordinal);
    }

    World change(int ordinal, UnaryOperator<Volume> how) {
      return new World(
          templateFits,
          volumes.stream().map(v -> v.ordinal() == ordinal ? how.apply(v) : v).toList());
    }

    boolean isAsWanted() {
      return templateFits && volumes.stream().allMatch(v -> v.fits() && v.votes() && !v.held());
    }
  }

  /**
   * @param fitting the bits of the members whose volumes fit already
   */
  private static World world(int size, int primary, int fitting) {
    return new World(
        false,
        IntStream.range(0, size)
            .mapToObj(i -> new Volume(i, (fitting >> i & 1) == 1, true, false, i == primary))
            .toList());
  }

  private static World anyWorld(Any any) {
    int size = any.number(3, 7);
    return world(size, any.number(0, size - 1), any.number(0, (1 << size) - 1));
  }

  /** A command that is killed after each step, and called again, makes the same steps. */
  @Test
  void whereverItIsInterruptedTheRestOfThePlanIsLeft() {
    Property.enumerate(any -> {
      World now = any.value(ResizeTest::anyWorld);
      boolean grows = any.flag();
      List<ResizeStep> left = steps(now, grows);
      while (!left.isEmpty()) {
        now = now.after(left.getFirst());
        List<ResizeStep> next = steps(now, grows);
        assertThat(next).isEqualTo(left.subList(1, left.size()));
        left = next;
      }
      assertThat(now.isAsWanted()).isTrue();
    });
  }

  private static List<ResizeStep> steps(World now, boolean grows) {
    return grows
        ? Resize.growing(now.templateFits(), now.volumes())
        : Resize.renewing(now.templateFits(), now.volumes());
  }

  @Test
  void aMemberLosesItsVoteBeforeItsVolumeAndThePrimaryComesLast() {
    assertThat(steps(world(3, 2, 0), false))
        .containsExactly(
            new ResizeStep.ReplaceStatefulSet(),
            new ResizeStep.TakeVote(1),
            new ResizeStep.RenewVolume(1),
            new ResizeStep.ReturnVote(1),
            new ResizeStep.TakeVote(0),
            new ResizeStep.RenewVolume(0),
            new ResizeStep.ReturnVote(0),
            new ResizeStep.TakeVote(2),
            new ResizeStep.RenewVolume(2),
            new ResizeStep.ReturnVote(2));
  }

  @Test
  void aVoteThatTheSidecarHasNotTakenYetIsAwaited() {
    World ordered =
        new World(
            true,
            List.of(
                new Volume(0, false, true, false, true),
                new Volume(1, false, true, true, false),
                new Volume(2, false, true, false, false)));

    assertThat(steps(ordered, false)).startsWith(new ResizeStep.TakeVote(1));
  }

  @ParameterizedTest
  @CsvSource({"0, 3, '2 1 3 0'", "3, 0, '2 1 0 3'", "1, 2, '3 0 2 1'"})
  void aDelayedMemberSyncsAfterTheFirstNewOplogBeginsAndBeforeTheLastOldOneIsDeleted(
      int primary, int delayed, String order) {
    List<Volume> volumes =
        IntStream.range(0, 4)
            .mapToObj(i -> new Volume(i, false, i != delayed, false, i == primary, i == delayed))
            .toList();

    assertThat(Resize.renewing(true, volumes))
        .filteredOn(ResizeStep.RenewVolume.class::isInstance)
        .map(it -> Integer.toString(((ResizeStep.RenewVolume) it).ordinal()))
        .containsExactly(order.split(" ", -1));
  }

  @Test
  void aMemberWithoutAVoteIsHeldTooBeforeItsVolumeIsDeleted() {
    assertThat(Resize.renewing(true, List.of(new Volume(3, false, false, false, false))))
        .containsExactly(
            new ResizeStep.TakeVote(3),
            new ResizeStep.RenewVolume(3),
            new ResizeStep.ReturnVote(3));
  }

  @Test
  void volumesGrowBeforeTheStatefulSetIsReplaced() {
    assertThat(steps(world(3, 0, 1), true))
        .containsExactly(
            new ResizeStep.GrowVolume(1),
            new ResizeStep.GrowVolume(2),
            new ResizeStep.ReplaceStatefulSet());
  }
}
