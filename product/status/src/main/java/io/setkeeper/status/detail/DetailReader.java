package io.setkeeper.status.detail;

import io.setkeeper.core.history.History;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.explain.SetExplanation;
import io.setkeeper.status.history.HistoryReader;
import io.setkeeper.status.history.SetHistory;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.status.overview.RowReader;
import io.setkeeper.status.overview.SetRow;
import io.setkeeper.status.risk.NodeZones;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The reader of a {@link SetDetail}. It keeps its connections between readings. Used by one thread.
 */
public final class DetailReader implements AutoCloseable {
  private final Overview all;
  private final Ref ref;
  private final RowReader rows;
  private final NodeZones zones;

  /** Opens a reader of a StatefulSet. It sends no request yet. */
  public DetailReader(Overview all, Ref ref) {
    this.all = all;
    this.ref = ref;
    this.rows = new RowReader(all);
    this.zones = new NodeZones(all.kube());
  }

  /**
   * Reads the set. The history and the backups are known even if no member can be asked.
   *
   * @throws Refusal if there is no such set
   * @throws ApiRefusal if its StatefulSet can't be read
   */
  public SetDetail read() {
    JsonNode statefulSet = all.kube().find(ref).orElseThrow(this::missing);
    SetRow row = rows.read(statefulSet).orElseThrow(this::missing);
    MongoSet set = row.summary().set();
    Instant now = Instant.now();
    return new SetDetail(
        all.place(),
        now,
        statefulSet,
        row,
        row.state().map(state -> members(set, state, now)),
        history(set, now));
  }

  /** What the members answered in the last reading that has them. */
  public Snapshot snapshot() {
    return rows.members().snapshot();
  }

  private Refusal missing() {
    return SavedStatefulSet.interrupted(all.kube(), ref.namespace(), Optional.of(ref.name()))
        .orElseGet(
            () ->
                new Refusal(
                    "There is no StatefulSet '%s' with a mongod --replSet in namespace '%s'"
                        .formatted(ref.name(), ref.namespace()),
                    "It may have been deleted"));
  }

  private SetDetail.Members members(MongoSet set, StatusSnapshot state, Instant now) {
    StatusReader reader = rows.members();
    SetExplanation explanation =
        SetExplanation.of(
            all.place().toString(),
            now,
            set.namespace(),
            set.name(),
            set.setName(),
            reader.snapshot());
    Map<Integer, Integer> sources =
        explanation
            .seen()
            .flatMap(_ -> explanation.snapshot().selfPod())
            .flatMap(pod -> reader.send(pod, Mongods::syncSources))
            .orElse(Map.of());
    Map<String, String> byPod = new HashMap<>();
    zones
        .addTo(reader.snapshot())
        .pods()
        .forEach(pod -> pod.zone().ifPresent(zone -> byPod.put(pod.name(), zone)));
    return new SetDetail.Members(state, explanation, byPod, sources);
  }

  private SetHistory history(MongoSet set, Instant now) {
    try {
      return HistoryReader.read(all.kube(), set, now);
    } catch (ApiRefusal e) {
      String note = "The history can't be read. " + all.place().refusal(e, all.rights()).what();
      return SetHistory.of(set.namespace(), set.name(), History.EMPTY, false, now, List.of(note));
    }
  }

  @Override
  public void close() {
    rows.close();
  }
}
