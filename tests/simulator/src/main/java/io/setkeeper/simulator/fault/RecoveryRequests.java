package io.setkeeper.simulator.fault;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The recovery requests of the simulated operator. The operator takes the members to give up from
 * the command that the sidecars print, makes sure that they are lost for good, and names the
 * freshest survivor.
 *
 * @param lostForGood whether the pod of an ordinal is lost for good, with its volume
 */
record RecoveryRequests(SimulatedCluster cluster, IntPredicate lostForGood) {
  private static final Pattern PRINTED =
      Pattern.compile(Pattern.quote(Annotations.RECOVER_FROM) + "='([^']+)'");

  /**
   * Orders the recovery that the sidecars' reasons ask for. A request that is still there was
   * refused, so it is removed first.
   */
  void order(Map<String, String> reasons) {
    if (cluster.statefulSet().annotations().recoverFrom().isPresent()) {
      cluster.annotate("recovery order removed", StatefulSetEdits.recoverFrom(Optional.empty()));
      return;
    }
    Optional<PodRun> survivor = freshest();
    if (survivor.filter(this::isScaledDown).isPresent()) {
      keep(survivor.get());
      return;
    }
    survivor
        .flatMap(pod -> order(pod, reasons))
        .ifPresent(order ->
            cluster.annotate(
                "recovery ordered: " + order, StatefulSetEdits.recoverFrom(Optional.of(order))));
  }

  private boolean isScaledDown(PodRun pod) {
    return !cluster.statefulSet().wants(pod.ordinal());
  }

  /**
   * Keeps a survivor that is being scaled down. The sidecars refuse it as a survivor, and advise to
   * scale up first.
   */
  private void keep(PodRun survivor) {
    cluster.annotate("size annotation removed", StatefulSetEdits.size(OptionalInt.empty()));
    int wanted = survivor.ordinal() + 1;
    if (cluster.statefulSet().replicas() < wanted) {
      cluster.api().order("scaled back up to " + wanted, StatefulSetEdits.scaleTo(wanted));
    }
  }

  private Optional<PodRun> freshest() {
    return cluster.nodes().pods().stream()
        .filter(pod -> pod.mongod().flatMap(SimulatedMongod::config).isPresent())
        .max(
            Comparator.comparing((PodRun pod) -> pod.volume().oplog().at())
                .thenComparing(
                    pod -> pod.volume().config().orElseThrow().version(),
                    ConfigVersion.OLDEST_FIRST));
  }

  private Optional<RecoveryRequest> order(PodRun survivor, Map<String, String> reasons) {
    return printed(survivor.name(), reasons)
        .or(() ->
            cluster.nodes().pods().stream()
                .flatMap(pod -> printed(pod.name(), reasons).stream())
                .findFirst())
        .map(RecoveryRequest::givenUp)
        .map(all -> all.stream().filter(name -> !name.equals(survivor.name())).toList())
        .filter(all -> !all.isEmpty() && all.stream().allMatch(name -> isLost(name, survivor)))
        .map(all -> ordered(survivor, all));
  }

  private static RecoveryRequest ordered(PodRun survivor, List<String> givenUp) {
    return new RecoveryRequest(
        survivor.name(), survivor.volume().config().orElseThrow().version(), givenUp);
  }

  private static Optional<RecoveryRequest> printed(String pod, Map<String, String> reasons) {
    Matcher matcher = PRINTED.matcher(reasons.getOrDefault(pod, ""));
    return matcher.find() ? Optional.of(RecoveryRequest.parse(matcher.group(1))) : Optional.empty();
  }

  /**
   * Returns whether a member is lost for good. This is so for a pod whose machine is destroyed, and
   * for an address that no pod has. It is also so for an empty volume, and for a pod that no longer
   * exists, if it left no volume, or a volume with nothing new whose member has no vote. With a
   * vote, it could come back as a member of the set's other half.
   */
  private boolean isLost(String name, PodRun survivor) {
    if (name.equals(RecoveryRequest.NOBODY)) {
      return true;
    }
    String label = name.split("[.:]", 2)[0];
    if (!label.startsWith(Names.SET + "-")) {
      return cluster.mongods().resolve(HostPort.parse(name)).isEmpty();
    }
    int ordinal = Names.ordinal(label);
    boolean votes =
        survivor.volume().config().orElseThrow().voters().stream()
            .anyMatch(voter -> voter.host().equals(Names.host(ordinal)));
    boolean isHarmless =
        cluster
            .nodes()
            .volume(ordinal)
            .filter(v -> !v.isEmpty())
            .filter(v -> votes || v.oplog().at().compareTo(survivor.volume().oplog().at()) > 0)
            .isEmpty();
    boolean wasScaledDown = cluster.nodes().pod(ordinal).isEmpty() && isHarmless;
    boolean isEmpty = cluster.nodes().volume(ordinal).filter(v -> !v.isEmpty()).isEmpty();
    return wasScaledDown || isEmpty || lostForGood.test(ordinal);
  }
}
