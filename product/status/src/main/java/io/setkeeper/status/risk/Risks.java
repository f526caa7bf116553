package io.setkeeper.status.risk;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.SidecarCode;
import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The single points of failure of a set, and the faults of its access from outside. They don't
 * count for its health.
 *
 * @param withoutZone the pods of voters whose zones are not known
 * @param zones the known zones, by the name of the pod
 * @param spreadCommand the command that spreads the members; empty if no placement would help
 * @param external what keeps clients outside the cluster from the set, each with its remedy
 */
public record Risks(
    List<Risk> known,
    List<String> withoutZone,
    Map<String, String> zones,
    Optional<String> spreadCommand,
    List<String> external) {
  /** No risk is known. */
  public static final Risks NONE = new Risks(List.of(), List.of());

  private static final String PAGE = "docs/deploy/scheduling.md#single-points-of-failure";

  public Risks {
    known = List.copyOf(known);
    withoutZone = List.copyOf(withoutZone);
    external = List.copyOf(external);
  }

  /** Only the single points of failure. */
  public Risks(List<Risk> known, List<String> withoutZone) {
    this(known, withoutZone, Map.of(), Optional.empty(), List.of());
  }

  /** The same with the faults of the access from outside. */
  public Risks withExternal(List<String> warnings) {
    return new Risks(known, withoutZone, zones, spreadCommand, warnings);
  }

  /**
   * The risks of a set. The budgets are read only if a drain would stop the writes.
   *
   * @param snapshot as the sidecar whose decision counts would take it
   * @param pods the set's pods
   */
  public static Risks read(
      Kube kube, RemedyCommands commands, String name, Snapshot snapshot, List<JsonNode> pods) {
    Risks found =
        of(
            SinglePoint.of(snapshot),
            SinglePoint.withoutZone(snapshot),
            pods,
            () -> Budgets.read(kube, commands.namespace()));
    Map<String, String> zones = new HashMap<>();
    snapshot.pods().forEach(pod -> pod.zone().ifPresent(it -> zones.put(pod.name(), it)));
    Optional<String> remedy =
        FaultTolerance.of(snapshot)
            .filter(FaultTolerance::needsSpreading)
            .map(_ -> commands.setkeeper("spread", "statefulset/" + name));
    return new Risks(found.known, found.withoutZone, Map.copyOf(zones), remedy, List.of());
  }

  static Risks of(
      List<SinglePoint> points,
      List<String> withoutZone,
      List<JsonNode> pods,
      Supplier<Budgets> read) {
    Budgets budgets = points.stream().anyMatch(Risks::isDrain) ? read.get() : Budgets.UNKNOWN;
    return new Risks(
        points.stream()
            .map(it -> new Risk(it, isDrain(it) ? budgets.holdBack(it, pods) : Optional.empty()))
            .toList(),
        withoutZone);
  }

  /** The sentence with the command that spreads the members. */
  public Optional<String> spreading() {
    return spreadCommand.map("To move a vote to a node or zone that has room: "::concat);
  }

  /** The lines for {@code status}. Unknown zones matter once no node or zone is named. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    known.stream().filter(this::isNews).forEach(risk -> lines.add("Warning: " + risk.cause()));
    if (!lines.isEmpty()) {
      lines.add("  " + spreading().orElse("What to do: " + PAGE));
    }
    if (!withoutZone.isEmpty() && known.stream().allMatch(risk -> isDrain(risk.point()))) {
      lines.add(
          "The replica set may not survive a zone outage: no zone is known for "
              + String.join(", ", withoutZone));
    }
    external.forEach(warning -> lines.add("Warning: " + warning));
    return List.copyOf(lines);
  }

  /** The same warnings with their codes. */
  public List<Diagnostic> warnings() {
    String spread =
        spreading().orElse("Spread the voting members across nodes and zones (%s)".formatted(PAGE));
    return Stream.concat(
            known.stream()
                .filter(this::isNews)
                .map(it -> StatusCode.SINGLE_POINT_OF_FAILURE.warning(it.cause(), spread)),
            external.stream().map(it -> SidecarCode.EXTERNAL_ACCESS.warning("External access", it)))
        .toList();
  }

  /** A drain that is held back adds nothing to a node that is named already. */
  private boolean isNews(Risk risk) {
    return !risk.heldBack().orElse(false)
        || known.stream()
            .map(Risk::point)
            .noneMatch(
                it -> it.kind() == SinglePoint.Kind.NODE && it.name().equals(risk.point().name()));
  }

  /** The object in the JSON output of {@code status}. */
  public ObjectNode json() {
    ObjectNode json = Json.object();
    ArrayNode points = json.putArray("singlePoints");
    known.forEach(risk -> put(points.addObject(), risk));
    withoutZone.forEach(json.putArray("zoneUnknown")::add);
    spreadCommand.ifPresent(it -> json.put("remedy", it));
    external.forEach(warning -> Json.list(json, "external").add(warning));
    return json;
  }

  private static void put(ObjectNode json, Risk risk) {
    SinglePoint point = risk.point();
    json.put("kind", point.kind().label()).put("name", point.name());
    point.pods().forEach(json.putArray("pods")::add);
    json.put("voters", point.voters()).put("keepsPrimary", point.keepsPrimary());
    json.put("heldBack", risk.heldBack().orElse(null)).put("cause", risk.cause());
    json.put("code", StatusCode.SINGLE_POINT_OF_FAILURE.label());
  }

  private static boolean isDrain(SinglePoint point) {
    return point.kind() == SinglePoint.Kind.DRAIN;
  }

  /**
   * A single point of failure, in words.
   *
   * @param heldBack whether a PodDisruptionBudget holds the drain back; empty if that is not known,
   *     or if this is no drain
   */
  public record Risk(SinglePoint point, Optional<Boolean> heldBack) {
    /** What would happen. */
    public String cause() {
      String pods = String.join(", ", point.pods());
      String writes = point.keepsPrimary() ? "majority writes" : "all writes";
      return switch (point.kind()) {
        case NODE, ZONE ->
            "The %s %s has %d of %d votes (%s): its loss stops %s"
                .formatted(
                    point.kind().label(),
                    point.name(),
                    point.pods().size(),
                    point.voters(),
                    pods,
                    writes);
        case DRAIN ->
            "A drain of the node %s (%s) would stop %s now%s"
                .formatted(point.name(), pods, writes, budget());
      };
    }

    private String budget() {
      return heldBack
          .map(held ->
              held
                  ? ", but a PodDisruptionBudget blocks the drain"
                  : ", and no PodDisruptionBudget blocks the drain")
          .orElse("; it is unknown whether a PodDisruptionBudget blocks the drain");
    }
  }

  /**
   * The PodDisruptionBudgets of a namespace.
   *
   * @param objects empty if they can't be read
   */
  record Budgets(Optional<List<JsonNode>> objects) {
    static final Budgets UNKNOWN = new Budgets(Optional.empty());

    static Budgets read(Kube kube, String namespace) {
      try {
        List<JsonNode> found = kube.list(Kind.POD_DISRUPTION_BUDGET, namespace);
        // Kubernetes 1.20 does not serve policy/v1, which looks like an empty list.
        return found.isEmpty() && kube.version().startsWith("1.20")
            ? UNKNOWN
            : new Budgets(Optional.of(found));
      } catch (ApiException _) {
        return UNKNOWN;
      }
    }

    /**
     * Whether a budget refuses an eviction before the drain stops the writes; empty if that is not
     * known. A budget counts ready pods, and knows nothing of votes.
     *
     * @param pods the set's pods
     */
    Optional<Boolean> holdBack(SinglePoint drain, List<JsonNode> pods) {
      List<JsonNode> there =
          pods.stream().filter(pod -> drain.pods().contains(Json.name(pod))).toList();
      return objects.flatMap(budgets -> {
        if (budgets.stream().anyMatch(it -> covers(it, there) && allows(it) < drain.fatal())) {
          return Optional.of(true);
        }
        return budgets.stream().anyMatch(Budgets::hasExpressions)
            ? Optional.empty()
            : Optional.of(false);
      });
    }

    private static boolean covers(JsonNode budget, List<JsonNode> pods) {
      Optional<Map<String, String>> wanted =
          PodSelector.of(Kind.POD_DISRUPTION_BUDGET.kind(), budget);
      return wanted.isPresent()
          && pods.stream().allMatch(pod -> Fields.matches(wanted.get(), Meta.labels(pod)));
    }

    private static boolean hasExpressions(JsonNode budget) {
      return !Fields.objects(budget, "spec", "selector", "matchExpressions").isEmpty();
    }

    private static int allows(JsonNode budget) {
      return Fields.number(budget, 0, "status", "disruptionsAllowed");
    }
  }
}
