package io.setkeeper.manifests.live;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps that make manifests of objects that were read from a cluster: without the fields that
 * only the server writes, and without the objects that something else creates.
 */
public final class LiveObjects {
  /** So many fields are named in a change. */
  private static final int NAMED = 3;

  /** The kinds in which the sidecars of a set keep what they agree on. */
  private static final List<String> RECORDS = List.of("ConfigMap", "Lease");

  private LiveObjects() {}

  /** The steps that are due, at most one for each object. */
  public static List<Step> steps(Bundle bundle) {
    return bundle.items().stream().flatMap(item -> step(item, bundle).stream()).toList();
  }

  private static Optional<Step> step(Item item, Bundle bundle) {
    return creator(item, bundle)
        .map(creator -> Step.of(item, new Edit.Drop(), "is removed", creator + " creates it"))
        .or(() -> Optional.of(ServerFields.removals(item.tree())).flatMap(e -> step(item, e)));
  }

  private static Optional<Step> step(Item item, List<Edit.Remove> removals) {
    return removals.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Step(
                item,
                List.copyOf(removals),
                "without " + names(removals),
                "only the server writes them, and kubectl apply fails if they are out of date"));
  }

  private static String names(List<Edit.Remove> removals) {
    String first =
        removals.stream()
            .limit(NAMED)
            .map(removal -> removal.at().last().getMatchingProperty())
            .collect(Collectors.joining(", "));
    int others = removals.size() - NAMED;
    return others <= 0
        ? first
        : first + " and %d other field%s".formatted(others, others == 1 ? "" : "s");
  }

  /**
   * What creates an object by itself, as a StatefulSet in the files creates its pods, and the
   * sidecar its state ConfigMap. An old one must not take the place of the current one. A PVC is
   * never left out, because its volume has data.
   */
  public static Optional<String> creator(Item item, Bundle bundle) {
    if (item.is("PersistentVolumeClaim")) {
      return Optional.empty();
    }
    boolean record =
        RECORDS.contains(item.kind())
            && Json.text(item.tree(), "metadata", "labels", WellKnownKeys.MANAGED_BY)
                .equals("setkeeper");
    return record
        ? Optional.of("the sidecar")
        : Meta.controller(item.tree())
            .flatMap(owner -> bundle.find(Meta.kind(owner), Json.text(owner, "name"), item))
            .map(Item::toString);
  }
}
