package io.setkeeper.authoring.create;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupMemory;
import io.setkeeper.manifests.pod.KeyDelivery;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.ImageUser;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The part of a new set that no rule of {@code modernize} adds, because it would break a set that
 * runs: authentication, TLS, mongod's user, and resources.
 */
record BaseManifest(NewSet set) {
  private static final JsonPointer MEMORY_LIMIT = JsonPointer.compile("/limits/memory");

  /** The Service and the StatefulSet, for the rules. */
  String text() {
    ObjectNode statefulSet = statefulSet();
    List<JsonNode> inOneLine = new ArrayList<>(statefulSet.findValues("accessModes"));
    inOneLine.addAll(statefulSet.findValues("drop"));
    PodTemplate.of(statefulSet)
        .initContainers()
        .forEach(it -> inOneLine.add(it.tree().path("command")));
    return """
    ---
    # Gives each member its stable DNS name.
    %s
    ---
    # The members. Each pod runs a mongod, and the sidecar that keeps it in the replica set.
    %s
    """
        .formatted(Yaml.block(service()), Yaml.readable(statefulSet, inOneLine));
  }

  private ObjectNode labels() {
    return Json.object()
        .put(WellKnownKeys.APP_NAME, "mongodb")
        .put(WellKnownKeys.APP_INSTANCE, set.name());
  }

  private ObjectNode service() {
    ObjectNode service = Meta.create("v1", "Service", set.namespace(), set.name());
    ObjectNode spec = service.putObject("spec");
    spec.putArray("ports").add(PodEditor.named("mongodb").put("port", HostPort.DEFAULT_PORT));
    spec.set("selector", labels());
    return service;
  }

  private ObjectNode statefulSet() {
    ObjectNode statefulSet = Meta.create("apps/v1", "StatefulSet", set.namespace(), set.name());
    ObjectNode annotations = Json.with(statefulSet, "metadata", "annotations");
    set.join().ifPresent(it -> it.allAnnotations().forEach(annotations::put));
    if (set.declaresUser()) {
      annotations.put(Annotations.USERS, set.userSecret());
    }
    set.options().storageClass().ifPresent(it -> annotations.put(Annotations.STORAGE_CLASS, it));
    // Also without backups, because modernize may add them later.
    annotations.put(Annotations.SANDBOX_BACKUPS, "false");

    ObjectNode spec =
        statefulSet
            .putObject("spec")
            .put("serviceName", set.name())
            .put("replicas", set.members().replicas());
    pod(PodEditor.of(statefulSet));
    ObjectNode pvc = spec.putArray("volumeClaimTemplates").addObject();
    pvc.set("metadata", PodEditor.named("data"));
    Json.with(pvc, "spec").putArray("accessModes").add("ReadWriteOnce");
    Json.with(pvc, "spec", "resources", "requests").put("storage", set.members().storage().text());
    return statefulSet;
  }

  private void pod(PodEditor pod) {
    pod.labels().setAll(labels());
    pod.spec()
        .set("securityContext", withId("fsGroup").put("fsGroupChangePolicy", "OnRootMismatch"));
    set.pullSecrets()
        .forEach(it -> Json.list(pod.spec(), "imagePullSecrets").add(PodEditor.named(it)));
    // In the file, the init containers come first.
    pod.initContainers().set(List.of());
    pod.containers().add(mongod()).add(sidecar());
    if (set.authMode() != AuthMode.OFF) {
      new PodAuthentication(set.authSecret(), KeyDelivery.COPY).applyTo(pod, set.authMode());
    }
    if (set.hasTls()) {
      addTls(pod);
    }
    PodEditor.NamedList initContainers = pod.initContainers();
    initContainers
        .set(initContainers.items().stream().map(BaseManifest::ordered).toList())
        .omitIfEmpty();
  }

  /** The same container with its fields in the usual order. */
  private static ObjectNode ordered(ObjectNode container) {
    ObjectNode result = Json.object();
    Stream.of("name", "image", "command", "securityContext")
        .forEach(field -> result.set(field, container.get(field)));
    return result.setAll(container);
  }

  private void addTls(PodEditor pod) {
    TlsSecret secret = new TlsSecret(set.names().secret(), TlsSecret.CERTIFICATE, TlsSecret.CA);
    boolean anyClient = set.join().map(JoinSettings::anyClient).orElse(true);
    new PodTls(TlsUse.of(set.tlsMode()), Optional.of(secret), anyClient).applyTo(pod);
    if (set.certificates() instanceof CertificateSource.Issuer) {
      PodTls.mountActiveSecret(pod);
    }
  }

  private ObjectNode mongod() {
    ObjectNode mongod = PodEditor.named("mongo").put("image", set.members().image());
    mongod
        .putArray("command")
        .add("mongod")
        .add("--replSet")
        .add(set.join().map(JoinSettings::setName).orElse(set.name()))
        .add("--setParameter=enableLocalhostAuthBypass=false");
    mongod
        .putArray("ports")
        .add(PodEditor.named("mongodb").put("containerPort", HostPort.DEFAULT_PORT));
    mongod.set("securityContext", restricted());
    set.members()
        .platform()
        .env()
        .forEach((name, value) -> PodEditor.env(mongod).add(PodEditor.variable(name, value)));
    PodEditor.mounts(mongod).add(PodEditor.mount("data", "/data/db"));
    return mongod;
  }

