package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ExternalServiceCheck;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateIssuance;
import io.setkeeper.engine.certificate.IssuanceReason;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.engine.cluster.LockstepProcedure;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.tls.MemberCertificate;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The operation that enables or disables TLS in a replica set or a sharded cluster. */
public final class TlsOperation {
  private TlsOperation() {}

  public static Operation of(OperationTarget target, TlsRequest request) {
    return new Operation(() -> open(target, request));
  }

  private static SetProcedure open(OperationTarget target, TlsRequest request) {
    target.admit(OperationKind.TLS, request instanceof TlsRequest.On ? "tls on" : "tls off");
    PodTls strictest =
        Collections.max(
            target.statefulSets().stream().map(it -> PodTls.of(it.template())).toList(),
            Comparator.comparing(it -> it.use().mode()));
    return request instanceof TlsRequest.On on && on.secret().isEmpty()
        ? withoutNamedSecret(target, strictest, on)
        : openAll(target, strictest, request, List.of());
  }

  /** A set keeps the files that it has. Any other gets a new certificate. */
  private static SetProcedure withoutNamedSecret(
      OperationTarget target, PodTls now, TlsRequest.On request) {
    SetNames names = SetNames.of(target);
    CertificateIssuance issuance =
        new CertificateIssuance(target.kube(), names, request.source(), target.clock());
    Optional<TlsSecret> made =
        Optional.of(new TlsSecret(names.secret(), TlsSecret.CERTIFICATE, TlsSecret.CA));
    if (now.secret().isPresent() || now.use().mode().connectsWithTls()) {
      if (!issuance.isOwn() && !(now.secret().equals(made) && issuance.left().isEmpty())) {
        throw new BlockedException(TlsReason.HAS_CERTIFICATE.with());
      }
      return openAll(target, now, request, List.of());
    }
    // No client has a certificate of the new CA.
    TlsRequest.On named =
        new TlsRequest.On(made, request.source(), request.require(), true, request.shutOut());
    TlsGoal goal = goal(now, now, named);
    StepReason createSecret = TlsReason.MANUAL_SECRET.with(names.secret());
    ManualTlsSteps.requireNone(target.template(), goal, createSecret);
    if (issuance.left().isEmpty()) {
      return openAll(
          target, now, named, List.of(IssuanceReason.SECRET_EXISTS.with(names.secret())));
    }
    List<StepReason> summary = new ArrayList<>();
    summary.add(
        IssuanceReason.GIVE_CA.with(
            new RemedyCommands(target.runtime(), names.namespace())
                .secret(names.secret(), TlsSecret.CA)));
    if (issuance.isOwn()) {
      summary.add(IssuanceReason.RENEW.with(CertificateAuthority.CERTIFICATE_LIFE.toDays() / 365));
    }
    SetProcedure planner =
        LockstepProcedure.of(
            target,
            it -> {
              ManualTlsSteps.requireNone(it.template(), goal, createSecret);
              return new TlsProcedure(
                  TlsClient.open(it, Optional.empty()),
                  it.patches(),
                  new TlsChecks(goal, List.of(), !request.shutOut()),
                  List.of());
            });
    return new IssuingProcedure(
        issuance, planner, () -> openAll(target, now, named, List.of()), summary);
  }

  private static SetProcedure openAll(
      OperationTarget target, PodTls strictest, TlsRequest request, List<StepReason> known) {
    return LockstepProcedure.of(target, it -> openOne(it, strictest, request, known));
  }

