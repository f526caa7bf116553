package io.setkeeper.mongodb.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateTextTest {
  private static final String HOST = "mongo-0.mongo.default.svc.cluster.local";
  private static final Authority OURS = Authority.named("our-ca");
  private static final Authority THEIRS = Authority.named("their-ca");

  @TempDir private Path directory = Path.of("");

  private static CertificateText text(Path file) throws IOException {
    return new CertificateText("tls.pem", Files.readString(file));
  }

  private CertificateText signed(TestCertificate certificate) throws IOException {
    return text(certificate.write(directory.resolve("tls.pem")));
  }

  @Test
  void theKeyMustBelongToTheCertificate() throws IOException {
    TestCertificate one = OURS.issue("mongo", HOST);
    TestCertificate other = OURS.issue("mongo", HOST);

    assertThatCode(signed(one)::checkKey).doesNotThrowAnyException();
    assertThatThrownBy(signed(new TestCertificate(one.certificate(), other.key()))::checkKey)
        .hasMessageContaining("tls.pem: the key belongs to another certificate");
  }

  @Test
  void aCertificateWithoutKeyIsNamed() throws IOException {
    Path file = Files.writeString(directory.resolve("tls.pem"), OURS.issue("mongo", HOST).pem());

    assertThatThrownBy(text(file)::checkKey).hasMessageContaining("has no private key");
  }

  @Test
  void theCaThatHasSignedItIsFound() throws IOException {
    CertificateText certificate = signed(OURS.issue("mongo", HOST));

    assertThat(certificate.view(text(OURS.ca(directory))).authority()).isPresent();
    assertThat(certificate.view(text(THEIRS.ca(directory))).authority()).isEmpty();
  }

  @Test
  void twoFilesOfCasAreJoined() throws IOException {
    CertificateText ours = text(OURS.ca(directory));
    CertificateText both = ours.with(text(THEIRS.ca(directory))).with(ours);

    assertThat(both.contains(ours)).isTrue();
    assertThat(ours.contains(both)).isFalse();
    assertThat(both.text().split("-----BEGIN", -1)).hasSize(3);
  }
}
