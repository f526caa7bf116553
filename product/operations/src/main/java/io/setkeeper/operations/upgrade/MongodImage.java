package io.setkeeper.operations.upgrade;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.ObservedSet;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The image of the mongods, in the pod template of a StatefulSet. */
final class MongodImage {
  private MongodImage() {}

  /**
   * The patch of the template that gives the mongods another image. Other containers with the old
   * one get it too, such as the one that makes backups: only the same mongod can open the files.
   */
  static ObjectNode patch(ObservedSet seen, String image) {
    ObjectNode patch = Json.object();
    ObjectNode pod = patch.putObject("spec");
    for (String list : List.of("containers", "initContainers")) {
      for (ObjectNode container :
          Fields.objects(seen.statefulSet(), "spec", "template", "spec", list)) {
        if (Json.text(container, "image").equals(seen.image())) {
          Json.list(pod, list)
              .addObject()
              .put("name", Json.text(container, "name"))
              .put("image", image);
        }
      }
    }
    return patch;
  }
}
