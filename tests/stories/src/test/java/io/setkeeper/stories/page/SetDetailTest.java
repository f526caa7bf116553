package io.setkeeper.stories.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MemberState;
import io.setkeeper.manifests.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** What the page is told about a set. */
class SetDetailTest {
  @ParameterizedTest
  @ValueSource(ints = {3, 5, 50})
  void aHealthySetHasNoProblemAndItsZonesCauseNoStep(int members) {
    ObjectNode detail = PageState.orders(members).detail();

    assertThat(Json.text(detail, "next", "what")).isEqualTo("Nothing to do");
    assertThat(detail.path("problems").findValuesAsString("cause")).isEmpty();
    assertThat(detail.findValuesAsString("zone")).startsWith("eu-west-1a", "eu-west-1b");
  }

  @Test
  void nobodySyncsFromAMemberThatIsDown() {
    ObjectNode detail = PageState.orders(3).with(1, MemberState.DOWN).detail();

    assertThat(detail.findValuesAsString("role")).containsExactly("secondary", "away", "secondary");
    assertThat(detail.findValuesAsString("syncSource")).isEmpty();
  }
}
