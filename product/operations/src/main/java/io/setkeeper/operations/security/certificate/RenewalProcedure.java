package io.setkeeper.operations.security.certificate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.RotationProcedure;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The course of a {@link Renewal}: a rotation of the certificates, and the changes of the CA's
 * Secret around it.
 */
final class RenewalProcedure implements SetProcedure {
  private final Renewal renewal;
  private final CaSecret stored;
  private final CertificateEntries files;
  private final RotationProcedure<?, ?> rotation;
  private final RemedyCommands commands;
  private boolean mustStoreCa;

  RenewalProcedure(
      Renewal renewal,
      CaSecret stored,
      CertificateEntries files,
      RotationProcedure<?, ?> rotation,
      RemedyCommands commands) {
    this.renewal = renewal;
    this.stored = stored;
    this.files = files;
    this.rotation = rotation;
    this.commands = commands;
    this.mustStoreCa = renewal.isCaNew();
  }

  @Override
  public ObservedSet read() {
    return rotation.read();
  }

  @Override
  public Plan plan(ObservedSet set) {
    if (mustStoreCa && set.isStandby()) {
      throw new BlockedException(
          SiteReason.BEGIN_ON_ACTIVE.with("CA", "rotate certificates --new-ca"));
    }
    Plan plan = rotation.plan(set);
    List<StepReason> obstacles = new ArrayList<>(plan.obstacles());
    stored.obstacle().filter(_ -> mustStoreCa).ifPresent(obstacles::add);
    List<StepReason> notes =
        plan.notes().stream().filter(it -> it.code() != RotationReason.CLIENTS_NEED_CA).toList();
    Plan.Step write =
        new Plan.Step(RotationReason.WRITE_CERTIFICATE.with(files.certificate().secret()));
    Plan own =
        renewal.isExpired()
            ? new Plan(
                List.of(RenewalReason.EXPIRED.with()),
                List.of(write),
                obstacles,
                List.of(),
                List.of())
            : new Plan(List.of(state()), plan.steps(), obstacles, notes, plan.closing());
    return mustStoreCa ? own.after(List.of(RenewalReason.STORE_CA.with(stored.ref().name()))) : own;
  }

  private StepReason state() {
    if (renewal.former().isEmpty()) {
      return RenewalReason.SAME_CA.with(stored.ref().name(), renewal.ca().until());
    }
    return (renewal.certificate().isEmpty() ? RenewalReason.FIRST_CALL : RenewalReason.SECOND_CALL)
        .with();
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    Plan plan = plan(set);
    BlockedException.throwIfAny(plan.obstacles(), RotationReason.CANT_BEGIN::with);
    if (!renewal.isExpired()) {
      rotation.begin(set);
    }
    return plan.notes();
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    return renewal.isExpired() ? List.of() : rotation.sideEffects(set);
  }

  @Override
  public StepResult step(ObservedSet set) {
    if (mustStoreCa) {
      stored.beginChange(renewal.ca(), renewal.former().orElseThrow());
      mustStoreCa = false;
      return new StepResult.Applied(RenewalReason.CA_STORED.with(stored.ref().name()));
    }
    StepResult result = renewal.isExpired() ? replaceExpired() : rotation.step(set);
    if (!(result instanceof StepResult.Done done) || renewal.former().isEmpty()) {
      return result;
    }
    String printCa = commands.secret(files.ca().secret(), files.ca().key());
    if (renewal.certificate().isEmpty()) {
      stored.announce(renewal.ca());
      List<StepReason> next = new ArrayList<>(List.of(RenewalReason.GIVE_CA.with(printCa)));
      if (set.sites().isPresent() && !set.isStandby()) {
        next.add(
            SiteReason.COPY_CA.with(
                commands.copyToStandby(
                    stored.ref().name(),
                    CertificateSecrets.CERTIFICATE,
                    CertificateSecrets.KEY,
                    CaSecret.FORMER)));
      }
      next.add(RenewalReason.CALL_AGAIN.with());
      return new StepResult.Done(next);
    }
    stored.endChange();
    return new StepResult.Done(
        Stream.concat(
                done.summary().stream(),
                Stream.of(RenewalReason.CA_REPLACED.with(stored.ref().name(), printCa)))
            .toList());
  }

  /** The members refuse each other, so the set would never become healthy enough for a rotation. */
  private StepResult replaceExpired() {
    if (renewal.former().isPresent()) {
      files.read().caSecret().write(files.ca().key(), renewal.trusted().text());
    }
    files.writeCertificate(files.read(), renewal.certificate().orElseThrow().text());
    String pods = String.join(" ", rotation.pods());
    return new StepResult.Done(
        List.of(
            RotationReason.CERTIFICATE_WRITTEN.with(files.certificate().secret()),
            RenewalReason.RESTART.with(pods)));
  }

  @Override
  public void close() {
    rotation.close();
  }
}
