package io.setkeeper.e2e;

import io.setkeeper.testkit.Writer;

/**
 * The figures that a test measured, on one line each, for readers of CI's output. No test depends
 * on them.
 */
final class Figures {
  private Figures() {}

  static void print(String story, Writer.Result result) {
    System.out.println(
        "Figures: %s: %d writes acknowledged, %d failed, %d lost, longest stall %d ms"
            .formatted(
                story,
                result.acknowledged(),
                result.failed().size(),
                result.missing().size(),
                result.longestStallMillis()));
  }
}
