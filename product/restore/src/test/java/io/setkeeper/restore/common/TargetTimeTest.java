package io.setkeeper.restore.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TargetTimeTest {
  private static final long ASKED = 1_797_516_240;

  private final List<Long> requests = new ArrayList<>();
  private long now = ASKED;
  private long archived = ASKED - 30;

  @Test
  void theArchiveIsRequestedAfterTheTargetsSecondAndAgainUntilItHasThat() {
    InstantSource clock = () -> Instant.ofEpochSecond(now);
    TargetTime time = new TargetTime(new Running(), latest(), clock.withZone(ZoneOffset.UTC));
    StepResult started = new StepResult.Done(List.of());

    for (; now < ASKED + 15; now++) {
      assertThat(time.whenArchived(_ -> started)).isInstanceOf(StepResult.Running.class);
    }
    archived = ASKED;
    now += 30;

    assertThat(time.whenArchived(_ -> started)).isEqualTo(started);
    assertThat(requests).containsExactly(ASKED + 1, ASKED + 12);
  }

  private static RestoreRequest latest() {
    return new RestoreRequest(
        new RestoreTarget.Latest(),
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }

  private final class Running implements RestoreSource {
    @Override
    public MongoSet set() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Original read() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Archive archive() {
      return new Archive(List.of(new Window(0, archived)), false, true, Optional.empty());
    }

    @Override
    public void requestArchive() {
      requests.add(now);
    }
  }
}
