package io.setkeeper.remote.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.http.TestProxy;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.interfaces.ECPrivateKey;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings of a kubeconfig, as an API server sees their effect. */
class KubeContextTest {
  private static final String EXEC_VERSION = "client.authentication.k8s.io/v1";
  private final Map<String, String> environment = new HashMap<>();
  @AutoClose private TlsApi api = start(headers -> true);
  @TempDir private Path directory = Path.of("");

  private static TlsApi start(java.util.function.Predicate<Headers> accepted) {
    try {
      return new TlsApi(accepted);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  @BeforeEach
  void writeAuthority() throws Exception {
    Files.writeString(directory.resolve("ca.pem"), api.authority());
  }

  /** Uses another server, which refuses some requests. */
  private void accepting(java.util.function.Predicate<Headers> accepted) throws Exception {
    api.close();
    api = start(accepted);
    writeAuthority();
  }

  private Kube open(String cluster, String user) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("config"),
            """
            apiVersion: v1
            kind: Config
            current-context: prod
            contexts: [{name: prod, context: {cluster: c, user: ann, namespace: shop}}]
            clusters:
            - name: c
              cluster: {certificate-authority: ca.pem, %s}
            users:
            - name: ann
              user: %s
            """
                .formatted(cluster, user));
    return KubeContext.read(Optional.of(file), Optional.empty(), new Environment(environment))
        .open();
  }

  /** The cluster's settings for a direct connection. */
  private String direct() {
    return "server: 'https://127.0.0.1:%d', tls-server-name: %s".formatted(api.port(), TlsApi.NAME);
  }

  private static void ask(Kube kube) {
    assertThat(kube.list(Kind.STATEFUL_SET, "shop")).isEmpty();
  }

  private TlsApi.Request request(String cluster, String user) throws IOException {
    try (Kube kube = open(cluster, user)) {
      ask(kube);
    }
    return api.requests().getLast();
  }

