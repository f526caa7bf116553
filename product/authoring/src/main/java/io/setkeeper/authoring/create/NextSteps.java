package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Plural;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code create} tells its user. Pure.
 *
 * @param cluster the options that name the cluster, with a space before each
 */
public record NextSteps(NewSet set, ManifestDirectory directory, String cluster) {
  public String text(SetFiles files) {
    if (set.join().isPresent()) {
      String path = ShellWord.of(directory.path().toString());
      return joining(files, List.of("kubectl apply -f " + path + cluster), notes());
    }
    return String.join("\n", written(files), commands(), application()) + listed(notes().stream());
  }

  /** The text for the chart's values. */
  public String text(SetFiles files, JoinValues values) {
    return joining(
        files,
        values.commands(directory.path(), cluster),
        set.options().backup().isPresent()
            ? backupNotes()
            : List.of(
                "The set has no backups. To add them, set backup.secret: docs/deploy/helm.md"));
  }

  private String joining(SetFiles files, List<String> install, List<String> notes) {
    JoinSettings join = set.join().orElseThrow();
    List<String> commands = new ArrayList<>();
    if (!set.namespace().equals("default")
        && !join.annotations()
            .getOrDefault(Annotations.JOIN_SOURCE, "")
            .startsWith(set.namespace() + "/")) {
      commands.add("kubectl create namespace " + set.namespace() + cluster);
    }
    if (files.hasSecrets()) {
      commands.add("kubectl create -f " + ShellWord.of(directory.secrets().toString()) + cluster);
    }
    commands.addAll(install);
    commands.add(
        "kubectl rollout status statefulset/%s -n %s%s"
            .formatted(set.name(), set.namespace(), cluster));
    commands.add(onCluster("status"));
    return """
    Wrote %s for the namespace %s: %s of %s with %s each, %s the replica set %s.
    %s
    Start the new members. They sync hidden and without votes, so the running set does not depend on them:
    %s
    %s
    """
            .formatted(
                set.name(),
                set.namespace(),
                pods(),
                set.members().image(),
                set.members().storage(),
                join.purpose().relation(),
                join.setName(),
                paths(files) + (cluster.isEmpty() ? "\n" + takenNames() : ""),
                String.join("\n", commands).indent(2) + admissionPolicy(),
                join.purpose()
                    .afterSync(this::onCluster, ShellWord.of(directory.path().toString())))
        + listed(Stream.concat(join.notes().stream(), notes.stream()));
  }

  private static String listed(Stream<String> notes) {
    return notes.collect(Collectors.joining("\n- ", "\nBefore you continue:\n- ", "\n"));
  }

  private String written(SetFiles files) {
    NewSet.Members members = set.members();
    return "Wrote the %s %s for the namespace %s: %s of %s, with authentication and TLS.\n"
            .formatted(
                set.sharding().isPresent() ? "sharded cluster" : "replica set",
                set.name(),
                set.namespace(),
                pods(),
                members.image())
        + paths(files);
  }

  private String paths(SetFiles files) {
    return files.manifests().stream()
            .map(file -> "  " + directory.path().resolve(file.name()) + "\n")
            .collect(Collectors.joining())
        + "  %s (passwords and keys; Git ignores it)\n".formatted(directory.secrets());
  }

  private String pods() {
    int replicas = set.members().replicas();
    String members = Plural.of(replicas, "member");
    return set.sharding()
        .map(it ->
            "%s with %s, %s and %s"
                .formatted(
                    Plural.of(it.shards(), "shard"),
                    members,
                    Plural.of(Math.min(ClusterParts.CONFIG_SERVERS, replicas), "config server"),
                    Plural.of(it.routers(), "router")))
        .orElse(members);
  }

