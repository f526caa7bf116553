package io.setkeeper.core.users;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The driver options that a user's Secret adds to the connection string, in their order. */
public record ConnectionOptions(List<Option> options) {
  /** The key in the user's Secret. */
  public static final String KEY = "connectionOptions";

  public static final ConnectionOptions NONE = new ConnectionOptions(List.of());

  /**
   * The options for a fast failover. A driver's monitor marks a silent member as unavailable after
   * the sum of the two, and most drivers then retry the operations that wait for that member. The
   * sum is 20 s by default, and here about as long as an election. Neither option limits the
   * duration of an operation.
   */
  public static final ConnectionOptions FAILOVER =
      new ConnectionOptions(
          List.of(
              new Option("connectTimeoutMS", "3000"), new Option("heartbeatFrequencyMS", "2000")));

  private static final Option NO_TLS = new Option("tls", "false");

  /** An option, with its name as MongoDB spells it, and its value percent-encoded. */
  public record Option(String name, String value) {}

  public ConnectionOptions {
    options = List.copyOf(options);
  }

  /** These options plus the missing ones of {@link #FAILOVER}; empty if none is missing. */
  public Optional<ConnectionOptions> recommended() {
    List<Option> missing = FAILOVER.options.stream().filter(it -> !has(it.name())).toList();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ConnectionOptions(Stream.concat(missing.stream(), options.stream()).toList()));
  }

  /** Whether the application can't use TLS, which the sidecar would otherwise ask for. */
  public boolean declinesTls() {
    return options.contains(NO_TLS);
  }

  /** These options without that request, for an address that works only with TLS. */
  public ConnectionOptions allowingTls() {
    return new ConnectionOptions(options.stream().filter(it -> !it.equals(NO_TLS)).toList());
  }

  private boolean has(String name) {
    return options.stream().anyMatch(it -> it.name().equals(name));
  }

  /** The options as a connection string has them: {@code a=1&b=2}. */
  public String text() {
    return options.stream()
        .map(it -> it.name() + "=" + it.value())
        .collect(Collectors.joining("&"));
  }
}
