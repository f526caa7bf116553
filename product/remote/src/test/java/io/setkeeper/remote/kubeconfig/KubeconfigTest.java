package io.setkeeper.remote.kubeconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigTest {
  private static final String PROD =
      """
      contexts: [{name: prod, context: {cluster: c, user: ann, namespace: shop}}]
      clusters: [{name: c, cluster: {server: 'https://one.example', proxy-url: 'http://p:1'}}]
      """;
  @TempDir private Path directory = Path.of("");

  private void write(String file, String text) throws IOException {
    Files.writeString(
        Files.createDirectories(directory.resolve(file).getParent())
            .resolve(Path.of(file).getFileName()),
        text);
  }

  /** The kubeconfig in files that the variable names. */
  private Kubeconfig read(String... files) {
    String variable =
        Arrays.stream(files)
            .map(file -> directory.resolve(file).toString())
            .collect(Collectors.joining(File.pathSeparator));
    return Kubeconfig.read(
        Optional.empty(), new Environment(Map.of("KUBECONFIG", variable, "HOME", "/nowhere")));
  }

  private static KubeconfigContext current(Kubeconfig kubeconfig) {
    return kubeconfig.context(Optional.empty());
  }

  @Test
  void theFirstFileThatHasAnEntryWins() throws IOException {
    write("a", "current-context: prod\n" + PROD);
    write("b", "current-context: test\n" + PROD.replace("one", "two").replace("shop", "bank"));

    KubeconfigContext context = current(read("gone", "a", "b"));

    assertThat(context.server()).hasToString("https://one.example");
    assertThat(context.namespace()).isEqualTo("shop");
  }

  @Test
  void entriesOfSeveralFilesBelongTogether() throws IOException {
    write("contexts", "current-context: prod\n" + PROD.lines().toList().getFirst());
    write(
        "team/clusters",
        PROD.lines()
            .toList()
            .getLast()
            .replace("proxy-url: 'http://p:1'", "certificate-authority: ca.pem"));
    write("users", "users: [{name: ann, user: {token: t}}]");

    KubeconfigContext context = current(read("contexts", "team/clusters", "users"));

    assertThat(context.user().text("token")).hasValue("t");
    assertThat(context.cluster().path("certificate-authority"))
        .hasValue(directory.resolve("team/ca.pem"));
  }

  @Test
  void withoutTheVariableTheFileInTheHomeDirectoryCounts() throws IOException {
    write(".kube/config", "current-context: prod\n" + PROD);
    Environment home = new Environment(Map.of("HOME", directory.toString()));

    assertThat(current(Kubeconfig.read(Optional.empty(), home)).name()).isEqualTo("prod");
  }

  @Test
  void aContextWithoutANamespaceHasTheDefaultOne() throws IOException {
    write("a", "current-context: prod\n" + PROD.replace(", namespace: shop", ""));

    assertThat(current(read("a")).namespace()).isEqualTo("default");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server: 'https://a:1/k8s'                         | https://a:1/k8s
          server: 'a:1'                                     | http://a:1
          server: 'a:1', insecure-skip-tls-verify: true     | https://a:1
          server: 'a:1', certificate-authority: ca.pem      | https://a:1
          """)
  void aServerWithoutASchemeHasTlsIfItHasCertificates(String cluster, String url)
      throws IOException {
    write(
        "a",
        """
        current-context: x
        contexts: [{name: x, context: {cluster: c}}]
        clusters: [{name: c, cluster: {%s}}]
        """
            .formatted(cluster));

    assertThat(current(read("a")).server()).hasToString(url);
  }

  @Test
  void aContextThatDoesNotExistIsRefusedWithThoseThatDo() throws IOException {
    write("a", PROD);
    assertThatThrownBy(() -> read("a").context(Optional.of("test")))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("no context 'test'", "There are: prod");
    assertThatThrownBy(() -> current(read("a")))
        .hasMessageContainingAll("no current context", "--context prod");
  }

  @Test
  void aContextWithoutAServerIsRefused() throws IOException {
    write("a", "current-context: prod\n" + PROD.lines().toList().getFirst());
    assertThatThrownBy(() -> current(read("a")))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("prod", "cluster 'c'", "a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "contexts: {",
        "some words",
        "contexts: 5",
        "users: [{user: {as-groups: a}}]",
        "users: [{user: {exec: login}}]"
      })
  void aFileThatIsNoKubeconfigIsNamed(String text) throws IOException {
    write("good", PROD);
    write("bad", text);
    assertThatThrownBy(() -> read("good", "bad"))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining(directory.resolve("bad") + " can't be read");
  }

  @Test
  void anEmptyFileHasNoContexts() throws IOException {
    write("a", "");
    assertThatThrownBy(() -> current(read("a"))).hasMessageContaining("has no contexts");
  }

  @Test
  void numbersAreNamesAndNullsAreMissing() throws IOException {
    write(
        "a",
        "current-context: 7\nusers: null\n" + PROD.replace("prod", "7").replace("shop", "null"));

    KubeconfigContext context = current(read("a"));

    assertThat(context.name()).isEqualTo("7");
    assertThat(context.namespace()).isEqualTo("default");
  }
}
