package io.setkeeper.core.plan;

import java.util.Optional;
import java.util.stream.Stream;

/** How a mongod uses TLS: the values of its option {@code --tlsMode}. */
public enum TlsMode {
  /** The default. */
  DISABLED(0, "disabled"),
  ALLOW(1, "allowTLS"),
  PREFER(2, "preferTLS"),
  REQUIRE(3, "requireTLS");

  private final int strictness;
  private final String word;

  TlsMode(int strictness, String word) {
    this.strictness = strictness;
    this.word = word;
  }

  /** The mode with this name, or with the one from before MongoDB 4.2, such as {@code allowSSL}. */
  public static Optional<TlsMode> parse(String word) {
    return Stream.of(values())
        .filter(mode -> mode.word.equals(word.replaceFirst("SSL$", "TLS")))
        .findFirst();
  }

  /** The number of steps from this mode to another one. */
  int distance(TlsMode other) {
    return Math.abs(strictness - other.strictness);
  }

  /** Whether a mongod with this mode connects to other members with TLS. */
  public boolean connectsWithTls() {
    return this == PREFER || this == REQUIRE;
  }

  /**
   * Whether a mongod with this mode accepts a connection.
   *
   * @param tls whether the client uses TLS
   */
  public boolean accepts(boolean tls) {
    return switch (this) {
      case DISABLED -> !tls;
      case ALLOW, PREFER -> true;
      case REQUIRE -> tls;
    };
  }

  /** The mode as mongod's option has it. */
  @Override
  public String toString() {
    return word;
  }
}
