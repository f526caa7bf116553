package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.certificate.Issuance;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The switch to TLS of a set that has no certificate yet. It gets one before any pod changes. */
final class IssuingProcedure implements SetProcedure {
  private final Issuance issuance;
  private final Supplier<SetProcedure> withSecret;
  private final List<StepReason> summary;
  private SetProcedure rollOut;
  private boolean isIssued;

  /**
   * @param withoutSecret reads the set and plans its rollouts, but makes no step
   * @param withSecret checks the Secret once it exists, and makes the steps
   * @param summary what a person should know about the certificate at the end
   */
  IssuingProcedure(
      Issuance issuance,
      SetProcedure withoutSecret,
      Supplier<SetProcedure> withSecret,
      List<StepReason> summary) {
    this.issuance = issuance;
    this.rollOut = withoutSecret;
    this.withSecret = withSecret;
    this.summary = summary;
  }

  @Override
  public ObservedSet read() {
    return rollOut.read();
  }

  @Override
  public Plan plan(ObservedSet set) {
    return rollOut.plan(set).after(issuance.left());
  }

  /** Nothing is created for a set whose pods can't be replaced. */
  @Override
  public List<StepReason> begin(ObservedSet set) {
    List<StepReason> obstacles =
        rollOut.plan(set).steps().stream().limit(1).flatMap(it -> it.obstacles().stream()).toList();
    if (!obstacles.isEmpty()) {
      throw new BlockedException(
          StepResult.Blocked.before(obstacles, it -> TlsReason.CANT_BEGIN.with(TlsMode.ALLOW, it)));
    }
    return rollOut.begin(set);
  }

  @Override
  public StepResult step(ObservedSet set) {
    if (!isIssued) {
      Optional<StepResult> step = issuance.step();
      if (step.isPresent()) {
        return step.get();
      }
      SetProcedure next = withSecret.get();
      rollOut.close();
      rollOut = next;
      isIssued = true;
      return step(read());
    }
    StepResult result = rollOut.step(set);
    return result instanceof StepResult.Done done
        ? new StepResult.Done(Stream.concat(done.summary().stream(), summary.stream()).toList())
        : result;
  }

  @Override
  public int progress(ObservedSet set) {
    return rollOut.progress(set);
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return rollOut.advice(set);
  }

  @Override
  public void close() {
    rollOut.close();
  }
}
