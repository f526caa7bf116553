package io.setkeeper.web;

import io.setkeeper.core.state.MemberState;
import io.setkeeper.history.History;
import io.setkeeper.history.Lane;
import io.setkeeper.history.LaneState;
import io.setkeeper.history.Mark;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The past of a {@link MadeUpSet}: a week of backups, and a failover in the last night. */
final class MadeUpPast {
  static final BackupReport VERIFIED = report("", window(150, 0));
  static final BackupReport WITH_GAPS =
      report("shop.orders differs", window(150, 96), window(78, 36), window(30, 0));

  static final BackupReport UNREACHABLE =
      VERIFIED.withTrouble("the repository does not exist").withIsUnreachable(true);

  private MadeUpPast() {}

  private static Instant ago(double hours) {
    return MadeUpSet.NOW.minusSeconds(Math.round(hours * 3600));
  }

  private static Window window(int from, int to) {
    return new Window(ago(from).getEpochSecond(), ago(to).getEpochSecond());
  }

  private static BackupReport report(String fault, Window... windows) {
    return new BackupReport(
        ago(0),
        List.of(windows),
        Optional.of(ago(6)),
        Optional.of(new RestoreTestResult(ago(5), Duration.ofSeconds(252), fault)),
        "");
  }

  /** A history that ends in these states. */
  static History history(String name, List<MemberState> states) {
    Map<String, Lane> lanes = new HashMap<>();
    Lane primary = Lane.EMPTY.with(ago(150), LaneState.PRIMARY).with(ago(10), LaneState.AWAY);
    Lane secondary = Lane.EMPTY.with(ago(150), LaneState.SECONDARY);
    lanes.put(History.SET, primary.with(ago(9.999), LaneState.PRIMARY));
    for (int id = 0; id < states.size(); id++) {
      Lane lane =
          switch (id) {
            case 0 -> primary.with(ago(8.5), LaneState.SYNCING).with(ago(7.6), LaneState.SECONDARY);
            case 1 -> secondary.with(ago(9.999), LaneState.PRIMARY);
            default -> secondary;
          };
      LaneState unwell = states.get(id) == MemberState.DOWN ? LaneState.AWAY : LaneState.SYNCING;
      lanes.put(name + "-" + id, states.get(id).readable() ? lane : lane.with(ago(0.1), unwell));
    }
    return new History(lanes, marks(name), ago(0), History.EMPTY.recorder());
  }

  static History quiet(String name, int size) {
    Map<String, Lane> lanes = new HashMap<>();
    for (int id = 0; id < size; id++) {
      lanes.put(
          name + "-" + id,
          Lane.EMPTY.with(ago(150), id == 1 ? LaneState.PRIMARY : LaneState.SECONDARY));
    }
    return new History(lanes, List.of(), ago(0), History.EMPTY.recorder());
  }

  private static List<Mark> marks(String name) {
    List<Mark> marks = new ArrayList<>();
    for (int hours = 6; hours <= 150; hours += 24) {
      marks.add(Mark.of(ago(hours), Mark.Kind.COPY, "", "Base backup completed", ""));
      marks.add(
          Mark.of(
              ago(hours - 1),
              Mark.Kind.PROOF,
              "",
              "Restore test passed",
              "the restored data is identical"));
    }
    marks.add(
        Mark.of(
            ago(18),
            Mark.Kind.RECONFIG,
            "",
            "Set the election timeout to 10 s",
            "an annotation asks for it"));
    marks.add(
        Mark.of(
                ago(10),
                Mark.Kind.MONGOD_END,
                name + "-0",
                "mongod ended",
                "it needs more memory than its limit allows")
            .warning(true));
    marks.add(Mark.of(ago(9.999), Mark.Kind.ELECTION, name + "-1", "Elected primary", "term 2"));
    marks.add(Mark.of(ago(8.5), Mark.Kind.POD_END, name + "-0", "Pod deleted", ""));
    marks.sort(Comparator.comparing(Mark::at));
    return marks;
  }
}
