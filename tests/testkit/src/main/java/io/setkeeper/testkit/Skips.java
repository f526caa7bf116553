package io.setkeeper.testkit;

import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The way to skip a test: with a reason in the output and in the report. */
public final class Skips {
  private Skips() {}

  /**
   * Runs a test unless it lacks something. Maven only counts skipped tests, so this prints why.
   *
   * @param lack what the test lacks, as the end of a sentence that begins with its name
   */
  public static ConditionEvaluationResult unless(ExtensionContext context, Optional<String> lack) {
    if (lack.isEmpty()) {
      return ConditionEvaluationResult.enabled("it has what it needs");
    }
    String test =
        context.getRequiredTestClass().getSimpleName()
            + context.getTestMethod().map(method -> "." + method.getName()).orElse("");
    System.out.println("Left out: " + test + " " + lack.get());
    return ConditionEvaluationResult.disabled(lack.get());
  }
}
