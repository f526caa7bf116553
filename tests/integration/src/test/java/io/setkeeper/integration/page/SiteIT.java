package io.setkeeper.integration.page;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The documentation site that {@code .ci/site} builds, in a browser that reaches no other host.
 * With {@code -Dpage.shots=DIRECTORY} it saves screenshots.
 */
@Needs({Need.CONDA, Need.CHROMIUM, Need.CHROMEDRIVER})
@Tag("long")
class SiteIT {
  /** What the build needs besides the pages. */
  private static final List<String> GENERATOR =
      List.of(
          ".ci/site",
          ".ci/tools",
          "mkdocs.yml",
          "docs/.mkdocs/hooks.py",
          "docs/.mkdocs/theme/assets/setkeeper.css",
          "product/web/src/main/resources/io/setkeeper/web/page/styles/logo.svg");

  private static HttpServer server;
  private static Browser browser;

  @TempDir Path checkout;

  @BeforeAll
  static void buildAndServe(@TempDir Path site) {
    build(Checkout.ROOT, site).succeeded();
    server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            site,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    browser = new Browser(1);
  }

  @AfterAll
  static void stop() {
    browser.close();
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {Browser.WIDE, Browser.NARROW})
  void theFirstResultOfASearchForRestoreIsTheTaskPage(int width) throws IOException {
    open("index.html", width);
    if (width == Browser.NARROW) {
      browser.find(".md-header__button[for=__search]").click();
    }

    browser.until(() -> browser.find(".md-search__input").click());
    browser.find(".md-search__input").sendKeys("restore");
    browser.until(() ->
        assertThat(browser.find(".md-search-result__link").getDomProperty("href"))
            .endsWith("/backup/restore.html?h=restore"));
    browser.shoot("site-search-" + width, ".md-search__scrollwrap");
    browser.until(() -> browser.find(".md-search-result__link").click());

    browser.awaitText(".md-content h1", "Restore");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "concepts/backups",
        "concepts/coordinator",
        "concepts/failover",
        "concepts/seeding",
        "contributing/architecture",
        "operate/standby"
      })
  void aPageWithADiagramFitsBothWidthsAndLoadsNothingFromAnotherHost(String page)
      throws IOException {
    for (int width : List.of(Browser.NARROW, Browser.WIDE)) {
      open(page + ".html", width);

      assertThat(browser.find("article img").getDomProperty("naturalWidth")).isNotEqualTo("0");
      assertThat(browser.run("return document.documentElement.scrollWidth"))
          .isEqualTo((long) width);
      assertThat(
              (List<?>)
                  browser.run(
                      "return performance.getEntriesByType('resource').map(it => it.name)"
                          + ".filter(it => !it.startsWith(location.origin))"))
          .isEmpty();
      browser.shoot("site-%s-%d".formatted(Path.of(page).getFileName(), width), "article img");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "concepts/failover.html, FailoverSettings.java, class FailoverSettings",
    "concepts/failover.html, benchmarks/index, Run a benchmark",
    "contributing/simulator.html, core/invariant, package-info.java"
  })
  void aLinkThatLeavesTheDocsLeadsToItsTarget(String page, String target, String text) {
    open(page, Browser.WIDE);

    browser.find("article a[href*='%s']".formatted(target)).click();

    browser.awaitText("article", text);
  }

  @Test
  void aListKeepsItsStepsAndTheirCodeBlocks() throws IOException {
    Path site = checkout.resolve("site");
    writeCheckout("Steps:\n1. One\n\n   ```sh\n   - code\n   ```\n2. Two\n   - Nested\n3. Three");

    build(checkout, site).succeeded();

    assertThat(Files.readString(site.resolve("task.html")).replace("\n", ""))
        .containsPattern("<ol><li><p>One</p><div class=\"highlight\">.*code.*</div></li><li><p>Two")
        .containsPattern("<ul><li>Nested</li></ul></li><li><p>Three</p></li></ol>");
  }

  @ParameterizedTest
  @CsvSource({
    "[page](missing.md), missing.md",
    "[section](README.md#missing), #missing",
    "[section](../OUTSIDE.md#missing), #missing",
    "[source](../Missing.java), Missing.java",
    "![picture](missing.svg), missing.svg"
  })
  void aBrokenLinkFailsTheBuild(String link, String complaint) throws IOException {
    writeCheckout(link);

    assertRefused(build(checkout, checkout.resolve("site")), complaint);
  }

  @Test
  void aPageThatTheIndexOmitsFailsTheBuild() throws IOException {
    writeCheckout("");
    Files.writeString(page("forgotten.md"), "# Forgotten\n");

    assertRefused(build(checkout, checkout.resolve("site")), "forgotten.md");
  }

  @Test
  void aDirectoryWithOtherFilesIsNotEmptied(@TempDir Path other) throws IOException {
    Path file = Files.createFile(other.resolve("notes.txt"));

    assertRefused(build(Checkout.ROOT, other), "neither empty nor an earlier build");
    assertThat(file).exists();
  }

  private static void assertRefused(Run run, String complaint) {
    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).contains(complaint);
  }

  /** Writes a checkout whose only task page has this text. */
  private void writeCheckout(String text) throws IOException {
    for (String file : GENERATOR) {
      Files.createDirectories(checkout.resolve(file).getParent());
      Files.copy(Checkout.ROOT.resolve(file), checkout.resolve(file), COPY_ATTRIBUTES);
    }
    Files.writeString(checkout.resolve("OUTSIDE.md"), "# Outside\n");
    Files.writeString(page("README.md"), "# Index\n\n## Tasks\n\n- [Task](task.md)\n");
    Files.writeString(page("task.md"), "# Task\n\n" + text + "\n");
  }

  private Path page(String name) {
    return checkout.resolve("docs").resolve(name);
  }

  private static Run build(Path checkout, Path site) {
    return Run.of(
        new ProcessBuilder(checkout.resolve(".ci/site").toString(), site.toString()),
        Duration.ofMinutes(10));
  }

  private static void open(String page, int width) {
    browser.resize(width);
    browser.open("http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), page));
  }
}
