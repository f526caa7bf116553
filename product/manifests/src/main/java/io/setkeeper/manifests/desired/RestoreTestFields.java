package io.setkeeper.manifests.desired;

import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.pod.BackupMemory;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Patch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of a {@link RestoreTestCronJob} that follow the members. {@code modernize} updates all
 * of them. Any other command updates only those that it changes in the members, because the CronJob
 * may be a chart's.
 */
public final class RestoreTestFields {
  private static final String WHY = "the restore test must open the members' backups";
  private static final JsonPointer POD = CronJobs.POD;

  public static final OwnedFields IMAGE = ofContainer("mongod's image", "image");
  public static final OwnedFields SECRETS = ofContainer("the repository's Secrets", "envFrom");
  public static final OwnedFields IMAGE_AND_SECRETS =
      ofContainer("mongod's image and the repository's Secrets", "image", "envFrom");

  /**
   * All that decides which repository it opens, and with which mongod. Its work volume, and what
   * the user has added, stay.
   */
  public static final OwnedFields ACCESS =
      new OwnedFields("the access to the repository", WHY, RestoreTestFields::copyAccess);

  private RestoreTestFields() {}

  private static OwnedFields ofContainer(String what, String... fields) {
    return new OwnedFields(
        what,
        WHY,
        (patch, desired) -> {
          JsonNode wanted = RestoreTestCronJob.container(desired).orElseThrow().tree();
          setInContainer(patch, wanted, fields);
        });
  }

  private static void setInContainer(Patch patch, JsonNode wanted, String... fields) {
    RestoreTestCronJob.container(patch.original())
        .ifPresent(test ->
            List.of(fields)
                .forEach(it -> patch.set(RestoreTestCronJob.field(test, it), wanted.path(it))));
  }

  private static void copyAccess(Patch patch, JsonNode desired) {
    JsonNode existing = patch.original();
    if (RestoreTestCronJob.container(existing).isEmpty()
        || access(existing).equals(access(desired))) {
      return;
    }
    Container wanted = RestoreTestCronJob.container(desired).orElseThrow();
    PodEditor pod = PodEditor.ofCopy(PodTemplate.ofSpec(existing.at(POD)));
    ObjectNode test = pod.pod().backup().orElseThrow().tree().asObject();
    Optional<ObjectNode> work = BackupDisk.workVolume(desired.at(POD), wanted.tree());
    Fields.objects(desired.at(POD), "volumes").stream()
        .filter(it -> !work.equals(Optional.of(it)))
        .forEach(pod.volumes()::put);
    wanted.env().stream()
        .filter(it -> !Json.text(it, "name").equals(BackupDisk.LIMIT))
        .forEach(PodEditor.env(test)::put);
    PodEditor.mounts(test).remove(wanted.volumeNames().toList()::contains);
    wanted.mounts().forEach(PodEditor.mounts(test)::add);
    setInContainer(patch, wanted.tree(), "image", "envFrom");
    setInContainer(patch, test, "env", PodPaths.MOUNTS);
    patch.set(POD.appendProperty("volumes"), pod.volumes().items());
    patch.copy(POD.appendProperty("serviceAccountName"), desired);
  }

  private static List<Object> access(JsonNode cronJob) {
    Container test = RestoreTestCronJob.container(cronJob).orElseThrow();
    return List.of(
        cronJob.at(POD).path("serviceAccountName"),
        test.image(),
        test.tree().path("envFrom"),
        test.env().stream().filter(it -> it.has("value")).collect(Collectors.toSet()));
  }

  /** All that is derived from the members' pods, apart from their placement. */
  static OwnedFields pod(DeclaredSet set, List<Container> mongods) {
    return new OwnedFields(
        "the images and repository of " + set.item(),
        WHY,
        (patch, desired) -> {
          if (patch.original().at(POD).isObject()) {
            copyPod(patch, withOwnResources(desired, patch.original(), mongods));
          }
        });
  }

  private static void copyPod(Patch patch, JsonNode desired) {
    for (String marks : List.of("/metadata/labels", "/metadata/annotations")) {
      JsonPointer at = JsonPointer.compile(POD.head() + marks);
      desired.at(at).propertyNames().stream()
          .filter(SnapshotObjects::isCloudIdentity)
          .forEach(it -> patch.copy(at.appendProperty(it), desired));
    }
    Stream.concat(
            RestoreTestCronJob.INHERITED.stream(),
            Stream.of(
                "restartPolicy",
                ServiceAccountToken.AUTOMOUNT,
                PodPaths.INIT_CONTAINERS,
                "containers",
                "volumes"))
        .forEach(it -> patch.copy(POD.appendProperty(it), desired));
  }

  /** The user's resources stay, unless the memory is too little for these mongods. */
  private static JsonNode withOwnResources(
      JsonNode desired, JsonNode existing, List<Container> mongods) {
    JsonNode result = desired.deepCopy();
    for (Container container : PodTemplate.ofSpec(result.at(POD)).allContainers()) {
      PodTemplate.ofSpec(existing.at(POD)).allContainers().stream()
          .filter(it -> it.name().equals(container.name()) && it.tree().has("resources"))
          .map(it -> it.tree().get("resources").deepCopy())
          .forEach(it -> container.tree().asObject().set("resources", it));
      BackupMemory.raiseRestoreTest(container.tree(), mongods);
    }
    return result;
  }
}
