package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterLayout;
import io.setkeeper.core.sharding.RouterPools;
import io.setkeeper.core.sharding.RouterRestarts;
import io.setkeeper.core.state.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The routers whose operations hang on an unavailable member. The evidence is that of {@link
 * RouterRestarts}, from a single poll. Pure.
 */
public final class StalledRouters {
  private StalledRouters() {}

  /**
   * The problem; empty unless a router is stuck.
   *
   * @param answers by the name of the router's pod
   */
  public static Optional<Diagnostic> problem(
      String cluster,
      ClusterLayout layout,
      Map<String, RouterPools> answers,
      RemedyCommands commands) {
    SortedMap<String, List<HostPort>> stuck = new TreeMap<>();
    answers.forEach((router, pools) ->
        stuck.put(
            router, pools.stuckOn().stream().filter(it -> !layout.isShuttingDown(it)).toList()));
    stuck.values().removeIf(List::isEmpty);
    if (stuck.isEmpty()) {
      return Optional.empty();
    }
    String cause =
        "operations of %s hang on an unavailable member: %s"
            .formatted(
                String.join(", ", stuck.keySet()),
                stuck.values().stream()
                    .flatMap(List::stream)
                    .map(layout::nameOf)
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", ")));
    String remedy =
        "Setkeeper normally restarts such a router within seconds, which releases them with a"
            + " retryable error.\nIf this persists, restart the routers one at a time: ";
    String restarts =
        stuck.keySet().stream()
            .map(router -> commands.deletePods(List.of(router)))
            .collect(Collectors.joining("\nWhen that router is ready again: "));
    return Optional.of(StatusCode.ROUTER_STUCK.error(cluster, cause, remedy + restarts));
  }
}
