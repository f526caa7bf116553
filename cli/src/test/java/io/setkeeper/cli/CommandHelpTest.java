package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.remote.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

class CommandHelpTest {
  private static final String OVERVIEW = help("");

  static Stream<String> commands() {
    return CliReferenceTest.withSubcommands(Setkeeper.visibleCommands())
        .filter(it -> it.getSubcommands().isEmpty())
        .map(it -> it.getCommandSpec().qualifiedName().replace("setkeeper ", ""));
  }

  private static String help(String command) {
    return InProcess.run((command + " --help").strip().split(" ", -1)).succeeded().all();
  }

  private static CommandSpec parse(String line) {
    String[] args = line.split(" ", -1);
    return Setkeeper.parser(List.of(args), Environment.ofProcess())
        .parseArgs(args)
        .asCommandLineList()
        .getLast()
        .getCommandSpec();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aCommandHasOneLineInTheOverview(String command) {
    assertThat(OVERVIEW.lines())
        .filteredOn(it -> it.startsWith("  " + command + "  "))
        .singleElement()
        .asString()
        .hasSizeLessThan(81);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aCommandHasExamplesThatParse(String command) {
    assertThat(help(command).lines().dropWhile(it -> !it.equals("Examples:")).skip(1))
        .isNotEmpty()
        .extracting(it -> parse(it.replaceFirst("  setkeeper ", "")).qualifiedName())
        .containsOnly("setkeeper " + command);
  }

  @ParameterizedTest
  @CsvSource({"120, PT2M", "120s, PT2M", "2m, PT2M", "1h30m, PT90M", "1d, PT24H"})
  void everyDurationHasTheSameSyntax(String text, Duration meant) {
    CommandSpec up = parse("up --timeout %1$s --backup-every %1$s".formatted(text));

    assertThat(up.findOption("--timeout").<Duration>getValue()).isEqualTo(meant);
    assertThat(up.findOption("--backup-every").<Optional<Duration>>getValue()).contains(meant);
  }

  @ParameterizedTest
  @CsvSource({"text, false", "json, true"})
  void everyCommandAcceptsTheSameFormats(String word, boolean isJson) {
    assertThat(
            List.of(
                "status", "explain", "history", "advise", "connect", "backup list", "check dir"))
        .map(command ->
            parse(command + " -o " + word).mixins().values().stream()
                .map(CommandSpec::userObject)
                .anyMatch(it -> it instanceof FormatOption format && format.isJson()))
        .containsOnly(isJson);
  }
}
