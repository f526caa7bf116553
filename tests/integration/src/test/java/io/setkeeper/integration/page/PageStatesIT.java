package io.setkeeper.integration.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.server.control.LatencyWriter;
import io.setkeeper.server.control.SandboxPlayground;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.status.vitals.MemberVitals;
import io.setkeeper.status.vitals.SetVitals;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.web.AdviceRuns;
import io.setkeeper.web.MadeUpAdvice;
import io.setkeeper.web.MadeUpSet;
import io.setkeeper.web.PageState;
import io.setkeeper.web.Query;
import io.setkeeper.web.SetList;
import io.setkeeper.web.WebServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;
import tools.jackson.databind.node.ObjectNode;

/**
 * The page in a browser, with made-up sets. With {@code -Dpage.shots=DIRECTORY} it saves each
 * state.
 */
@Needs({Need.CHROMIUM, Need.CHROMEDRIVER})
class PageStatesIT {
  private static Browser browser;

  private volatile ObjectNode answer = Json.object();

  /** The answer for a set, if it differs from that for the list. */
  private volatile Optional<ObjectNode> detail = Optional.empty();

  private volatile ObjectNode advice = Json.object();
  private final List<String> periods = new CopyOnWriteArrayList<>();
  private final WebServer server =
      WebServer.start(
          0,
          Map.of(
              "GET api/sets",
              _ -> answer,
              "GET api/set",
              _ -> detail.orElse(answer),
              "GET api/cluster",
              _ -> answer,
              "GET api/advice",
              this::advice,
              "GET api/playground",
              _ -> playground()));

  @BeforeAll
  static void startBrowser() {
    browser = new Browser(1);
  }

  @AfterAll
  static void endBrowser() {
    browser.close();
  }

  @AfterEach
  void noScriptHasFailed() {
    server.close();
    assertThat(browser.errors()).isEmpty();
  }

  private ObjectNode advice(Query query) {
    query.find("since").ifPresent(periods::add);
    return periods.isEmpty() ? Json.object() : advice;
  }

  private void show(ObjectNode first) {
    answer = first;
    String view = first.path("detail").has("shards") ? "#/cluster" : "#/set";
    browser.open(
        server.address()
            + (first.has("sets") ? "" : view + "?place=prod&namespace=shop&name=orders"));
    browser.awaitText("h1", "");
  }

  private static void fitsBothWidths(String name) throws IOException {
    for (int width : List.of(Browser.NARROW, Browser.WIDE)) {
      browser.resize(width);
      browser.shoot(name + "-" + width, "main > :last-child");
      assertThat(browser.run("return document.documentElement.scrollWidth"))
          .isEqualTo((long) width);
    }
  }

  @ParameterizedTest
  @MethodSource("io.setkeeper.web.PageState#all")
  void eachStateIsNamedAndFitsTheWindow(PageState state) throws IOException {
    show(state.answer());

    browser.awaitText(state.selector(), state.text());
    fitsBothWidths(state.name());
  }

  @Test
  void aLostConnectionLeavesTheLastStateAndSaysSo() throws IOException {
    show(PageState.set(PageState.orders(3)));

    server.close();

    browser.awaitText(".notice", "is lost");
    assertThat(browser.texts(".stale .member")).hasSize(3);
    fitsBothWidths("lost-connection");
  }

  @Test
  void anAddressWithoutTheTokenIsRefused() throws IOException {
    browser.open(server.address().resolve("/").toString());

    browser.awaitText("h1", "no valid token");
    assertThat(browser.run("return fetch('/api/sets').then(it => it.status)")).isEqualTo(403L);
    fitsBothWidths("no-token");
  }

  @Test
  void aLaggingStandbyNeedsAttentionAndItsLagIsShown() throws IOException {
    show(PageState.set(PageState.orders(3).withLaggingStandby()));

    browser.awaitText(".title", "Has a warning");
    browser.awaitText("#warnings", "600 s behind");
    browser.awaitText("main", "standby lag 10 min");
    browser.awaitText(".member", "orders-0.dr.example.org");
    fitsBothWidths("lagging-standby");
  }

  @Test
  void aNearlyFullDiskNeedsAttentionAndTheVitalSignsAreShown() throws IOException {
    MemberVitals member =
        new MemberVitals(
            "orders-0",
            Optional.of(new DiskUse(9L << 30, 10L << 30)),
            Optional.empty(),
            Optional.empty(),
            Optional.of(new OplogWindow(Duration.ofHours(30), 1, 1, Duration.ZERO)),
            Optional.empty());
    SetVitals vitals =
        new SetVitals(
            List.of(member),
            new CertificateStatus(Optional.of(MadeUpSet.NOW.plus(Duration.ofDays(400))), List.of()),
            List.of(
                StatusCode.DISK_FILLING.warning(
                    "the disk of orders-0 is 90% full", "Expand it: setkeeper resize")));
    show(PageState.set(PageState.orders(3).with(vitals)));

    browser.awaitText(".title", "Has a warning");
    browser.awaitText("#warnings code", "setkeeper resize");
    browser.awaitText("#vitals", "expires in 400 days");
    assertThat(browser.texts("#vitals td")).containsExactly("90% of 10 GiB", "30h");
    fitsBothWidths("vital-signs");
  }

