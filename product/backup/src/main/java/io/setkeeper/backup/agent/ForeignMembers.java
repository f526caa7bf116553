package io.setkeeper.backup.agent;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.mongodb.backup.SidecarPaths;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.BackupSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The members that are not pods of this StatefulSet. This pod's sidecar knows them, and its last
 * answer holds while it is unavailable. Without any answer, the members' names decide. The sidecar
 * also knows which members are stalled.
 */
final class ForeignMembers {
  private static final Duration REFRESH = Duration.ofSeconds(5);

  private final BackupSettings settings;
  private volatile Optional<List<String>> reported = Optional.empty();

  private volatile List<String> stalled = List.of();

  ForeignMembers(BackupSettings settings) {
    this.settings = settings;
  }

  /**
   * Queries the sidecar until it is interrupted. A slow answer must not delay the release of a
   * lock.
   */
  void run() throws InterruptedException {
    while (true) {
      query(SidecarPaths.FOREIGN_MEMBERS).ifPresent(it -> reported = Optional.of(it));
      stalled = query(SidecarPaths.STALLED_MEMBERS).orElse(List.of());
      Thread.sleep(REFRESH);
    }
  }

  private Optional<List<String>> query(String path) {
    return settings.sidecar().flatMap(it -> query(it, path));
  }

  private static Optional<List<String>> query(URI sidecar, String path) {
    try {
      return Optional.of(new SidecarClient(sidecar).post(path, ""))
          .filter(SidecarClient.Answer::isOk)
          .map(it -> it.text().lines().toList());
    } catch (IOException loggedByTheReporter) {
      return Optional.empty();
    }
  }

  /** The test for a member of the set that this pod's mongod sees. */
  Predicate<Member> in(Mongod.InSet seen) {
    return reported
        .<Predicate<Member>>map(hosts -> member -> hosts.contains(member.host().toString()))
        .orElseGet(() -> BackupSource.foreignByName(seen));
  }

  /** The answer of this pod's mongod, with the stalled members marked. */
  Mongod.InSet withStalls(Mongod.InSet seen) {
    return seen.withStalled(member -> stalled.contains(member.host().toString()));
  }
}
