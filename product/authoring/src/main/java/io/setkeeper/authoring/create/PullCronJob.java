package io.setkeeper.authoring.create;

import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.status.backup.RepositoryAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The manifests of the CronJob that pulls backups into an isolated repository. Its pod runs the
 * backup process in mongod's image, as a member does, and has no token. Pure.
 *
 * @param variables the settings of the pull, without secrets
 * @param size that of the work volume, which also keeps restic's cache from run to run
 */
public record PullCronJob(
    String name,
    Map<String, String> variables,
    String schedule,
    String mongodImage,
    String backupImage,
    String size,
    Optional<String> storageClass) {
  private static final String TEMPLATE =
      """
      # Apply this to another Kubernetes cluster than production's. It needs two Secrets with restic's
      # variables, such as RESTIC_PASSWORD, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY:
      #   %1$s-source    for the set's repository, with keys that may only read
      #   %1$s-isolated  for the isolated repository, with a password of its own
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: %2$s
      spec:
        accessModes: [ReadWriteOnce]%3$s
        resources:
          requests:
            storage: %4$s
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: %2$s
      spec:
        schedule: %5$s
        concurrencyPolicy: Forbid
        startingDeadlineSeconds: 3600
        successfulJobsHistoryLimit: 1
        failedJobsHistoryLimit: 1
        jobTemplate:
          spec:
            # The next run completes whatever this one leaves unfinished.
            backoffLimit: 0
            activeDeadlineSeconds: 86400
            # A failed Job keeps alerts such as KubeJobFailed firing until it is deleted.
            ttlSecondsAfterFinished: 3600
            template:
              # The proxy of a service mesh would keep the pod from finishing.
              metadata:
                labels:
                  sidecar.istio.io/inject: "false"
                annotations:
                  linkerd.io/inject: disabled
              spec:
                restartPolicy: Never
                automountServiceAccountToken: false
                enableServiceLinks: false
                securityContext:
                  fsGroup: 999
                initContainers:
                - %6$s
                containers:
                - name: pull
                  image: %7$s
                  command: [/opt/setkeeper/java/bin/java, "@/opt/setkeeper/backup"]
                  args: [%8$s]
                  workingDir: /work
                  terminationMessagePolicy: FallbackToLogsOnError
                  env:
      %9$s
                  envFrom:
                  - secretRef: {name: %1$s-source}
                  - prefix: %10$s
                    secretRef: {name: %1$s-isolated}
                  resources:
                    requests: {cpu: 50m, memory: %11$s}
                    limits: {memory: 2560Mi}
                  securityContext:
                    runAsNonRoot: true
                    runAsUser: 999
                    readOnlyRootFilesystem: true
                    allowPrivilegeEscalation: false
                    capabilities:
                      drop: [ALL]
                    seccompProfile:
                      type: RuntimeDefault
                  volumeMounts:
                  - {name: backup-program, mountPath: /opt/setkeeper, readOnly: true}
                  - {name: work, mountPath: /work}
                  - {name: ca, mountPath: /etc/setkeeper/ca, readOnly: true}
                volumes:
                - name: backup-program
                  emptyDir: {}
                - name: work
                  persistentVolumeClaim: {claimName: %2$s}
                # For a private CA, add ca.crt to a Secret, and RESTIC_CACERT with the path of that file.
                - name: ca
                  projected:
                    sources:
                    - secret: {name: %1$s-source, optional: true, items: [{key: ca.crt, path: source.crt}]}
                    - secret: {name: %1$s-isolated, optional: true, items: [{key: ca.crt, path: isolated.crt}]}
      """;

  /** Refuses a repository that a manifest can't name. */
  public static void check(RepositoryAddress address) {
    if (!address.isReachedByResticAlone()) {
      throw new CommandException(
          "A pod can't reach the repository " + address,
          "Name storage such as s3:https://s3.example.org/shop, or run backup pull from cron on a machine");
    }
    if (!address.toString().equals(address.text())) {
      throw new CommandException(
          "The address %s has a password, which would be in the manifest".formatted(address),
          "Remove it, and put RESTIC_REST_USERNAME and RESTIC_REST_PASSWORD into the Secret");
    }
  }

  /** The YAML documents. It fails if a value is invalid. */
  public String text() {
    require(
        "NAME",
        name,
        name.matches("[a-z]([-a-z0-9]{0,50}[a-z0-9])?"),
        "up to 52 lower-case letters, digits and '-'");
    require(
        "--schedule",
        schedule,
        MaintenanceAnnotations.error(MaintenanceAnnotations.SCHEDULE, schedule).isEmpty(),
        "a cron schedule, such as '0 * * * *'");
    require(
        "--work-volume",
        size,
        Quantity.parse(size).filter(it -> it.bytes() >= 1L << 30).isPresent(),
        "a size of at least 1Gi");
    require("--mongodb-image", mongodImage, mongodImage.matches("[\\w./:@-]+"), "NAME:TAG");
    require("--backup-image", backupImage, backupImage.matches("[\\w./:@-]+"), "NAME:TAG");
    Map<String, String> all = new LinkedHashMap<>(variables);
    if (Platform.dependsOnKernel(mongodImage)) {
      all.put(MongodSpec.TUNABLES, Platform.KERNEL_WORKAROUND);
    }
    return TEMPLATE.formatted(
        name,
        Scalars.text(name),
        storageClass.map(it -> "\n  storageClassName: " + Scalars.text(it)).orElse(""),
        size,
        Scalars.text(schedule),
        Yaml.item(BackupContainer.installation(backupImage)).indent(12).strip(),
        Scalars.text(mongodImage),
        PullProtocol.COMMAND,
        all.entrySet().stream()
            .map(
                it ->
                    "- name: %s\n  value: %s"
                        .formatted(it.getKey(), Scalars.text(it.getValue().replace("$", "$$"))))
            .collect(Collectors.joining("\n"))
            .indent(12)
            .stripTrailing(),
        PullProtocol.ISOLATED,
        "false".equals(variables.get(PullProtocol.RESTORE_TEST)) ? "512Mi" : "1Gi");
  }

  private static void require(String option, String value, boolean isValid, String allowed) {
    if (!isValid) {
      throw new CommandException("%s can't be '%s'".formatted(option, value), "Use " + allowed);
    }
  }
}
