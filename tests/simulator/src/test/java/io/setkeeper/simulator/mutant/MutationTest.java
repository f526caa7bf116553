package io.setkeeper.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MutationTest {
  @Test
  void aMutantWithAKnownSeedNeedsNoSearch() throws InterruptedException {
    Mutation.Verdict verdict = Mutation.check(Mutant.NEWCOMERS_VOTE, () -> false);

    assertThat(verdict.caught()).isPresent();
    assertThat(verdict.run()).as("the runs; more than one if seeds.properties is outdated").isOne();
  }
}
