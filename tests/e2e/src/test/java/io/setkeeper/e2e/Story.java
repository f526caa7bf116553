package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Writer;

/** What happens to a set while a client writes. */
@FunctionalInterface
interface Story {
  void play() throws Exception;

  /** Plays a story while a client writes. No write may fail or get lost. */
  static void underAWriter(TestSet set, String name, Story story) throws Exception {
    underAWriter(Route.to(set), name, story);
  }

  /** Does the same with a client that takes this route. */
  static void underAWriter(Route route, String name, Story story) throws Exception {
    try (Writer writer = route.startWriter(name)) {
      story.play();
      writer.awaitMore(20);
      Writer.Result result = writer.finish();
      Figures.print(name, result);
      assertThat(result.missing()).isEmpty();
      assertThat(result.failed()).isEmpty();
    }
  }
}
