package io.setkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntendedLagTest {
  private static final HostPort HOST = new HostPort("db-3", 27017);
  private static final Optional<Pod> STARTED_AT_5000 =
      Optional.of(
          new Pod(
                  "db-3",
                  3,
                  "uid",
                  HOST,
                  Optional.empty(),
                  true,
                  Optional.empty(),
                  Optional.empty())
              .withMongod(
                  Optional.of(new MongodContainer("mongo", Instant.ofEpochSecond(5000), false))));

  @ParameterizedTest
  @CsvSource({"600, 1, 1000, 4600", "600, 2, 1000, 600", "600, 1, 6000, 600", "0, 1, 1000, 0"})
  void aDelayedMemberMayAlsoLagByTheTimeThatTheSetWasStopped(
      long delay, long term, long applied, long lag) {
    Member member = Member.newcomer(3, HOST).withDelaySecs(delay);

    assertThat(
            IntendedLag.of(
                member,
                STARTED_AT_5000,
                STARTED_AT_5000.stream().toList(),
                new OpTime(term, applied, 1),
                2))
        .isEqualTo(lag);
  }

  @Test
  void aDelayedMemberThatAloneWasDownIsBehind() {
    Member member = Member.newcomer(3, HOST).withDelaySecs(600);
    Pod own = STARTED_AT_5000.orElseThrow();
    Pod other = own.withMongod(Optional.of(new MongodContainer("mongo", Instant.EPOCH, false)));

    assertThat(
            IntendedLag.of(member, STARTED_AT_5000, List.of(other, own), new OpTime(1, 1000, 1), 2))
        .isEqualTo(600);
  }
}
