package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.BackupOptions;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files with which the Helm chart joins a running replica set: its values, and the Secrets that
 * they name.
 */
public record JoinValues(NewSet set, JoinSettings join) {
  private static final String FILE = "values.yaml";

  /** The options of {@code create} that reach the values, besides those for the source. */
  private static final Set<String> OPTIONS =
      Set.of(
          "--chart-values",
          "--standby-of",
          "--output-dir",
          "--namespace",
          "--context",
          "--kubeconfig",
          "--replicas",
          "--mongodb-image",
          "--sidecar-image",
          "--storage",
          "--storage-class",
          "--oplog-size",
          "--oplog-retention",
          "--cpu",
          "--memory",
          "--mongod-env",
          "--openshift",
          "--spread",
          "--cluster-domain",
          "--database",
          "--user",
          "--roles",
          "--backup",
          "--backup-ca",
          "--backup-identity",
          "--backup-image",
          "--backup-keep",
          "--backup-pause-writes",
          "--backup-snapshots",
          "--backup-work-volume",
          "--no-restore-test",
          "--member-names",
          "--external-service",
          "--issuer",
          "--cluster-issuer",
          "--image-pull-secret");

  /** Refuses an option of {@code create} that would have no effect on the values. */
  public static void requireSupported(String option) {
    if (!OPTIONS.contains(option) && !option.startsWith("--join")) {
      throw new CommandException(
          option + " can't be combined with --chart-values",
          "Omit it, and add the chart's value to the written file: docs/deploy/helm.md");
    }
  }

  public SetFiles files(Instant now) {
    if (!join.setName().matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
      throw new CommandException(
          "The chart does not accept the source's replica set name '%s'".formatted(join.setName()),
          "Omit --chart-values, to get manifests");
    }
    List<ObjectNode> secrets = new ArrayList<>();
    join.authentication().ifPresent(_ -> secrets.add(SetFiles.authSecret(set)));
    secrets.addAll(join.declaredSecrets());
    if (set.hasTls() && !(set.certificates() instanceof CertificateSource.Issuer)) {
      secrets.addAll(set.certificates().objects(set.names(), now));
    }
    set.options().backup().map(this::backupSecret).ifPresent(secrets::add);
    Source values =
        new Source(FILE, "# Values for Setkeeper's chart.\n" + Yaml.block(values()) + "\n");
    return new SetFiles(
        Stream.concat(join.file(join.sourcePolicies()).stream(), Stream.of(values)).toList(),
        SetFiles.ofObjects(Map.of(set.name(), secrets)).secrets(),
        List.of());
  }

  private ObjectNode values() {
    NewSet.Members members = set.members();
    ObjectNode values =
        Json.object().put("fullnameOverride", set.name()).put("replicaSet", join.setName());
    values.put("replicas", members.replicas()).put("clusterDomain", set.domain());
    set.podLabels().forEach(values.putObject("labels")::put);
    source(values);
    set.options()
        .oplog()
        .values()
        .forEach((key, value) ->
            Json.with(values, "oplog")
                .put(key.equals(Annotations.OPLOG_SIZE) ? "size" : "minRetention", value));
    ObjectNode mongod = values.putObject("mongod").put("image", members.image());
    Json.with(mongod, "resources", "requests")
        .put("cpu", members.cpu())
        .put("memory", members.memory().text());
    Json.with(mongod, "resources", "limits").put("memory", members.memory().text());
    members.platform().env().forEach((name, value) -> Json.with(mongod, "env").put(name, value));
    if (members.platform().isOpenShift()) {
      mongod.putObject("securityContext").put("runAsUser", "");
      values.putObject("podSecurityContext").put("fsGroup", "");
    }
    if (set.options().network().ipv6Cluster()) {
      mongod.put("ipv6", true);
    }
    if (set.options().imageGiven()) {
      values.putObject("keeper").put("image", set.options().image());
    }
    set.pullSecrets().forEach(it -> Json.list(values, "imagePullSecrets").add(it));
    ObjectNode storage = values.putObject("storage").put("size", members.storage().text());
    set.options().storageClass().ifPresent(it -> storage.put("className", it));
    set.options().network().memberNames().ifPresent(it -> values.put("memberNames", it.toString()));
    set.options()
        .network()
        .externalType()
        .ifPresent(it -> values.putObject("external").put("serviceType", it.name()));
    set.options().spread().ifPresent(it -> values.putObject("zones").put("spread", it.name()));
    security(values);
    set.options().backup().ifPresent(it -> backup(values.putObject("backup"), it));
    join.declarations()
        .forEach((kind, secrets) ->
            secrets.stream()
                .map(Json::name)
                .forEach(it ->
                    Json.with(values, kind.word() + "s")
                        .putObject(it.replace('.', '-'))
                        .put("secret", it)));
    return values;
  }