  private static SetProcedure openOne(
      OperationTarget target, PodTls strictest, TlsRequest request, List<StepReason> known) {
    PodTemplate template = target.template();
    PodTls now = PodTls.of(template);
    TlsGoal goal = goal(now, strictest, request);
    ManualTlsSteps.requireNone(template, goal);
    if (goal.mode() == TlsMode.DISABLED && now.use().mode().connectsWithTls()) {
      ExternalServiceCheck.requireNone(target.kube(), target.set());
    }
    List<StepReason> notes = new ArrayList<>(known);
    Optional<TlsSecretFiles> content =
        goal.secret().flatMap(secret -> read(target, secret, goal.mode(), notes));
    List<String> faults =
        content
            .filter(_ -> goal.mode() != TlsMode.DISABLED)
            .map(files ->
                MemberCertificate.faults(
                    files.certificate(),
                    files.ca(),
                    target.set().hostNames(),
                    target.clock().instant()))
            .orElse(List.of());
    TlsClient clients = TlsClient.open(target, content);
    boolean isRequired = goal.mode() == TlsMode.REQUIRE || now.use().mode() == TlsMode.REQUIRE;
    if (isRequired && clients.withTls().isEmpty() && faults.isEmpty()) {
      clients.close();
      throw new BlockedException(TlsReason.NO_FILES.with());
    }
    boolean sparesClients = request instanceof TlsRequest.On on && !on.shutOut();
    return new TlsProcedure(
        clients, target.patches(), new TlsChecks(goal, faults, sparesClients), notes);
  }

  /**
   * The goal of one StatefulSet. If it does not connect with TLS yet, it gets the Secret of the
   * part that is furthest ahead.
   *
   * @param strictest that part of its sharded cluster; for a replica set, the same as {@code now}
   */
  private static TlsGoal goal(PodTls now, PodTls strictest, TlsRequest request) {
    PodTls model = now.use().mode().connectsWithTls() ? now : strictest;
    boolean isRequired = now.use().mode() == TlsMode.REQUIRE;
    return switch (request) {
      case TlsRequest.On on ->
          new TlsGoal(
              on.require() || strictest.use().mode() == TlsMode.REQUIRE
                  ? TlsMode.REQUIRE
                  : TlsMode.PREFER,
              secret(now, on.secret().or(model::secret)),
              on.anyClient() || model.anyClient());
      case TlsRequest.Off(boolean forClients) ->
          new TlsGoal(
              !forClients ? TlsMode.DISABLED : isRequired ? TlsMode.PREFER : now.use().mode(),
              now.secret(),
              now.anyClient());
    };
  }

  /**
   * The Secret for all pods. Members with certificates from two Secrets might refuse each other, so
   * the one that is in use stays. Empty to keep files that are from elsewhere.
   */
  private static Optional<TlsSecret> secret(PodTls now, Optional<TlsSecret> wanted) {
    Optional<TlsSecret> secret = wanted.or(now::secret);
    boolean isInUse = now.use().mode().connectsWithTls();
    if (isInUse && !secret.equals(now.secret())) {
      throw new BlockedException(
          now.secret()
              .map(it -> TlsReason.OTHER_SECRET_IN_USE.with(it.name()))
              .orElse(TlsReason.OTHER_FILES_IN_USE.with()));
    }
    if (secret.isEmpty() && !(isInUse && now.use().sidecars())) {
      throw new BlockedException(TlsReason.NO_SECRET_NAMED.with());
    }
    return secret;
  }

  /**
   * Reads the Secret. It may be gone already if TLS is switched off.
   *
   * @param notes gets a note if the user may not read it
   */
  private static Optional<TlsSecretFiles> read(
      OperationTarget target, TlsSecret secret, TlsMode mode, List<StepReason> notes) {
    try {
      return Optional.of(TlsSecretFiles.read(target.kube(), target.set().namespace(), secret));
    } catch (BlockedException missing) {
      if (mode != TlsMode.DISABLED) {
        throw missing;
      }
    } catch (ApiException e) {
      if (!e.isForbidden()) {
        throw e;
      }
      notes.add(TlsReason.SECRET_NOT_CHECKED.with(secret.name(), String.valueOf(e.getMessage())));
    }
    return Optional.empty();
  }

  /** The switch to TLS of a set that has no certificate yet. It gets one before any pod changes. */
  private static final class IssuingProcedure implements SetProcedure {
    private final CertificateIssuance issuance;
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
        CertificateIssuance issuance,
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
          rollOut.plan(set).steps().stream()
              .limit(1)
              .flatMap(it -> it.obstacles().stream())
              .toList();
      BlockedException.throwIfAny(obstacles, it -> TlsReason.CANT_BEGIN.with(TlsMode.ALLOW, it));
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
}
