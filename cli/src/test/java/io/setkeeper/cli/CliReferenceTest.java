package io.setkeeper.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * A check that the CLI reference matches the help: an index, and a page for each command with its
 * subcommands. {@code -Ddocs=write} regenerates the pages.
 */
class CliReferenceTest {
  private static final Path INDEX = Path.of("../docs/reference/cli.md");
  private static final Path COMMANDS = INDEX.resolveSibling("cli");
  private static final int WIDTH = 100;
  private static final String REGENERATE = "To update the pages, run this test with -Ddocs=write";

  /** A group of commands in the CLI's help: its title and its rows. */
  private static final Pattern GROUP = Pattern.compile("(?m)^(\\w.*):\\n((?:  [a-z].*\\n)+)");

  /** A row of a group: the command, its subcommand if it has one, and the summary. */
  private static final Pattern ROW = Pattern.compile("(?m)^  (\\S+)(?: (\\S+))?  +(.+)$");

  private static final String INTRODUCTION =
      """
      # CLI reference

      These pages are generated from the output of `setkeeper COMMAND --help`. See also [Exit codes](exit-codes.md).

      Write durations as `90s`, `10m`, `1h30m` or `1d`. A `--timeout` without a unit is in seconds.
      """;

  private static final Map<Path, String> PAGES = pages(Setkeeper.visibleCommands());

  @BeforeAll
  static void regenerateOnRequest() throws IOException {
    if (System.getProperty("docs", "").equals("write")) {
      Files.createDirectories(COMMANDS);
      for (Path page : commandPages()) {
        Files.delete(page);
      }
      for (Map.Entry<Path, String> page : PAGES.entrySet()) {
        Files.writeString(page.getKey(), page.getValue());
      }
    }
  }

  @Test
  void theReferenceHasTheHelpOfEveryCommand() {
    assertThat(PAGES).allSatisfy((page, text) -> assertThat(page).as(REGENERATE).hasContent(text));
  }

  @Test
  void theIndexLinksToEveryCommandPage() throws IOException {
    assertThat(commandPages())
        .as(REGENERATE)
        .allSatisfy(page -> assertThat(PAGES.get(INDEX)).contains("](cli/" + page.getFileName()));
  }

  static Stream<CommandLine> withSubcommands(CommandLine command) {
    return Stream.concat(
        Stream.of(command), subcommands(command).flatMap(CliReferenceTest::withSubcommands));
  }

  private static Stream<CommandLine> subcommands(CommandLine command) {
    return command.getSubcommands().values().stream()
        .distinct()
        .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden());
  }

  private static List<Path> commandPages() throws IOException {
    try (Stream<Path> pages = Files.list(COMMANDS)) {
      return pages.toList();
    }
  }

  private static Map<Path, String> pages(CommandLine cli) {
    Map<Path, String> pages = new TreeMap<>();
    pages.put(
        INDEX,
        GROUP
            .matcher(help(cli))
            .results()
            .map(CliReferenceTest::table)
            .collect(joining("", INTRODUCTION, "")));
    subcommands(cli)
        .forEach(command ->
            pages.put(COMMANDS.resolve(command.getCommandName() + ".md"), page(command)));
    return pages;
  }

  private static String table(MatchResult group) {
    return "\n## %s\n\n| Command | Description |\n|---|---|\n".formatted(group.group(1))
        + ROW.matcher(group.group(2)).results().map(CliReferenceTest::row).collect(joining());
  }

  private static String row(MatchResult row) {
    String link =
        row.group(2) == null
            ? "[`%1$s`](cli/%1$s.md)".formatted(row.group(1))
            : "[`%1$s %2$s`](cli/%1$s.md#setkeeper-%1$s-%2$s)"
                .formatted(row.group(1), row.group(2));
    return "| %s | %s |\n".formatted(link, row.group(3));
  }

  private static String page(CommandLine command) {
    return withSubcommands(command)
        .map(each -> section(each.equals(command) ? "#" : "##", each))
        .collect(joining("\n", "", "\nSee also [all commands](../cli.md).\n"));
  }

  private static String section(String level, CommandLine command) {
    return "%s %s\n\n```text\n%s\n```\n"
        .formatted(level, command.getCommandSpec().qualifiedName(), help(command));
  }

  private static String help(CommandLine command) {
    command.setUsageHelpAutoWidth(false).setUsageHelpWidth(WIDTH);
    return command.getUsageMessage(CommandLine.Help.Ansi.OFF).strip();
  }
}
