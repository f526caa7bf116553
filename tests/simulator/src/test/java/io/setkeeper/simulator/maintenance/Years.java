package io.setkeeper.simulator.maintenance;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.plan.StepReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Three years in the life of a {@link ModelSet}: growing data, missed runs, and one incident after
 * another.
 */
final class Years {
  private static final int DAY = 24;

  private final Random random;
  private final ModelSet set;
  private final long hourlyGrowth;

  private Years(int seed, Maintainer maintainer) {
    random = new Random(seed);
    set = new ModelSet(Duration.ofDays(seed % 2 == 0 ? 730 : 60), maintainer);
    hourlyGrowth = random.nextLong(ModelMember.GI / 10, ModelMember.GI / 3) / DAY;
  }

  /**
   * Runs a seed, and returns the reasons of its tasks.
   *
   * @throws AssertionError if an {@link Invariant} is violated
   */
  static Set<StepReason.Code> run(int seed, Maintainer maintainer) {
    Years years = new Years(seed, maintainer);
    while (years.set.now.isBefore(ModelSet.START.plus(Duration.ofDays(3 * 365)))) {
      years.allIncidents();
    }
    return years.set.reached;
  }

  private void allIncidents() {
    List<Runnable> incidents =
        new ArrayList<>(
            List.of(
                this::cronJobStops,
                this::runawayWriter,
                this::nodeIsDown,
                this::memberFails,
                this::faultPasses,
                this::badDisk,
                this::powerFailure,
                this::badUpgrade,
                this::upgradeDuringRebuild,
                this::pause,
                this::scaleUp));
    Collections.shuffle(incidents, random);
    for (Runnable incident : incidents) {
      pass(random.nextInt(DAY, 10 * DAY));
      incident.run();
      awaitHealthy();
    }
  }

  /** One run in ten is missed, and the others may be killed after any pass. */
  private void pass(int hours) {
    for (int hour = 0; hour < hours; hour++) {
      set.advance(hourlyGrowth);
      int passes = random.nextInt(10) == 0 ? 0 : random.nextInt(1, 4);
      while (passes > 0 && set.maintain()) {
        passes--;
      }
    }
  }

  private void awaitHealthy() {
    pass(2 * DAY);
    Invariant.MEMBERS_RETURN.require(set.isHealthy(), set.now);
  }

  private void cronJobStops() {
    IntStream.range(0, 4 * DAY).forEach(_ -> set.advance(hourlyGrowth));
  }

  private void runawayWriter() {
    for (int hour = 0; hour < 12; hour++) {
      set.data += set.data / 50;
      pass(1);
    }
  }

  private void nodeIsDown() {
    ModelMember member = anyMember();
    member.isDown = true;
    pass(random.nextInt(20 * DAY, 60 * DAY));
    member.isDown = false;
  }

  private void memberFails() {
    anyMember().fault =
        Optional.of(random.nextBoolean() ? DataFault.Kind.TOO_STALE : DataFault.Kind.DAMAGED);
  }

  /** A stale member finds a sync source after all. */
  private void faultPasses() {
    ModelMember member = anyMember();
    member.fault = Optional.of(DataFault.Kind.TOO_STALE);
    pass(1);
    member.fault = Optional.empty();
  }

  private void badDisk() {
    ModelMember member = anyMember();
    member.fault = Optional.of(DataFault.Kind.DAMAGED);
    awaitHealthy();
    int before = set.deletions;
    damagedUntilRepaired(List.of(member));
    Invariant.NO_SECOND_REBUILD.require(set.deletions == before, set.now);
  }

  /** The files of all members with the last write are damaged. */
  private void powerFailure() {
    damagedUntilRepaired(
        set.members.stream().filter(it -> it.applied == set.acknowledged).toList());
  }

  /** A new version reports intact files as damaged, until it is rolled back. */
  private void badUpgrade() {
    set.isUpgrading = true;
    damagedUntilRepaired(List.of(anyMember()));
    set.isUpgrading = false;
  }

  private void upgradeDuringRebuild() {
    anyMember().fault = Optional.of(DataFault.Kind.DAMAGED);
    var _ = set.maintain();
    set.isUpgrading = true;
    pass(DAY);
    set.isUpgrading = false;
  }

  private void pause() {
    set.isPaused = true;
    damagedUntilRepaired(List.of(anyMember()));
    set.isPaused = false;
  }

  private void scaleUp() {
    for (int ordinal = 3; ordinal < 5; ordinal++) {
      ModelMember member = new ModelMember(ordinal);
      member.renewVolume();
      member.votes = false;
      set.members.add(member);
    }
    awaitHealthy();
    set.members.subList(3, 5).forEach(it -> it.fault = Optional.of(DataFault.Kind.TOO_STALE));
    awaitHealthy();
    set.members.subList(3, 5).clear();
  }

  private void damagedUntilRepaired(List<ModelMember> members) {
    members.forEach(it -> it.fault = Optional.of(DataFault.Kind.DAMAGED));
    pass(2 * DAY);
    members.forEach(it -> it.fault = Optional.empty());
  }

  /** A member whose fault would not count as a relapse. Only {@link #badDisk} causes one. */
  private ModelMember anyMember() {
    List<ModelMember> candidates =
        set.members.stream()
            .filter(
                it -> it.rebuiltAt.filter(set.now.minus(Duration.ofDays(31))::isBefore).isEmpty())
            .toList();
    if (candidates.isEmpty()) {
      pass(DAY);
      return anyMember();
    }
    return candidates.get(random.nextInt(candidates.size()));
  }
}
