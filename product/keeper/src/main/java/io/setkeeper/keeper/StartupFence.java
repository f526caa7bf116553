package io.setkeeper.keeper;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.keeper.access.LocalMongodAccess;
import io.setkeeper.keeper.access.MemberHostnames;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.mongodb.Mongods;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A guard that keeps this pod's mongod out of elections until the sidecar has reached the API
 * server. Somebody may have requested a recovery while the pod was unavailable, and until then the
 * sidecar can't read the state ConfigMap that says so.
 */
final class StartupFence implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(StartupFence.class);

  private final SidecarSettings settings;
  private final InstantSource clock;
  private Optional<Mongods> mongods = Optional.empty();
  private SidecarMemory memory = SidecarMemory.NONE;

  StartupFence(SidecarSettings settings, InstantSource clock) {
    this.settings = settings;
    this.clock = clock;
  }

  /** What the passes so far remember. */
  SidecarMemory memory() {
    return memory;
  }

  /**
   * Probes this pod's mongod, and freezes it if that is due.
   *
   * @param why what the sidecar waits for, such as an answer of the API server
   */
  void step(String why) {
    if (mongods.isEmpty()) {
      MemberHostnames names = new MemberHostnames(settings.ownMongod(), settings.pod());
      try {
        mongods = Optional.of(new Mongods(settings.access(), names::of, () -> {}));
      } catch (IllegalArgumentException e) {
        log.warn("Can't probe this pod's mongod: {}", e.getMessage());
        return;
      }
    }
    Mongods opened = mongods.get();
    LocalMongodAccess access =
        new LocalMongodAccess(
            settings.pod(),
            why,
            () -> opened.ask(settings.ownMongod()),
            period -> opened.freeze(settings.ownMongod(), period));
    Reconciliation step = Reconciliation.run(access, Policy.of(settings.pod()), clock, memory);
    memory = step.memory();
    if (step.outcome().isPresent()) {
      log.info("{}", DecisionReporter.text(step));
    }
  }

  @Override
  public void close() {
    mongods.ifPresent(Mongods::close);
  }
}
