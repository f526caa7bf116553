package io.setkeeper.mongodb.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** Each test starts a JVM, because Java reads the order only once. */
class CipherSuitesTest {
  /** Prints the suites that a client offers. */
  static final class Client {
    private Client() {}

    public static void main(String[] arguments) throws NoSuchAlgorithmException {
      CipherSuites.preferChaCha20();
      offered().forEach(System.out::println);
    }

    static List<String> offered() throws NoSuchAlgorithmException {
      return List.of(SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites());
    }
  }

  @Test
  void aClientOffersChaCha20FirstAndAllOfJavasOtherDefaults() throws NoSuchAlgorithmException {
    assertThat(offeredWith())
        .startsWith("TLS_CHACHA20_POLY1305_SHA256")
        .containsExactlyInAnyOrderElementsOf(Client.offered());
  }

  @Test
  void theUsersChoiceIsKept() {
    assertThat(offeredWith("-Djdk.tls.client.cipherSuites=TLS_AES_128_GCM_SHA256"))
        .containsExactly("TLS_AES_128_GCM_SHA256");
  }

  private static List<String> offeredWith(String... flags) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> program =
        List.of("-cp", System.getProperty("java.class.path"), Client.class.getName());
    return Run.ok(Stream.of(List.of(java), List.of(flags), program).flatMap(List::stream).toList())
        .lines()
        .toList();
  }
}