  /** The chart reads the repository and its password from one Secret. */
  private ObjectNode backupSecret(BackupOptions backup) {
    ObjectNode secret = Meta.create("v1", "Secret", set.namespace(), set.name() + "-backup");
    ObjectNode data = secret.putObject("stringData");
    data.put("RESTIC_REPOSITORY", backup.repository()).put("RESTIC_PASSWORD", backup.password());
    set.options()
        .backupIdentity()
        .ifPresent(it -> it.storageVariables(backup.repository()).forEach(data::put));
    return secret;
  }

  private void backup(ObjectNode values, BackupOptions backup) {
    ModernizeOptions options = set.options();
    values.put("secret", Json.name(backupSecret(backup)));
    backup.keep().ifPresent(it -> values.put("keep", it));
    backup.ca().ifPresent(it -> values.put("caSecret", it));
    options.backupIdentity().ifPresent(it -> values.put("identity", it.text()));
    if (options.pausesWrites()) {
      values.put("pauseWrites", true);
    }
    if (options.disablesRestoreTest()) {
      values.put("restoreTest", false);
    }
    if (options.movesRestoreTest()) {
      Json.with(values, "restoreTestJob").put("enabled", true);
    }
    options
        .restoreTestVolume()
        .ifPresent(it -> Json.with(values, "restoreTestJob").put("volumeSize", it.text()));
    options.backupImage().ifPresent(it -> values.put("image", it));
    options.snapshotClass().ifPresent(it -> values.put("snapshotClass", it));
    options
        .backupWorkVolume()
        .ifPresent(size -> {
          ObjectNode volume = values.putObject("workVolume").put("size", size.text());
          options.storageClass().ifPresent(it -> volume.put("className", it));
        });
  }

  private void source(ObjectNode root) {
    ObjectNode values = root.putObject("join");
    join.annotations()
        .forEach((key, value) -> {
          switch (key) {
            case Annotations.JOIN_SEEDS ->
                Stream.of(value.split(",", -1)).forEach(values.putArray("seeds")::add);
            case Annotations.JOIN_STANDBY -> values.put("standby", true);
            case Annotations.JOIN_ID -> values.put("replicaSetId", value);
            case Annotations.JOIN_SOURCE -> values.put("source", value);
            default -> Json.with(root, "statefulSet", "annotations").put(key, value);
          }
        });
    join.peers().forEach(it -> Json.list(values, "from").add(it));
  }

  /** The values that are false override those of values-production.yaml. */
  private void security(ObjectNode values) {
    ObjectNode auth = values.putObject("auth").put("generate", false);
    join.authentication()
        .ifPresent(it ->
            auth.put("secret", set.authSecret())
                .put("mode", it.mode().name().toLowerCase(Locale.ROOT)));
    ObjectNode tls = values.putObject("tls").put("generate", false);
    if (set.hasTls()) {
      tls.put("mode", join.tlsMode().toString())
          .put("clientsWithoutCertificates", join.anyClient());
      if (set.certificates() instanceof CertificateSource.Issuer(String kind, String name)) {
        tls.put(kind.equals("Issuer") ? "issuer" : "clusterIssuer", name);
      } else {
        tls.put("secret", set.names().secret());
      }
    }
    ObjectNode users = values.putObject("users").put("app", false);
    if (set.declaresUser()) {
      ObjectNode user =
          users
              .putObject("app")
              .put("name", set.user().name())
              .put("database", set.user().database());
      Stream.of(set.user().roles().split("[,\\s]+", -1))
          .filter(it -> !it.isEmpty())
          .forEach(user.putArray("roles")::add);
    }
  }

  /** The commands that install the files, after the Secrets. */
  List<String> commands(Path directory, String cluster) {
    String helm =
        "helm install %s deploy/chart -n %s -f deploy/chart/values-production.yaml -f %s%s"
            .formatted(
                set.name(),
                set.namespace(),
                ShellWord.of(directory.resolve(FILE).toString()),
                cluster.replace(" --context ", " --kube-context "));
    return join.sourcePolicies().isEmpty()
        ? List.of(helm)
        : List.of(
            "kubectl apply -f "
                + ShellWord.of(directory.resolve(join.purpose().policyFile()).toString())
                + cluster,
            helm);
  }
}
