package io.setkeeper.mongodb.connection;

import com.mongodb.MongoSecurityException;
import io.setkeeper.core.state.ExponentialBackoff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The memory of credentials that a mongod has refused. It refuses the same credentials again until
 * a person corrects them, and each attempt is a line in its log. So the pause between two attempts
 * grows. Another key file ends it at once. Thread-safe.
 */
final class RejectedCredentials {
  private static final ExponentialBackoff RETRY =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private final Optional<Path> keyFile;
  private final LongSupplier nanos;
  private Optional<Refusal> last = Optional.empty();

  /**
   * @param at the time by {@code nanos}
   * @param key the content of the key file then
   */
  private record Refusal(MongoSecurityException answer, long at, Duration pause, String key) {}

  /**
   * @param nanos as {@link System#nanoTime}
   */
  RejectedCredentials(Optional<Path> keyFile, LongSupplier nanos) {
    this.keyFile = keyFile;
    this.nanos = nanos;
  }

  /** Remembers the answer to an attempt. */
  synchronized void add(MongoSecurityException answer) {
    Duration pause = RETRY.after(last.map(Refusal::pause).orElse(Duration.ZERO));
    last = Optional.of(new Refusal(answer, nanos.getAsLong(), pause, key()));
  }

  /**
   * Forgets them, because the credentials were accepted, or because the mongod or its set has
   * changed.
   */
  synchronized void forget() {
    last = Optional.empty();
  }

  /** The last answer; empty if the credentials were accepted, or were never tried. */
  synchronized Optional<MongoSecurityException> answer() {
    return last.map(Refusal::answer);
  }

  /** The last answer, as long as it is too early for another attempt. */
  synchronized Optional<MongoSecurityException> standing() {
    return last.filter(refusal ->
            nanos.getAsLong() - refusal.at() < refusal.pause().toNanos()
                && refusal.key().equals(key()))
        .map(Refusal::answer);
  }

  /** The content of the key file; empty if there is none, or if it can't be read. */
  private String key() {
    try {
      return keyFile.isPresent() ? Files.readString(keyFile.get()) : "";
    } catch (IOException unreadable) {
      return "";
    }
  }
}
