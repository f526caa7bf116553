package io.setkeeper.remote.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Environment;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentProxiesTest {
  private static String proxy(Map<String, String> variables, String server) {
    return new EnvironmentProxies(new Environment(variables))
        .to(URI.create(server))
        .map(ProxyAddress::toString)
        .orElse("none");
  }

  @Test
  void theSchemeOfTheServerChoosesTheVariable() {
    Map<String, String> variables =
        Map.of("HTTPS_PROXY", "http://secure.example:3128", "http_proxy", "plain.example");

    assertThat(proxy(variables, "https://api.example:6443"))
        .isEqualTo("http://secure.example:3128");
    assertThat(proxy(variables, "http://api.example:8080")).isEqualTo("http://plain.example:80");
    assertThat(proxy(Map.of(), "https://api.example")).isEqualTo("none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://127.1.2.3:6443", "https://localhost:6443", "https://[::1]:6443"})
  void thisMachineIsReachedWithoutAProxy(String server) {
    assertThat(proxy(Map.of("HTTPS_PROXY", "proxy.example"), server)).isEqualTo("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          *                      | api.example.com      | direct
          example.com            | api.example.com      | direct
          example.com            | example.com          | direct
          example.com            | notexample.com       | proxy
          .example.com           | example.com          | proxy
          *.example.com          | api.example.com      | direct
          other, API.example.com | api.example.com      | direct
          api.example.com:6443   | api.example.com:6443 | direct
          api.example.com:6443   | api.example.com      | proxy
          10.0.0.0/8             | 10.1.2.3             | direct
          10.0.0.0/8             | 11.1.2.3             | proxy
          10.1.2.3               | 10.1.2.3:6443        | direct
          fd00::/8               | [fd00::7]:6443       | direct
          10.1.2.3/40            | 10.1.2.3             | proxy
          ten/8                  | 10.1.2.3             | proxy
          """)
  void theListOfExceptionsIsReadAsKubectlReadsIt(String exceptions, String server, String way) {
    Map<String, String> variables = Map.of("HTTPS_PROXY", "proxy.example", "NO_PROXY", exceptions);

    assertThat(proxy(variables, "https://" + server))
        .isEqualTo(way.equals("direct") ? "none" : "http://proxy.example:80");
  }

  @Test
  void aValueThatIsNoProxyIsNamed() {
    assertThatThrownBy(() -> proxy(Map.of("HTTPS_PROXY", "ftp://x"), "https://api.example"))
        .hasMessage("HTTPS_PROXY: the proxy's scheme must be http, https or socks5");
  }
}
