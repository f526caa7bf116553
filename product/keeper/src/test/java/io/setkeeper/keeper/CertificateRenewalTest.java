package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.keeper.CertificateCheckTest.certificate;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.mongodb.tls.CertificateView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests of the renewal with a mongod that reads its own file when it is told to. */
class CertificateRenewalTest {
  private static final CertificateView OLD = certificate("old", 30);
  private static final CertificateView NEW = certificate("new", 90);

  private Instant now = Instant.parse("2026-11-23T07:00:00Z");
  private Optional<CertificateView> served = Optional.of(OLD);
  private CertificateView inFile = OLD;
  private Outcome answer = new Outcome.Done();
  private Optional<String> activeCas = Optional.empty();
  private int attempts;
  private final List<Instant> shown = new ArrayList<>();
  private final List<EventRecorder.Note> events = new ArrayList<>();
  private final CertificateRenewal renewal =
      new CertificateRenewal(
          new ServedCertificate(() -> served, it -> shown.add(it.until())),
          () -> Optional.of(inFile),
          () -> activeCas,
          this::rotate,
          () -> now,
          new CertificateEvents(events::add, "this pod's mongod", "kubectl rollout restart"));

  private Outcome rotate() {
    attempts++;
    if (answer instanceof Outcome.Done) {
      served = Optional.of(inFile);
    }
    return answer;
  }

  private void pass(StatefulSetView set) {
    renewal.taken(
        Sets.rests(Sets.snapshot(Sets.pods(), Sets.inSet(0, PRIMARY)).withStatefulSet(set)),
        Instant.EPOCH);
  }

  private void looksFor(Duration time) {
    Instant end = now.plus(time);
    while (now.isBefore(end)) {
      renewal.check();
      now = now.plusSeconds(30);
    }
  }

  @Test
  void onlyWithAnActiveSecretDoesMongodLoadACertificateOfAnotherCa() {
    pass(Sets.statefulSet());
    inFile =
        new CertificateView(
            "other", OLD.subject(), OLD.names(), Optional.of("other CA"), OLD.from(), OLD.until());
    looksFor(Duration.ofMinutes(5));
    assertThat(served).contains(OLD);

    activeCas = Optional.of("both");
    renewal.check();
    assertThat(served).contains(inFile);
  }

  @Test
  void changedCasAreLoadedAtOnceAndAgainForARouterThatGetsThemLater() {
    pass(Sets.statefulSet());
    activeCas = Optional.of("old");
    looksFor(Duration.ofMinutes(20));
    attempts = 0;

    activeCas = Optional.of("both");
    looksFor(Duration.ofSeconds(30));
    assertThat(attempts).isOne();
    looksFor(Duration.ofMinutes(10));
    assertThat(attempts).isEqualTo(6);
  }

  @Test
  void mongodReadsARenewedCertificateOnceAndTheMetricShowsIt() {
    pass(Sets.statefulSet());
    looksFor(Duration.ofMinutes(5));
    assertThat(attempts).isZero();

    inFile = NEW;
    looksFor(Duration.ofHours(2));
    assertThat(attempts).isOne();
    assertThat(shown).first().isEqualTo(OLD.until());
    assertThat(shown).last().isEqualTo(NEW.until());
    assertThat(events).isEmpty();
  }

  @Test
  void aSetThatIsPausedOrNotKnownKeepsItsCertificateUntilItMayBeChanged() {
    AnnotationSpec paused = AnnotationSpec.NONE.withPaused(true);
    inFile = NEW;
    looksFor(Duration.ofMinutes(5));
    pass(Sets.statefulSet().withAnnotations(paused));
    looksFor(Duration.ofMinutes(5));
    pass(new StatefulSetView.Unknown("the API server is away"));
    looksFor(Duration.ofMinutes(5));
    assertThat(attempts).isZero();

    pass(Sets.statefulSet());
    looksFor(Duration.ofMinutes(5));
    assertThat(attempts).isOne();
  }

  @Test
  void aRefusalIsOneEventWithTheRemedyAndIsTriedAgainEveryTenMinutesAtMost() {
    pass(Sets.statefulSet());
    inFile = NEW;
    answer = new Outcome.Refused("140 InvalidSSLConfiguration: Can not set up PEM key file.");
    looksFor(Duration.ofHours(12));
    assertThat(attempts).isBetween(60, 80);
    assertThat(events)
        .singleElement()
        .satisfies(event -> {
          assertThat(event.rule()).isEqualTo("certificate-not-loaded");
          assertThat(event.text())
              .contains(
                  "(140 InvalidSSLConfiguration", "restart the pods: kubectl rollout restart");
        });
  }

  @Test
  void aCorrectedFileIsTriedAtOnce() {
    pass(Sets.statefulSet());
    inFile = NEW;
    answer = new Outcome.Refused("140 InvalidSSLConfiguration");
    looksFor(Duration.ofHours(12));

    inFile = certificate("corrected", 90);
    answer = new Outcome.Done();
    renewal.check();
    assertThat(served).contains(inFile);
  }

  @Test
  void aMongodThatDoesNotAnswerIsNotAsked() {
    pass(Sets.statefulSet());
    renewal.check();
    served = Optional.empty();
    inFile = NEW;
    looksFor(Duration.ofHours(2));
    assertThat(attempts).isZero();
    assertThat(events).isEmpty();
  }

  @Test
  void aCertificateThatExpiresIsOneEventADay() {
    inFile = certificate("old", 10);
    served = Optional.of(inFile);
    looksFor(Duration.ofDays(3));
    assertThat(events)
        .hasSize(3)
        .allSatisfy(event ->
            assertThat(event.text())
                .contains("valid until 2026-12-03T07:00:00Z", "still has the same one"));
  }

  @Test
  void anotherCaInTheSecretIsReportedAtOnceAndIsNotLoaded() {
    pass(Sets.statefulSet());
    renewal.check();

    inFile = signedBy(NEW, Optional.of("another"));
    served = Optional.of(signedBy(OLD, Optional.empty()));
    looksFor(Duration.ofMinutes(2));

    assertThat(events)
        .extracting(EventRecorder.Note::rule)
        .containsExactly("certificate-untrusted");
    assertThat(attempts).isZero();
  }

  private static CertificateView signedBy(CertificateView view, Optional<String> ca) {
    return new CertificateView(
        view.fingerprint(), view.subject(), view.names(), ca, view.from(), view.until());
  }
}
