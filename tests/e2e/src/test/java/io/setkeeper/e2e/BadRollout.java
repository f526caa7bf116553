package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Writer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A rolling update with a mistake and its correction, while a client writes. */
record BadRollout(TestSet set) {
  private static final String FIRST = "mongo-2";

  /**
   * Checks that the update stops at its first pod, that an Event on that pod says why, and that
   * writes continue. After the correction and the deletion of that pod, the update must complete.
   *
   * @param why a part of the Event's text
   */
  void stopsAtItsFirstPod(Runnable mistake, String why, Runnable correction) throws Exception {
    List<String> before = uids();
    Set<String> earlier = new HashSet<>(before);
    set.events().forEach(event -> earlier.add(event.getInvolvedObject().getUid()));
    try (Writer writer = set.startWriter("rollout-" + before.getLast())) {
      mistake.run();
      TestSet.patiently("an Event on %s that says '%s'".formatted(FIRST, why))
          .until(() -> isSaid(earlier, why));
      writer.awaitMore(100);
      assertThat(uids().subList(0, 2)).isEqualTo(before.subList(0, 2));
      correction.run();
      set.delete(FIRST);
      TestSet.patiently("the rolling update to be through").until(this::isThrough);
      set.awaitWhole(3, 3);
      writer.awaitMore(20);
      Writes.assertFlawless("a rolling update that was corrected", writer);
    }
  }

  /** Returns whether an Event with this text exists for a pod with none of the earlier UIDs. */
  private boolean isSaid(Set<String> earlier, String why) {
    return set.events().stream()
        .filter(event -> isOf(event.getInvolvedObject(), earlier))
        .anyMatch(event -> event.getMessage() != null && event.getMessage().contains(why));
  }

  private static boolean isOf(ObjectReference object, Set<String> earlier) {
    return FIRST.equals(object.getName()) && !earlier.contains(object.getUid());
  }

  private boolean isThrough() {
    StatefulSetStatus status = set.statefulSet().get().getStatus();
    return status.getUpdateRevision().equals(status.getCurrentRevision())
        && Integer.valueOf(3).equals(status.getReadyReplicas())
        && uids().size() == 3;
  }

  /** Returns the UIDs of the pods, including those whose images are missing. */
  private List<String> uids() {
    return set.client().pods().inNamespace(set.namespace()).list().getItems().stream()
        .sorted(Comparator.comparing((Pod pod) -> pod.getMetadata().getName()))
        .map(pod -> pod.getMetadata().getUid())
        .toList();
  }
}
