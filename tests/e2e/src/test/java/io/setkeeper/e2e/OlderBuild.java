package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Node;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The CLI and the images of an earlier commit. All checkouts of a machine share the build.
 *
 * @param checkout its files, with the built CLI
 */
record OlderBuild(String commit, Path checkout) {
  private static final String BUILD =
      """
      exec 9>lock
      flock 9
      [ ! -e done ] || exit 0
      git -C "$REPOSITORY" cat-file -e "$COMMIT^{commit}" || {
        echo "This clone lacks the commit $COMMIT: run git fetch --unshallow" >&2
        exit 2
      }
      git -C "$REPOSITORY" archive "$COMMIT" | tar -x
      ./setkeeper version
      mvn -B -q package -Pimage -pl deploy/image -am -Dmaven.test.skip -Dimage.tag="$COMMIT"
      touch done
      """;

  /** Builds a commit of this repository, unless an earlier run has. */
  static OlderBuild of(String commit) throws IOException {
    assertThat(commit).as("the hash of the older commit").matches("[0-9a-f]{7,40}");
    Path cache =
        Path.of(
            System.getenv()
                .getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"));
    Path checkout = Files.createDirectories(cache.resolve("setkeeper/builds").resolve(commit));
    Map<String, String> variables =
        Map.of(
            "REPOSITORY", Checkout.ROOT.toString(),
            "COMMIT", commit,
            "JAVA_HOME", System.getProperty("java.home"));
    var _ =
        Run.of(Run.builder(checkout, variables, List.of("bash", "-euo", "pipefail", "-c", BUILD)))
            .succeeded();
    return new OlderBuild(commit, checkout);
  }

  String sidecarImage() {
    return "setkeeper/keeper:" + commit;
  }

  void loadImages(Node node) {
    String tarball = checkout + "/deploy/image/target/setkeeper-%s.tar";
    Run.ok(
        List.of(
            node.script().toString(),
            "load",
            tarball.replace("%s", "keeper"),
            tarball.replace("%s", "backup")));
  }
}
