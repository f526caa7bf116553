package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Container;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.TestSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests of rollouts whose pod template contains a mistake, so that mongod does not start. */
@Tag("long")
class RolloutIT {
  private static final String NOT_RUNNING = "this pod's mongod does not answer";

  @RegisterExtension private static final TestSet set = TestSet.inNamespace("rollout").build();

  @BeforeEach
  void isWhole() {
    set.awaitWhole(3, 3);
  }

  @Test
  void anOptionThatMongodDoesNotKnowStopsTheRollout() throws Exception {
    List<String> command = mongod().getCommand();
    new BadRollout(set)
        .stopsAtItsFirstPod(
            () ->
                change(
                    it ->
                        it.setCommand(
                            Stream.concat(command.stream(), Stream.of("--no-such-option"))
                                .toList())),
            NOT_RUNNING,
            () -> change(it -> it.setCommand(command)));
  }

  @Test
  @Tag("cluster") // a sandbox runs the command mongod in any image
  void anImageThatDoesNotExistStopsTheRollout() throws Exception {
    String image = mongod().getImage();
    new BadRollout(set)
        .stopsAtItsFirstPod(
            () -> change(it -> it.setImage("localhost/setkeeper/no-such-image:1")),
            NOT_RUNNING,
            () -> change(it -> it.setImage(image)));
  }

  private Container mongod() {
    return Containers.named(set.statefulSet().get().getSpec().getTemplate().getSpec(), "mongo");
  }

  private void change(Consumer<Container> how) {
    set.edit(
        it -> {
          how.accept(Containers.named(it.getSpec().getTemplate().getSpec(), "mongo"));
          return it;
        });
  }
}
