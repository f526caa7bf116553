package io.setkeeper.e2e;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Run;
import java.util.List;
import java.util.stream.Stream;

/** The release {@code mongo} in the namespace of a set. */
record HelmRelease(TestSet set, Need program) {
  Cli helm() {
    return new Cli(
        () -> new ProcessBuilder(program.program().toString()),
        List.of("--kubeconfig", set.target().kubeconfig().toString(), "-n", set.namespace()),
        TestSet.TIMEOUT);
  }

  Run chart(String subcommand, String... options) {
    String chart = set.target().checkout().resolve("deploy/chart").toString();
    return helm()
        .run(Stream.concat(Stream.of(subcommand, "mongo", chart), Stream.of(options)).toList());
  }

  Run upgrade(String values) {
    return chart("upgrade", "--reuse-values", "--set=" + values);
  }

  void kubectl(String words) {
    set.kubectl().ok(words.split(" ", -1));
  }
}
