package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class VoteHoldTest {
  private static final String MEMBER = Annotations.MEMBER + 0;

  private static ObservedSet set(ObjectNode annotations) {
    return AnySet.of(List.of(Member.voter(0, FakeSet.host(0))), annotations.toString());
  }

  /** The annotations after a change, as the API server merges it. */
  private static ObjectNode after(ObjectNode annotations, AnnotationPatch change) {
    ObjectNode next = annotations.deepCopy();
    change
        .values()
        .forEach((name, value) ->
            value.ifPresentOrElse(text -> next.put(name, text), () -> next.remove(name)));
    return next;
  }

  private static void isReturned(ObjectNode before, String held) {
    ObjectNode during = after(before, VoteHold.begun(set(before), 0));
    assertThat(Json.parse(Json.text(during, MEMBER))).isEqualTo(Json.parse(held));
    assertThat(VoteHold.isOn(set(during), 0)).isTrue();

    ObjectNode afterwards = after(during, VoteHold.ended(set(during), 0));
    assertThat(afterwards).isEqualTo(before);
    assertThat(VoteHold.isOn(set(afterwards), 0)).isFalse();
  }

  @Test
  void aMemberWithoutAnAnnotationHasNoneAfterwards() {
    isReturned(Json.object(), "{\"votes\": 0}");
  }

  @Test
  void whatAPersonHasWrittenForAMemberComesBack() {
    isReturned(
        Json.object().put(MEMBER, "{\"priority\": 2, \"tags\": {\"use\": \"reports\"}}"),
        "{\"tags\": {\"use\": \"reports\"}, \"votes\": 0}");
  }
}
