package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.remote.cluster.Kube;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The search for the secrets of a set in its manifests. */
class SecretsOfASetTest {
  private static final String PASSWORD =
      "{\"name\": \"MONGODB_PASSWORD\", \"valueFrom\": {\"secretKeyRef\": {\"name\": \"access\", \"key\": \"pw\"}}}";
  private static final String USER = "{\"name\": \"MONGODB_USERNAME\", \"value\": \"keeper\"}";
  private static final String KEY_FILE =
      "{\"name\": \"SETKEEPER_KEY_FILE\", \"value\": \"/etc/key\"}";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final Kube kube = fixture.kube();

  private static PodTemplate template(String argument, String... variables) {
    return new PodTemplate(
        Json.parse(
            """
            {"containers": [
               {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0", "%s"],
                "volumeMounts": [{"name": "key", "mountPath": "/etc/mongod"}]},
               {"name": "keeper", "image": "setkeeper/keeper", "env": [%s]}],
             "volumes": [{"name": "key", "secret": {"secretName": "access"}}]}
            """
                .formatted(argument, String.join(", ", variables))),
        ConfigMaps.NONE);
  }

  @Test
  void theKeyFileIsFoundBehindItsMount() {
    assertThat(KeyFileEntry.of(kube, "shop", template("--keyFile=/etc/mongod/key")).entry())
        .isEqualTo(new SecretEntry("access", "key"));
  }

  @Test
  void aKeyFileFromElsewhereIsNamedWithTheStepsByHand() {
    assertThat(
            Reasons.blocking(() -> KeyFileEntry.of(kube, "shop", template("--keyFile=/srv/key"))))
        .isEqualTo(
            RotationReason.KEY_FILE_FROM_ELSEWHERE.with(
                "/srv/key", "mongo", RotationReason.KEY_BY_HAND.with()));
  }

  @Test
  void aSecretThatIsGoneIsNamed() {
    KeyFileEntry file = KeyFileEntry.of(kube, "shop", template("--keyFile=/etc/mongod/key"));

    assertThat(Reasons.blocking(file::read)).isEqualTo(RotationReason.NO_SECRET.with("access"));
  }

  @Test
  void thePasswordIsFoundInItsVariable() {
    PasswordEntry password =
        PasswordEntry.of(kube, "shop", template("--auth", USER, PASSWORD, KEY_FILE));

    assertThat(password.entry()).isEqualTo(new SecretEntry("access", "pw"));
    assertThat(password.with("x")).hasToString("keeper@admin");
  }

  @Test
  void sidecarsThatWouldBeLockedOutKeepTheirPassword() {
    assertThat(
            Reasons.blocking(
                () -> PasswordEntry.of(kube, "shop", template("--auth", USER, PASSWORD))))
        .isEqualTo(RotationReason.ONLY_PASSWORD.with("keeper"));
  }

  @Test
  void aPasswordInTheStatefulSetIsNotChanged() {
    String literal = "{\"name\": \"MONGODB_PASSWORD\", \"value\": \"x\"}";

    assertThat(
            Reasons.blocking(
                () -> PasswordEntry.of(kube, "shop", template("--auth", USER, literal, KEY_FILE))))
        .isEqualTo(RotationReason.PASSWORD_IN_STATEFUL_SET.with("keeper"));
  }

  @Test
  void aSetWithoutTlsHasNoCertificate() {
    assertThat(Reasons.blocking(() -> CertificateEntries.of(kube, "shop", template("--auth"))))
        .isEqualTo(RotationReason.NO_CERTIFICATE.with());
  }
}
