package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.core.invariant.IdsUsedOnce;
import io.setkeeper.core.invariant.OneVotingChange;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.TestSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.bson.Document;

/**
 * The continuous observation of a set's primary. Every config that is seen is checked against
 * core's invariants.
 */
final class ConfigWatch implements AutoCloseable {
  private static final long EVERY_MILLIS = 50;

  private final TestSet set;
  private final Mongods mongods;
  private final ScheduledExecutorService looking = Executors.newSingleThreadScheduledExecutor();
  private final IdsUsedOnce ids = new IdsUsedOnce(host -> host.host().split("\\.", 2)[0]);
  private final List<Violation> violations = new ArrayList<>();
  private Optional<Pod> primary = Optional.empty();
  private Optional<ReplicaSetConfig> seen = Optional.empty();
  private boolean isCommitted;

  private ConfigWatch(TestSet set) {
    this.set = set;
    this.mongods = set.mongods().copy();
  }

  static ConfigWatch start(TestSet set) {
    ConfigWatch watch = new ConfigWatch(set);
    var _ =
        watch.looking.scheduleWithFixedDelay(watch::look, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    return watch;
  }

  private void look() {
    try {
      for (Pod pod : primary.map(List::of).orElseGet(set::pods)) {
        Optional<Document> reply = mongods.askPrimaryForConfig(pod);
        if (reply.isPresent()) {
          primary = Optional.of(pod);
          see(
              config(reply.get().get("config", Document.class)),
              reply.get().getBoolean("commitmentStatus", false));
          return;
        }
      }
      primary = Optional.empty();
      lost();
    } catch (KubernetesClientException busy) {
      lost();
    } catch (RuntimeException e) {
      found(new Violation("watch", e.toString()));
    }
  }

  private static ReplicaSetConfig config(Document config) {
    return new ReplicaSetConfig(
        config.getString("_id"),
        new ConfigVersion(Mongods.number(config, "term"), Mongods.number(config, "version")),
        config.getList("members", Document.class).stream().map(ConfigWatch::member).toList(),
        Optional.ofNullable(config.get("settings", new Document()).get("replicaSetId"))
            .map(Object::toString));
  }

  /** The invariants read only a member's {@code _id}, host and vote. */
  private static Member member(Document member) {
    int id = (int) Mongods.number(member, "_id");
    HostPort host = HostPort.parse(member.getString("host"));
    return Mongods.number(member, "votes") > 0 ? Member.voter(id, host) : Member.newcomer(id, host);
  }

  private synchronized void lost() {
    seen = Optional.empty();
  }

  private synchronized void found(Violation violation) {
    violations.add(violation);
  }

  private synchronized void see(ReplicaSetConfig config, boolean committed) {
    seen.filter(before -> !before.version().equals(config.version()))
        .ifPresent(before -> changed(before, config));
    if (committed) {
      ids.committed(config);
    }
    seen = Optional.of(config);
    isCommitted = committed;
  }

  private void changed(ReplicaSetConfig before, ReplicaSetConfig config) {
    ids.asked(before, config).ifPresent(this::found);
    // If a config in between was not seen, the change can't be judged.
    if (config.version().version() - before.version().version() == 1) {
      OneVotingChange.asked(before, config, true).ifPresent(this::found);
    }
  }

  /**
   * Waits until the set has this many healthy members and voters, and their config is committed.
   */
  void awaitAtRest(int members, int voters) {
    set.awaitWhole(members, voters);
    TestSet.patiently("a committed config with %d members, %d votes".formatted(members, voters))
        .pollDelay(Duration.ZERO)
        .until(() -> hasCommitted(members, voters));
  }

  private synchronized boolean hasCommitted(int members, int voters) {
    return isCommitted
        && seen.filter(it -> it.members().size() == members && it.voters().size() == voters)
            .isPresent();
  }

  /** Returns the violations that were seen. */
  synchronized List<Violation> violations() {
    return List.copyOf(violations);
  }

  @Override
  public void close() {
    looking.close();
    mongods.close();
  }
}
