package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.PodLists;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The patch of a pod template that gives its pods another use of TLS.
 *
 * <p>The result is what Setkeeper's chart makes of the same choice ({@link PodLists}).
 */
record TlsPatch(
    PodTemplate template,
    Mongod mongod,
    Container sidecar,
    TlsUse use,
    Optional<TlsSecret> secret) {
  static final String VOLUME = "tls";
  static final String MONGOD_FOLDER = "/etc/mongod/tls";
  static final String SIDECAR_FOLDER = "/etc/setkeeper/tls";
  private static final Set<String> FOLDERS = Set.of(MONGOD_FOLDER, SIDECAR_FOLDER);

  /** The mode 0444: mongod and the sidecar are different users. */
  private static final int READABLE = 292;

  private static final String ENABLED = PresentTls.SWITCHES.getFirst();
  private static final String CA = "MONGO_TLS_CA";
  private static final String CERTIFICATE = "MONGO_TLS_CERT";

  /** The sidecar refuses files for TLS if it does not use it. */
  private static final Set<String> VARIABLES =
      Set.of(
          ENABLED,
          PresentTls.SWITCHES.getLast(),
          CA,
          CERTIFICATE,
          "MONGO_TLS_KEY",
          "MONGO_TLS_PASS",
          "MONGO_TLS_CRL");

  /**
   * The patch; empty if the template is like that already. {@link ManualTlsSteps} must have none
   * for this template.
   *
   * @param secret the Secret with the files; empty to keep the files that the template names
   * @param anyClient whether clients need no certificate
   */
  static Optional<ObjectNode> of(
      PodTemplate template, TlsUse use, Optional<TlsSecret> secret, boolean anyClient) {
    return template
        .member()
        .flatMap(
            mongod ->
                template.sidecars().stream()
                    .findFirst()
                    .map(sidecar -> new TlsPatch(template, mongod, sidecar, use, secret)))
        .flatMap(patch -> patch.make(anyClient));
  }

  private Optional<ObjectNode> make(boolean anyClient) {
    ObjectNode spec = Json.object();
    for (Container container : template.allContainers()) {
      ObjectNode changed = Json.object().put("name", container.name());
      if (isMongod(container)) {
        words(changed, anyClient);
      } else if (isClient(container)) {
        PodLists.replace(changed, "env", container.tree(), variables(container));
      }
      PodLists.replace(changed, "volumeMounts", container.tree(), mounts(container));
      if (changed.size() > 1) {
        Json.list(spec, container.list()).add(changed);
      }
    }
    PodLists.replace(spec, "volumes", template.spec(), volumes());
    ObjectNode patch = Json.object();
    patch.set("spec", spec);
    return spec.isEmpty() ? Optional.empty() : Optional.of(patch);
  }

  private boolean isMongod(Container container) {
    return container.equals(mongod.container());
  }

  /** Whether the container connects to the mongods. The backup process does so as the sidecar. */
  private boolean isClient(Container container) {
    return container.equals(sidecar) || container.isBackup();
  }

  private boolean isOff() {
    return use.mode() == TlsMode.DISABLED;
  }

  private void words(ObjectNode changed, boolean anyClient) {
    JsonNode next = TlsOptions.edited(template, use.mode(), secret, anyClient).orElseThrow();
    for (String list : List.of("command", "args")) {
      if (!next.path(list).equals(mongod.container().tree().path(list))) {
        changed.set(list, next.path(list));
      }
    }
  }

  private List<ObjectNode> variables(Container client) {
    List<ObjectNode> variables = Fields.objects(client.tree(), "env");
    boolean isRight = use.sidecars() && PresentTls.isSwitchedOn(client);
    if (isRight && PresentTls.of(template).secret().equals(secret)) {
      return variables;
    }
    variables.removeIf(variable -> VARIABLES.contains(Json.text(variable, "name")));
    if (use.sidecars() && secret.isPresent()) {
      String folder = folder(template, client, secret.get()).orElse(SIDECAR_FOLDER);
      PodLists.addAccess(
          variables,
          List.of(
              PodLists.variable(ENABLED, "true"),
              PodLists.variable(CA, folder + "/" + secret.get().ca()),
              PodLists.variable(CERTIFICATE, folder + "/" + secret.get().certificate())));
    }
    return variables;
  }

  /** The folder at which a container has the files of a Secret; empty if it has none yet. */
  static Optional<String> folder(PodTemplate template, Container container, TlsSecret files) {
    List<String> volumes =
        Fields.objects(template.spec(), "volumes").stream()
            .filter(PresentTls::isWhole)
            .filter(volume -> Json.text(volume, "secret", "secretName").equals(files.name()))
            .map(volume -> Json.text(volume, "name"))
            .toList();
    return Fields.objects(container.tree(), "volumeMounts").stream()
        .filter(mount -> volumes.contains(Json.text(mount, "name")) && !Json.has(mount, "subPath"))
        .map(mount -> Json.text(mount, "mountPath").replaceFirst("/$", ""))
        .findFirst();
  }

  /** Whether the container needs the files of the Secret, and has no folder with them. */
  private boolean lacksFiles(Container container) {
    return (isMongod(container) || isClient(container))
        && secret.filter(files -> folder(template, container, files).isEmpty()).isPresent();
  }

  private List<ObjectNode> mounts(Container container) {
    List<ObjectNode> mounts = Fields.objects(container.tree(), "volumeMounts");
    if (isOff() && (isMongod(container) || isClient(container))) {
      mounts.removeIf(mount -> FOLDERS.contains(Json.text(mount, "mountPath")));
    } else if (!isOff() && lacksFiles(container)) {
      String folder = isMongod(container) ? MONGOD_FOLDER : SIDECAR_FOLDER;
      mounts.removeIf(mount -> Json.text(mount, "mountPath").equals(folder));
      PodLists.addBefore(mounts, PodLists.mount(VOLUME, folder), PodLists.BACKUP_PROGRAM);
    }
    return mounts;
  }

  /** The volume goes only if no container mounts it any more. */
  private List<ObjectNode> volumes() {
    List<ObjectNode> volumes = Fields.objects(template.spec(), "volumes");
    List<Container> containers = template.allContainers();
    if (isOff()) {
      boolean isMounted =
          containers.stream()
              .flatMap(container -> mounts(container).stream())
              .anyMatch(mount -> Json.text(mount, "name").equals(VOLUME));
      volumes.removeIf(volume -> !isMounted && Json.text(volume, "name").equals(VOLUME));
    } else if (containers.stream().anyMatch(this::lacksFiles)) {
      ObjectNode volume = Json.object().put("name", VOLUME);
      volume
          .putObject("secret")
          .put("secretName", secret.map(TlsSecret::name).orElseThrow())
          .put("defaultMode", READABLE);
      if (!volumes.contains(volume)) {
        volumes.removeIf(other -> Json.text(other, "name").equals(VOLUME));
        PodLists.addBefore(volumes, volume, PodLists.BACKUP_PROGRAM);
      }
    }
    return volumes;
  }
}
