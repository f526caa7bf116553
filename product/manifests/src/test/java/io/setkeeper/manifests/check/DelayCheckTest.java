package io.setkeeper.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DelayedMembers;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class DelayCheckTest {
  private static Optional<Diagnostic> warning(int replicas, String annotation) {
    return DelayedMembers.declaredBy(statefulSet(replicas, annotation)).warning();
  }

  private static ObjectNode statefulSet(int replicas, String annotation) {
    ObjectNode set = Meta.create("apps/v1", "StatefulSet", "shop", "db");
    Json.with(set, "spec").put("replicas", replicas);
    Json.with(set, "metadata", "annotations").put("setkeeper.io/member-1", annotation);
    return set;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 | {"delay": 60}             | leaves 2 of 3 members to vote                | replicas by 1
          2 | {"delay": 60, "votes": 0} | leaves 1 of 2 members to vote                | replicas by 2
          3 | {"delay": 60, "votes": 1} | 60 s. Index builds wait for the delay        | member-1, and raise the replicas by 1
          4 | {"delay": 60, "votes": 1} | takes an ordinary member's vote              | "votes": 0 in the annotation setkeeper.io/member-1:
          5 | {"delay": 60, "votes": 1} | writes once 2 of the other voters are down   | "votes": 0
          """)
  void aDelayThatCostsToleranceIsNamedWithItsRemedy(
      int replicas, String annotation, String cause, String remedy) {
    Diagnostic found = warning(replicas, annotation).orElseThrow();

    assertThat(found.cause()).contains(cause);
    assertThat(found.remedy()).contains(remedy);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4 | {"delay": 60}
          3 | {"delay": 0, "votes": 1}
          3 | {"votes": 0}
          3 | {"delay": "1h"}
          3 | {"delay":
          1 | {"delay": 60}
          """)
  void otherAnnotationsAreNoFindingOfThisCheck(int replicas, String annotation) {
    assertThat(warning(replicas, annotation)).isEmpty();
  }

  @Test
  void aDelayedMemberThatAnOperationMovesIsNoVoter() {
    ObjectNode set = statefulSet(4, "{\"delay\": 60, \"votes\": 0}");
    Json.with(set, "metadata", "annotations").put(Annotations.HELD_MEMBER + 1, "{\"delay\": 60}");

    assertThat(DelayedMembers.declaredBy(set).warning()).isEmpty();
  }
}
