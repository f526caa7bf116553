package io.setkeeper.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionsTest {
  @Test
  void theUsualCommandLineIsAccepted() throws Options.BadOption {
    var options =
        Options.parse(
            List.of("--replSet", "rs0", "--dbpath=/data", "--bind_ip", "127.0.0.1,10.0.0.1"));
    assertThat(options.setName()).isEqualTo("rs0");
    assertThat(options.bindTo()).containsExactly("127.0.0.1", "10.0.0.1");
    assertThat(options.port()).isEqualTo(27017);
  }

  @Test
  void theShutdownTimeoutIsMongodsDefaultUnlessItIsSet() throws Options.BadOption {
    assertThat(shutdownTimeout("ttlMonitorEnabled=false")).isEqualTo(Duration.ofSeconds(15));
    assertThat(shutdownTimeout("shutdownTimeoutMillisForSignaledShutdown=250"))
        .isEqualTo(Duration.ofMillis(250));
  }

  @Test
  void anInvalidShutdownTimeoutIsRefused() {
    assertThatThrownBy(() -> shutdownTimeout("shutdownTimeoutMillisForSignaledShutdown=15s"))
        .hasMessageContaining("'15s'; it must be a number of milliseconds");
  }

  private static Duration shutdownTimeout(String parameter) throws Options.BadOption {
    return Options.parse(List.of("--replSet", "rs0", "--setParameter", parameter))
        .shutdownTimeout();
  }

  @Test
  void anUnknownOptionIsNamed() {
    assertThatThrownBy(() -> Options.parse(List.of("--replSet", "rs0", "--smallfiles")))
        .hasMessageContaining("unrecognised option '--smallfiles'");
  }

  @Test
  void aMissingFeatureIsRefusedWithTheRemedy() {
    assertThatThrownBy(() -> Options.parse(List.of("--replSet", "rs0", "--auth")))
        .hasMessageContaining("no authentication (--auth): run the set with a real mongod");
  }

  @Test
  void optionsWithoutAnEffectAreSkippedWithTheirValues() throws Options.BadOption {
    var options =
        Options.parse(List.of("--oplogSize", "128", "--quiet", "--replSet=rs0", "--bind_ip_all"));

    assertThat(options.setName()).isEqualTo("rs0");
    assertThat(options.bindTo()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "--port 27017, set --replSet NAME",
    "--replSet, argument for option '--replSet' is missing",
    "--replSet rs0 --port 55536, must be between 1 and 55535",
    "--replSet rs0 --port $PORT, Bad value for --port: '$PORT'"
  })
  void aWrongCommandLineIsExplained(String line, String explanation) {
    assertThatThrownBy(() -> Options.parse(List.of(line.split(" ", -1))))
        .isInstanceOf(Options.BadOption.class)
        .hasMessageContaining(explanation);
  }
}
