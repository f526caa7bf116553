package io.setkeeper.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.backup.agent.BackupSimulation.Mutant;
import io.setkeeper.backup.agent.BackupSimulation.Violation;
import io.setkeeper.backup.disk.DataFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSimulationTest {
  /** The search begins at the first seed that finds a deletion without a checkpoint. */
  private static final long SEED_OF_RAREST_FAULT = 167;

  @TempDir private Path directory = Path.of("");

  @Test
  void noSeedViolatesAnInvariant() {
    long first = Long.getLong("property.firstSeed", 1);
    for (long seed = first; seed < first + Long.getLong("backup.seeds", 50); seed++) {
      assertThat(run(seed, Optional.empty()))
          .as("-Dproperty.firstSeed=%d -Dbackup.seeds=1", seed)
          .isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {718_156_901, 3_195_841_277L})
  void aTakeoverWithoutTheApiServerReportsNoFalseLoss(long seed) {
    assertThat(run(seed, Optional.empty())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aMutantViolatesItsInvariant(Mutant mutant) {
    Optional<Violation> found =
        LongStream.range(SEED_OF_RAREST_FAULT, SEED_OF_RAREST_FAULT + 1000)
            .boxed()
            .flatMap(seed -> run(seed, Optional.of(mutant)).stream())
            .filter(it -> it.invariant() == mutant.foundBy)
            .findFirst();

    assertThat(found).isPresent();
  }

  private Optional<Violation> run(long seed, Optional<Mutant> mutant) {
    return new BackupSimulation(seed, mutant, DataFiles.empty(directory.resolve("work"))).run();
  }
}
