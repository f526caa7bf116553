package io.setkeeper.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.testkit.Any;
import io.setkeeper.testkit.Property;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupSourceTest {
  /** A member in short. */
  record Seen(int votes, MemberState state, Duration silence) {
    Seen(int votes, MemberState state) {
      this(votes, state, Duration.ZERO);
    }
  }

  private static final Seen PRIMARY = new Seen(1, MemberState.PRIMARY);
  private static final Seen VOTER = new Seen(1, MemberState.SECONDARY);
  private static final Seen SPARE = new Seen(0, MemberState.SECONDARY);
  private static final Seen DEAD = new Seen(1, MemberState.DOWN);
  private static final Seen SILENT = new Seen(1, MemberState.SECONDARY, Duration.ofSeconds(9));
  private static final Seen ARBITER = new Seen(1, MemberState.ARBITER);

  @Test
  void theLastSecondaryIsCopied() {
    assertThat(source(PRIMARY, VOTER, VOTER)).contains(2);
    assertThat(source(VOTER, VOTER, PRIMARY)).contains(1);
  }

  @Test
  void aMemberWithoutAVoteIsCopiedFirst() {
    assertThat(source(PRIMARY, SPARE, VOTER, VOTER)).contains(1);
  }

  @Test
  void theOplogIsArchivedWhileAMemberIsDown() {
    assertThat(archiver(PRIMARY, VOTER, DEAD)).contains(1);
    assertThat(archiver(PRIMARY, DEAD, VOTER)).contains(2);
  }

  @Test
  void aMemberThatWasSilentForSecondsIsNotCountedOn() {
    assertThat(source(PRIMARY, SILENT, VOTER)).isEmpty();
  }

  @Test
  void aStalledSecondaryNeitherArchivesNorIsASpareVoter() {
    Mongod.InSet set = set(PRIMARY, VOTER, VOTER).withStalled(it -> it.id() == 2);

    assertThat(BackupSource.of(set, _ -> false).map(Member::id)).contains(1);
    assertThat(BackupSource.toCopy(set, _ -> false)).isEmpty();
  }

  @Test
  void nobodyIsCopiedIfTheSetNeedsEveryMember() {
    assertThat(source(PRIMARY)).isEmpty();
    assertThat(source(PRIMARY, VOTER)).isEmpty();
    assertThat(source(PRIMARY, VOTER, DEAD)).isEmpty();
    assertThat(source(PRIMARY, VOTER, ARBITER)).isEmpty();
    assertThat(source(VOTER, VOTER, VOTER)).isEmpty();
  }

  @Test
  void aMemberOutsideTheStatefulSetIsNeverChosen() {
    assertThat(
            BackupSource.toCopy(set(PRIMARY, VOTER, VOTER, SPARE), it -> it.id() == 3)
                .map(Member::id))
        .contains(2);
  }

  @Test
  void aJoiningMemberIsCopiedAlthoughTheSourceHasNoVoterToSpare() {
    assertThat(
            BackupSource.toCopy(set(PRIMARY, VOTER, ARBITER, SPARE), it -> it.id() < 3)
                .map(Member::id))
        .contains(3);
  }

  @ParameterizedTest
  @CsvSource({
    "db-0.db.shop.svc, db-1.db.shop.svc, 0, false",
    "db-0.db.shop.svc, db-1.db, 1, false",
    "db-0.db.shop.svc, db-1.db.shop2.svc, 1, true",
    "db-0.db.shop.svc, old-1.db.shop.svc, 0, true",
    "db-0.db.shop.svc, reports.example.org, 0, true",
    "db-0.db.shop.svc, 10.0.0.2, 1, false",
    "10.0.0.1, db-1.db.shop.svc, 1, false"
  })
  void withoutTheSidecarNamesShowWhichMembersAreForeign(
      String own, String host, int votes, boolean isForeign) {
    Mongod.InSet seen = set(PRIMARY);
    Member other = Member.voter(1, HostPort.parse(host)).with(votes, votes);
    List<Member> members = List.of(Member.voter(0, HostPort.parse(own)), other);

    assertThat(
            BackupSource.foreignByName(seen.withConfig(seen.config().withMembers(members)))
                .test(other))
        .isEqualTo(isForeign);
  }

  private static Seen other(Any any) {
    List<MemberState> states =
        List.of(
            MemberState.SECONDARY,
            MemberState.SECONDARY,
            MemberState.DOWN,
            MemberState.ARBITER,
            MemberState.STARTUP2);
    return new Seen(any.oneOf(List.of(0, 1)), any.oneOf(states));
  }

  @Test
  void withoutTheCopiedMemberAMajorityAcknowledgesWrites() {
    Property.sample(
            5_000,
            any -> {
              List<Seen> set = new ArrayList<>(any.list(0, 6, BackupSourceTest::other));
              set.addFirst(PRIMARY);
              source(set.toArray(Seen[]::new))
                  .ifPresent(chosen -> {
                    long voters = set.stream().filter(seen -> seen.votes() == 1).count();
                    any.count(set.get(chosen).votes() == 1 ? "a voter" : "no voter");
                    set.remove((int) chosen);
                    long left =
                        set.stream()
                            .filter(seen -> seen.votes() == 1 && seen.state().readable())
                            .count();
                    assertThat(chosen).isPositive();
                    assertThat(
                            left > voters / 2
                                || set.stream().filter(s -> s.votes() == 1).count() == voters)
                        .isTrue();
                  });
            })
        .requireMoreThan(50, "a voter", "no voter");
  }

  private static Optional<Integer> source(Seen... members) {
    return BackupSource.toCopy(set(members), _ -> false).map(Member::id);
  }

  private static Optional<Integer> archiver(Seen... members) {
    return BackupSource.of(set(members), _ -> false).map(Member::id);
  }

  private static Mongod.InSet set(Seen... members) {
    List<Member> config = new ArrayList<>();
    List<PeerView> peers = new ArrayList<>();
    for (Seen seen : members) {
      int id = config.size();
      HostPort host = new HostPort("mongo-" + id, 27017);
      boolean arbiter = seen.state() == MemberState.ARBITER;
      config.add(arbiter ? Member.arbiter(id, host) : Member.voter(id, host).with(seen.votes(), 1));
      peers.add(
          new PeerView(
              id,
              seen.state(),
              seen.state() != MemberState.DOWN,
              new OpTime(1, 1_797_000_000L, 1),
              seen.silence(),
              seen.silence()));
    }
    return new Mongod.InSet(
        0,
        peers.getFirst().state(),
        peers.getFirst().state() == MemberState.PRIMARY,
        1,
        new ReplicaSetConfig("rs0", new ConfigVersion(1, 1), config, Optional.of("id")),
        true,
        peers,
        Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL,
        false);
  }

  @Test
  void onlyASetThatIsTooSmallPausesItsWritesAndOnlyWithoutASecondaryIsThePrimaryLocked() {
    assertThat(withPause(PRIMARY)).contains(0);
    assertThat(withPause(PRIMARY, new Seen(0, MemberState.STARTUP2))).contains(0);
    assertThat(withPause(PRIMARY, VOTER)).contains(1);
    assertThat(withPause(PRIMARY, SPARE)).isEmpty();
    assertThat(withPause(PRIMARY, DEAD)).isEmpty();
    assertThat(withPause(PRIMARY, VOTER, DEAD)).isEmpty();
    assertThat(BackupSource.withPause(set(PRIMARY), _ -> true)).isEmpty();
  }

  private static Optional<Integer> withPause(Seen... members) {
    return BackupSource.withPause(set(members), _ -> false).map(Member::id);
  }
}
