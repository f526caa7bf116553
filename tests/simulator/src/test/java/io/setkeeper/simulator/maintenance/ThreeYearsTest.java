package io.setkeeper.simulator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.maintenance.MaintenanceReason;
import io.setkeeper.core.plan.StepReason;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreeYearsTest {
  private static final int SEEDS = Integer.getInteger("maintenance.seeds", 2);
  private static final int FIRST = Long.getLong("property.firstSeed", 1).intValue();

  @Test
  void noCertificateExpiresNoVolumeFillsAndNoWriteIsLost() {
    Set<StepReason.Code> reached = new HashSet<>();
    IntStream.range(0, SEEDS)
        .map(i -> FIRST + i)
        .forEach(seed ->
            assertThatCode(() -> reached.addAll(Years.run(seed, Maintainer.PRODUCTION)))
                .as("seed %d", seed)
                .doesNotThrowAnyException());

    assertThat(reached)
        .contains(
            MaintenanceReason.RENEW,
            MaintenanceReason.EXPAND,
            MaintenanceReason.EXPAND_EARLY,
            MaintenanceReason.TOO_SOON,
            MaintenanceReason.AT_MAXIMUM,
            MaintenanceReason.REBUILD,
            MaintenanceReason.RECOVERED,
            MaintenanceReason.FAULT_RETURNED,
            MaintenanceReason.OTHER_OPERATION,
            MaintenanceReason.PAUSED);
  }

  @ParameterizedTest
  @CsvSource({
    "RENEWS_ONLY_WHEN_HEALTHY, NO_EXPIRY",
    "EXPANDS_ONLY_WHEN_HEALTHY, NO_FULL_VOLUME",
    "IGNORES_MAXIMUM, WITHIN_MAXIMUM",
    "IGNORES_INTERVAL, EXPANSION_INTERVAL",
    "EXPANDS_TO_MAXIMUM, NO_NEEDLESS_STORAGE",
    "IGNORES_NEW_VOLUMES, MEMBERS_RETURN",
    "REBUILDS_SILENT_MEMBERS, ONLY_FAULTY_VOLUMES_DELETED",
    "IGNORES_OPERATIONS, ONLY_FAULTY_VOLUMES_DELETED",
    "FORGETS_REBUILDS, NO_SECOND_REBUILD",
    "NEVER_CANCELS, MEMBERS_RETURN",
    "IGNORES_PAUSE, PAUSED_UNCHANGED",
    "SKIPS_CHECKS_OF_REPLACE, NO_LOST_WRITE"
  })
  void aMutantViolatesItsInvariant(Maintainer mutant, Invariant invariant) {
    assertThatThrownBy(
            () -> IntStream.rangeClosed(1, SEEDS).forEach(seed -> Years.run(seed, mutant)))
        .hasMessageStartingWith(invariant.name());
  }
}
