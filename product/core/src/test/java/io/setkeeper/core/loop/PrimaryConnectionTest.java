package io.setkeeper.core.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PrimaryConnectionTest {
  private static final HostPort OLD = new HostPort("10.1.0.1", 27017);
  private static final HostPort NEW = new HostPort("10.1.0.2", 27017);

  private final Set<HostPort> connected = new HashSet<>();
  private final PrimaryConnection connection = new PrimaryConnection(connected::contains);

  @Test
  void aConnectionThatWasNeverThereIsNoEvidence() {
    assertThat(connection.isBroken(OLD)).isFalse();
  }

  @Test
  void oneThatWasThereAndIsGoneBroke() {
    connected.add(OLD);
    assertThat(connection.isBroken(OLD)).isFalse();
    connected.remove(OLD);
    assertThat(connection.isBroken(OLD)).isTrue();
  }

  @Test
  void theNextPrimaryIsNotJudgedByTheLast() {
    connected.add(OLD);
    connection.isBroken(OLD);
    connected.remove(OLD);
    assertThat(connection.isBroken(NEW)).isFalse();
    assertThat(connection.isBroken(OLD)).isFalse();
  }
}
