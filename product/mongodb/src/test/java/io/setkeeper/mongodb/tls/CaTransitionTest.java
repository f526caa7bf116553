package io.setkeeper.mongodb.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.mongodb.tls.CaTransition.Change;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Property;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests of the steps with three servers, each of which loads the active files at its own time. */
class CaTransitionTest {
  private static final String HOST = "db-0.db.shop.svc";

  // cert-manager renews a CA with the same subject and a new key.
  private static final Authority OLD_CA = Authority.named("ca");
  private static final TlsFiles OLD = issuedBy(OLD_CA);
  private static final TlsFiles NEW = issuedBy(Authority.named("ca"));
  private static final TlsFiles THIRD = issuedBy(Authority.named("ca"));

  private final Map<String, TlsFiles> loaded =
      new TreeMap<>(Map.of("db-0", OLD, "db-1", OLD, "db-2", OLD));
  private final List<Change> changes = new ArrayList<>();
  private TlsFiles issued = NEW;
  private TlsFiles active = OLD;
  private String switchAt = "";
  private Instant now = Instant.now();

  private static TlsFiles issuedBy(Authority ca) {
    return files(ca.memberPem(HOST), ca.pem());
  }

  private static TlsFiles files(String certificate, String ca) {
    return new TlsFiles(
        new CertificateText("certificate", certificate), new CertificateText("ca", ca));
  }

  private static boolean connect(TlsFiles one, TlsFiles other) {
    return one.ca().trusts(other.certificate()) && other.ca().trusts(one.certificate());
  }

  private Map<String, Boolean> accept(TlsFiles peer) {
    return loaded.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> connect(it.getValue(), peer)));
  }

  private CaTransition.Step step() {
    CaTransition.Step step =
        new CaTransition(issued, active, switchAt, HOST).next(this::accept, now);
    if (step instanceof CaTransition.Write write) {
      active = write.files();
      switchAt = write.switchAt().map(Instant::toString).orElse("");
      changes.add(write.change());
    }
    return step;
  }

  private void settle() {
    for (int i = 0; i < 4; i++) {
      loaded.replaceAll((_, _) -> active);
      step();
    }
  }

  @Test
  void aRestartedPodReachesEveryServerHoweverTheIssuerAndTheKubeletsInterleave() {
    Property.sample(3, any -> new CaTransitionTest().interleave(any))
        .requireMoreThan(1, Change.USE_NEW_CA.name(), Change.DROP_OLD_CA.name());
  }

  private void interleave(Any any) {
    Random random = any.random();
    for (int i = 0; i < 60; i++) {
      if (random.nextInt(10) == 0) {
        issued = List.of(OLD, NEW, THIRD).get(random.nextInt(3));
      }
      switchAt = switchAt.isEmpty() ? "" : "now";
      step();
      assertThat(accept(active)).doesNotContainValue(false);
      loaded.put("db-" + random.nextInt(3), active);
    }
    changes.forEach(it -> any.count(it.name()));
  }

  @Test
  void clientsGetAWeekAndThenTheOldCaIsDropped() {
    settle();
    now = now.plus(Duration.ofDays(6));
    settle();
    assertThat(active.certificate()).isEqualTo(OLD.certificate());
    assertThat(active.ca().certificates()).hasSize(2);

    now = now.plus(Duration.ofDays(1));
    settle();
    assertThat(changes).containsExactly(Change.TRUST_NEW_CA, Change.USE_NEW_CA, Change.DROP_OLD_CA);
    assertThat(active).isEqualTo(NEW);
  }

  @Test
  void theSwitchComesBeforeTheExpiryOfACaThatItsCertificateOutlives() {
    active =
        files(
            OLD_CA.issue("member", HOST, now.plus(Duration.ofDays(200))).combinedPem(),
            OLD_CA.pem());
    now = now.plus(Duration.ofDays(86));
    step();

    assertThat(Instant.parse(switchAt))
        .isBetween(now.plus(Duration.ofDays(1)), now.plus(Duration.ofDays(2)));
  }

  @Test
  void aServerThatLagsHoldsTheSwitchUntilTheLastDayAndTheOldCaForEver() {
    step();
    loaded.putAll(Map.of("db-0", active, "db-1", active));
    now = now.plus(Duration.ofDays(88));
    assertThat(step().toString()).contains("do not trust the new CA: db-2.");

    now = now.plus(Duration.ofHours(36));
    step();
    loaded.putAll(Map.of("db-0", active, "db-1", active));
    assertThat(step().toString()).contains("still use the old CA: db-2.");
  }

  @Test
  void unknownPodsAndAMistypedTimeAllowNoSwitch() {
    settle();
    switchAt = "soon";
    assertThat(step().toString()).contains("'soon'");

    switchAt = "now";
    loaded.clear();
    assertThat(step().toString()).contains("can't be listed");
  }

  @Test
  void theFirstFilesARenewalAndAReplacementOfAnExpiredCertificateAreCopiedAtOnce() {
    issued = issuedBy(OLD_CA);
    Authority other = Authority.named("other");
    TlsFiles expired =
        files(other.issue("member", HOST, now.minusSeconds(1)).combinedPem(), other.pem());
    for (TlsFiles before : List.of(files("", ""), OLD, expired)) {
      active = before;
      step();
      assertThat(active.certificate()).isEqualTo(issued.certificate());
      assertThat(step()).isEqualTo(new CaTransition.Rest());
    }
  }

  @Test
  void unusableFilesAreNotCopied() {
    for (TlsFiles bad :
        List.of(
            files("", ""),
            new TlsFiles(NEW.certificate(), OLD.ca()),
            files(OLD_CA.memberPem("other"), OLD_CA.pem()))) {
      issued = bad;
      assertThat(step()).isInstanceOf(CaTransition.Blocked.class);
    }
  }
}
