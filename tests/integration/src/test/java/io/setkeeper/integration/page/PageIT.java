package io.setkeeper.integration.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code setkeeper ui} on a sandbox, in a browser. */
@Needs({Need.CHROMIUM, Need.CHROMEDRIVER})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PageIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().build();

  private final Browser browser = new Browser(1.5);
  private Background ui;

  @BeforeEach
  void open() {
    ui = Background.start(set.cli().builder("ui"));
    browser.until(() -> assertThat(ui.out()).contains("Ctrl-C"));
    browser.open(
        ui.out().lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow());
    awaitRecovery();
  }

  @AfterEach
  void close() {
    try (browser;
        Background _ = ui) {
      assertThat(browser.errors()).isEmpty();
    }
  }

  @Test
  void thePageFollowsAFailoverAndStillShowsItAfterAllPodsWereReplaced() {
    browser.run("window.isFirstLoad = true");
    String markup = "<img src=x><b>bold</b>";
    set.annotate("setkeeper.io/member-2", "{\"tags\": {\"use\": \"%s\"}}".formatted(markup));
    browser.awaitText("#annotations dd", markup);
    assertThat(browser.texts("main img, main b")).isEmpty();
    browser.press("Start the writer");
    awaitWrites(3);
    browser.awaitText("#load", "Operations a second");
    browser.press("Analyze");
    browser.awaitText("#advice", "The logs cover");

    String successor = failOver("Kill");
    awaitWrites(3);
    awaitRecovery();
    browser.awaitText(".member.secondary", "syncs from mongo-");
    browser.until(() -> assertThat(allEvents()).anyMatch(it -> it.contains("SIGKILL")));
    String election = awaitElection(successor);
    assertThat(browser.run("return window.isFirstLoad")).isEqualTo(true);

    replaceAllPods();
    ui.close();
    open();
    assertThat(allEvents()).anyMatch(it -> it.startsWith(election));
  }

  @Test
  @Tag("long")
  void aMemberIsCutOffUntilItIsReconnectedOrTheCommandEnds() throws IOException {
    String first = primary();
    browser.press("Start the writer");
    awaitWrites(3);
    failOver("Cut off");
    browser.awaitText("#playground", "election timeout of 4 s");
    awaitWrites(3);
    browser.shoot("sandbox-cut-off", "#history");
    browser.press("Reconnect " + first);
    awaitRecovery();

    browser.press("Cut off");
    browser.awaitText(".member", "Cut off");
    ui.process().destroy();
    browser.awaitText(".notice", "is lost");
    browser.until(() -> set.cli().ok("status"));
    try (MongoClient client = set.connect()) {
      browser.until(() ->
          assertThat(
                  client
                      .getDatabase("admin")
                      .runCommand(new Document("replSetGetConfig", 1))
                      .toJson())
              .contains("\"electionTimeoutMillis\": 10000"));
    }
  }

  @Test
  @Tag("long")
  void theWriterKeepsWorkingAfterThePrimaryIsDeletedAndItsSuccessorIsKilled() throws IOException {
    browser.press("Start the writer");
    awaitWrites(130);
    for (String fault : List.of("Delete pod", "Kill")) {
      failOver(fault);
      awaitRecovery();
      awaitWrites(130);
    }
    browser.shoot("sandbox", "#history .legend");
  }

  /** It runs first, because the warning about a rollback stays for days. */
  @Test
  @Order(1)
  @Tag("long")
  void theButtonsScaleTheSet() {
    browser.record(".title .badge");
    browser.press("Add a pod");
    browser.press("Add a pod");
    browser.awaitText("#members header", "5 of 5 voters healthy");
    browser.awaitText(".title", "Healthy");
    assertThat(browser.recorded()).containsOnly("Healthy", "In progress");
    browser.press("Remove a pod");
    browser.press("Remove a pod");
    browser.until(() -> assertThat(browser.texts(".member")).hasSize(3));

    browser.find("nav a").click();
    browser.awaitText("tbody tr", "Healthy3 of 3mongo-");
  }

  /** A primary that fails in the middle of a write rolls it back, and the page must say so. */
  private void awaitRecovery() {
    browser.until(() -> {
      boolean hasRolledBack =
          browser.texts("#warnings strong").stream()
              .anyMatch(it -> it.contains("lost writes in a failover"));
      assertThat(browser.texts(".title .badge"))
          .containsExactly(hasRolledBack ? "Has a warning" : "Healthy");
    });
  }

  private String primary() {
    return browser.find(".member.primary h3").getText();
  }

  /** Gives the primary a fault, and returns its successor. */
  private String failOver(String button) {
    String former = primary();
    browser.press(button);
    browser.until(() -> assertThat(primary()).isNotEqualTo(former));
    return primary();
  }

  private void awaitWrites(int more) {
    browser.awaitText(".figures", "Acknowledged");
    long wanted = writes() + more;
    browser.until(() -> assertThat(writes()).isGreaterThanOrEqualTo(wanted));
  }

  private long writes() {
    return Long.parseLong(browser.texts(".figures dd").getLast().replace(",", ""));
  }

  /** Returns the time and the text of a member's last election. */
  private String awaitElection(String member) {
    String text = member + " · Elected primary";
    browser.until(() -> assertThat(allEvents()).anyMatch(it -> it.contains(text)));
    return allEvents().stream()
        .filter(it -> it.contains(text))
        .map(it -> it.substring(0, it.indexOf(text)) + text)
        .findFirst()
        .orElseThrow();
  }

  private List<String> allEvents() {
    browser.run("document.querySelector('#history [aria-expanded=false]')?.click()");
    return browser.texts(".events li");
  }

  private void replaceAllPods() {

    List<String> former = set.uids();
    set.client().pods().resources().forEach(pod -> pod.withGracePeriod(0).delete());
    browser.until(() -> assertThat(set.uids()).hasSize(3).doesNotContainAnyElementsOf(former));
  }
}
