package io.setkeeper.restore.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.remote.CommandException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class IssuerCheckTest {
  @Test
  void aForeignCaIsReplacedOnlyWithoutCertManager() {
    assertThatThrownBy(() -> check(Optional.of("CN=shop-ca"), true))
        .hasMessageContainingAll("shop-tls", "--new-ca");
    assertThat(check(Optional.of("CN=shop-ca"), false)).isEmpty();
  }

  @Test
  void setkeepersOwnCaIsReplacedSilently() {
    assertThat(check(Optional.of("CN=setkeeper-ca-0a1b2c3d"), true)).isEmpty();
  }

  @Test
  void anOlderDescriptionGivesAWarning() {
    assertThat(check(Optional.empty(), true).orElseThrow()).contains("cert-manager");
  }

  @Test
  void aCertificateInTheFilesMustBeAppliedFirst() {
    ObjectNode certificate = Meta.create("cert-manager.io/v1", "Certificate", "shop", "members");
    certificate.putObject("spec").put("secretName", "shop-tls");

    assertThatThrownBy(() -> check(Optional.empty(), false, certificate))
        .isInstanceOf(CommandException.class);
  }

  private static Optional<String> check(
      Optional<String> ca, boolean hasCertManager, ObjectNode... given) {
    LostSet lost =
        new LostSet(Json.object(), List.of(given), Map.of(), Json.object(), List.of(), ca);
    return new IssuerCheck(lost, "shop-tls", hasCertManager).check();
  }
}
