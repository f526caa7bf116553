package io.setkeeper.core.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.PersistedState;
import org.junit.jupiter.api.Test;

class PersistedStateCacheTest {
  private static final PersistedState NONE = new PersistedState.None();
  private static final PersistedState FIRST = new PersistedState.Initiated("1", "set", 0);
  private static final PersistedState SECOND = new PersistedState.Initiated("2", "set", 1);

  private final PersistedStateCache cache = PersistedStateCache.EMPTY.with(NONE, FIRST);

  @Test
  void whatWasWrittenCountsBeforeTheWatchShowsIt() {
    assertThat(cache.newest(NONE)).isEqualTo(FIRST);
  }

  @Test
  void whatTheWatchShowsAfterThatCounts() {
    assertThat(cache.newest(SECOND)).isEqualTo(SECOND);
  }

  @Test
  void aRecordThatWasDeletedDoesNotComeBack() {
    assertThat(cache.after(FIRST).newest(NONE)).isEqualTo(NONE);
  }
}
