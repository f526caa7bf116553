package io.setkeeper.core.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdsUsedOnceTest {
  private static final ReplicaSetConfig THREE = config(1, member(0), member(1), member(2));
  private static final ReplicaSetConfig TWO = config(2, member(0), member(1));

  private final IdsUsedOnce invariant = new IdsUsedOnce(HostPort::host);

  IdsUsedOnceTest() {
    invariant.committed(THREE);
    invariant.committed(TWO);
  }

  private static Member member(int id) {
    return member(id, "mongo-" + id);
  }

  private static Member member(int id, String host) {
    return Member.voter(id, new HostPort(host, 27017));
  }

  private static ReplicaSetConfig config(long version, Member... members) {
    return new ReplicaSetConfig(
        "rs0", new ConfigVersion(1, version), List.of(members), Optional.of("6b06"));
  }

  @Test
  void anIdOfARemovedMemberIsNotGivenAgain() {
    assertThat(invariant.asked(TWO, TWO.plus(List.of(member(2, "mongo-3"))))).isPresent();
    assertThat(invariant.asked(TWO, TWO.plus(List.of(member(3))))).isEmpty();
  }

  @Test
  void anIdDoesNotGoToAnotherPod() {
    assertThat(invariant.asked(TWO, TWO.change(1, m -> member(1, "mongo-5")))).isPresent();
  }

  /** A suspended primary asks for a change of a config that the set has replaced. */
  @Test
  void whoChangesAnOldConfigGivesNoIdToTheMembersThatItHas() {
    assertThat(invariant.asked(THREE, THREE.without(m -> m.id() == 0))).isEmpty();
  }
}
