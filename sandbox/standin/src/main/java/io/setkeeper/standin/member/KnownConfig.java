package io.setkeeper.standin.member;

import io.setkeeper.standin.member.Dbpath.Saved;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest config that a member has received, and the member's own place in it. A config is saved
 * to disk before it takes effect.
 */
final class KnownConfig {
  private static final Logger LOG = LoggerFactory.getLogger(KnownConfig.class);
  private static final Duration BETWEEN_SEARCHES = Duration.ofSeconds(1);

  private final Dbpath dbpath;
  private final Predicate<String> isSelf;
  private final Consumer<Set<String>> others;
  private final Runnable news;
  private volatile Optional<Saved> saved;
  private volatile Optional<MemberConfig> self = Optional.empty();
  private volatile Instant searched = Instant.EPOCH;

  /**
   * Loads the config from the data directory.
   *
   * @param isSelf whether a "name:port" leads to this process
   * @param others receives the members to send heartbeats to, whenever they may have changed
   * @param news called after a newer config was installed
   */
  KnownConfig(Dbpath dbpath, Predicate<String> isSelf, Consumer<Set<String>> others, Runnable news)
      throws IOException {
    this.dbpath = dbpath;
    this.isSelf = isSelf;
    this.others = others;
    this.news = news;
    this.saved = dbpath.load();
  }

  Optional<Saved> saved() {
    return saved;
  }

  /**
   * This member in its config. Empty if the config does not name it, or only by a name that does
   * not resolve to this process.
   */
  Optional<MemberConfig> self() {
    return self;
  }

  /** Whether the config lists this member under this "name:port". */
  boolean isOwn(String host) {
    return self.filter(me -> me.host().equals(host)).isPresent();
  }

  /**
   * Looks for this member in the saved config: at the start, and repeatedly until it is found,
   * because its name may resolve later.
   */
  void search(Instant now) {
    if (saved.isPresent()
        && self.isEmpty()
        && Duration.between(searched, now).compareTo(BETWEEN_SEARCHES) > 0) {
      adopt(saved.get());
    }
  }

  /**
   * Installs a config that is newer than the current one, together with its Raft group.
   *
   * @param group the group of the config's members
   * @param synced whether this member has all of the set's data, if it has no config yet
   */
  synchronized void install(ReplicaSetConfig config, Group group, boolean synced) {
    var old = saved;
    if (old.filter(now -> now.config().version().compareTo(config.version()) >= 0).isPresent()) {
      return;
    }
    use(config, group, synced);
  }

  /**
   * Installs a config in a new group that this member starts itself. The config may already be
   * installed.
   */
  synchronized void begin(ReplicaSetConfig config, Group group) {
    use(config, group, true);
  }

  private void use(ReplicaSetConfig config, Group group, boolean synced) {
    keep(
        saved
            .map(now -> now.withConfig(config).withGroup(group))
            .orElseGet(() -> new Saved(config, group, synced)));
    LOG.info("New replica set config in use: {}", config.version());
    adopt(saved.orElseThrow());
    news.run();
  }

  /** Installs the config from the log if it is newer. */
  void follow(Optional<ReplicaSetConfig> logged) {
    var known = saved;
    if (logged.isPresent() && known.isPresent()) {
      install(logged.get(), known.get().group(), true);
    }
  }

  /**
   * Records that the initial sync is complete. It updates the state that is saved now, because a
   * config may have arrived meanwhile.
   */
  synchronized void synchronised() {
    Saved now = saved.orElseThrow();
    if (!now.synced()) {
      keep(now.synchronised());
    }
  }

  /**
   * Saves the state. Must only be called while this object is locked, so that the newest state is
   * the one that stays on disk.
   */
  private void keep(Saved next) {
    try {
      dbpath.save(next);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot save the replica set config", e);
    }
    saved = Optional.of(next);
  }

  private void adopt(Saved next) {
    var members = next.config().members();
    // A member keeps its identity, so that one failed DNS lookup does not end its part in the set.
    self =
        members.stream()
            .filter(this::isAsBefore)
            .findFirst()
            .or(() -> members.stream().filter(member -> isSelf.test(member.host())).findFirst());
    searched = Instant.now();
    others.accept(
        members.stream()
            .map(MemberConfig::host)
            .filter(host -> !isOwn(host))
            .collect(Collectors.toSet()));
  }

  private boolean isAsBefore(MemberConfig member) {
    return isOwn(member.host()) && self.filter(me -> me.id() == member.id()).isPresent();
  }
}
