import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.setkeeper.core.state.MemberKeys;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The replica set from {@code create --backup}, unchanged except for images and scheduling. */
record ReferenceSet(Harness harness, ClusterSet cluster, Path directory) {
  /** The name of the set, and of the application's database. */
  static final String NAME = "mongo";

  /** The label selector of its pods. */
  static final String PODS = "app.kubernetes.io/name=mongodb,app.kubernetes.io/instance=" + NAME;

  /**
   * Creates the set on the workers, and waits for its first base backup.
   *
   * @param options further options of {@code create}
   */
  void create(S3Bucket bucket, String mongodImage, String... options) throws Exception {
    create(bucket.credentials(), mongodImage, ElectionTimeouts::place, options);
    harness.await(
        "the first base backup", () -> awaitHealthy().at("/backup/restorable/from").isNumber());
  }

  /** Creates the set with a change, and waits until its pods are ready. */
  void create(
      Map<String, String> credentials,
      String mongodImage,
      Consumer<StatefulSet> change,
      String... options)
      throws Exception {
    List<String> all = new ArrayList<>(List.of(options));
    all.add("--backup=" + S3Bucket.REPOSITORY);
    apply(credentials, mongodImage, change, all);
  }

  /**
   * Creates or updates the set, and waits until its pods are ready. Existing Secrets are kept.
   *
   * @param options the options of {@code create}, including those for backups
   */
  void apply(
      Map<String, String> credentials,
      String mongodImage,
      Consumer<StatefulSet> change,
      List<String> options)
      throws Exception {
    Path output = Files.createTempDirectory(Files.createDirectories(directory), "manifests");
    List<String> command =
        new ArrayList<>(
            List.of(
                "create",
                NAME,
                "--mongodb-image=" + mongodImage,
                "--cpu=50m",
                "--output-dir=" + output));
    command.addAll(options);
    setkeeper(command.toArray(String[]::new));

    for (String file :
        List.of(
            "private/secrets", "access", "maintenance", "network", "restore-test", "statefulset")) {
      if (!Files.exists(output.resolve(file + ".yaml"))) {
        continue;
      }
      try (InputStream in = Files.newInputStream(output.resolve(file + ".yaml"))) {
        for (HasMetadata object : cluster.kubernetes().load(in).items()) {
          if (object instanceof StatefulSet set) {
            change.accept(set);
          } else if (object instanceof CronJob job && file.equals("restore-test")) {
            // It must not run during a measurement.
            job.getSpec().setSuspend(true);
          } else if (object instanceof PersistentVolumeClaim pvc) {
            // On the node's file system, the test would leave 15 % of the machine's disk free.
            pvc.getSpec().setStorageClassName("sized");
          } else if (object instanceof Secret secret
              && secret.getMetadata().getName().equals(NAME + "-backup")) {
            secret.getStringData().putAll(credentials);
          }
          var resource = cluster.kubernetes().resource(object).inNamespace(cluster.namespace());
          if (!(object instanceof Secret) || resource.get() == null) {
            resource.forceConflicts().serverSideApply();
          }
        }
      }
    }
    cluster.awaitRollout();
  }

  /** Waits until the set is healthy, and returns its status. */
  JsonNode awaitHealthy() throws Exception {
    return JsonMapper.shared()
        .readTree(
            setkeeper(
                "status",
                "--wait",
                "--output=json",
                "--kubeconfig=" + System.getenv("KUBECONFIG")));
  }

  /**
   * Writes the connection Secret into a directory. Only the path of the CA changes, to match it.
   */
  Path mountSecret() throws Exception {
    return mountSecret(cluster.namespace());
  }

