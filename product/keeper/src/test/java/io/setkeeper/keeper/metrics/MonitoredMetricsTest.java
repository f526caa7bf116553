package io.setkeeper.keeper.metrics;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A check that the alerts and the Grafana board ask only for metrics that exist. */
class MonitoredMetricsTest {
  private static final Path DIRECTORY = Path.of("../..", "deploy", "chart", "monitoring");
  private static final Pattern SHOWN = Pattern.compile("(?m)^(setkeeper_\\w+)");
  private static final Pattern ASKED =
      Pattern.compile("\\b(setkeeper_\\w+|mongodb_(?!exporter\\b)\\w+)");

  private static Set<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(it -> it.group(1)).collect(toSet());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rules.yaml", "board.json"})
  void everyMetricExists(String file) throws IOException {
    Set<String> known = found(SHOWN, Scrape.text());
    assertThat(found(ASKED, Files.readString(DIRECTORY.resolve(file))))
        .isNotEmpty()
        .isSubsetOf(known);
  }
}
