package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The note that a source of mongods could not be reached. With it, a machine that is offline does
 * not wait again for each new sandbox. It is valid for an hour, and only for as long as the
 * machine's addresses and the settings are the same: a machine that has come online tries at once.
 */
record UnreachedServer(Path file, String situation, Clock clock) {
  private static final Duration VALID = Duration.ofHours(1);
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");

  /** The note about MongoDB's server. */
  static UnreachedServer of(Environment environment) {
    return of("unreached", MongodDownload.server(environment), environment);
  }

  /** The note about conda-forge. A tool that was installed meanwhile is tried at once. */
  static UnreachedServer ofCondaForge(Environment environment, List<CondaTool> tools) {
    return of("unreached-conda-forge", tools.toString(), environment);
  }

  private static UnreachedServer of(String name, String way, Environment environment) {
    String settings =
        way + environment.get("HTTPS_PROXY").or(() -> environment.get("https_proxy")).orElse("");
    return new UnreachedServer(
        MongodCache.of(environment).directory().resolve(name),
        Integer.toHexString((settings + addresses()).hashCode()),
        Clock.systemUTC());
  }

  private static String addresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
          .map(InetAddress::getHostAddress)
          .sorted()
          .collect(Collectors.joining(","));
    } catch (SocketException none) {
      return "";
    }
  }

  /** The time of day of the last attempt, if a new one would be in vain. */
  Optional<String> since() {
    try {
      List<String> lines = Files.readAllLines(file);
      Instant then = Instant.parse(lines.getFirst());
      Instant now = clock.instant();
      boolean valid =
          lines.getLast().equals(situation) && !then.isAfter(now) && then.plus(VALID).isAfter(now);
      return valid
          ? Optional.of(TIME.format(then.atZone(ZoneId.systemDefault())))
          : Optional.empty();
    } catch (IOException | DateTimeException | java.util.NoSuchElementException none) {
      return Optional.empty();
    }
  }

  /** Writes the note. If that is not possible, the next sandbox waits again. */
  void write() {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.write(file, List.of(clock.instant().toString(), situation));
    } catch (IOException unwritable) {
      // nothing else depends on it
    }
  }
}