  @Test
  void theAdviceIsReadOnRequestBesideTheGraphsAndItsNamesStayText() throws IOException {
    advice = AdviceRuns.json(MadeUpAdvice.SLOW);
    show(MadeUpAdvice.withLoad(PageState.set(PageState.orders(3)), 1));
    browser.awaitText("#load", "reads 1.2K");
    answer = MadeUpAdvice.withLoad(PageState.set(PageState.orders(3)), 2);
    browser.awaitText("#load", "reads 2.4K");
    assertThat(browser.texts("#load canvas")).hasSize(2);
    assertThat(periods).isEmpty();

    browser.find("#advice .segments :last-child").click();
    browser.press("Analyze");

    browser.awaitText("#slow", MadeUpAdvice.APPLICATION);
    assertThat(browser.texts("#advice .tag")).containsExactly("index-missing", "limit-cache");
    assertThat(browser.texts("#advice .copyable code")).containsExactly(MadeUpAdvice.COMMAND);
    assertThat(browser.texts("main img")).isEmpty();
    assertThat(periods).containsExactly("24h");
    fitsBothWidths("advice");
  }

  @Test
  void aLogLineStaysTextAndLosesItsPassword() {
    show(PageState.set(PageState.troubled()));

    browser.awaitText("#problems pre", "<b>seed</b> failed for mongodb://shop:***@orders/shop");
  }

  @Test
  void whatNeedsAPersonComesFirstAndTheFilterKeepsTheFocusWhileTheListChanges() {
    show(PageState.sets(PageState.prod(10)));
    assertThat(browser.texts("tbody a")).startsWith("orders", "invoices", "events", "accounts");

    browser.find("input").sendKeys("ca");
    answer = PageState.sets(PageState.prod(20));
    browser.awaitText(".heading", "20 sets");
    browser.focused().sendKeys("rts", Keys.TAB, Keys.TAB);

    assertThat(browser.texts("tbody a")).containsExactly("carts", "carts");
    assertThat(browser.focused().getText()).isEqualTo("carts");
  }

  @Test
  void theOnlySetOpensAtOnceAndTheListStaysReachable() {
    answer = PageState.sets(PageState.prod(1));
    detail = Optional.of(PageState.set(PageState.orders(3)));
    browser.open(server.address().toString());
    browser.awaitText(".member", "orders-0");

    browser.find("nav a").click();

    browser.awaitText(".heading", "1 set in prod");
    assertThat(browser.texts("thead th")).endsWith("Last restore test");
  }

  @Test
  void theOnlySetSoFarDoesNotOpenWhileAnotherContextIsBeingRead() {
    show(
        PageState.sets(
            PageState.prod(1),
            new SetList.Known("staging", true, Optional.empty(), "", List.of(), List.of())));

    browser.awaitText(".notice", "Reading staging");
    assertThat(browser.texts("tbody a")).containsExactly("accounts");
  }

  @Test
  void aListStaysOpenWhenOnlyOneOfItsSetsIsLeft() {
    show(PageState.sets(PageState.prod(2)));
    browser.awaitText(".heading", "2 sets in prod");

    answer = PageState.sets(PageState.prod(1));

    browser.awaitText(".heading", "1 set in prod");
  }

  @Test
  void aMarkZoomsToTheSecondsOfAFailover() throws IOException {
    show(PageState.set(PageState.orders(3)));

    browser.find("#history .mark.bad").sendKeys(Keys.ENTER);

    assertThat(browser.texts(".events strong"))
        .containsExactly("orders-1 · Elected primary", "Warningorders-0 · mongod ended");
    fitsBothWidths("history-zoom");
  }

  /** A playground whose writer waits for a primary. */
  private static ObjectNode playground() {
    List<LatencyWriter.Write> writes =
        IntStream.range(0, 400)
            .mapToObj(i ->
                new LatencyWriter.Write(
                    MadeUpSet.NOW.minusMillis(42_400 - 100L * i),
                    Duration.ofMillis(6 + i * i % 13 / 4)))
            .toList();
    return SandboxPlayground.json(
        MadeUpSet.NOW,
        List.of(),
        Optional.of(new LatencyWriter.Report(writes, 400, Duration.ofMillis(2400), "")));
  }
}
