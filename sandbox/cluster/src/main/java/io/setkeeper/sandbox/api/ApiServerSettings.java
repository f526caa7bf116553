package io.setkeeper.sandbox.api;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;

/**
 * The settings of an API server.
 *
 * @param state the sandbox's directory; keys are in its directory {@code pki}, container logs in
 *     {@code pods}
 * @param address the loopback address to listen on
 * @param port the port to listen on; 0 for any free port
 * @param clock the clock for ages and certificates
 */
public record ApiServerSettings(Path state, InetAddress address, int port, Clock clock) {
  /** Settings with the system clock. */
  public ApiServerSettings(Path state, InetAddress address, int port) {
    this(state, address, port, Clock.systemUTC());
  }

  /** Refuses an address that other machines could reach. */
  public ApiServerSettings {
    if (!address.isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "the sandbox's API server listens on a loopback address only, not on "
              + address.getHostAddress());
    }
  }
}
