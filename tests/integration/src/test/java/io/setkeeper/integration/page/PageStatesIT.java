package io.setkeeper.integration.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.server.control.LatencyWriter;
import io.setkeeper.server.control.SandboxPlayground;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.status.vitals.MemberVitals;
import io.setkeeper.status.vitals.SetVitals;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.web.AnalysisJson;
import io.setkeeper.web.MadeUpAdvice;
import io.setkeeper.web.MadeUpSet;
import io.setkeeper.web.PageState;
import io.setkeeper.web.Query;
import io.setkeeper.web.SetList;
import io.setkeeper.web.WebServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import tools.jackson.databind.node.ObjectNode;

/**
 * The page in a browser, with made-up sets. With {@code -Dpage.shots=DIRECTORY} it saves each
 * state.
 */
@Needs({Need.CHROMIUM, Need.CHROMEDRIVER})
class PageStatesIT {
  /** A script that returns the texts whose ends are hidden, without an ellipsis as a cue. */
  private static final String CUT_OFF =
      """
      return [...document.querySelectorAll('main :is(code, pre, small, strong, p, h1, .steps)')]
        .filter(it => getComputedStyle(it).overflow !== 'visible' && getComputedStyle(it).textOverflow !== 'ellipsis')
        .filter(it => it.scrollHeight > it.clientHeight + 1 || it.scrollWidth > it.clientWidth + 1)
        .map(it => it.textContent)
      """;

  private static Browser browser;

  private volatile ObjectNode answer = Json.object();

  /** The answer for a set, if it differs from that for the list. */
  private volatile Optional<ObjectNode> detail = Optional.empty();

