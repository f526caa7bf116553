package io.setkeeper.authoring.create;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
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
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.StringNode;

/**
 * The part of a new set that no rule of {@code modernize} adds, because it would break a set that
 * runs: authentication, TLS, mongod's user, and resources.
 */
record BaseManifest(NewSet set) {
  private static final JsonPointer MEMORY_LIMIT = JsonPointer.compile("/limits/memory");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");
  private static final JsonPointer ANNOTATIONS = JsonPointer.compile("/metadata/annotations");

  /** The comments for generated list items, by the pattern with which the item begins. */
  private static final Map<String, String> COMMENTS =
      Map.of(
          "\"--keyFile\"",
              "Members authenticate to each other with the key file, and clients must authenticate too.",
          "\"--tlsMode\"", "Every client needs TLS, but no certificate of its own.",
          "name: tls\n +projected:", "The files of the second Secret hide those of the first.",
          "name: keeper-key\n +secret:",
              "292 is the mode 0444: mongod and the sidecar are different users.");

  private String securityContext() {
    return forPlatform(
        """
        # Required by the Pod Security Standard "restricted".
        securityContext:
          runAsUser: %d
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        """
            .formatted(uid()));
  }

  /** Removes the lines with a user or group ID if the platform assigns them. */
  private String forPlatform(String yaml) {
    return set.members().platform().isOpenShift()
        ? yaml.replaceAll("(?m)^ +(runAsUser|fsGroup): .*\\R", "")
        : yaml;
  }

  /** Removes what the source of a joining set rules out. */
  private String forSource(String yaml) {
    String text =
        set.declaresUser() ? yaml : yaml.replaceFirst(" +#.*\\R +setkeeper.io/users: .*\\R", "");
    if (set.authMode() == AuthMode.OFF) {
      text = text.replaceFirst(" +initContainers:\\R.*\\R.*\\R", "");
    }
    return text;
  }

  /** Adds the annotations of a joining set. Its source's tags may look like placeholders. */
  private String annotated(String text) {
    String annotations = set.join().map(it -> Yaml.map(it.allAnnotations(), 4) + "\n").orElse("");
    return text.replace("  annotations:\n", "  annotations:\n" + annotations);
  }

  /** The Service and the StatefulSet, for the rules. */
  String text() {
    Map<String, String> values = new HashMap<>();
    values.put("name", set.name());
    values.put("setName", set.join().map(JoinSettings::setName).orElse(set.name()));
    values.put("namespace", set.namespace());
    values.put("domain", set.domain());
    values.put("labels", "app.kubernetes.io/name=mongodb,app.kubernetes.io/instance=" + set.name());
    values.put("image", set.members().image());
    values.put("sidecar", set.options().image());
    values.put("storage", set.members().storage().text());

    values.put("userSecret", set.userSecret());

    values.replaceAll((_, value) -> Scalars.text(value));
    values.put("replicas", Integer.toString(set.members().replicas()));
    values.put("uid", Integer.toString(uid()));
    String text =
        PLACEHOLDER
            .matcher(forPlatform(forSource(template("base.yaml"))))
            .replaceAll(found ->
                Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)))));
    return edited(readable(edited(annotated(text), this::security).text()), this::additions).text();
  }

  private List<Edit.Within> security(PodTemplate pod) {
    PodEditor editor = PodEditor.ofCopy(pod);
    if (set.authMode() != AuthMode.OFF) {
      // The file only has the name of the init container, to hold its place and its comment.
      editor.initContainers().set(List.of());
      new PodAuthentication(set.authSecret(), KeyDelivery.COPY).applyTo(editor, set.authMode());
    }
    if (!set.hasTls()) {
      return editor.edits();
    }
    TlsSecret secret = new TlsSecret(set.names().secret(), TlsSecret.CERTIFICATE, TlsSecret.CA);
    new PodTls(
            TlsUse.of(set.tlsMode()),
            Optional.of(secret),
            set.join().map(JoinSettings::anyClient).orElse(true))
        .applyTo(editor);
    if (set.certificates() instanceof CertificateSource.Issuer) {
      PodTls.mountActiveSecret(editor);
    }
    return editor.edits();
  }

  /** Adds the comments, unquotes the paths, and puts the init container's command on one line. */
  private String readable(String generated) {
    String text = generated.replaceAll("\"(/etc/[\\w/.-]+)\"", "$1");
    for (Map.Entry<String, String> it : COMMENTS.entrySet()) {
      String comment =
          it.getKey().startsWith("\"--")
              ? set.purpose().map(JoinPurpose::optionComment).orElse(it.getValue())
              : it.getValue();
      text = text.replaceFirst("( +)- " + it.getKey(), "$1# " + comment + "\n$0");
    }
    return Pattern.compile("command:\n +- (install(\n +- .*)+)")
        .matcher(text)
        .replaceFirst(it -> "command: [%s]".formatted(it.group(1).replaceAll("\n +- ", ", ")));
  }

  /** The volumes are new, so any user can own them. */
  private int uid() {
    return ImageUser.of(set.members().image()).id().or(ImageUser.OFFICIAL::id).orElseThrow();
  }

  private List<Edit.Within> additions(PodTemplate pod) {
    List<Edit.Within> edits = new ArrayList<>();
    for (Container container :
        Stream.concat(pod.initContainers().stream(), Stream.of(pod.containers().getFirst()))
            .toList()) {
      edits.add(PodEditor.addFields(container, securityContext()));
    }
    if (!set.members().platform().env().isEmpty()) {
      String variables =
          set.members().platform().env().entrySet().stream()
              .map(it ->
                  "\n- name: %s\n  value: %s"
                      .formatted(Scalars.text(it.getKey()), Scalars.text(it.getValue())))
              .collect(Collectors.joining());
      edits.add(PodEditor.addFields(pod.containers().getFirst(), "env:" + variables));
    }
    if (!set.pullSecrets().isEmpty()) {
      String names =
          set.pullSecrets().stream()
              .map(name -> "\n- name: " + Scalars.text(name))
              .collect(Collectors.joining());
      edits.add(PodEditor.addFields(pod, "imagePullSecrets:" + names));
    }
    set.options()
        .storageClass()
        .ifPresent(name ->
            edits.add(
                annotation(
                    Annotations.STORAGE_CLASS,
                    name,
                    "The cluster has this StorageClass, so setkeeper check does not look for"
                        + " it in these files.")));
    // Also without backups, because modernize may add them later.
    edits.add(
        annotation(
            Annotations.SANDBOX_BACKUPS,
            "false",
            "setkeeper up disables backups, so that a local sandbox never writes to their"
                + " repository."));
    return edits;
  }

  private static Edit.Within annotation(String key, String value, String comment) {
    return new Edit.Put(
        ANNOTATIONS,
        "# %s\n%s: %s\n".formatted(comment, key, Scalars.text(value)),
        Optional.empty());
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

  static String template(String file) {
    try (InputStream in = Objects.requireNonNull(BaseManifest.class.getResourceAsStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
