package io.setkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.kubernetes.FakeObjects;
import io.setkeeper.testkit.kubernetes.StatefulSetController;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class StatefulSetControllerTest {
  private final FakeObjects objects = new FakeObjects();
  private final StatefulSetController controller = new StatefulSetController(objects, "shop");

  @ParameterizedTest
  @CsvSource({
    "RollingUpdate, 0, none, bbb",
    "RollingUpdate, 1, none, abb",
    "RollingUpdate, 0, b, aab",
    "OnDelete, 0, none, aaa"
  })
  void aRolloutFollowsItsStrategyAndHaltsAtAFailingPod(
      String type, int partition, String failing, String revisions) {
    ObjectNode set =
        FakeObjects.parse("{\"metadata\": {\"name\": \"db\"}, \"spec\": {\"replicas\": 3}}");
    set.withObject("/spec/updateStrategy")
        .put("type", type)
        .putObject("rollingUpdate")
        .put("partition", partition);
    objects.create("/apis/apps/v1/namespaces/shop/statefulsets", set);
    controller.failing(it -> StatefulSetController.revision(it).equals(failing));
    controller.settle();

    set.withObject("/spec/template/metadata/labels").put("version", "next");
    controller.settle();

    assertThat(objects.list("/api/v1/namespaces/shop/pods"))
        .map(StatefulSetController::revision)
        .containsExactly(revisions.split("", 3));
  }
}
