package io.setkeeper.integration.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.testkit.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A headless Chromium. Both programs are named, so Selenium downloads nothing. */
final class Browser implements AutoCloseable {
  static final int WIDE = 1280;
  static final int NARROW = 400;
  static final int HEIGHT = 640;

  /** The directory for screenshots. Without it, none are taken. */
  private static final Optional<Path> SHOTS =
      Optional.ofNullable(System.getProperty("page.shots")).map(Path::of);

  private final ChromeDriver driver;

  private final double density;

  /** Starts a browser whose screenshots have this many pixels for each one of the page. */
  Browser(double density) {
    this.density = SHOTS.isPresent() ? density : 1;
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(Need.CHROMIUM.program().toFile())
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--hide-scrollbars",
                "--font-render-hinting=none");
    if ("root".equals(System.getProperty("user.name"))) {
      options.addArguments("--no-sandbox");
    }
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(Need.CHROMEDRIVER.program().toFile())
                .build(),
            options);
    resize(WIDE);
  }

  void open(String address) {
    driver.get(address);
  }

  WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  WebElement focused() {
    return driver.switchTo().activeElement();
  }

  Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  /** The texts of all elements that match. */
  List<String> texts(String selector) {
    return ((List<?>)
            run(
                "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent)",
                selector))
        .stream().map(String::valueOf).toList();
  }

  void awaitText(String selector, String text) {
    until(() ->
        assertThat(texts(selector))
            .as("'%s' in %s", text, selector)
            .anyMatch(it -> it.contains(text)));
  }

  /** Clicks the button with this name as soon as it can be used. */
  void press(String name) {
    By button =
        By.xpath(
            "//button[(.='%1$s' or @aria-label='%1$s') and not(@aria-disabled='true')]"
                .formatted(name));
    until(() -> driver.findElement(button).click());
  }

  void until(ThrowingRunnable check) {
    try {
      await()
          .atMost(Duration.ofSeconds(Long.getLong("page.patience", 120)))
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(200))
          .ignoreExceptionsInstanceOf(WebDriverException.class)
          .untilAsserted(check);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          "%s%n%s%n%s".formatted(e.getMessage(), errors(), find("body").getText()), e);
    }
  }

  /** The errors of scripts and the violations of the security policy since the last call. */
  List<String> errors() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(it -> it.getLevel().equals(Level.SEVERE))
        .map(LogEntry::getMessage)
        .filter(it -> !it.matches(".*Failed to load resource.*(net::ERR_|status of 403).*"))
        .toList();
  }

  void resize(int width) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", HEIGHT, "deviceScaleFactor", density, "mobile", false));
    awaitFrame();
  }

  void useTimeZone(String zone) {
    driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
  }

  void reload() {
    driver.navigate().refresh();
  }

  /** Enters a value as a picker does, whose keys depend on the locale. */
  void enter(String selector, String value) {
    run(
        "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event('input'))",
        find(selector),
        value);
  }

  /** Starts to record the texts that the elements of a selector have from now on. */
  void record(String selector) {
    run(
        "const selector = arguments[0]; window.recorded = new Set(); new MutationObserver(() =>"
            + " document.querySelectorAll(selector).forEach(it => recorded.add(it.textContent)))"
            + ".observe(document.body, {subtree: true, childList: true, characterData: true})",
        selector);
  }

  List<String> recorded() {
    return ((List<?>) run("return [...recorded]")).stream().map(String::valueOf).toList();
  }

  private void awaitFrame() {
    driver.executeAsyncScript("requestAnimationFrame(arguments[0])");
  }

  /** Saves the page down to the end of an element in both themes, if screenshots are wanted. */
  void shoot(String name, String last) throws IOException {
    if (SHOTS.isEmpty()) {
      return;
    }
    for (String theme : List.of("dark", "light")) {
      driver.executeCdpCommand(
          "Emulation.setEmulatedMedia",
          Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
      awaitFrame();
      Object clip =
          run(
              "return {x: 0, y: 0, width: innerWidth, height: Math.floor(scrollY +"
                  + " arguments[0].getBoundingClientRect().bottom + 14), scale: 1}",
              find(last));
      Object png =
          driver
              .executeCdpCommand(
                  "Page.captureScreenshot", Map.of("clip", clip, "captureBeyondViewport", true))
              .get("data");
      Files.write(
          Files.createDirectories(SHOTS.get()).resolve(name + "-" + theme + ".png"),
          Base64.getDecoder().decode((String) png));
    }
  }

  @Override
  public void close() {
    driver.quit();
  }
}
