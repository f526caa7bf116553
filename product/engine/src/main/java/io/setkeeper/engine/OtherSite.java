package io.setkeeper.engine;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.observe.PeerRequirement;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.ReportClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The test of the other site's members, before a step that could disconnect them. */
@FunctionalInterface
public interface OtherSite {
  /** The members that fail the test or do not respond; empty if they can't be tested. */
  Optional<List<String>> unmet(ObservedSet set, PeerRequirement required);

  /** Asks the set's sidecars until one answers. */
  static OtherSite throughSidecars(Kube kube) {
    return (set, required) ->
        set.podObjects().stream()
            .flatMap(pod -> ReportClient.unmet(kube, pod, required).stream())
            .findFirst();
  }

  /**
   * Returns if the set has no other site, or all its members meet the requirement. A site that is
   * missing since a promotion does not: it must still be able to connect when it returns, because
   * only then does it stop accepting writes.
   *
   * @param why gets the members that do not
   */
  default void require(
      ObservedSet set, PeerRequirement required, Function<List<String>, StepReason> why) {
    Optional<Sites> sites = set.sites();
    if (sites.isEmpty()) {
      return;
    }
    if (sites.get().other().isEmpty()) {
      throw new BlockedException(SiteReason.MISSING.with());
    }
    List<String> members =
        unmet(set, required).orElseThrow(() -> new BlockedException(SiteReason.NOT_TESTED.with()));
    if (!members.isEmpty()) {
      throw new BlockedException(why.apply(members));
    }
  }
}
