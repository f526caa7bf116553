package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.OptionTable.OptionRow;
import io.setkeeper.manifests.template.OptionTable.ValueKind;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table of options against a real server, which only reads its command line. */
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
        .allSatisfy(
            it ->
                assertThat(OptionTable.find(it.group(1)))
                    .as(it.group())
                    .get()
                    .matches(row -> isOffered(row, server, version))
                    .matches(
                        row ->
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
        .allSatisfy(
            row -> {
              String answer = said(server, row.flag() + "=x");
              boolean isOffered = isOffered(row, server, version);
              assertThat(answer.contains("unrecognised option")).as(answer).isEqualTo(!isOffered);
              COMPLAINTS.forEach(
                  (kind, complaint) ->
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
}
