package io.setkeeper.authoring.checklist;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongBinaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The resources that the scheduler reserves for a pod, or that a node has.
 *
 * @param cpu in millicores
 * @param disk the bytes of ephemeral storage
 */
public record Requests(long cpu, long memory, long disk) {
  public static final Requests NONE = new Requests(0, 0, 0);

  /** A node that does not report a resource is taken to have enough of it. */
  private static final long PLENTY = 1L << 50;

  static Requests allocatable(JsonNode node) {
    return of(Json.at(node, "status", "allocatable"), Json.object(), PLENTY);
  }

  /** An init container runs alone, beside the native sidecars that precede it. */
  public static Requests ofPod(JsonNode spec) {
    PodTemplate pod = PodTemplate.ofSpec(spec);
    Requests running = NONE;
    Requests peak = NONE;
    for (Container init : pod.initContainers()) {
      Requests during = running.plus(of(init));
      peak = peak.with(during, Math::max);
      running = init.isNativeSidecar() ? during : running;
    }
    return pod.containers().stream()
        .map(Requests::of)
        .reduce(running, Requests::plus)
        .with(peak, Math::max);
  }

  /** A request defaults to its limit. */
  static Requests of(Container container) {
    JsonNode resources = container.tree().path("resources");
    return of(resources.path("requests"), resources.path("limits"), 0);
  }

  private static Requests of(JsonNode amounts, JsonNode fallback, long otherwise) {
    BiFunction<String, Integer, Long> amount =
        (name, decimals) ->
            Quantity.exact(amounts.path(name).asString(""))
                .or(() -> Quantity.exact(fallback.path(name).asString("")))
                .map(it -> it.movePointRight(decimals).min(BigDecimal.valueOf(PLENTY)).longValue())
                .orElse(otherwise);
    return new Requests(
        amount.apply("cpu", 3), amount.apply("memory", 0), amount.apply(BackupDisk.RESOURCE, 0));
  }

  public Requests plus(Requests other) {
    return with(other, Long::sum);
  }

  Requests minus(Requests other) {
    return with(other, (left, right) -> left - right);
  }

  private Requests with(Requests other, LongBinaryOperator operator) {
    return new Requests(
        operator.applyAsLong(cpu, other.cpu),
        operator.applyAsLong(memory, other.memory),
        operator.applyAsLong(disk, other.disk));
  }

  /** What these free resources lack for a pod, as in "400m of CPU free"; empty if it fits. */
  Optional<String> lackFor(Requests pod) {
    return Stream.of(
            cpu < pod.cpu ? Math.max(0, cpu) + "m of CPU" : "",
            memory < pod.memory ? Quantity.of(Math.max(0, memory)) + " of memory" : "",
            disk < pod.disk ? Quantity.of(Math.max(0, disk)) + " of disk" : "")
        .filter(it -> !it.isEmpty())
        .reduce("%s and %s"::formatted);
  }

  @Override
  public String toString() {
    return "%dm of CPU, %s of memory%s"
        .formatted(cpu, Quantity.of(memory), disk > 0 ? ", " + Quantity.of(disk) + " of disk" : "");
  }
}
