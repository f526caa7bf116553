package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The test of values that would break authentication, the certificate, the users or the access from
 * outside.
 */
class AccessGuardTest {
  private static final String SECURED = "auth.secret=a tls.secret=b ";
  private static final String PATTERN = "external.pattern=m-{ordinal}.example.org";

  private static String[] split(String values) {
    return values.strip().split(" ", -1);
  }

  private static void assertStops(Release release, String values, String message) {
    assertThatThrownBy(() -> release.upgrade(split(values))).hasMessageContaining(message);
  }

  private static Release annotated(String values, String key, String text) {
    Release release = Release.installed(split(values));
    release.statefulSet().withObject("/metadata/annotations").put("setkeeper.io/" + key, text);
    return release;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas=3                         | auth.secret=a auth.mode=transition | auth.secret=a, auth.mode=transition
          auth.secret=a                      | auth.secret=a auth.mode=transition | auth.mode=transition
          auth.secret=a auth.mode=transition | auth.secret=a                      | auth.mode=required
          auth.secret=a auth.mode=transition | replicas=3                         | auth.secret=""
          """)
  void valuesFromBeforeSetkeeperAuthStopTheUpgrade(String values, String changed, String named) {
    Release release = Release.installed(split(values)).changedTo(split(changed));

    assertStops(release, values, named);
    assertThat(release.upgrade(split(changed)).mongod()).isEqualTo(release.mongod());
  }

  @Test
  void aRunningSetGetsTheActiveTlsSecretOnRequestAndKeepsIt() {
    Release before =
        Release.installed("tls.issuer=a", "tls.activeSecret=false", "confirm=mongo/1")
            .upgrade("tls.issuer=a");
    assertThat(before.statefulSet().toString()).doesNotContain("-tls-active");

    Release after =
        before
            .with("Secret", "other", "{}")
            .upgrade("tls.issuer=a", "tls.activeSecret=true")
            .upgrade("tls.issuer=a");
    assertThat(after.statefulSet().toString()).contains("-tls-active");
  }

  @Test
  void theAuthModeChangesOneStepAtATime() {
    Release open = Release.installed();

    assertStops(open, "auth.generate=true", "one step at a time");
    assertThat(
            open.upgrade("auth.generate=true", "auth.mode=transition")
                .upgrade("auth.generate=true")
                .mongod()
                .toString())
        .contains("--keyFile")
        .doesNotContain("--transitionToAuth");
  }

  @Test
  void generatedFilesDontReplaceThoseInUse() {
    Release release = Release.installed(split(SECURED));

    assertStops(release, "auth.generate=true tls.secret=b", "set auth.secret=a");
    assertStops(release, "auth.secret=a tls.generate=true", "set tls.secret=b");
  }

  @Test
  void aUserFromAnAnnotationIsNotDropped() {
    assertThat(annotated("replicas=3", "users", "bob").upgrade().notes())
        .contains("setkeeper.io/users was set outside Helm");
    assertStops(
        annotated("users.a.secret=ann", "users", "ann, bob"),
        "users.a.secret=ann",
        "set users.bob.secret=bob");
  }

  @Test
  void oneUserMayLeaveTheValuesButAllWereProbablyForgotten() {
    Release release = Release.installed("users.a.secret=ann", "users.b.secret=bob");

    assertStops(release, "replicas=3", "the former value of users");
    assertThat(
            release
                .upgrade("users.a.secret=ann")
                .statefulSet()
                .at("/metadata/annotations/setkeeper.io~1users")
                .asString())
        .isEqualTo("ann");
  }

  @Test
  void horizonsFromAnAnnotationKeepTheirPatternAndAuthentication() {
    Release release = annotated(SECURED, "external", "x-{ordinal}.example.org");

    assertStops(release, SECURED + PATTERN, "x-{ordinal}.example.org");
    assertStops(release, SECURED + "auth.mode=transition", "needs TLS and authentication");
  }

  @Test
  void aSetOpensOnlyAfterItRequiresAuthenticationAndClosesOnlyOnRequest() {
    Release open = Release.installed(split(SECURED + PATTERN));

    assertStops(
        Release.installed(split(SECURED + "auth.mode=transition")),
        SECURED + PATTERN,
        "before the members require authentication");
    assertStops(open, SECURED, "To disable it, use the pattern none");
    assertThat(open.upgrade(split(SECURED + "external.pattern=none")).notes())
        .doesNotContain("POD-external");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          external.pattern=m-{ordinal}.a.org tls.secret=a  | needs TLS
          external.pattern=m-{ordinal}.a.org auth.secret=a | needs TLS
          external.pattern=db.example.org                  | two pods the same address
          external.pattern=192.0.2.{ordinal}               | is not a DNS name
          external.pattern=m-{index}.a.org                 | is not a DNS name
          external.pattern=a.org:3000{ordinal}             | is not a DNS name
          memberNames=m-{ordinal}.a.org                    | does not require authentication
          tls.issuer=a tls.clusterIssuer=b                 | two issuers
          tls.issuer=a tls.secret=b                        | Remove one of them
          users.app.database=shop                          | users.app has no roles
          users.tls.database=shop users.tls.roles[0]=read  | Choose another key
          """)
  void valuesThatCantWorkAreRefused(String values, String message) {
    assertThatThrownBy(() -> Chart.render("mongo", "1.31.0", split(values)))
        .hasMessageContaining(message);
  }

  @Test
  void aRollbackLearnsWhichUsersTheLastUpgradeThatWorkedHad() {
    String[] both = {"users.a.secret=ann", "users.b.secret=bob"};
    Release release = Release.installed(both[0]).upgrade(both);
    String record = "sh.helm.release.v1.mongo.v1";

    assertThat(usersBefore(release)).isEqualTo("ann");
    assertThat(usersBefore(release.upgrade(both))).isEmpty();
    release
        .with("Secret", record, "{}")
        .object("Secret " + record)
        .withObject("/metadata/labels")
        .put("status", "failed");
    assertThat(usersBefore(release.upgrade(both))).isEqualTo("ann");
  }

  private static String usersBefore(Release release) {
    String applied =
        release
            .statefulSet()
            .at("/metadata/annotations/chart.setkeeper.io~1applied-values")
            .asString();
    return Documents.parse(applied).at("/before/setkeeper.io~1users").asString("");
  }

  @Test
  void routableNamesKeepTheirServicesUntilTheyAreOnStandby() {
    String names = "192.0.2.7:{30000+ordinal}";
    String values = "auth.secret=a tls.generate=true withoutCluster=generate memberNames=";
    Release release = Release.installed(split(values + names));

    assertThat(
            release
                .statefulSet()
                .at("/metadata/annotations/names.setkeeper.io~1members")
                .asString())
        .isEqualTo(names);
    assertStops(release, values, "would lose contact");
    Release standby = release.upgrade(split(values + "standby:" + names));
    assertThat(standby.notes()).contains("POD-external");
    assertThat(standby.upgrade(split(values)).notes()).doesNotContain("POD-external");
  }
}