  /** Writes a credential plugin. */
  private void plugin(String script) throws IOException {
    Path file =
        Files.writeString(
            Files.createDirectories(directory.resolve("bin")).resolve("login"),
            "#!/bin/sh\ncd '%s'\n%s\n".formatted(directory, script));
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private static String credential(String status) {
    return "echo '{\"kind\": \"ExecCredential\", \"apiVersion\": \"%s\", \"status\": {%s}}'"
        .formatted(EXEC_VERSION, status);
  }

  private static String exec(String more) {
    return "{exec: {apiVersion: %s, command: ./bin/login, interactiveMode: IfAvailable%s}}"
        .formatted(EXEC_VERSION, more);
  }

  @Test
  void aTokenLogsIn() throws IOException {
    assertThat(request(direct(), "{token: t1}").header("Authorization")).isEqualTo("Bearer t1");
  }

  @Test
  void aTokenFileIsReadAgainWhenItChanges() throws IOException {
    Files.writeString(directory.resolve("token"), "first\n");
    try (Kube kube = open(direct(), "{tokenFile: token, token: other}")) {
      ask(kube);
      Files.writeString(directory.resolve("token"), "second\n");
      ask(kube);
    }
    assertThat(api.requests())
        .extracting(request -> request.header("Authorization"))
        .containsExactly("Bearer first", "Bearer second");
  }

  @Test
  void aTokenFileThatDoesNotExistIsNamed() {
    assertThatThrownBy(() -> request(direct(), "{tokenFile: gone}"))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(directory.resolve("gone").toString(), "tokenFile");
  }

  @Test
  void aPluginThatFailsLaterIsNamed() throws IOException {
    plugin(
        "echo >>runs\n[ $(wc -l <runs) -lt 3 ] || exit 5\n"
            + credential("\"token\": \"t\", \"expirationTimestamp\": \"2020-01-01T00:00:00Z\""));
    try (Kube kube = open(direct(), exec(""))) {
      assertThatThrownBy(() -> List.of(1, 2, 3).forEach(time -> ask(kube)))
          .isInstanceOf(CommandException.class)
          .hasMessageContaining("exit code 5");
    }
  }

  @Test
  void aPluginThatFailsToReplaceARefusedTokenIsNamed() throws Exception {
    accepting(headers -> false);
    plugin("echo >>runs\n[ $(wc -l <runs) = 1 ] || exit 5\n" + credential("\"token\": \"t\""));
    try (Kube kube = open(direct(), exec(""))) {
      assertThatThrownBy(() -> ask(kube))
          .isInstanceOf(CommandException.class)
          .hasMessageContaining("exit code 5");
    }
  }

  @Test
  void aTokenOfAnOpenIdProviderLogsIn() throws IOException {
    String user = "{auth-provider: {name: oidc, config: {id-token: t2}}}";

    assertThat(request(direct(), user).header("Authorization")).isEqualTo("Bearer t2");
  }

  @Test
  void aTokenOfAnOpenIdProviderMayBeInAFileOfItsOwn() throws IOException {
    Files.writeString(
        directory.resolve("users"),
        """
        current-context: test
        contexts: [{name: test, context: {cluster: c, user: bob}}]
        users:
        - {name: bob, user: {token: of-bob}}
        - {name: ann, user: {auth-provider: {name: oidc, config: {id-token: t3}}}}
        """);
    open(direct(), "{}").close();
    Path config = directory.resolve("config");
    Files.writeString(config, Files.readString(config).replaceAll("(?s)users:.*", ""));
    environment.put("KUBECONFIG", config + ":" + directory.resolve("users"));
    try (Kube kube =
        KubeContext.read(Optional.empty(), Optional.empty(), new Environment(environment)).open()) {
      ask(kube);
    }
    assertThat(api.requests().getLast().header("Authorization")).isEqualTo("Bearer t3");
  }

  @Test
  void theImpersonatedUserIsNamedToTheServer() throws IOException {
    TlsApi.Request request =
        request(
            direct(),
            "{token: t, as: bob, as-uid: u7, as-groups: [dev, ops],"
                + " as-user-extra: {example.com/team: [a, b]}}");

    assertThat(request.header("Impersonate-User")).isEqualTo("bob");
    assertThat(request.header("Impersonate-Uid")).isEqualTo("u7");
    assertThat(request.headers().get("Impersonate-Group")).containsExactly("dev", "ops");
    assertThat(request.headers().get("Impersonate-Extra-example.com%2Fteam"))
        .containsExactly("a", "b");
  }

  @Test
  void impersonatedGroupsWithoutAUserAreRefused() {
    assertThatThrownBy(() -> open(direct(), "{token: t, as-groups: [dev]}"))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("but no as");
  }

  @Test
  void aPluginMayWriteToTheStandardError() throws IOException {
    plugin("echo 'a new version is available' >&2\n" + credential("\"token\": \"fresh\""));

    assertThat(request(direct(), exec("")).header("Authorization")).isEqualTo("Bearer fresh");
  }

  @Test
  void aPluginLearnsWhichClusterItIsFor() throws IOException {
    plugin("printf %s \"$KUBERNETES_EXEC_INFO\" >info\n" + credential("\"token\": \"$1$TEAM\""));
    String settings =
        "extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: me}}]";

    request(direct() + ", " + settings, exec(", provideClusterInfo: true"));

    var spec = Json.parse(Files.readString(directory.resolve("info"))).path("spec");
    assertThat(spec.path("interactive").asBoolean()).isFalse();
    assertThat(Json.text(spec, "cluster", "server")).isEqualTo("https://127.0.0.1:" + api.port());
    assertThat(Json.text(spec, "cluster", "tls-server-name")).isEqualTo(TlsApi.NAME);
    assertThat(Json.text(spec, "cluster", "config", "audience")).isEqualTo("me");
    assertThat(Json.text(spec, "cluster", "certificate-authority-data")).isNotEmpty();
  }

  @Test
  void aPluginRunsAgainWhenItsTokenHasExpired() throws IOException {
    plugin(
        "echo >>runs\n"
            + credential("\"token\": \"t\", \"expirationTimestamp\": \"2020-01-01T00:00:00Z\""));
    try (Kube kube = open(direct(), exec(""))) {
      long before = Files.size(directory.resolve("runs"));
      ask(kube);
      assertThat(Files.size(directory.resolve("runs"))).isGreaterThan(before);
    }
  }

  @Test
  void aPluginRunsOnceWhileItsTokenIsValid() throws IOException {
    plugin("echo >>runs\n" + credential("\"token\": \"t\""));
    try (Kube kube = open(direct(), exec(""))) {
      ask(kube);
      ask(kube);
    }
    assertThat(Files.size(directory.resolve("runs"))).isEqualTo(1);
  }

  @Test
  void aPluginRunsAgainWhenTheServerRefusesItsToken() throws Exception {
    accepting(headers -> "Bearer 2".equals(headers.getFirst("Authorization")));
    plugin("echo >>runs\n" + credential("\"token\": \"'$(wc -l <runs)'\""));
    try (Kube kube = open(direct(), exec(""))) {
      ask(kube);
    }
    assertThat(api.requests())
        .extracting(request -> request.header("Authorization"))
        .containsExactly("Bearer 1", "Bearer 2");
  }

  @Test
  void aPluginsClientCertificateLogsIn() throws Exception {
    plugin("cat answer");
    answer(TestCertificate.of("ann"), "2999-01-01T00:00:00Z");

    assertThat(request(direct(), exec("")).certificate()).isEqualTo("CN=ann");
  }

  @Test
  void aPluginsNewClientCertificateReplacesTheOldOne() throws Exception {
    plugin("cat answer");
    answer(TestCertificate.of("ann"), "2020-01-01T00:00:00Z");
    try (Kube kube = open(direct(), exec(""))) {
      ask(kube);
      answer(TestCertificate.of("bob"), "2020-01-01T00:00:00Z");
      ask(kube);
    }
    assertThat(api.requests())
        .extracting(TlsApi.Request::certificate)
        .containsExactly("CN=ann", "CN=bob");
  }

  private void answer(TestCertificate certificate, String expires) throws Exception {
    var answer = Json.object().put("kind", "ExecCredential").put("apiVersion", EXEC_VERSION);
    answer
        .putObject("status")
        .put("clientCertificateData", certificate.pem())
        .put("clientKeyData", certificate.keyPem())
        .put("expirationTimestamp", expires);
    Files.writeString(directory.resolve("answer"), answer.toString());
  }

  @Test
  void aClientCertificateInFilesBesideTheKubeconfigLogsIn() throws Exception {
    TestCertificate ann = TestCertificate.of("ann");
    Files.writeString(directory.resolve("ann.pem"), ann.pem());
    Files.writeString(directory.resolve("ann.key"), ann.keyPem());

    assertThat(
            request(direct(), "{client-certificate: ann.pem, client-key: ann.key}").certificate())
        .isEqualTo("CN=ann");
  }

  @Test
  void aClientKeyMayBeRsaOrEllipticInBothOfTheirFormats() throws Exception {
    TestCertificate rsa = Authority.rsa().issue("ann");
    TestCertificate elliptic = TestCertificate.of("bob");
    var sec1 =
        new org.bouncycastle.asn1.sec.ECPrivateKey(
            256, ((ECPrivateKey) elliptic.key()).getS(), X9ObjectIdentifiers.prime256v1);

    assertThat(subjectWith(rsa, rsa.keyPem())).isEqualTo("CN=ann");
    assertThat(subjectWith(rsa, TestCertificate.pemOf(rsa.key()))).isEqualTo("CN=ann");
    assertThat(subjectWith(elliptic, elliptic.keyPem())).isEqualTo("CN=bob");
    assertThat(
            subjectWith(
                elliptic,
                TestCertificate.pemOf(new PemObject("EC PRIVATE KEY", sec1.getEncoded()))))
        .isEqualTo("CN=bob");
  }

  private String subjectWith(TestCertificate certificate, String key) throws Exception {
    String user =
        "{client-certificate-data: %s, client-key-data: %s}"
            .formatted(
                Base64.getEncoder().encodeToString(certificate.pem().getBytes(US_ASCII)),
                Base64.getEncoder().encodeToString(key.getBytes(US_ASCII)));
    return request(direct(), user).certificate();
  }

  @Test
  void aPluginThatIsNotInstalledIsReportedWithItsHint() {
    String user =
        "{exec: {apiVersion: %s, command: no-such-login, installHint: brew install login}}"
            .formatted(EXEC_VERSION);
    assertThatThrownBy(() -> open(direct(), user))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("no-such-login", "ann", "brew install login");
  }

  @Test
  void aPluginThatFailsIsNamed() throws IOException {
    plugin("exit 3");
    assertThatThrownBy(() -> open(direct(), exec("")))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("./bin/login", "exit code 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo hello", "echo", "echo '{\"apiVersion\": \"v2\"}'"})
  void aPluginThatReturnsNoCredentialIsNamed(String script) throws IOException {
    plugin(script);
    assertThatThrownBy(() -> open(direct(), exec("")))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("./bin/login", "returned no credential");
  }

  @Test
  void aPluginThatNeedsATerminalIsNotStartedWithoutOne() throws IOException {
    plugin("echo >>runs");
    String user = exec("").replace("IfAvailable", "Always");
    assertThatThrownBy(() -> open(direct(), user))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("needs a terminal");
    assertThat(directory.resolve("runs")).doesNotExist();
  }

  @Test
  void theServersCertificateMayHaveAnotherNameThanItsUrl() throws IOException {
    assertThat(request(direct(), "{}").serverName()).isEqualTo(TlsApi.NAME);
  }

  @Test
  void aCertificateForAnotherNameIsNotAccepted() throws IOException {
    try (Kube kube = open("server: 'https://127.0.0.1:%d'".formatted(api.port()), "{}")) {
      assertThatThrownBy(() -> ask(kube)).isInstanceOf(ApiException.class);
    }
    assertThat(api.requests()).isEmpty();
  }

  @Test
  void withoutVerificationAnyCertificateIsAccepted() throws IOException {
    String cluster =
        "server: 'https://127.0.0.1:%d', insecure-skip-tls-verify: true".formatted(api.port());

    assertThat(request(cluster, "{token: t}").header("Authorization")).isEqualTo("Bearer t");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "socks5"})
  void theClustersOwnProxyLeadsToTheServer(String kind) throws IOException {
    try (TestProxy proxy = new TestProxy(api.port());
        TestProxy other = new TestProxy(api.port())) {
      environment.put("HTTPS_PROXY", "127.0.0.1:" + other.port());
      String cluster =
          "server: 'https://%s:6443', proxy-url: '%s://127.0.0.1:%d'"
              .formatted(TlsApi.NAME, kind, proxy.port());

      assertThat(request(cluster, "{token: t}").header("Authorization")).isEqualTo("Bearer t");
      assertThat(proxy.requests()).isNotEmpty().allMatch(head -> head.contains(TlsApi.NAME));
      assertThat(other.requests()).isEmpty();
    }
  }

