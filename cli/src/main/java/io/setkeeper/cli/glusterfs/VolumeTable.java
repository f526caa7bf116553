package io.setkeeper.cli.glusterfs;

import static java.util.stream.Collectors.joining;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.volume.Volume;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.system.Columns;
import io.setkeeper.system.DurationText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The table of a service's volumes. Pure. */
final class VolumeTable {
  static final String ORPHAN = "no PersistentVolume of this cluster names it, id ";

  private VolumeTable() {}

  /**
   * The lines, oldest volume first.
   *
   * @param known the cluster's PersistentVolumes; without them, only a volume's name may show its
   *     PVC
   */
  static List<String> render(List<Volume> volumes, Optional<PersistentVolumes> known, Instant now) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("VOLUME", "SIZE", "MACHINES", "AGE", "CLAIM"));
    volumes.stream()
        .sorted(Comparator.comparing(Volume::created).thenComparing(Volume::name))
        .forEach(volume ->
            rows.add(
                List.of(
                    volume.name(),
                    volume.size() + "Gi",
                    volume.bricks().stream().map(Brick::host).collect(joining(",")),
                    age(volume.created(), now),
                    pvc(volume, known))));
    return Columns.aligned(rows);
  }

  private static String pvc(Volume volume, Optional<PersistentVolumes> known) {
    return known
        .map(volumes -> volumes.use(volume).orElse(ORPHAN + volume.id()))
        .orElseGet(() -> volume.pvc().map(Object::toString).orElse("unknown"));
  }

  /** The clock of the service's machine may be ahead of this one. */
  private static String age(Instant created, Instant now) {
    return DurationText.age(created.isAfter(now) ? now : created, now);
  }

  /** The PersistentVolumes of a cluster. Pure. */
  record PersistentVolumes(List<JsonNode> objects) {
    private static final String ID = "gluster.kubernetes.io/heketi-volume-id";

    /** What the cluster says about a volume: its PVC, or the PersistentVolume that has none. */
    Optional<String> use(Volume volume) {
      return objects.stream()
          .filter(object -> names(object, volume))
          .findFirst()
          .map(PersistentVolumes::pvc);
    }

    /** Kubernetes up to 1.25 has the volume's name as a path, and later ones have a CSI volume. */
    private static boolean names(JsonNode object, Volume volume) {
      List<String> known = List.of(volume.id(), volume.name());
      return Json.text(object, "spec", "glusterfs", "path").equals(volume.name())
          || Json.text(object, "metadata", "annotations", ID).equals(volume.id())
          || known.contains(Json.text(object, "spec", "csi", "volumeHandle"))
          || Json.at(object, "spec", "csi", "volumeAttributes")
              .valueStream()
              .anyMatch(value -> known.contains(value.asString("")));
    }

    private static String pvc(JsonNode object) {
      String pvc = Json.text(object, "spec", "claimRef", "name");
      return pvc.isEmpty()
          ? "none, PersistentVolume " + Json.name(object)
          : Json.text(object, "spec", "claimRef", "namespace") + "/" + pvc;
    }
  }
}
