package io.setkeeper.e2e;

import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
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
      Writes.assertFlawless(name, writer);
    }
  }
}
