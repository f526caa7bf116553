package io.setkeeper.e2e;

import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Writer;

/** What happens to a set while a client writes. */
@FunctionalInterface
interface Scenario {
  void run() throws Exception;

  /** Runs a scenario while a client writes. No write may fail or get lost. */
  static void underAWriter(TestSet set, String name, Scenario scenario) throws Exception {
    underAWriter(Route.to(set), name, scenario);
  }

  /** Does the same with a client that takes this route. */
  static void underAWriter(Route route, String name, Scenario scenario) throws Exception {
    try (Writer writer = route.startWriter(name)) {
      scenario.run();
      writer.awaitMore(20);
      Writes.assertFlawless(name, writer);
    }
  }
}
