package io.setkeeper.remote.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.proxy.MemberAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConnectTextTest {
  private static final MemberAddress STRANGER = new MemberAddress("db.example.com", 27017);

  private static MemberAddress member(int ordinal) {
    return new MemberAddress("mongo-" + ordinal + ".db", 27017);
  }

  private static ProxiesSnapshot view(
      Optional<Integer> primary, Map<String, String> unavailable, int... ordinals) {
    NavigableMap<MemberAddress, Optional<String>> pods = new TreeMap<>();
    NavigableMap<MemberAddress, Integer> proxies = new TreeMap<>();
    Arrays.stream(ordinals)
        .forEach(ordinal -> {
          pods.put(member(ordinal), Optional.of("mongo-" + ordinal));
          proxies.put(member(ordinal), 27217 + ordinal);
        });
    return new ProxiesSnapshot(
        Optional.of(new Membership("rs0", pods, primary.map(ConnectTextTest::member))),
        proxies,
        new TreeMap<>(unavailable),
        Optional.empty());
  }

  private static final ProxiesSnapshot THREE = view(Optional.of(0), Map.of(), 0, 1, 2);

  @Test
  void theFirstViewIsReported() {
    assertThat(ConnectText.between(ProxiesSnapshot.BLANK, view(Optional.of(0), Map.of(), 0, 1)))
        .containsExactly(
            "127.0.0.1:27217 leads to mongo-0.db:27017",
            "127.0.0.1:27218 leads to mongo-1.db:27017",
            "The primary is mongo-0");
  }

  @Test
  void anUnchangedViewGivesNoLine() {
    assertThat(ConnectText.between(THREE, THREE)).isEmpty();
  }

  @Test
  void aFailoverIsReported() {
    ProxiesSnapshot lost = view(Optional.empty(), Map.of("mongo-0", "it is not there"), 0, 1, 2);
    ProxiesSnapshot again = view(Optional.of(1), Map.of(), 0, 1, 2);

    assertThat(ConnectText.between(THREE, lost))
        .containsExactly("mongo-0 is unavailable: it is not there", "There is no primary");
    assertThat(ConnectText.between(lost, again))
        .containsExactly("mongo-0 is back", "The primary is mongo-1");
  }

  @Test
  void anotherReasonForTheSameAbsenceIsNotReported() {
    assertThat(
            ConnectText.between(
                view(Optional.of(1), Map.of("mongo-0", "it is not there"), 0, 1),
                view(Optional.of(1), Map.of("mongo-0", "its mongod is not running"), 0, 1)))
        .isEmpty();
  }

  @Test
  void addedAndRemovedMembersAreReported() {
    assertThat(ConnectText.between(THREE, view(Optional.of(0), Map.of(), 0, 1, 3)))
        .containsExactly(
            "127.0.0.1:27220 leads to mongo-3.db:27017",
            "mongo-2.db:27017 is no longer a member: 127.0.0.1:27219 is closed");
  }

  @Test
  void aMemberRemovedWhileUnavailableIsNotReportedAsBack() {
    ProxiesSnapshot unavailable =
        view(Optional.of(0), Map.of("mongo-2", "it is not there"), 0, 1, 2);

    assertThat(ConnectText.between(unavailable, view(Optional.of(0), Map.of(), 0, 1)))
        .containsExactly("mongo-2.db:27017 is no longer a member: 127.0.0.1:27219 is closed");
  }

  @Test
  void aMemberOutsideTheStatefulSetIsReportedOnce() {
    NavigableMap<MemberAddress, Optional<String>> pods = new TreeMap<>();
    pods.put(STRANGER, Optional.empty());
    ProxiesSnapshot with =
        new ProxiesSnapshot(
            Optional.of(new Membership("rs0", pods, Optional.of(STRANGER))),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty());

    assertThat(ConnectText.between(ProxiesSnapshot.BLANK, with))
        .containsExactly(
            "db.example.com:27017 is a member, but not a pod of this StatefulSet: it gets no proxy,"
                + " and clients use its own address",
            "The primary is db.example.com:27017");
    assertThat(ConnectText.between(with, with)).isEmpty();
  }

  @Test
  void theApiServersAbsenceAndReturnAreReported() {
    ProxiesSnapshot blind =
        new ProxiesSnapshot(
            THREE.membership(), THREE.proxies(), THREE.unavailable(), Optional.of("refused"));

    assertThat(ConnectText.between(THREE, blind))
        .isEqualTo(List.of("The API server does not answer, and is retried: refused"));
    assertThat(ConnectText.between(blind, THREE))
        .isEqualTo(List.of("The API server answers again"));
  }
}
