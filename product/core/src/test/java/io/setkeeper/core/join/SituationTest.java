package io.setkeeper.core.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.PersistedState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SituationTest {
  private static final List<HostPort> RECORDED = List.of(HostPort.parse("recorded:27017"));

  private static Situation recorded(String phase, boolean standby, boolean hasSites) {
    Optional<Join> join =
        Join.Phase.parse(phase).map(it -> new Join(it, RECORDED, List.of(), Set.of(), 0, standby));
    return Situation.of(
        new PersistedState.Initiated("1", "65aa", 2).withJoin(join).withHasSites(hasSites));
  }

  @ParameterizedTest
  @CsvSource({
    "'', false, false, Alone, false",
    "finished, false, false, Alone, false",
    "follow, false, false, Migrating, true",
    "take-over, false, false, Migrating, true",
    "'', false, true, ActiveSite, false",
    "finished, false, true, ActiveSite, false",
    "take-over, true, true, ActiveSite, true",
    "follow, true, false, StandbySite, true",
    "announce, true, true, StandbySite, true",
    "leave, true, false, StandbySite, true"
  })
  void theStateConfigMapDecidesTheSituation(
      String phase, boolean standby, boolean hasSites, String expected, boolean hasSource) {
    Situation situation = recorded(phase, standby, hasSites);

    assertThat(situation.getClass().getSimpleName()).isEqualTo(expected);
    assertThat(situation.join().isPresent()).isEqualTo(hasSource);
  }

  @Test
  void annotatedSeedsReplaceTheRecordedOnesOnlyInAMigration() {
    List<HostPort> annotated = List.of(HostPort.parse("annotated:27017"));

    assertThat(recorded("follow", false, false).furtherSeeds(annotated)).isEmpty();
    assertThat(recorded("follow", false, false).furtherSeeds(List.of())).isEqualTo(RECORDED);
    assertThat(recorded("follow", true, true).furtherSeeds(annotated)).isEqualTo(RECORDED);
  }

  @Test
  void aSiteChangesUsersAsSoonAsItTakesOver() {
    assertThat(recorded("announce", true, true).changesUsers()).isFalse();
    assertThat(recorded("take-over", true, true).changesUsers()).isTrue();
  }
}