  private String commands() {
    String path = ShellWord.of(directory.path().toString());
    List<String> commands = new ArrayList<>();
    if (!set.namespace().equals("default")) {
      commands.add("kubectl create namespace " + set.namespace());
    }
    commands.add("kubectl create -f " + ShellWord.of(directory.secrets().toString()));
    commands.add("kubectl apply -f " + path);
    String local = "Try it on this machine:\n  setkeeper up -f %s\n\n".formatted(path);
    if (!cluster.isEmpty()) {
      commands.replaceAll(it -> it + cluster);
      commands.add(onCluster("status") + " --wait");
      return local
          + "Run it on the cluster:\n"
          + String.join("\n", commands).indent(2)
          + admissionPolicy()
          + "\nSee what production still needs:\n  setkeeper check %s -n %s%s\n"
              .formatted(path, set.namespace(), cluster);
    }
    for (String name : set.statefulSets()) {
      commands.add("kubectl rollout status statefulset/%s -n %s".formatted(name, set.namespace()));
    }
    commands.add(onCluster("status"));
    return local
        + takenNames()
        + "\nRun it on the cluster:\n"
        + String.join("\n", commands).indent(2)
        + admissionPolicy();
  }

  private String admissionPolicy() {
    return AdmissionPolicy.advice(set.options().kubernetes(), cluster);
  }

  /** An application of the same name often has these, and kubectl apply would overwrite them. */
  private String takenNames() {
    String tls = set.names().secret();
    String certificate =
        set.certificates() instanceof CertificateSource.ManagedCa
                || set.certificates() instanceof CertificateSource.Issuer
            ? " certificate/" + tls
            : "";
    return """
    Check that the names are free. If this lists anything, create the set with another name:
      kubectl get %1$s secret/%2$s%3$s --ignore-not-found -n %4$s%5$s
    """
        .formatted(
            set.statefulSets().stream()
                .map("statefulset/%1$s service/%1$s"::formatted)
                .collect(Collectors.joining(" ")),
            tls,
            certificate,
            set.namespace(),
            cluster);
  }

  /** A command for this set. Without a cluster's name, it would go to the sandbox. */
  private String onCluster(String subcommand) {
    return "setkeeper %s %s -n %s%s"
        .formatted(
            subcommand,
            set.name(),
            set.namespace(),
            cluster.isEmpty() ? " --context CONTEXT" : cluster);
  }

  private String application() {
    return """
    Add this to your application's pod. It authenticates as %1$s, to the database %2$s:
      containers:
      - name: app
        env:
        - name: MONGODB_URI
          valueFrom: {secretKeyRef: {name: %3$s, key: uri}}
        volumeMounts:
        - {name: mongodb, mountPath: /bindings/mongodb, readOnly: true}
      volumes:
      - name: mongodb
        secret: {secretName: %3$s}
    """
        .formatted(set.user().name(), set.user().database(), set.connectionSecret());
  }

  private List<String> backupNotes() {
    return List.of(
        set.options().backupIdentity().isPresent()
            ? "The backups' password is in %s.".formatted(directory.secrets())
            : "Add the credentials of the storage to the Secret %s-backup in %s."
                .formatted(set.name(), directory.secrets()),
        "Keep a copy of that file outside the cluster. Nobody can read the backups without it.");
  }

