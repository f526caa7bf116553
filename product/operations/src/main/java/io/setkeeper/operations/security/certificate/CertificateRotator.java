package io.setkeeper.operations.security.certificate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.CertificateRotation;
import io.setkeeper.core.plan.CertificateState;
import io.setkeeper.core.plan.CertificateStep;
import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SecretRotation;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Protection;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OtherSite;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.observe.CertificateCheck;
import io.setkeeper.observe.PeerRequirement;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.ObservedSecret;
import io.setkeeper.operations.security.rotate.RollingRestart;
import io.setkeeper.operations.security.rotate.RotationMembers;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.security.rotate.Rotator;
import io.setkeeper.operations.security.rotate.SecretConsumers;
import io.setkeeper.operations.security.rotate.SecretOwner;
import io.setkeeper.status.problem.RemedyCommands;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rotation of the members' certificate, and of the CA that they trust.
 *
 * @param ca the CAs that the members are to trust
 * @param certificate the new certificate; empty to trust a CA in addition, and nothing else
 */
record CertificateRotator(
    CertificateEntries files,
    CertificateText ca,
    Optional<NewCertificate> certificate,
    RotationMembers members,
    StatefulSetPatches patches,
    InstantSource clock)
    implements Rotator<CertificateRotator.Read, CertificateStep> {
  /**
   * The files and the mongods as they are now.
   *
   * @param loaded the number of mongods that show the new certificate
   * @param lostHosts the hosts of horizons that only the present certificate covers
   */
  record Read(
      CertificateEntries.Read files,
      CertificateState state,
      long loaded,
      int mongods,
      List<String> lostHosts) {}

  @Override
  public Read read(ObservedSet set) {
    CertificateEntries.Read now = files.read();
    CertificateState.Trust trust =
        CertificateState.Trust.of(now.ca().contains(ca), !ca.contains(now.ca()));
    Optional<CertificateView> next = certificate.map(NewCertificate::view);
    List<Optional<CertificateView>> shown = next.isPresent() ? members.served(set) : List.of();
    long loaded = shown.stream().filter(it -> isSame(it, next)).count();
    return new Read(
        now,
        new CertificateState(
            trust,
            CertificateRotation.isTrustRead(pods().mark(set), now.ca().hash(), trust),
            isSame(Optional.of(now.view()), next),
            loaded == shown.size(),
            shown.stream().filter(it -> !isSame(it, next)).allMatch(it -> loads(set, it, next))),
        loaded,
        shown.size(),
        next.map(it -> lostHosts(addresses(set), now.view(), it)).orElse(List.of()));
  }

  private static Stream<HostPort> addresses(ObservedSet set) {
    Stream<HostPort> routable =
        set.snapshot().pods().stream()
            .filter(it -> !it.host().equals(it.clusterHost()))
            .map(Pod::host);
    return set.snapshot().ownMongod() instanceof Mongod.InSet in
        ? Stream.concat(
            routable, in.config().members().stream().flatMap(it -> it.horizons().values().stream()))
        : routable;
  }

  /** The hosts at which clients could no longer connect. */
  static List<String> lostHosts(
      Stream<HostPort> addresses, CertificateView present, CertificateView next) {
    return addresses
        .map(HostPort::host)
        .filter(host -> covers(present, host) && !covers(next, host))
        .distinct()
        .toList();
  }

  static boolean covers(CertificateView certificate, String host) {
    return certificate.names().stream().anyMatch(name -> Protection.covers(name, host));
  }

  private static boolean isSame(Optional<CertificateView> one, Optional<CertificateView> other) {
    return one.map(CertificateView::fingerprint).equals(other.map(CertificateView::fingerprint));
  }

  /** Whether a sidecar makes its mongod read the new certificate by itself. */
  private boolean loads(
      ObservedSet set, Optional<CertificateView> shown, Optional<CertificateView> next) {
    return files.isSeenBySidecar()
        && set.versions().map(Compatibility::release).filter(it -> it.isSince(5, 0)).isPresent()
        && shown
            .filter(it ->
                CertificateCheck.of(it, next, clock.instant()) instanceof CertificateCheck.Renewed)
            .isPresent();
  }

  @Override
  public Lockstep<CertificateStep> order() {
    return CertificateRotation.ORDER;
  }

  @Override
  public boolean shutsOthersOut(List<CertificateStep> left) {
    return left.contains(CertificateStep.REMOVE_FORMER_CA);
  }

  @Override
  public boolean hasBegun(Read now, ObservedSet set) {
    return now.state().isWritten()
        || now.state().trust() == CertificateState.Trust.BOTH
        || pods().isInProgress(set);
  }

  @Override
  public Start start(Read now, ObservedSet set) {
    boolean hasBegun = hasBegun(now, set);
    boolean isAtGoal = left(now, set).isEmpty() && set.forPlan().rollOut().isEmpty();
    return new Start(
        hasBegun,
        List.of(),
        Optional.of(RotationReason.CERTIFICATES_IN_USE.with()).filter(_ -> isAtGoal));
  }

  @Override
  public List<CertificateStep> left(Read now, ObservedSet set) {
    return certificate.isPresent()
        ? CertificateRotation.steps(now.state())
        : CertificateRotation.toTrustBoth(now.state());
  }

  @Override
  public Next<CertificateStep> next(SetState set, List<CertificateStep> left) {
    return SecretRotation.next(set, left);
  }

  @Override
  public StepReason describe(CertificateStep step, ObservedSet set) {
    return switch (step) {
      case ADD_CA -> RotationReason.ADD_CA.with(files.ca().secret());
      case WRITE_CERTIFICATE -> RotationReason.WRITE_CERTIFICATE.with(files.certificate().secret());
      case LOAD -> RotationReason.AWAIT_LOAD.with();
      case REMOVE_FORMER_CA -> RotationReason.REMOVE_CA.with(files.ca().secret());
      case REPLACE_PODS -> RollingRestart.describe(set);
    };
  }

  @Override
  public boolean replacesPods(List<CertificateStep> left) {
    return left.contains(CertificateStep.REPLACE_PODS);
  }

  @Override
  public List<StepReason> obstacles(Read now, PodTemplate template, SecretConsumers others) {
    List<StepReason> found = new ArrayList<>();
    Stream.of(now.files().certificateSecret(), now.files().caSecret())
        .flatMap(secret -> SecretOwner.obstacleToCertificate(secret).stream())
        .distinct()
        .forEach(found::add);
    List<String> sharing =
        files.both().stream()
            .flatMap(entry -> others.asCertificate(entry).stream())
            .distinct()
            .toList();
    if (!sharing.isEmpty()) {
      found.add(RotationReason.CERTIFICATE_SHARED.with(sharing));
    }
    if (!now.lostHosts().isEmpty()) {
      found.add(RotationReason.OUTSIDE_NAMES_LOST.with(now.lostHosts()));
    }
    return found;
  }

  @Override
  public List<StepReason> notes(List<CertificateStep> left, SecretConsumers others) {
    return left.contains(CertificateStep.REMOVE_FORMER_CA)
        ? List.of(RotationReason.CLIENTS_NEED_CA.with())
        : List.of();
  }

  @Override
  public Optional<StepReason> siteNote(
      List<CertificateStep> left, ObservedSet set, RemedyCommands commands) {
    return Optional.of(SiteReason.CA_ON_BOTH.with())
        .filter(_ -> shutsOthersOut(left) || left.contains(CertificateStep.ADD_CA));
  }

  /** Tests the files that the step would write. A renewal by the same CA needs no test. */
  @Override
  public void checkOtherSite(
      CertificateStep step, Read now, ObservedSet set, OtherSite other, RemedyCommands commands) {
    if (step == CertificateStep.REMOVE_FORMER_CA) {
      other.require(
          set, PeerRequirement.tls(now.files().certificate(), ca), SiteReason.CA_IN_USE::with);
    } else if (step == CertificateStep.WRITE_CERTIFICATE
        && !certificate.orElseThrow().view().authority().equals(now.files().view().authority())) {
      other.require(
          set,
          PeerRequirement.tls(certificate.orElseThrow().text(), now.files().ca()),
          SiteReason.CA_NOT_TRUSTED::with);
    }
  }

  @Override
  public StepResult apply(CertificateStep step, Read now, ObservedSet set) {
    CertificateEntries.Read read = now.files();
    return switch (step) {
      case ADD_CA ->
          write(read.caSecret(), files.ca(), read.ca().with(ca), RotationReason.CA_ADDED);
      case WRITE_CERTIFICATE -> {
        files.writeCertificate(read, certificate.orElseThrow().text());
        yield new StepResult.Applied(
            RotationReason.CERTIFICATE_WRITTEN.with(files.certificate().secret()));
      }
      case LOAD -> new StepResult.Waiting(RotationReason.LOADING.with(now.loaded(), now.mongods()));
      case REMOVE_FORMER_CA -> write(read.caSecret(), files.ca(), ca, RotationReason.CA_REMOVED);
      case REPLACE_PODS -> {
        pods().replace(set, CertificateRotation.mark(read.ca().hash(), read.certificate().hash()));
        yield new StepResult.Applied(RotationReason.PODS_GET_FILES.with());
      }
    };
  }

  private static StepResult write(
      ObservedSecret secret, SecretEntry entry, CertificateText text, RotationReason done) {
    secret.write(entry.key(), text.text());
    return new StepResult.Applied(done.with(secret.name()));
  }

  private RollingRestart pods() {
    return new RollingRestart(patches, Annotations.CERTIFICATES_MARK);
  }

  @Override
  public StepReason reached() {
    return certificate
        .map(it -> RotationReason.CERTIFICATE_ROTATED.with(it.view().until()))
        .orElseGet(() -> RotationReason.CA_TRUSTED.with());
  }

  @Override
  public List<SecretEntry> entries() {
    return certificate.isPresent() ? files.both() : List.of(files.ca());
  }
}
