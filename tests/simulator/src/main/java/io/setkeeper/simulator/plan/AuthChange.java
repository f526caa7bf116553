package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.AuthStep;
import io.setkeeper.core.plan.AuthTransition;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;

/**
 * The task of {@code setkeeper auth on --require}. Half of the users call {@code auth off} at some
 * moment, also in the middle of a step.
 */
final class AuthChange implements Task<AuthStep> {
  private final SimulatedCluster cluster;
  private final MemberAccess access;
  private final SeededRandom random;
  private AuthMode target = AuthMode.REQUIRED;

  AuthChange(SimulatedCluster cluster, MemberAccess access, SeededRandom random) {
    this.cluster = cluster;
    this.access = access;
    this.random = random;
    if (random.happens(0.5)) {
      AuthMode back = random.happens(0.7) ? AuthMode.OFF : AuthMode.TRANSITION;
      cluster.after(random.between(40_000, 140_000), () -> target = back);
    }
  }

  @Override
  public OperationKind kind() {
    return OperationKind.AUTHENTICATION;
  }

  private AuthTransition plan() {
    List<AuthMode> pods =
        cluster.nodes().pods().stream().map(pod -> access.templateOf(pod).auth()).toList();
    return new AuthTransition(
        target, access.template().auth(), pods, !access.hasCredentials, !access.hasUser);
  }

  @Override
  public List<AuthStep> left(SetState set) {
    return plan().steps();
  }

  @Override
  public Next<AuthStep> next(SetState set, List<AuthStep> left) {
    return plan().next(set, left);
  }

  /** The request for the user is lost now and then. A Secret that exists is not created again. */
  @Override
  public Write write(AuthStep step) {
    return switch (step) {
      case AuthStep.CreateSecret _ -> Write.unconditional(() -> access.hasCredentials = true);
      case AuthStep.CreateUser _ ->
          Write.unconditional(() -> access.hasUser |= access.hasCredentials && random.happens(0.8));
      case AuthStep.ReplacePods(AuthMode mode) -> {
        boolean isTurn = cluster.nodes().arePodsChanging();
        yield access.replacePods(it -> it.with(mode)).and(() -> mark(mode, isTurn));
      }
    };
  }

  private void mark(AuthMode mode, boolean isTurn) {
    if (isTurn) {
      cluster.marks().reached(ExpectedMarks.AUTH_REVERTED);
    }
    if (mode == AuthMode.REQUIRED) {
      cluster.marks().reached(ExpectedMarks.AUTH_REQUIRED);
    }
  }
}
