package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of {@code .ci/report}, which decides whether CI accepts a skipped test. */
class ReportTest {
  private static final String PASSED =
      "<testcase name=\"itForms\" classname=\"a.SetIT\" time=\"1\"/>\n";
  private static final String SKIPPED =
      """
      <testcase name="itRestores(Path)" classname="a.SetIT" time="0">
        <skipped message="needs restic"/>
      </testcase>
      """;

  @TempDir private Path directory = Path.of("");

  private Run report(String tests, String allowed) throws IOException {
    Files.writeString(
        directory.resolve("TEST-a.SetIT.xml"),
        "<testsuite name=\"a.SetIT\" time=\"61.5\">\n" + tests + "</testsuite>");
    Path list = Files.writeString(directory.resolve("allowed"), allowed);
    return Run.of(
        Checkout.ROOT,
        Map.of(
            "SETKEEPER_ALLOWED_SKIPS",
            list.toString(),
            "SETKEEPER_TIMES",
            directory.resolve("times").toString()),
        List.of(".ci/report", directory.toString()));
  }

  @Test
  void aFailedTestIsNamedWithItsMessageAndItsLine() throws IOException {
    Run run =
        report(
            """
            <testcase name="itRestores" classname="a.SetIT" time="0">
              <failure message="no&#10;  primary"><![CDATA[no primary
            \tat io.setkeeper.SetIT.itRestores(SetIT.java:7)
            ]]></failure>
            </testcase>
            """,
            "");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("failed: a.SetIT.itRestores: no primary\nfailed at (SetIT.java:7)");
  }

  @Test
  void aLongMessageKeepsItsBeginningAndItsEnd() throws IOException {
    String failed =
        """
        <testcase name="itRestores" classname="a.SetIT" time="0">
          <failure message="setkeeper restore: %s error: no primary"/>
        </testcase>
        """
            .formatted("progress ".repeat(500));

    assertThat(report(failed, "").out())
        .containsSubsequence("setkeeper restore: progress", "[...]", "progress error: no primary\n")
        .hasSizeLessThan(1_200);
  }

  @Test
  void aSkippedTestFailsTheRunAndIsNamedWithItsNeed() throws IOException {
    Run run = report(PASSED + SKIPPED, "# a.SetIT is only a comment\n");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("a.SetIT.itRestores needs restic", "1 passed, 0 failed, 1 skipped");
  }

  @Test
  void theListAllowsAClassOrAMethodOnlyWithAReason() throws IOException {
    assertThat(report(SKIPPED, "a.SetIT  no restic here\n").succeeded().out())
        .contains("no restic here");
    assertThat(report(SKIPPED, "a.SetIT.itRestores  no restic here\n").exitCode()).isZero();
    assertThat(report(SKIPPED, "a.SetIT\n").exitCode()).isEqualTo(1);
    assertThat(report(SKIPPED, "a.SetIT.itForms  another test\n").exitCode()).isEqualTo(1);
  }

  @Test
  void theTimeOfEachClassAndTestIsRecorded() throws IOException {
    report(PASSED, "").succeeded();

    assertThat(directory.resolve("times"))
        .hasContent("61.5\tclass\ta.SetIT\n1.0\ttest\ta.SetIT.itForms");
  }

  @Test
  void aRunWithoutTestsFails() throws IOException {
    Run run = report("", "");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).contains("no test ran");
  }

  @Test
  void whatATestPrintsIsNotAResult() throws IOException {
    String printed = "<system-out><![CDATA[it said:\n<skipped/>\n]]></system-out>\n";

    assertThat(report(PASSED + printed + PASSED, "").succeeded().out())
        .contains("61 s  a.SetIT", "2 passed, 0 failed, 0 skipped");
  }
}
