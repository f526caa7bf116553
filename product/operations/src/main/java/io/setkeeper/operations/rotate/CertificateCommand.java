package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.CertificateState;
import io.setkeeper.core.plan.CertificateStep;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.CertificateText;
import io.setkeeper.mongodb.CertificateView;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRunner;
import io.setkeeper.operations.Pace;
import io.setkeeper.operations.OldRollOutChecks;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Access;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What {@code setkeeper rotate certificates} does with one set, and what it tells.
 *
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
public record CertificateCommand(RotationTarget target, Duration patience, Consumer<String> out) {
  /** Each look is a new connection to every mongod. */
  private static final Duration PAUSE = Duration.ofSeconds(3);

  /**
   * The user's files, in PEM.
   *
   * @param certificate the new certificate; empty to trust a CA in addition
   * @param key its key; empty if it is in the same file
   * @param ca the CAs to trust; empty for the present ones
   */
  public record Given(Optional<Path> certificate, Optional<Path> key, Optional<Path> ca) {}

  /** Replaces the certificate of the members. */
  public void rotate(Given given, boolean dryRun) throws InterruptedException {
    if (given.certificate().isEmpty() && (given.ca().isEmpty() || given.key().isPresent())) {
      throw new Refusal(
          "There is no new certificate",
          "Name it: --certificate FILE; or name a CA to trust in addition: --ca FILE");
    }
    PodTemplate template = target.template();
    CertificateEntries files = CertificateEntries.of(target.kube(), target.namespace(), template);
    CertificateEntries.Read read = files.read();
    CertificateText ca = given.ca().map(NewCertificate::read).orElse(read.ca());
    Optional<NewCertificate> certificate =
        given
            .certificate()
            .map(file -> new NewCertificate(NewCertificate.read(file, given.key()), ca));
    certificate.ifPresent(
        it ->
            it.check(read.certificate().view(read.ca()), target.set().hostNames(), Instant.now()));
    MongodAccess own = Access.at(target.place(), target.set(), Environment.ofProcess());
    Optional<KeyFileEntry> keyFile =
        template
            .member()
            .filter(it -> own.credentials().isEmpty() && it.has("--keyFile"))
            .map(_ -> KeyFileEntry.of(target.kube(), target.namespace(), template));
    CertificateText cas = joined(read.ca(), ca);
    try (MemberTlsCredentials tls =
            MemberTlsCredentials.of(own, files, cas, certificate.map(NewCertificate::text));
        RotationClient members =
            new RotationClient(
                target,
                () ->
                    new MongodAccess(
                        own.credentials().or(() -> keyFile.map(it -> it.read().login())),
                        tls.now()))) {
      CertificateRotator rotator =
          new CertificateRotator(
              files,
              ca,
              certificate,
              set -> served(members, set),
              members.replacer(),
              InstantSource.system());
      rotate(rotator, members, template, dryRun);
    }
  }

  private void rotate(
      CertificateRotator rotator, RotationClient members, PodTemplate template, boolean dryRun)
      throws InterruptedException {
    ObservedSet now = members.look();
    RotationTarget.checkReal(now);
    CertificateRotator.Look look = rotator.look(now);
    List<CertificateStep> steps = rotator.left(look.state());
    if (steps.isEmpty() && now.forPlan().rollOut().isEmpty()) {
      out.accept("There is nothing to do: the members have these certificates already");
      return;
    }
    PlanText plan = plan(steps, members, now, template, rotator.files(), look);
    if (dryRun) {
      plan.tell(out);
      return;
    }
    plan.check(out);
    boolean hasBegun =
        look.state().isWritten()
            || look.state().trust() == CertificateState.Trust.BOTH
            || members.isEnding(now, CertificateRotator.MARK);
    target.checkHealthy(now, hasBegun, RotationTarget.WHEN_UNHEALTHY);
    new OldRunner(members::look, new Pace(PAUSE, patience), out).run(rotator);
    end(rotator);
  }

  private void end(CertificateRotator rotator) {
    String set = target.set().setName();
    if (rotator.certificate().isEmpty()) {
      out.accept(
          "The members of %s trust the new CA, too. Now give it to your clients, and then run the command with --certificate"
              .formatted(set));
    }
    rotator
        .certificate()
        .ifPresent(
            it -> {
              out.accept(
                  "The members of %s show the new certificate, which is valid until %s"
                      .formatted(set, it.view().until()));
              out.accept(target.kept(rotator.files().certificate()));
            });
    out.accept(target.kept(rotator.files().ca()));
  }

  private PlanText plan(
      List<CertificateStep> steps,
      RotationClient members,
      ObservedSet now,
      PodTemplate template,
      CertificateEntries entries,
      CertificateRotator.Look look) {
    boolean replacesPods = steps.contains(CertificateStep.REPLACE_PODS);
    List<String> notes = new ArrayList<>(replacesPods ? members.now().oldWarnings(now) : List.of());
    if (steps.contains(CertificateStep.REMOVE_FORMER_CA)) {
      notes.add(
          "clients that trust only the former CA can't connect to a member with the new certificate: give them both CAs first. To have time for that, run the command without --certificate before");
    }
    List<String> obstacles =
        new ArrayList<>(replacesPods ? OldRollOutChecks.obstacles(now, template) : List.of());
    Stream.of(look.files().certificateSecret(), look.files().caSecret())
        .flatMap(secret -> SecretOwner.obstacle(secret, CertificateEntries.BY_HAND).stream())
        .distinct()
        .forEach(obstacles::add);
    SecretReaders others = target.otherReaders();
    List<String> sharing =
        Stream.of(entries.certificate(), entries.ca())
            .flatMap(entry -> others.asCertificate(entry).stream())
            .distinct()
            .toList();
    if (!sharing.isEmpty()) {
      obstacles.add(
          "%s use the same files for TLS, and might refuse the new ones: give this set a Secret of its own, or replace them for all by hand"
              .formatted(String.join(", ", sharing)));
    }
    String certificates = look.files().certificateSecret().name();
    String cas = look.files().caSecret().name();
    return new PlanText(
        steps.stream()
            .map(
                step ->
                    switch (step) {
                      case ADD_CA -> "Write both CAs into Secret " + cas;
                      case WRITE_CERTIFICATE ->
                          "Write the new certificate into Secret " + certificates;
                      case LOAD ->
                          "Wait until each mongod has read it (about 2 minutes). No pod restarts";
                      case REMOVE_FORMER_CA -> "Write the new CA alone into Secret " + cas;
                      case REPLACE_PODS -> members.replacement(now);
                    })
            .toList(),
        obstacles,
        notes);
  }

  private static List<Optional<CertificateView>> served(RotationClient members, ObservedSet set) {
    return set.snapshot().pods().stream()
        .map(
            pod ->
                members.now().observer().send(pod, (mongods, at) -> mongods.servedCertificate(at)))
        .toList();
  }

  private static CertificateText joined(CertificateText one, CertificateText other) {
    try {
      return one.with(other);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }
}