  @Test
  void theEnvironmentsProxyLeadsToTheServer() throws IOException {
    try (TestProxy proxy = new TestProxy(api.port())) {
      environment.put("HTTPS_PROXY", "127.0.0.1:" + proxy.port());

      request("server: 'https://%s:6443'".formatted(TlsApi.NAME), "{}");
      assertThat(proxy.requests()).isNotEmpty();
    }
  }

  @Test
  void aServerInNoProxyIsReachedDirectly() throws IOException {
    try (TestProxy proxy = new TestProxy(api.port())) {
      environment.putAll(
          Map.of("HTTPS_PROXY", "127.0.0.1:" + proxy.port(), "NO_PROXY", "127.0.0.0/8"));

      request(direct(), "{}");
      assertThat(proxy.requests()).isEmpty();
    }
  }

  @Test
  void aProxyThatCanNotBeReachedIsNamed() throws IOException {
    try (ClosedPort port = ClosedPort.reserve();
        Kube kube =
            open(
                "server: 'https://api.example', proxy-url: 'http://127.0.0.1:%d'"
                    .formatted(port.number()),
                "{}")) {
      assertThatThrownBy(() -> ask(kube))
          .hasMessageContaining("the proxy http://127.0.0.1:" + port.number());
    }
  }

  @Test
  void withoutTlsNoCredentialsAreSent() throws Exception {
    plugin("echo >>runs");
    try (FakeApi plain = new FakeApi()) {
      String server =
          Files.readString(plain.kubeconfig(directory)).replaceAll("(?s).*\"(http.*?)\".*", "$1");
      try (Kube kube = open("server: '%s'".formatted(server), exec(""))) {
        ask(kube);
      }
    }
    assertThat(directory.resolve("runs")).doesNotExist();
  }

  @Test
  void theContextsNamespaceCountsWhateverTheEnvironmentSays() throws IOException {
    environment.put("KUBERNETES_NAMESPACE", "other");
    System.setProperty("kubernetes.namespace", "other");
    try (Kube kube = open(direct(), "{}")) {
      assertThat(kube.client().getNamespace()).isEqualTo("shop");
    } finally {
      System.clearProperty("kubernetes.namespace");
    }
  }

  @Test
  void aServerIsNotTrustedByAnotherAuthority() throws IOException {
    Files.writeString(directory.resolve("ca.pem"), TestCertificate.of("other", TlsApi.NAME).pem());

    assertThatThrownBy(() -> request(direct(), "{token: t}")).isInstanceOf(ApiException.class);
    assertThat(api.requests()).isEmpty();
  }

  @Test
  void eachAuthorityOfABundleWithCommentsCounts() throws IOException {
    String old = TestCertificate.of("old", TlsApi.NAME).pem();
    Files.writeString(
        directory.resolve("ca.pem"),
        "# old\n%s\n# new\n%s\n# end\n".formatted(old, api.authority()));

    assertThat(request(direct(), "{token: t}").header("Authorization")).isEqualTo("Bearer t");
  }
}
