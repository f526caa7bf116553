package io.setkeeper.manifests.rule;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.BackupWish;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Pods;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.BackupSupport;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Scalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that adds backups, if the user asks for them.
 *
 * <p>Only the same mongod can open a copy of its files. So the backup process runs in mongod's own
 * image, and an init container copies its program into a volume. It can only read the member's
 * data.
 */
final class BackupProcess implements Rule.OfSet {
  private static final String PROGRAM = "backup-program";
  private static final String WORK = "backup-work";
  private static final String HOME = "/opt/setkeeper";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.template().containers().stream().anyMatch(Container::isBackup)
        ? Stream.empty()
        : options.backup().stream().map(wish -> step(set, bundle, wish));
  }

  private static Step step(DeclaredSet set, Bundle bundle, BackupWish wish) {
    BackupSupport.obstacle(set.pod(), set.member())
        .ifPresent(
            why -> {
              throw new UnusableManifest(
                  "%s in %s can't be backed up: %s".formatted(set.item(), set.item().file(), why),
                  "Omit --backup");
            });
    List<Edit> edits = new ArrayList<>();
    edits.addAll(append(set, "initContainers", installation(wish)));
    boolean hasSecret = bundle.find("Secret", Names.of("Secret", set), set.item()).isPresent();
    List<String> secrets =
        hasSecret
            ? List.of(Names.of("Secret", set))
            : List.of(Names.of("Secret", set), password(set));
    edits.addAll(append(set, "containers", container(set, secrets)));
    edits.addAll(append(set, "volumes", emptyDir(PROGRAM), emptyDir(WORK)));
    if (!hasSecret) {
      edits.add(new Edit.AddObjects(List.of(storage(set, wish), password(set, wish))));
    }
    return new Step(
        set.item(),
        edits,
        "container backup, and Secret %s with the repository".formatted(Names.of("Secret", set)),
        "requested with --backup: it makes backups, and proves that they can be restored");
  }

  /** Appends items to a list of the pod, which may not be there yet. */
  private static List<Edit> append(DeclaredSet set, String list, ObjectNode... items) {
    if (set.pod().path(list).isEmpty()) {
      ObjectNode entry = Json.object();
      entry.putArray(list).addAll(List.of(items));
      return List.of(new Edit.Put(Pods.POD, Yaml.block(entry) + "\n", Optional.empty()));
    }
    return Stream.of(items)
        .<Edit>map(item -> new Edit.Append(Pods.POD.appendProperty(list), Yaml.block(item)))
        .toList();
  }

  private static ObjectNode emptyDir(String name) {
    ObjectNode volume = Json.object().put("name", name);
    volume.putObject("emptyDir");
    return volume;
  }

  private static ObjectNode installation(BackupWish wish) {
    ObjectNode container = Json.object().put("name", PROGRAM).put("image", wish.image());
    container.putArray("args").add("install").add("/program");
    container.putObject("resources").putObject("requests").put("cpu", "10m").put("memory", "64Mi");
    ObjectNode security = container.putObject("securityContext");
    security
        .put("runAsNonRoot", true)
        .put("readOnlyRootFilesystem", true)
        .put("allowPrivilegeEscalation", false);
    security.putObject("capabilities").putArray("drop").add("ALL");
    security.putObject("seccompProfile").put("type", "RuntimeDefault");
    container
        .putArray("volumeMounts")
        .addObject()
        .put("name", PROGRAM)
        .put("mountPath", "/program");
    return container;
  }

  private static ObjectNode container(DeclaredSet set, List<String> secrets) {
    ObjectNode container = Json.object().put("name", "backup").put("image", set.mongod().image());
    if (set.mongod().tree().has("imagePullPolicy")) {
      container.set("imagePullPolicy", set.mongod().tree().path("imagePullPolicy"));
    }
    container.putArray("command").add(HOME + "/java/bin/java").add("@" + HOME + "/backup");
    container.put("workingDir", "/work");
    environment(set, container, secrets);
    if (set.mongod().tree().path("securityContext") instanceof ObjectNode security) {
      container.set("securityContext", security.deepCopy().put("readOnlyRootFilesystem", true));
    }
    ArrayNode mounts = container.putArray("volumeMounts");
    set.member()
        .mount(set.pod(), set.member().dataFolder())
        .ifPresent(
            data -> mounts.add(((ObjectNode) data.mount().deepCopy()).put("readOnly", true)));
    set.keeper()
        .ifPresent(
            keeper ->
                Fields.objects(keeper.tree(), "volumeMounts").stream()
                    .map(ObjectNode::deepCopy)
                    .forEach(mounts::add));
    mounts.addObject().put("name", PROGRAM).put("mountPath", HOME).put("readOnly", true);
    mounts.addObject().put("name", WORK).put("mountPath", "/work");
    return container;
  }

  private static void environment(DeclaredSet set, ObjectNode container, List<String> secrets) {
    ArrayNode variables = container.putArray("env");
    variables
        .addObject()
        .put("name", "SETKEEPER_NAMESPACE")
        .putObject("valueFrom")
        .putObject("fieldRef")
        .put("fieldPath", "metadata.namespace");
    add(variables, SidecarContract.BACKUP_OF, "$(SETKEEPER_NAMESPACE)/" + set.name());
    if (set.port() != HostPort.DEFAULT_PORT) {
      add(variables, "SETKEEPER_BACKUP_PORT", Integer.toString(set.port()));
    }
    if (!set.member().dataFolder().equals("/data/db")) {
      add(variables, "SETKEEPER_BACKUP_DATA", set.member().dataFolder());
    }
    if (set.keeperPort() != SidecarContract.HTTP_PORT) {
      add(variables, "SETKEEPER_HTTP_PORT", Integer.toString(set.keeperPort()));
    }
    ArrayNode sources = Json.array();
    set.keeper()
        .ifPresent(
            keeper -> {
              Fields.objects(keeper.tree(), "env").stream()
                  .filter(v -> SidecarContract.ACCESS.contains(Json.text(v, "name")))
                  .map(ObjectNode::deepCopy)
                  .forEach(variables::add);
              Fields.objects(keeper.tree(), "envFrom").forEach(it -> sources.add(it.deepCopy()));
            });
    secrets.forEach(name -> sources.addObject().putObject("secretRef").put("name", name));
    container.set("envFrom", sources);
  }

  private static void add(ArrayNode variables, String name, String value) {
    variables.addObject().put("name", name).put("value", value);
  }

  private static String storage(DeclaredSet set, BackupWish wish) {
    return Names.head("v1", "Secret", set)
        + """
        # Add the credentials of the storage, such as AWS_ACCESS_KEY_ID. Don't commit them.
        stringData:
          RESTIC_REPOSITORY: %s
        """
            .formatted(Scalars.text(wish.repository()));
  }

  private static String password(DeclaredSet set) {
    return Names.of("Secret", set) + "-password";
  }

  /**
   * The Secret with the password. It can't be changed, because another run of {@code modernize}
   * makes another password, and nobody could read the backups with that.
   */
  private static String password(DeclaredSet set, BackupWish wish) {
    return Names.head("v1", "Secret", password(set), set)
        + """
        # Nobody can read the backups without this password: keep a copy of it outside the cluster. Don't commit it. Kubernetes
        # refuses to change it.
        immutable: true
        stringData:
          RESTIC_PASSWORD: %s
        """
            .formatted(Scalars.text(wish.password()));
  }
}
