package io.setkeeper.simulator.plan;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.AuthStep;
import io.setkeeper.core.plan.AuthTransition;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.kubernetes.PodEvents;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.List;

/**
 * The task of {@code setkeeper auth on --require}. Half of the users call {@code auth off} at some
 * moment, also in the middle of a step.
 *
 * <p>The invariant {@code sidecars-can-log-in} holds if the Secret and its user exist when a pod
 * starts whose sidecar logs in.
 */
final class AuthChange implements Task<AuthStep>, PodEvents {
  private final SimulatedCluster cluster;
  private final MemberAccess access;
  private final SeededRandom random;
  private AuthMode target = AuthMode.REQUIRED;
  private boolean hasSecret;
  private boolean hasUser;

  AuthChange(SimulatedCluster cluster, MemberAccess access, SeededRandom random) {
    this.cluster = cluster;
    this.access = access;
    this.random = random;
    cluster.nodes().observe(this);
    if (random.happens(0.5)) {
      AuthMode back = random.happens(0.7) ? AuthMode.OFF : AuthMode.TRANSITION;
      cluster.after(random.between(40_000, 140_000), () -> target = back);
    }
  }

  private AuthTransition plan() {
    List<AuthMode> pods =
        cluster.nodes().pods().stream().map(pod -> access.templateOf(pod).auth()).toList();
    return new AuthTransition(target, access.template().auth(), pods, !hasSecret, !hasUser);
  }

  @Override
  public List<AuthStep> left(SetState set) {
    return plan().steps();
  }

  @Override
  public Next<AuthStep> next(SetState set, List<AuthStep> left) {
    return plan().next(set, left);
  }

  /** The request for the user is lost now and then. */
  @Override
  public void begin(AuthStep step) {
    switch (step) {
      case AuthStep.CreateSecret _ -> hasSecret = true;
      case AuthStep.CreateUser _ -> hasUser = hasSecret && random.happens(0.8);
      case AuthStep.ReplacePods(AuthMode mode) -> {
        if (cluster.nodes().arePodsChanging()) {
          cluster.marks().reached(ExpectedMarks.AUTH_REVERTED);
        }
        if (mode == AuthMode.REQUIRED) {
          cluster.marks().reached(ExpectedMarks.AUTH_REQUIRED);
        }
        access.replacePods(access.template().with(mode));
      }
    }
  }

  @Override
  public void mongodStarts(PodRun pod) {
    if (access.templateOf(pod).auth() != AuthMode.OFF && !hasUser) {
      cluster.violates(
          new Violation(
              "sidecars-can-log-in",
              "the user of the sidecar of %s does not exist".formatted(pod.name())));
    }
  }
}