  private List<String> notes() {
    ModernizeOptions options = set.options();
    String modernize =
        "setkeeper modernize --in-place " + ShellWord.of(directory.path().toString()) + cluster;
    List<String> notes = new ArrayList<>();
    if (!options.imageGiven() && options.image().startsWith("setkeeper/")) {
      notes.add(
          "No registry has %s. Push it (docs/deploy/images.md#push-the-images), and name it:\n  %s --sidecar-image IMAGE"
              .formatted(options.image(), modernize));
    }
    Platform platform = set.members().platform();
    boolean hasWorkaround =
        Platform.KERNEL_WORKAROUND.equals(platform.env().get(MongodSpec.TUNABLES));
    if (Platform.dependsOnKernel(set.members().image()) && (hasWorkaround || cluster.isEmpty())) {
      notes.add(
          "For nodes with Linux 6.19 or later, mongod %s %s=%s: docs/deploy/scheduling.md#linux-kernels"
              .formatted(
                  hasWorkaround ? "has" : "may need --mongod-env",
                  MongodSpec.TUNABLES,
                  Platform.KERNEL_WORKAROUND));
    }
    if (platform.isOpenShift()) {
      notes.add("The pods have no user or group ID, because OpenShift assigns them.");
    }
    if (set.members().replicas() < 3) {
      notes.add("With fewer than three members, writes stop whenever a pod is unavailable.");
    }
    options
        .storageClass()
        .filter(_ -> cluster.isEmpty())
        .ifPresent(name ->
            notes.add("The cluster needs the StorageClass: kubectl get storageclass " + name));
    if (options.storageClass().isEmpty() && cluster.isEmpty()) {
      notes.add(
          "The cluster needs a default StorageClass, which EKS lacks. To name a class: %s --storage-class NAME"
              .formatted(modernize));
    }
    boolean isMaintained = options.maintenance().cronJob().orElse(false);
    if (isMaintained
        && cluster.isEmpty()
        && !options.maintenance().annotations().containsKey(MaintenanceAnnotations.MAX_STORAGE)) {
      notes.add(
          "To let the volumes grow before they fill: %s --max-storage SIZE".formatted(modernize));
    }
    if (set.hasTls()) {
      notes.add(
          switch (set.certificates()) {
            case CertificateSource.Given _ ->
                "Nothing renews your certificate: docs/security/tls.md";
            case CertificateSource.OwnCa _, CertificateSource.ExistingCa _ ->
                isMaintained
                    ? "The CronJob %s renews the certificate before it expires."
                        .formatted(MaintenanceCronJob.nameFor(set.name()))
                    : "Nothing renews the certificate. Before it expires, run:\n  "
                        + onCluster("rotate certificates");
            case CertificateSource.ManagedCa _ -> "The cluster needs cert-manager.";
            case CertificateSource.Issuer(String kind, String name) ->
                "The cluster needs cert-manager, and a private CA as the %s %s."
                    .formatted(kind, name);
          });
    }
    options
        .network()
        .external()
        .filter(it -> it.pattern().isPresent())
        .ifPresent(it ->
            notes.add(
                "%s must resolve to the pods' Services. To test that:\n  %s"
                    .formatted(it, onCluster("uri --external"))));
    options
        .network()
        .memberNames()
        .flatMap(RoutableNames::inUse)
        .ifPresent(it ->
            notes.add(
                "%s must lead to the pods' Services, for all members and clients. To test that from here:\n  %s\n  Each pod must also reach its own name. On AWS, that needs an annotation: docs/deploy/member-names.md#aws-load-balancers"
                    .formatted(it, onCluster("uri --external"))));
    if (options.backup().isPresent()) {
      notes.addAll(backupNotes());
      boolean hasJob = options.choosesRestoreTestJob(set.members().image());
      boolean isTestedInPod = !hasJob && !options.disablesRestoreTest();
      BackupDisk.volumeFor(set.members().storage().bytes())
          .filter(_ -> hasJob && options.choosesWorkVolume())
          .filter(_ -> options.restoreTestVolume().isEmpty())
          .ifPresent(size ->
              notes.add(
                  "The restore test gets a volume of %s. To use a node's disk instead:\n  %s --restore-test-volume none"
                      .formatted(size, modernize)));
      BackupDisk.volumeFor(set.members().storage().bytes())
          .filter(_ -> options.choosesWorkVolume())
          .filter(_ -> BackupDisk.needsCopy(isTestedInPod, set.members().image()))
          .ifPresent(size ->
              notes.add(
                  "Each pod gets a work volume of %s for the backups. To use the node's disk instead:\n  %s --backup-work-volume none"
                      .formatted(size, modernize)));
    } else {
      notes.add(
          "The %s has no backups. To add them: %s --backup REPOSITORY%s"
              .formatted(
                  set.sharding().isPresent() ? "cluster" : "set",
                  modernize,
                  set.members().replicas() < 3 ? " --backup-pause-writes" : ""));
    }
    if (set.sharding().filter(it -> it.routers() == 1).isPresent()) {
      notes.add("With one router, all requests fail whenever its pod is unavailable.");
    }
    if (set.sharding().isPresent()) {
      notes.add(
          "A collection stays on one shard until you shard it: docs/sharding/create.md#choose-a-shard-key");
      notes.add(
          "To grow later: setkeeper add shard -f " + ShellWord.of(directory.path().toString()));
    }
    return notes;
  }
}