  /** The same for the set that was restored into a namespace. */
  Path mountSecret(String namespace) throws Exception {
    Path mount = Files.createTempDirectory(directory, "connection");
    var secret =
        cluster.kubernetes().secrets().inNamespace(namespace).withName(NAME + "-app-connection");
    harness.await(
        "the connection Secret",
        () -> secret.get() instanceof Secret found && found.getData().containsKey("uri"));
    for (var entry : secret.get().getData().entrySet()) {
      Files.write(mount.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
    }
    Path uri = mount.resolve("uri");
    Files.writeString(uri, Files.readString(uri).replace("/bindings/mongodb", mount.toString()));
    return mount;
  }

  List<Pod> pods() {
    return cluster
        .kubernetes()
        .pods()
        .inNamespace(cluster.namespace())
        .withLabelSelector(PODS)
        .list()
        .getItems();
  }

  /** Connects to one mongod with the key file, which also works before it has users. */
  MongoClient connectAsMember(String pod) throws Exception {
    String key = MemberKeys.parse(secret("auth", "key")).keys().getFirst();
    SSLContext tls = FailoverSettings.trusting(writeCa(Files.createTempDirectory(directory, "ca")));
    return MongoClients.create(
        MongoClientSettings.builder()
            .applyConnectionString(
                new ConnectionString(
                    "mongodb://%s.%s.%s.svc.cluster.local/?directConnection=true"
                        .formatted(pod, NAME, cluster.namespace())))
            .credential(MongoCredential.createCredential("__system", "local", key.toCharArray()))
            .applyToSslSettings(ssl -> ssl.enabled(true).context(tls))
            .build());
  }

  /** The sidecars' user and password, for a connection string. */
  String adminLogin() {
    return secret("auth", "username")
        + ":"
        + URLEncoder.encode(secret("auth", "password"), StandardCharsets.UTF_8);
  }

  /** Takes a base backup. Unlike {@code backup now}, this does not wait for a restore test. */
  void backUp() throws Exception {
    Instant since = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    cluster
        .statefulSet()
        .edit(it ->
            it.edit()
                .editMetadata()
                .addToAnnotations("backup.setkeeper.io/copy-after", since.plusSeconds(1).toString())
                .endMetadata()
                .build());
    Pattern saved = Pattern.compile("(?s)Starting a base backup.*" + BackupLog.SAVED);
    harness.await(
        "the base backup", Command.LONGEST, () -> backupLogs(since).anyMatch(saved.asPredicate()));
  }

  Stream<String> backupLogs(Instant since) {
    return pods().stream()
        .filter(it -> it.getMetadata().getName().matches(NAME + "-\\d+"))
        .map(it ->
            cluster
                .kubernetes()
                .pods()
                .resource(it)
                .inContainer("backup")
                .sinceTime(since.truncatedTo(ChronoUnit.SECONDS).toString())
                .getLog());
  }

  /** Runs the CronJob of the restore test until the newest base backup has passed. */
  void testRestore() throws Exception {
    var batch = cluster.kubernetes().batch().v1();
    var template =
        batch
            .cronjobs()
            .inNamespace(cluster.namespace())
            .withName(NAME + "-restore-test")
            .require()
            .getSpec()
            .getJobTemplate();
    harness.await(
        "the restore test",
        () -> {
          Job job =
              new JobBuilder()
                  .withMetadata(template.getMetadata())
                  .editMetadata()
                  .withGenerateName("test-")
                  .endMetadata()
                  .withSpec(template.getSpec())
                  .build();
          var running =
              batch
                  .jobs()
                  .resource(batch.jobs().inNamespace(cluster.namespace()).resource(job).create());
          harness.await(
              "its Job",
              Command.LONGEST,
              () ->
                  running.get().getStatus().getConditions().stream()
                      .anyMatch(it -> it.getType().matches("Complete|Failed")));
          var pods = cluster.kubernetes().pods().inNamespace(cluster.namespace());
          Pod pod =
              pods.withLabel("job-name", running.get().getMetadata().getName())
                  .list()
                  .getItems()
                  .getFirst();
          String log = pods.resource(pod).inContainer("restore-test").getLog();
          System.err.print(log);
          if (running.get().getStatus().getSucceeded() == null || log.contains("FAILED")) {
            throw new IllegalStateException(log);
          }
          // Until the archive has reached the base backup, no test is due.
          return log.contains("Restore test passed");
        });
  }

  /** Writes the file {@code ca.crt} into a directory. */
  Path writeCa(Path target) throws Exception {
    return Files.writeString(target.resolve("ca.crt"), secret("tls", "ca.crt"));
  }

  private String secret(String suffix, String key) {
    var secrets = cluster.kubernetes().secrets().inNamespace(cluster.namespace());
    String encoded = secrets.withName(NAME + "-" + suffix).require().getData().get(key);
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }

  /** Keeps a run of the maintenance CronJob out of a short measurement. */
  void suspendMaintenance() {
    var cronJobs = cluster.kubernetes().batch().v1().cronjobs().inNamespace(cluster.namespace());
    cronJobs
        .withName(NAME + "-maintain")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"suspend\": true}}");
  }

  /** The node of the member with this host name. */
  String nodeOf(String member) {
    String pod = member.substring(0, member.indexOf('.'));
    return cluster
        .kubernetes()
        .pods()
        .inNamespace(cluster.namespace())
        .withName(pod)
        .get()
        .getSpec()
        .getNodeName();
  }

  private String setkeeper(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst("./setkeeper");
    command.add("--namespace=" + cluster.namespace());
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = process.inputReader().readAllAsString();
    if (process.waitFor() != 0) {
      throw new IllegalStateException(command + " failed: " + output);
    }
    return output;
  }
}