  private volatile ObjectNode analysis = Json.object();
  private final List<String> periods = new CopyOnWriteArrayList<>();
  private final List<String> actions = new CopyOnWriteArrayList<>();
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
              this::analysis,
              "GET api/accidents",
              this::analysis,
              "POST api/playground",
              this::act,
              "GET api/playground",
              _ -> actions.contains("stop-writer") ? idlePlayground() : playground()));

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
    browser.useTimeZone("");
    assertThat(browser.errors()).isEmpty();
  }

  private ObjectNode act(Query query) {
    actions.add(query.get("action"));
    return Json.object().put("outcome", "Did " + query.get("action"));
  }

  private ObjectNode analysis(Query query) {
    query.find("since").ifPresent(periods::add);
    return periods.isEmpty() ? Json.object() : analysis.deepCopy().put("since", periods.getLast());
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
      if (width == Browser.NARROW) {
        assertThat((List<?>) browser.run(CUT_OFF)).as("texts that are cut off").isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("io.setkeeper.web.PageState#all")
  void eachStateIsNamedAndFitsTheWindow(PageState state) throws IOException {
    show(state.answer());

    browser.awaitText(state.selector(), state.text());
    fitsBothWidths(state.name());
  }

  @ParameterizedTest
  @MethodSource("io.setkeeper.web.PageState#variants")
  @Tag("long")
  void eachVariantIsNamedAndFitsTheWindow(PageState state) throws IOException {
    eachStateIsNamedAndFitsTheWindow(state);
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
    analysis = Json.object().set("advice", AnalysisJson.advice(MadeUpAdvice.SLOW));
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

    browser.reload();
    browser.awaitText("#advice [aria-pressed=true]", "24 h");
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

    browser.press("Zoom out");
    assertThat(browser.focused().getText()).isEqualTo("24 h");
  }

  @Test
  @Tag("long")
  void accidentsAreSearchedOnRequestAndTheirNamesStayText() throws IOException {
    String collection = "shop.<img src=x>token=1";
    String command = "setkeeper undo '%s' -n shop --context prod".formatted(collection);
    long now = MadeUpSet.NOW.getEpochSecond();
    ObjectNode log = Json.object().put("omitted", 2);
    Json.list(log, "events").addObject().put("time", now - 900).put("collection", "shop.carts");
    Json.list(log, "events")
        .addObject()
        .put("time", now - 600)
        .put("collection", collection)
        .put("summary", "200 documents updated: <b>state</b>")
        .put("command", command);
    Json.list(log, "searched")
        .addObject()
        .put("statefulSet", "orders")
        .put("from", now - 3600)
        .put("to", now);
    analysis =
        Json.object().set("accidents", AnalysisJson.accidents(log, List.of(), MadeUpSet.NOW));
    browser.useTimeZone("Asia/Kolkata");
    show(PageState.set(PageState.orders(3)));
    assertThat(periods).isEmpty();

    browser.press("Find accidents");

    browser.awaitText("#accidents", "The search of 10 Dec 14:00:00 UTC+5:30 found 2 events");
    assertThat(browser.texts("#accidents bdi"))
        .containsExactly(collection, "200 documents updated: <b>state</b>", "shop.carts");
    assertThat(browser.texts("#accidents code")).containsExactly(command);
    assertThat(browser.texts("#accidents li").getLast()).contains("don’t cover");
    assertThat(browser.texts("main img, main b")).isEmpty();
    assertThat(periods).containsExactly("24h");
    browser.press("Choose the second before it");
    browser.awaitText("#restore code", "--to 2026-12-10T13:49:59+05:30");
    fitsBothWidths("accidents");
  }

  @Test
  @Tag("long")
  void aChosenTimeGetsItsRestoreCommandUnlessItIsInAGap() {
    browser.useTimeZone("America/New_York");
    show(PageState.named("backup-gaps").answer());
    String restore = "setkeeper restore statefulset/orders -n shop --context prod --to ";
    browser.awaitText("#restore code", restore + "latest");
    browser.awaitText("#backups .periods", "from 8 Dec 21:30:00 to 10 Dec 03:30:00");
    browser.awaitText("#backups .legend", "Times in America/New_York");

    browser.find("#backups .track .restorable").click();
    browser.awaitText("#restore code", restore + "2026-12-05T0");

    browser.enter("#restore input", "2026-12-08T18:00");
    browser.awaitText("#restore", "No backup is known to cover this time");
    assertThat(browser.texts("#restore code")).isEmpty();
    browser.press("8 Dec 15:30:00");
    browser.awaitText("#restore code", restore + "2026-12-08T15:30:00-05:00");

    browser.enter("#restore input", "");
    browser.awaitText("#restore", "Enter a date and a time");

    long repeatedHour = Instant.parse("2026-11-01T06:30:00Z").getEpochSecond();
    assertThat(
            browser.run(
                "return import('./views/restore.js').then(it => it.typedTime('2026-11-01T01:30:05', %d))"
                    .formatted(repeatedHour)))
        .isEqualTo(repeatedHour + 5);
  }

  @Test
  @Tag("long")
  void theLegendNamesNoRestoreTestBeforeThereIsOne() {
    ObjectNode untested = PageState.set(PageState.orders(3));
    Json.with(untested, "detail", "backups").putArray("proofs");
    show(untested);

    browser.awaitText("#backups .legend", "Base backup");
    assertThat(browser.find("#backups .legend").getText()).doesNotContain("Restore test");
  }

  @Test
  @Tag("long")
  void theFirstScreenHasTheConnectionStringAndAMember() {
    show(PageState.set(PageState.orders(3)).put("isSandbox", true));

    for (int width : List.of(Browser.NARROW, Browser.WIDE)) {
      browser.resize(width);
      browser.run("scrollTo(0, 0)");
      for (String selector : List.of("#connection code", ".member")) {
        Rectangle place = browser.find(selector).getRect();
        assertThat(place.y + place.height).as(selector).isLessThan(Browser.HEIGHT);
      }
    }
    browser.resize(Browser.NARROW);
    assertThat(browser.find(".stepper button").getRect().height).isGreaterThanOrEqualTo(44);
    browser.resize(Browser.WIDE);
  }

  @Test
  @Tag("long")
  void aDeadPrimaryIsNoHealthyVoterAlthoughTheOthersHaveNotNoticed() {
    ObjectNode failover = PageState.named("no-primary").answer();
    Json.with(failover, "detail", "quorum").put("healthy", 3);
    show(failover);

    browser.awaitText("#members header", "2 of 3 voters healthy");
  }

  @Test
  @Tag("long")
  void noClickOnThePlaygroundIsLostAndTheFocusStaysInIt() {
    show(PageState.set(PageState.orders(3)).put("isSandbox", true));
    browser.awaitText(".figures", "Acknowledged");

    browser.run(
        "for (const it of [1, 1, 0]) document.querySelectorAll('.stepper button')[it].click()");
    browser.press("Stop it");

    browser.until(() -> assertThat(browser.focused().getText()).isEqualTo("Start the writer"));
    assertThat(actions).containsExactly("add-pod", "add-pod", "remove-pod", "stop-writer");
  }

  @Test
  @Tag("long")
  void aStoppedSandboxIsNotLiveAndItsPlaygroundForgetsTheLastOutcome() {
    ObjectNode running = PageState.set(PageState.orders(3)).put("isSandbox", true);
    show(running);
    browser.press("Kill");
    browser.awaitText(".outcome", "Did kill");

    answer = PageState.named("unreachable-set").answer().put("isSandbox", true);
    browser.awaitText(".freshness", "Not live");
    assertThat(browser.texts("#playground button:not([aria-disabled=true])")).isEmpty();
    answer = running;
    browser.awaitText(".freshness.good", "Live");
    assertThat(browser.texts(".outcome")).containsExactly("The writer is running.");

    CommandException stopped = new CommandException("It is stopped", "Start it");
    SetList.Known sandbox =
        new SetList.Known("Sandbox", false, Optional.of(stopped), "", List.of(), List.of());
    show(PageState.sets(sandbox));
    browser.awaitText(".notice", "Sandbox can’t be read");
    assertThat(browser.texts(".freshness")).containsExactly("Not live");
    answer = PageState.sets(sandbox, PageState.prod(2));
    browser.awaitText(".freshness", "Partly live");
  }

  private static ObjectNode idlePlayground() {
    return SandboxPlayground.json(MadeUpSet.NOW, List.of(), Optional.empty());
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
