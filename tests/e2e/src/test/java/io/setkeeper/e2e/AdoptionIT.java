package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The adoption of a set that the old sidecar formed. Setkeeper's container takes the place of the
 * old one. This replaces each pod once, and changes nothing else.
 */
@Order(1)
class AdoptionIT {
  private static final String ELSEWHERE = "elsewhere.example:27017";

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.ADDRESSES)
  void aSetNamedByItsPodsNamesIsKeptAsItIsAndScalesToFiveAndBack() throws Exception {
    try (TestSet set = TestSet.in(Target.fromProperties(), "adoption", "mongo")) {
      Legacy legacy = Legacy.start(set, 3);
      OldSidecar.byNames(set).form(List.of(0, 3, 4));
      Seen before = set.awaitWhole(3, 3);
      Map<String, Integer> ids = set.ids();
      assertThat(legacy.explain()).doesNotContain("WARNING");
      Seen after = legacy.adopt(Legacy.Swap.ORPHANED, now -> now.isWhole(3) && now.voters() == 3);
      assertThat(set.ids()).isEqualTo(ids);
      assertThat(after.setId()).isEqualTo(before.setId());
      try (ConfigWatch watch = ConfigWatch.start(set)) {
        set.scale(5);
        Seen grown = set.awaitWhole(5, 5);
        assertThat(grown.members())
            .extracting(Seen.Member::id)
            .contains(0, 3, 4)
            .doesNotHaveDuplicates();

        set.scale(3);
        watch.awaitAtRest(3, 3);
        assertThat(watch.violations()).isEmpty();
      }
      assertThat(set.ids()).isEqualTo(ids);
    }
  }

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.ADDRESSES)
  @Tag("long")
  void aSetNamedByItsPodsAddressesIsRenamedFirst() throws Exception {
    try (TestSet set = TestSet.in(Target.fromProperties(), "adoption-ip", "mongo")) {
      Legacy legacy = Legacy.start(set, 3);
      OldSidecar old = OldSidecar.byAddresses(set);
      old.form(List.of(0, 1, 2));
      Seen before = set.awaitWhole(3, 3);
      assertThat(legacy.explain()).contains("WARNING: the config identifies 3 members by pod IP");
      for (Pod pod : set.pods()) {
        String name = pod.getMetadata().getName();
        old.rename(pod, name + ".mongo.adoption-ip.svc.cluster.local:27017");
        set.awaitWhole(3, 3);
      }
      Seen after = legacy.adopt(Legacy.Swap.IN_PLACE, now -> now.isWhole(3) && now.voters() == 3);
      assertThat(after.setId()).isEqualTo(before.setId());
      assertThat(set.ids()).isEqualTo(Map.of("mongo-0", 0, "mongo-1", 1, "mongo-2", 2));
    }
  }

  /**
   * The set has six votes, seven members for eight pods, and a member that is not a pod and does
   * not answer.
   */
  @Test
  @Tag("long")
  void faultsAreCorrectedAndAnUnknownMemberIsKept() throws Exception {
    try (TestSet set = TestSet.in(Target.fromProperties(), "adoption-wrong", "mongo")) {
      Legacy legacy = Legacy.start(set, 8);
      OldSidecar old = OldSidecar.byNames(set);
      old.form(List.of(0, 1, 3, 4, 5, 6, 8));
      set.awaitWhole(7, 7);
      old.change(members -> {
        members.get(2).append("votes", 0).append("priority", 0);
        OldSidecar.add(members, withoutVote(20, ELSEWHERE));
      });
      Map<String, Integer> ids = set.ids();
      assertThat(legacy.explain())
          .contains(ELSEWHERE + " is kept: it is not a pod of this StatefulSet");

      Seen after = legacy.adopt(Legacy.Swap.IN_PLACE, AdoptionIT::eightPodsAreWell);

      assertThat(set.ids()).containsAllEntriesOf(ids).hasSize(9);
      assertThat(after.members()).extracting(Seen.Member::id).doesNotHaveDuplicates();
      assertThat(after.member("elsewhere"))
          .hasValueSatisfying(
              member -> assertThat(member).returns(0, Seen.Member::votes).returns(20, m -> m.id()));
    }
  }

  private static Document withoutVote(int id, String host) {
    return new Document("_id", id)
        .append("host", host)
        .append("votes", 0)
        .append("priority", 0)
        .append("hidden", true);
  }

  private static boolean eightPodsAreWell(Seen now) {
    return now.members().size() == 9
        && now.voters() == 7
        && now.members().stream()
            .filter(member -> !member.host().equals(ELSEWHERE))
            .allMatch(member -> member.state().matches("PRIMARY|SECONDARY"));
  }
}