  private ObjectNode sidecar() {
    ObjectNode sidecar = PodEditor.named("setkeeper").put("image", set.options().image());
    String labels =
        "%s=mongodb,%s=%s"
            .formatted(WellKnownKeys.APP_NAME, WellKnownKeys.APP_INSTANCE, set.name());
    PodEditor.env(sidecar)
        .add(PodEditor.variable("MONGO_SIDECAR_POD_LABELS", labels))
        .add(PodEditor.variable("KUBERNETES_MONGO_SERVICE_NAME", set.name()))
        .add(PodEditor.variable("KUBERNETES_CLUSTER_DOMAIN", set.domain()));
    return sidecar;
  }

  /** What the Pod Security Standard "restricted" requires of a container. */
  private ObjectNode restricted() {
    ObjectNode context =
        withId("runAsUser").put("runAsNonRoot", true).put("allowPrivilegeEscalation", false);
    context.putObject("capabilities").putArray("drop").add("ALL");
    context.putObject("seccompProfile").put("type", "RuntimeDefault");
    return context;
  }

  /** A security context with mongod's user or group, unless the platform assigns them. */
  private ObjectNode withId(String field) {
    if (set.members().platform().isOpenShift()) {
      return Json.object();
    }
    // The volumes are new, so any user can own them.
    int id = ImageUser.of(set.members().image()).id().or(ImageUser.OFFICIAL::id).orElseThrow();
    return Json.object().put(field, id);
  }

  /** Gives each container requests and a limit, also those that the rules have added. */
  ParsedFile withResources(String modernized) {
    ParsedFile file =
        edited(modernized, pod -> pod.allContainers().stream().map(this::resources).toList());
    for (ObjectText object : file.objects()) {
      Optional<Container> test = RestoreTestCronJob.container(object.tree());
      if (test.isPresent()) {
        JsonPointer limit = RestoreTestCronJob.field(test.get(), "resources").append(MEMORY_LIMIT);
        Edit.Within raise = new Edit.Replace(limit, StringNode.valueOf(temporaryMongodLimit()));
        return file.replace(object, file.edit(object, List.of(raise)));
      }
    }
    return file;
  }

  private String temporaryMongodLimit() {
    return BackupMemory.limitFor(set.members().memory().text());
  }

  private Edit.Within resources(Container container) {
    if (container.installsBackup()) {
      return new Edit.Put(
          container.at().appendProperty("resources"), "limits:\n  memory: 256Mi", Optional.empty());
    }
    String memory = Scalars.text(set.members().memory().text());
    String entry =
        switch (container.name()) {
          case "mongo" ->
              "# mongod sizes its cache by the memory limit. A CPU limit would delay heartbeats.\n"
                  + resources(Scalars.text(set.members().cpu()), memory, memory);
          case "backup" -> backupComment() + backupResources();
          case SeedReport.CONTAINER ->
              temporaryMongodLimit().equals(BackupMemory.LIMIT)
                  ? backupResources()
                  : backupResources(memory, memory);
          default -> resources("50m", "160Mi", "256Mi");
        };
    return PodEditor.addFields(container, entry);
  }

  private boolean hasRestoreTestJob() {
    return set.options().choosesRestoreTestJob(set.members().image());
  }

  private String backupComment() {
    if (hasRestoreTestJob()) {
      return "# A CronJob runs the restore test. A restore of these backups has the same limit.\n";
    }
    return set.options().disablesRestoreTest()
        ? "# The restore test is off. A restore of these backups has the same limit.\n"
        : "# A restore test runs a second mongod. Only a very large write makes it reach the limit.\n";
  }

  private String backupResources() {
    if (hasRestoreTestJob()) {
      return backupResources(BackupContainer.MEMORY_BESIDE_JOB, BackupMemory.LIMIT);
    }
    return backupResources(
        set.options().disablesRestoreTest()
            ? BackupContainer.MEMORY_WITHOUT_TEST
            : BackupContainer.MEMORY,
        BackupMemory.LIMIT);
  }

  private String backupResources(String request, String limit) {
    String disk = "\n    %s: %s".formatted(BackupDisk.RESOURCE, BackupContainer.DISK_BESIDE_JOB);
    return resources("50m", hasRestoreTestJob() ? request + disk : request, limit);
  }

  private static String resources(String cpu, String request, String limit) {
    return """
    resources:
      requests:
        cpu: %s
        memory: %s
      limits:
        memory: %s
    """
        .formatted(cpu, request, limit);
  }

  /** Edits the StatefulSet. It is the last object, because the rules add theirs before it. */
  private ParsedFile edited(String text, Function<PodTemplate, List<Edit.Within>> edits) {
    ParsedFile file = ParsedFile.of(set.name(), text);
    ObjectText object = file.objects().getLast();
    PodTemplate pod = PodTemplate.of(object.tree());
    return file.replace(object, file.edit(object, edits.apply(pod)));
  }
}
