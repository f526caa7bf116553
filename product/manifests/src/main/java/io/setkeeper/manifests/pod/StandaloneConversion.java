package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KeyFileAccess;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The change of a Deployment or StatefulSet that restarts its standalone mongod as a member of a
 * replica set.
 *
 * @param container the name of mongod's container
 * @param isBitnami whether the image's scripts configure mongod from variables
 * @param keySecret the Secret with the entry {@code key}, if mongod needs a key file
 */
public record StandaloneConversion(
    String container, boolean isBitnami, String setName, Optional<String> keySecret) {
  private static final String KEY = "member-key";
  private static final String SECRET = "member-secret";
  private static final String DIRECTORY = "/etc/mongod/member";
  private static final String BITNAMI_CONFIG = "/opt/bitnami/mongodb/conf/";

  /** The path of the new key file. */
  public String keyFile() {
    return isBitnami ? BITNAMI_CONFIG + "keyfile" : DIRECTORY + "/" + PodAuthentication.KEY;
  }

  /**
   * A strategic merge patch of the workload; empty if mongod's options can't be edited safely. It
   * only has additions, so it shows no password from the variables.
   *
   * @param running the spec of its pod, to which admission may have added a user
   */
  public Optional<ObjectNode> patch(JsonNode workload, PodTemplate template, PodTemplate running) {
    ObjectNode patch = Json.object();
    ObjectNode spec = patch.putObject("spec");
    if (Meta.kind(workload).equals("Deployment")) {
      // In a rolling update, the old mongod would keep the data files locked.
      spec.putObject("strategy").put("type", "Recreate").putNull("rollingUpdate");
    } else {
      spec.putObject("updateStrategy").put("type", "RollingUpdate");
    }
    PodEditor editor = PodEditor.of(patch);
    ObjectNode server = PodEditor.named(container);
    editor.containers().add(server);
    boolean isEdited =
        isBitnami ? addVariables(server, template) : addOptions(editor, server, template, running);
    return isEdited ? Optional.of(patch) : Optional.empty();
  }

  /** The scripts ignore these variables if the configuration file is mounted. */
  private boolean addVariables(ObjectNode server, PodTemplate template) {
    PodEditor.NamedList env =
        PodEditor.env(server)
            .add(PodEditor.variable(MongodSpec.BITNAMI, "primary"))
            .add(PodEditor.variable("MONGODB_REPLICA_SET_NAME", setName));
    keySecret.ifPresent(it ->
        env.add(PodEditor.secretVariable("MONGODB_REPLICA_SET_KEY", it, PodAuthentication.KEY)));
    return template.containers().stream()
        .flatMap(Container::mountPaths)
        .noneMatch(it -> it.endsWith("/conf/mongodb.conf"));
  }

  private boolean addOptions(
      PodEditor editor, ObjectNode server, PodTemplate template, PodTemplate running) {
    List<String> words = new ArrayList<>(List.of("--replSet", setName));
    keySecret.ifPresent(_ -> words.addAll(List.of("--keyFile", keyFile())));
    Optional<MongodSpec> mongod = template.mongod().filter(it -> takesArguments(it.container()));
    if (mongod.isEmpty() || running.mongod().isEmpty()) {
      return false;
    }
    JsonNode before = mongod.get().container().tree();
    Stream.concat(Fields.texts(before, "args").stream(), words.stream())
        .forEach(server.putArray("args")::add);
    if (keySecret.isPresent()) {
      // A copy also suits a mongod that runs as root.
      KeyDelivery delivery =
          new KeyFileAccess(running.spec(), running.mongod().get()).dropsRoot()
              ? KeyDelivery.COPY_FOR_IMAGE_USER
              : KeyDelivery.COPY;
      ObjectNode init =
          before
              .deepCopy()
              .asObject()
              .retain("image", "imagePullPolicy", "resources", "securityContext")
              .put("name", KEY);
      editor
          .initContainers()
          .add(
              delivery.copier(
                  init,
                  PodEditor.readOnlyMount(SECRET, "/etc/secret"),
                  PodEditor.mount(KEY, DIRECTORY)));
      editor
          .volumes()
          .add(PodEditor.emptyDir(KEY))
          .add(PodEditor.secretVolume(SECRET, keySecret.get(), Optional.empty()));
      PodEditor.mounts(server).add(PodEditor.readOnlyMount(KEY, DIRECTORY));
    }
    return true;
  }

  /** Whether further arguments of the container reach mongod, and not a shell. */
  private static boolean takesArguments(Container container) {
    return Stream.of("command", "args")
        .flatMap(it -> Fields.texts(container.tree(), it).stream())
        .findFirst()
        .map(it -> it.matches("-.*|(.*/)?(mongod|numactl|docker-entrypoint\\.sh)"))
        .orElse(true);
  }
}
