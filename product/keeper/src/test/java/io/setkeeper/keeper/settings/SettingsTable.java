package io.setkeeper.keeper.settings;

import io.setkeeper.mongodb.settings.Variable;
import java.util.stream.Collectors;

/** The table of all settings, in Markdown. */
final class SettingsTable {
  private SettingsTable() {}

  /** The header and a row for each variable, each with a line break at its end. */
  static String markdown() {
    return "| Variable | Alias | Default | Values | Description |\n|---|---|---|---|---|\n"
        + Variables.ALL.stream().map(SettingsTable::row).collect(Collectors.joining());
  }

  private static String row(Variable<?> variable) {
    String also =
        variable.names().stream()
            .skip(1)
            .map(name -> "`" + name + "`")
            .collect(Collectors.joining(", "));
    String otherwise =
        variable.otherwise().isPresent() ? "`" + variable.unset() + "`" : variable.unset();
    return "| `%s` | %s | %s | %s | %s |\n"
        .formatted(variable.name(), also, otherwise, variable.values().words(), variable.meaning());
  }
}
