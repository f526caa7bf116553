package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * A probe of a container, with Kubernetes' defaults.
 *
 * @param action the action to try
 * @param initialDelay the delay after the container's start
 * @param period the time between two attempts
 * @param timeout the time limit of an attempt
 * @param successes the consecutive successes that count as success
 * @param failures the consecutive failures that count as failure
 * @param grace the grace period after a failure, if it differs from the pod's
 */
record Probe(
    Action action,
    Duration initialDelay,
    Duration period,
    Duration timeout,
    int successes,
    int failures,
    Optional<Duration> grace) {
  private static final Duration GLANCE = Duration.ofMillis(100);

  /** The container's probe in this field, if it has one. */
  static Optional<Probe> of(ObjectNode container, String field) {
    if (!(container.get(field) instanceof ObjectNode probe)) {
      return Optional.empty();
    }
    Action action =
        field.equals("livenessProbe") && RestartProbe.isIn(Container.of(container))
            ? new Action.AwaitRestart()
            : Action.of(probe, container);
    return Optional.of(
        new Probe(
            action,
            seconds(probe, 0, "initialDelaySeconds"),
            seconds(probe, 10, "periodSeconds"),
            seconds(probe, 1, "timeoutSeconds"),
            Fields.number(probe, 1, "successThreshold"),
            Fields.number(probe, 3, "failureThreshold"),
            Optional.of(seconds(probe, 0, "terminationGracePeriodSeconds"))
                .filter(Duration::isPositive)));
  }

  private static Duration seconds(ObjectNode probe, int otherwise, String field) {
    return Duration.ofSeconds(Fields.number(probe, otherwise, field));
  }

  /**
   * Returns as soon as a TCP probe would succeed, at the latest after the time for its failures.
   * Kubernetes may also probe the readiness of a container more often until it is ready.
   *
   * @return the probe for the time after that
   */
  Probe afterPortOpens(ActionTarget target) throws InterruptedException {
    if (!(action instanceof Action.TcpSocket)) {
      return this;
    }
    Thread.sleep(initialDelay);
    var _ =
        Poll.of(GLANCE, period.multipliedBy(failures))
            .until(() -> action.run(target, timeout).isEmpty());
    return new Probe(action, Duration.ZERO, period, timeout, successes, failures, grace);
  }

  /**
   * Runs the probe until the thread is interrupted.
   *
   * @param tried called for each failed attempt
   * @param succeeded called when the success threshold is reached, and at each further success
   * @param failed called when the failure threshold is reached, and at each further failure
   */
  void run(ActionTarget target, Consumer<String> tried, Runnable succeeded, Runnable failed)
      throws InterruptedException {
    Thread.sleep(initialDelay);
    int good = 0;
    int bad = 0;
    while (true) {
      Optional<String> failure = action.run(target, timeout);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      good = failure.isEmpty() ? good + 1 : 0;
      bad = failure.isEmpty() ? 0 : bad + 1;
      failure.ifPresent(tried);
      if (good >= successes) {
        succeeded.run();
      } else if (bad >= failures) {
        failed.run();
      }
      Thread.sleep(period);
    }
  }
}
