package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsRollOut;
import io.setkeeper.core.plan.TlsTransition;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The task of {@code setkeeper tls on --require}. Half of the users call {@code tls off} at some
 * moment, also in the middle of a step.
 */
final class TlsChange implements Task<TlsUse> {
  private final SimulatedCluster cluster;
  private final MemberAccess access;
  private TlsMode target = TlsMode.REQUIRE;
  private boolean isNewCall;

  TlsChange(SimulatedCluster cluster, MemberAccess access, SeededRandom random) {
    this.cluster = cluster;
    this.access = access;
    if (random.happens(0.5)) {
      cluster.after(random.between(40_000, 140_000), () -> target = TlsMode.DISABLED);
    }
  }

  @Override
  public OperationKind kind() {
    return OperationKind.TLS;
  }

  @Override
  public void call() {
    isNewCall = true;
  }

  @Override
  public List<TlsUse> left(SetState set) {
    return TlsTransition.steps(access.template().tls(), target);
  }

  @Override
  public Write write(TlsUse step) {
    Write write = access.replacePods(it -> it.with(step));
    return step.mode().connectsWithTls()
        ? write.and(() -> cluster.marks().reached(ExpectedMarks.TLS_USED))
        : write;
  }

  @Override
  public Next<TlsUse> next(SetState set, List<TlsUse> left) {
    List<TlsUse> present =
        Stream.concat(
                Stream.of(access.template()),
                cluster.nodes().pods().stream().map(access::templateOf))
            .map(MemberAccess.Template::tls)
            .toList();
    TlsRollOut rollOut = new TlsRollOut(target, present, access.template().tls()::equals, false);
    Optional<Next<TlsUse>> restart =
        isNewCall ? TlsRollOut.restart(set, Optional.empty()) : Optional.empty();
    isNewCall = false;
    return restart.orElseGet(() -> rollOut.next(set, left));
  }
}
