package io.setkeeper.keeper.sharding;

import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.users.UserTask;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the declared users of a cluster need of its routers: their hosts, and fresh caches. */
public final class RouterUsers implements ClusterPass.Listener {
  private final AtomicBoolean changed = new AtomicBoolean();
  private final Runnable onNews;
  private volatile Hosts hosts = Hosts.UNKNOWN;

  private record Hosts(List<HostPort> internal, List<HostPort> external) {
    static final Hosts UNKNOWN = new Hosts(List.of(), List.of());
  }

  /**
   * @param onNews called when the cluster has other routers
   */
  public RouterUsers(Runnable onNews) {
    this.onNews = onNews;
  }

  /** The task with the routers' address. Config servers never publish their own. */
  public UserTask route(UserTask task, boolean configServer) {
    Hosts known = hosts;
    return configServer || !known.internal().isEmpty()
        ? task.through(known.internal(), known.external())
        : task;
  }

  /** Notes that a user has changed. By itself, a router would keep the old password for 30 s. */
  public void userChanged() {
    changed.set(true);
  }

  @Override
  public void taken(ClusterPass pass) {
    ClusterLayout layout = pass.snapshot().layout();
    Hosts wanted = new Hosts(layout.routers(), layout.externalRouters());
    if (!wanted.internal().isEmpty() && !wanted.equals(hosts)) {
      hosts = wanted;
      onNews.run();
    }
    if (changed.getAndSet(false)) {
      for (ClusterPart part : layout.parts(ClusterRole.ROUTER)) {
        for (Pod pod : part.pods()) {
          var _ =
              pass.servers()
                  .send(part, pod, (mongods, at) -> Optional.of(mongods.router(at).forgetUsers()));
        }
      }
    }
  }

  @Override
  public void resigned() {
    hosts = Hosts.UNKNOWN;
  }
}
