package io.setkeeper.operations.migrate;

import io.setkeeper.core.join.JoinProgress;
import io.setkeeper.core.join.SourceTags;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The source members and the new members of a migration. Pure. */
record MigrationMembers(
    Snapshot snapshot, List<Member> source, List<Member> own, Optional<Member> primary) {
  static MigrationMembers of(Snapshot snapshot) {
    return JoinProgress.of(snapshot)
        .map(
            it -> new MigrationMembers(snapshot, it.sourceMembers(), it.ownMembers(), it.primary()))
        .orElseGet(() -> new MigrationMembers(snapshot, List.of(), List.of(), Optional.empty()));
  }

  /** The pod whose sidecar changes the set: the primary, or else the first available member. */
  static String activePod(Snapshot snapshot) {
    return Stream.concat(snapshot.selfPod().stream(), snapshot.pods().stream())
        .map(Pod::name)
        .filter(pod -> snapshot.mongod(pod) instanceof Mongod.InSet)
        .findFirst()
        .orElse(snapshot.self());
  }

  /** The primary, if it is one of these members. */
  List<Member> primaryAmong(List<Member> members) {
    return primary.filter(members::contains).stream().toList();
  }

  /** Those that have data, and that a new member reaches. */
  List<Member> running(List<Member> members) {
    return members.stream()
        .filter(it -> !it.arbiterOnly())
        .filter(it ->
            snapshot.mongods().values().stream()
                .anyMatch(mongod ->
                    mongod instanceof Mongod.InSet in
                        && in.peer(it.id()).filter(PeerView::healthy).isPresent()))
        .toList();
  }

  /** Those of them that drivers discover. */
  List<Member> visible(List<Member> members) {
    return running(members).stream().filter(it -> !it.hidden() && it.delaySecs() == 0).toList();
  }

  /** The source's tags that the new members lack, even with their annotations and zones. */
  List<String> missingTags() {
    return SourceTags.missing(source, own.stream().map(this::plannedTags).toList());
  }

  private Map<String, String> plannedTags(Member member) {
    Map<String, String> tags = new HashMap<>(member.tags());
    snapshot.pod(member.host()).flatMap(Pod::zone).ifPresent(it -> tags.put("zone", it));
    if (snapshot.statefulSet() instanceof StatefulSetView.Known set) {
      MemberNames.ordinal(snapshot, set, member.host())
          .ifPresent(it -> tags.putAll(set.annotations().member(it).tags()));
    }
    return tags;
  }

  List<String> names(List<Member> members) {
    return members.stream().map(it -> MemberNames.of(snapshot, it)).toList();
  }

  /** The new members, as the hosts of a connection string. */
  String seeds() {
    return own.stream()
        .filter(it -> !it.hidden() && !it.arbiterOnly())
        .map(it -> it.host().toString())
        .collect(Collectors.joining(","));
  }
}
