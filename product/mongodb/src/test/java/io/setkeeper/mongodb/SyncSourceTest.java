package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import org.junit.jupiter.api.Test;

class SyncSourceTest {
  private static final HostPort PRIMARY = new HostPort("mongo-1", 27017);

  private final Script secondary =
      new Script().reply("replSetGetStatus", "{syncSourceId: 4, ok: 1}");

  @Test
  void aSecondaryLeavesTheMemberThatEnds() {
    assertThat(SyncSource.change(secondary.reply("replSetSyncFrom", "{ok: 1}"), 4, PRIMARY))
        .contains(new Outcome.Done());
  }

  @Test
  void aSecondaryWithAnotherSourceKeepsIt() {
    assertThat(SyncSource.change(secondary, 0, PRIMARY)).isEmpty();
  }

  @Test
  void aSecondaryIsAskedUntilItTriesTheSource() {
    secondary.reply("replSetGetStatus", "{myState: 2}");
    assertThat(requestsWhileSyncingFrom("mongo-1:27017")).isOne();
    assertThat(requestsWhileSyncingFrom("mongo-2:27017")).isGreaterThan(1);
  }

  @Test
  void anInitialSyncIsAskedOnce() {
    secondary.reply("replSetGetStatus", "{myState: 5}");
    assertThat(requestsWhileSyncingFrom("mongo-2:27017")).isOne();
  }

  private long requestsWhileSyncingFrom(String host) {
    secondary.asked.clear();
    secondary.reply("replSetSyncFrom", "{prevSyncTarget: '%s'}".formatted(host));
    assertThat(SyncSource.insist(secondary, PRIMARY)).isEqualTo(new Outcome.Done());
    return secondary.asked.stream().filter("replSetSyncFrom"::equals).count();
  }

  @Test
  void aRefusalIsReported() {
    assertThat(
            SyncSource.change(secondary.error("replSetSyncFrom", 13, "not authorized"), 4, PRIMARY))
        .containsInstanceOf(Outcome.Refused.class);
  }
}
