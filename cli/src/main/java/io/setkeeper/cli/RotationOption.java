package io.setkeeper.cli;

import io.setkeeper.operations.rotate.RotationTarget;
import java.time.Duration;
import picocli.CommandLine.Mixin;

/** The options that all rotations have. */
final class RotationOption {
  @Mixin private SetOption set = new SetOption();
  @Mixin private StepOptions steps = new StepOptions();

  /** The rotation of one secret. */
  @FunctionalInterface
  interface Rotation {
    void of(RotationTarget target) throws InterruptedException;
  }

  /** Rotates a secret of the chosen set. */
  int run(Rotation rotation) throws InterruptedException {
    return set.with(
        ClusterRights.TO_ROTATE,
        opened -> {
          rotation.of(new RotationTarget(opened.kube(), opened.place(), opened.set()));
          return ExitCode.OK;
        });
  }

  /** Whether to print the steps only. */
  boolean isDryRun() {
    return steps.dryRun();
  }

  /** How long to wait for a set that does not get on. */
  Duration patience() {
    return steps.timeout();
  }
}
