package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.option.SettingFaults;
import io.setkeeper.manifests.template.OptionTable.OptionRow;
import io.setkeeper.manifests.template.OptionTable.ValueKind;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables of options, and the verdicts of {@code check}, against a real server. */
@Needs(Need.MONGOD)
@Tag("releases")
class OptionTableIT {
  private static final Pattern IN_HELP =
      Pattern.compile("(?m)^  (?:-\\w \\[ )?(--\\w+)(?: ])?( arg)?");

  /** These depend on the edition or patch, fail only at the start, or take an optional number. */
  private static final Pattern UNDECIDED =
      Pattern.compile(".*(FIPSMode|[fF]reeMonitoring).*|--master|--slave|--routerPort");

  /** What a server says of the value {@code x}. It says none of these of a text. */
  private static final Map<ValueKind, String> COMPLAINTS =
      Map.of(
          ValueKind.NONE, "does not take any arguments",
          ValueKind.INTEGER, "\" as (int|long|unsigned)",
          ValueKind.NUMBER, "\" as double",
          ValueKind.PAIR, "Illegal option assignment");

  /** The pattern of the generated cases that are run, such as {@code -Doptions.only=7.0.*tls}. */
  private static final Pattern ONLY = Pattern.compile(System.getProperty("options.only", ""));

  private static String said(String server, String... arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(
            Need.MONGOD.program().resolveSibling(server).toString(), "--outputConfig");
    builder.command().addAll(List.of(arguments));
    Run run = Run.of(builder, Run.SHORT);
    return run.out() + run.err();
  }

  private static MongoVersion version() {
    return MongoVersion.parse(said("mongod", "--version").split("db version v|\\R", -1)[1])
        .orElseThrow();
  }

  private static boolean isOffered(OptionRow row, String server, MongoVersion version) {
    return row.isOf(server)
        && row.since().stream().allMatch(it -> it.compareTo(version) <= 0)
        && row.removed().stream().allMatch(it -> it.compareTo(version) > 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongod", "mongos"})
  void theTableHasEachOptionOfTheHelp(String server) {
    MongoVersion version = version();
    List<MatchResult> listed = IN_HELP.matcher(said(server, "--help")).results().toList();

    assertThat(listed).hasSizeGreaterThan(30);
    assertThat(listed)
        .allSatisfy(it ->
            assertThat(OptionTable.find(it.group(1)))
                .as(it.group())
                .get()
                .matches(row -> isOffered(row, server, version))
                .matches(row ->
                    row.value() == ValueKind.OPTIONAL
                        || (row.value() == ValueKind.NONE) == (it.group(2) == null)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongod", "mongos"})
  @Tag("long")
  void theServerTakesEachOptionAsTheTableSays(String server) {
    MongoVersion version = version();

    assertThat(OptionTable.options())
        .filteredOn(row -> !UNDECIDED.matcher(row.flag()).matches())
        .allSatisfy(row -> {
          String answer = said(server, row.flag() + "=x");
          boolean isOffered = isOffered(row, server, version);
          assertThat(answer.contains("unrecognised option")).as(answer).isEqualTo(!isOffered);
          COMPLAINTS.forEach((kind, complaint) ->
              assertThat(Pattern.compile(complaint).matcher(answer).find())
                  .as(answer)
                  .isEqualTo(isOffered && kind == row.value()));
        });
  }

  /** {@code --tlsOnNormalPorts} is left out: mongod refuses it with a mode only in some starts. */
  @Test
  @Tag("long")
  void mongodRefusesTheOptionsThatExcludeEachOther() {
    Set<String> withPath = Set.of("--keyFile", "--logpath");
    for (OptionRow row : OptionTable.options()) {
      for (String other : row.flagsAfter("not")) {
        if (!row.flag().equals("--tlsOnNormalPorts")) {
          assertThat(said("mongod", row.flag(), withPath.contains(other) ? other + "=/x" : other))
              .contains("is not allowed when");
        }
      }
    }
  }

  static Stream<Arguments> generated() {
    return Stream.of(
            Named.of("options", OptionCase.options().toList()),
            Named.of("entries", OptionCase.entries().toList()),
            Named.of("combinations", OptionCase.combinations().toList()))
        .flatMap(it ->
            Stream.of(
                Arguments.of(Need.MONGOD, "8.0", it), Arguments.of(Need.FORMER_MONGOD, "7.0", it)));
  }

  /** Only the run with 8.0 has a former mongod, and {@code check} is certain only of these two. */
  @ParameterizedTest
  @MethodSource("generated")
  @Needs({Need.MONGOD, Need.FORMER_MONGOD})
  @Tag("long")
  void checkPassesWhatMongodStartsWith(
      Need mongod, String version, List<OptionCase> cases, @TempDir Path directory)
      throws IOException {
    List<OptionCase> chosen =
        cases.stream().filter(it -> ONLY.matcher(version + " " + it).find()).toList();

    assertThat(new OptionTrial(mongod.program(), version, directory).differences(chosen)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"MONGOD, 8.0", "FORMER_MONGOD, 7.0"})
  @Needs({Need.MONGOD, Need.FORMER_MONGOD})
  @Tag("long")
  void mongodTakesEachParameterAsTheTableSays(Need mongod, String version, @TempDir Path directory)
      throws IOException {
    OptionTrial trial = new OptionTrial(mongod.program(), version, directory);

    assertThat(OptionTable.lines(SettingFaults.class, "server-parameters.txt"))
        // 8.0 ignores the values of the first two, and the last exists only after the start.
        .filteredOn(
            row -> !row[0].matches("tcmalloc(Aggressive|MaxTotal).*|wiredTigerEngineRuntimeConfig"))
        .filteredOn(row -> ONLY.matcher(version + " " + row[0]).find())
        .allSatisfy(row -> {
          String answer =
              trial.withoutData(OptionCase.ofWords("--setParameter=" + row[0] + "=x")).all();
          String kind = row.length > 2 && !row[2].equals(version) ? "unknown" : row[1];
          assertThat(kindOfParameter(answer)).as(row[0]).isEqualTo(kind);
        });
  }

  /** The kind of a parameter, by what mongod says of the value {@code x}. */
  private static String kindOfParameter(String answer) {
    return Map.of(
            "Unknown --setParameter",
            "unknown",
            "only available when used with",
            "unknown",
            "Cannot use --setParameter",
            "runtime",
            "not a valid boolean",
            "boolean",
            "Did not consume whole string",
            "integer",
            "Did not consume any digits",
            "number")
        .entrySet()
        .stream()
        .filter(it -> answer.contains(it.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("text");
  }
}
