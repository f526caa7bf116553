package io.setkeeper.glusterfs.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.Peer;
import io.setkeeper.testkit.Property;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BrickPlacementTest {
  private static final String NO_NAME = "";

  /** Other people's volumes come between, in any order: each number is the set of one volume. */
  @Test
  void theMembersOfANamedSetNeverShareAMachineIfThereAreEnough() {
    Property.sample(
        300,
        any -> {
          List<Integer> sets = any.list(0, 30, each -> each.number(0, 5));
          int machines = any.number(3, 6);
          List<Volume> volumes = new ArrayList<>();
          for (int set : sets) {
            int ordinal = (int) volumes.stream().filter(v -> isOf(v, set)).count();
            volumes.add(placed(member(set, ordinal), 1, peers(machines), volumes));
          }

          for (int set = 0; set <= 5; set++) {
            int number = set;
            List<String> used =
                volumes.stream()
                    .filter(v -> isOf(v, number))
                    .map(v -> v.bricks().getFirst().peer())
                    .toList();
            assertThat(used.stream().limit(machines)).doesNotHaveDuplicates();
          }
        });
  }

  @Test
  void theCopiesOfAVolumeAreOnDifferentMachines() {
    Property.sample(
        300,
        any -> {
          List<Integer> copies = any.list(0, 20, each -> each.number(1, 4));
          List<Volume> volumes = new ArrayList<>();
          for (int number : copies) {
            volumes.add(placed(NO_NAME, number, peers(4), volumes));
          }

          assertThat(volumes)
              .allSatisfy(volume ->
                  assertThat(volume.bricks()).extracting(Brick::peer).doesNotHaveDuplicates());
          assertThat(volumes.stream().map(volume -> volume.bricks().size())).isEqualTo(copies);
        });
  }

  @Test
  void withoutNamesTheMachinesTakeTurns() {
    Property.enumerate(any -> {
      int number = any.number(1, 20);
      List<Volume> volumes = new ArrayList<>();
      for (int i = 0; i < number; i++) {
        volumes.add(placed(NO_NAME, 1, peers(3), volumes));
      }

      assertThat(volumes.stream().map(volume -> volume.bricks().getFirst().peer()))
          .containsExactlyElementsOf(
              IntStream.range(0, number).mapToObj(i -> "id" + i % 3).toList());
    });
  }

  @Test
  void aPoolWithTooFewMachinesIsRefused() {
    assertThat(BrickPlacement.of(request(NO_NAME, 3), peers(2), List.of()))
        .isInstanceOfSatisfying(
            BrickPlacement.Refused.class,
            refused ->
                assertThat(refused.reason())
                    .contains("3 replicas need 3 machines", "10.0.0.0, 10.0.0.1"));
  }

  @Test
  void aMemberWaitsForTheMachineThatKeepsItApart() {
    List<Volume> volumes = new ArrayList<>();
    volumes.add(placed(member(1, 0), 1, peers(3), volumes));
    volumes.add(placed(member(1, 1), 1, peers(3), volumes));

    assertThat(BrickPlacement.of(request(member(1, 2), 1), without(2, 3), volumes))
        .isInstanceOfSatisfying(
            BrickPlacement.Refused.class,
            refused -> assertThat(refused.reason()).contains("10.0.0.2", "--exclude 10.0.0.2"));
  }

  @Test
  void aMemberWhosePvcWasDeletedGetsItsMachineBackBeforeTheOldVolumeIsGone() {
    List<Volume> volumes = new ArrayList<>();
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      volumes.add(placed(member(1, ordinal), 1, peers(3), volumes));
    }
    String recreated = member(1, 1).replace("0d8f0f2e", "99999999");

    assertThat(BrickPlacement.of(request(recreated, 1), peers(3), volumes))
        .isEqualTo(new BrickPlacement.Chosen(List.of(peers(3).get(1))));
  }

  @Test
  void aMachineThatIsUnavailableIsPassedOverIfAnotherKeepsTheMemberApart() {
    List<Volume> volumes = new ArrayList<>();
    volumes.add(placed(member(1, 0), 1, peers(3), volumes));

    assertThat(BrickPlacement.of(request(member(1, 1), 1), without(1, 3), volumes))
        .isEqualTo(new BrickPlacement.Chosen(List.of(peers(3).get(2))));
  }

  @Test
  void withoutANameAMachineIsPassedOverOnlyIfThreeOthersAreThere() {
    List<Volume> volumes = new ArrayList<>();
    volumes.add(placed(NO_NAME, 1, peers(4), volumes));

    assertThat(BrickPlacement.of(request(NO_NAME, 1), without(1, 4), volumes))
        .isEqualTo(new BrickPlacement.Chosen(List.of(peers(4).get(2))));
    assertThat(BrickPlacement.of(request(NO_NAME, 1), without(1, 3), volumes))
        .isInstanceOf(BrickPlacement.Refused.class);
  }

  private static Volume placed(String name, int copies, List<Peer> peers, List<Volume> before) {
    BrickPlacement placement = BrickPlacement.of(request(name, copies), peers, before);
    assertThat(placement).isInstanceOf(BrickPlacement.Chosen.class);
    return new Volume(
        "id" + before.size(),
        name,
        1,
        0,
        Instant.ofEpochSecond(before.size()),
        ((BrickPlacement.Chosen) placement)
            .peers().stream().map(peer -> new Brick(peer.id(), peer.host(), "/b")).toList());
  }

  private static VolumeRequest request(String name, int copies) {
    return new VolumeRequest(
        Optional.of(name).filter(text -> !text.isEmpty()), 1, 0, copies, List.of());
  }

  private static String member(int set, int ordinal) {
    return "fast_default_data-mongo%d-%d_0d8f0f2e-7a3f-4a52-9a3a-52f0a4c1d7e0"
        .formatted(set, ordinal);
  }

  private static boolean isOf(Volume volume, int set) {
    return volume.pvc().map(PvcName::set).equals(Optional.of("default/data-mongo" + set));
  }

  private static List<Peer> peers(int number) {
    return IntStream.range(0, number).mapToObj(i -> peer(i, true)).toList();
  }

  private static List<Peer> without(int unavailable, int number) {
    return Stream.concat(
            peers(number).stream().filter(peer -> !peer.id().equals("id" + unavailable)),
            Stream.of(peer(unavailable, false)))
        .toList();
  }

  private static Peer peer(int number, boolean connected) {
    return new Peer("id" + number, "10.0.0." + number, connected, number == 0);
  }
}
