package io.setkeeper.status.explain;

import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Short texts for the parts of a snapshot. */
final class StateText {
  private StateText() {}

  static String of(StatefulSetView view) {
    return switch (view) {
      case StatefulSetView.Unknown(String why) -> "can't be read: " + why;
      case StatefulSetView.Absent() -> "does not exist";
      case StatefulSetView.Known known -> of(known);
    };
  }

  private static String of(StatefulSetView.Known known) {
    List<String> words = new ArrayList<>();
    words.add("replicas: " + known.replicas());
    known.annotations().size().ifPresent(size -> words.add("size set by annotation: " + size));
    if (known.firstOrdinal() != 0) {
      words.add("first ordinal: " + known.firstOrdinal());
    }
    if (known.deleting()) {
      words.add("being deleted");
    }
    known
        .annotations()
        .recoverFrom()
        .ifPresent(order -> words.add("request: recover from " + order));
    known
        .annotations()
        .startAfresh()
        .ifPresent(order -> words.add("request: start afresh " + order));
    if (!known.annotations().removals().isEmpty()) {
      words.add("request: remove " + known.annotations().removals());
    }
    return String.join(", ", words);
  }

  static String of(PersistedState record) {
    return switch (record) {
      case PersistedState.Unknown(String why) -> "can't be read: " + why;
      case PersistedState.None() -> "none: no sidecar has written one yet";
      case PersistedState.Initiating initiating ->
          "initiating, by %s (uid %s)".formatted(initiating.pod(), initiating.podUid());
      case PersistedState.Initiated initiated ->
          "initiated, replicaSetId %s, highest _id %d%s"
              .formatted(
                  initiated.replicaSetId(),
                  initiated.highestId(),
                  initiated.orders().isEmpty()
                      ? ""
                      : ", requests started: " + String.join("; ", initiated.orders()));
    };
  }

  static String of(LeaseView lease, Instant at) {
    return switch (lease) {
      case LeaseView.Unknown(String why) -> "can't be read: " + why;
      case LeaseView.Free() -> "free";
      case LeaseView.Held(String pod, Instant until) when until.isBefore(at) ->
          "free (last held by %s)".formatted(pod);
      case LeaseView.Held(String pod, Instant until) -> "held by %s until %s".formatted(pod, until);
    };
  }

  static String of(Pod pod) {
    return pod.terminating() ? "terminating" : pod.running() ? "running" : "not running";
  }

  /** The answer of a mongod. */
  static String of(Mongod mongod) {
    return switch (mongod) {
      case Mongod.Unknown(String why, boolean _, _) -> "unknown: " + why;
      case Mongod.Uninitiated(var contents, var _) ->
          switch (contents) {
            case NOTHING -> "no config yet, and empty";
            case DATA -> "no config, but it has databases";
            case UNSEEN -> "no config yet, and no user that may check whether it is empty";
          };
      case Mongod.Removed removed ->
          "REMOVED: its config does not contain its address"
              + removed.config().map(config -> " " + config.version()).orElse("");
      case Mongod.InSet in ->
          "%s, config %s%s"
              .formatted(
                  in.state(),
                  in.config().version(),
                  in.state() == MemberState.PRIMARY && !in.writable() ? ", not writable yet" : "");
    };
  }

  /** The unusual settings of a member; empty if there are none. */
  static String marks(Member member) {
    List<String> marks = new ArrayList<>();
    if (member.arbiterOnly()) {
      marks.add("arbiter");
    }
    if (member.hidden()) {
      marks.add("hidden");
    }
    if (member.delaySecs() > 0) {
      marks.add("delayed %d s".formatted(member.delaySecs()));
    }
    if (member.newlyAdded()) {
      marks.add("newlyAdded");
    }
    if (!member.tags().isEmpty()) {
      marks.add("tags " + new TreeMap<>(member.tags()));
    }
    return String.join(", ", marks);
  }

  /** A priority as people write it: 1, 0.5. */
  static String priority(double priority) {
    return priority == Math.rint(priority)
        ? Long.toString((long) priority)
        : Double.toString(priority);
  }

  /** The config that a mongod has. */
  static Optional<ReplicaSetConfig> config(Mongod mongod) {
    return switch (mongod) {
      case Mongod.InSet in -> Optional.of(in.config());
      case Mongod.Removed removed -> removed.config();
      case Mongod.Uninitiated _, Mongod.Unknown _ -> Optional.empty();
    };
  }
}
