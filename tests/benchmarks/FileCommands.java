import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The rows of {@link Commands} that need no running set. */
record FileCommands(Timings timings, Path directory, Random random) {
  private static final String SET =
      """
      apiVersion: v1
      kind: Service
      metadata:
        name: db-NUMBER
      spec:
        clusterIP: None
        selector:
          app: db-NUMBER
        ports:
        - port: 27017
      ---
      apiVersion: apps/v1beta1
      kind: StatefulSet
      metadata:
        name: db-NUMBER
      spec:
        serviceName: db-NUMBER
        replicas: REPLICAS
        template:
          metadata:
            labels:
              app: db-NUMBER
          spec:
            containers:
            # The database.
            - name: mongo
              image: mongo:RELEASE
              command: [mongod, --replSet, rs0, --smallfiles]
              ports:
              - containerPort: 27017
              volumeMounts:
              - name: data
                mountPath: /data/db
            - name: mongo-sidecar
              image: cvallance/mongo-k8s-sidecar
              env:
              - name: MONGO_SIDECAR_POD_LABELS
                value: app=db-NUMBER
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes: [ReadWriteOnce]
            resources:
              requests:
                storage: 1Gi
      """;

  /** Each StatefulSet of the old recipe comes with some ConfigMaps of an application. */
  void manifests(int sets) throws Exception {
    Path old = Files.createDirectory(directory.resolve("old-" + sets));
    Files.writeString(old.resolve("all.yaml"), String.join("---\n", objects(sets)));
    Path modern = directory.resolve("modern-" + sets);
    String modernize = "./setkeeper modernize --sidecar-image=setkeeper/keeper:1";
    var _ = Timings.once(Timings.command(modernize, "-o", modern.toString(), old.toString()));

    againstKustomize(old);
    time("`modernize`", modernize, old.toString());
    againstKustomize(modern);
    time("`modernize`, with nothing to change", modernize, modern.toString());
    time("`check`", "./setkeeper check", modern.toString());
  }

  private List<String> objects(int sets) {
    List<String> objects = new ArrayList<>();
    for (int set = 0; set < sets; set++) {
      objects.add(
          SET.replace("NUMBER", "" + set)
              .replace("REPLICAS", "" + (3 + 2 * random.nextInt(3)))
              .replace("RELEASE", random.nextBoolean() ? "7.0" : "8.0"));
      for (int map = random.nextInt(8); map > 0; map--) {
        StringBuilder text = new StringBuilder("apiVersion: v1\nkind: ConfigMap\n");
        text.append("metadata:\n  name: app-%d-%d\ndata:\n".formatted(set, map));
        for (int key = random.nextInt(1, 60); key > 0; key--) {
          text.append("  key%d: %s\n".formatted(key, "v".repeat(random.nextInt(1, 200))));
        }
        objects.add(text.toString());
      }
    }
    return objects;
  }

  private void againstKustomize(Path manifests) throws Exception {
    Path copy = Files.createTempDirectory(directory, "kustomize");
    Files.copy(manifests.resolve("all.yaml"), copy.resolve("all.yaml"));
    Files.writeString(copy.resolve("kustomization.yaml"), "resources: [all.yaml]\n");
    against("`kubectl kustomize`", "kubectl kustomize", copy.toString());
  }

  /** The baseline is the chart of {@code helm create}, which has no shards. */
  void shards(int shards) throws Exception {
    Path starter = directory.resolve("starter-" + shards);
    Command.run("helm4", "create", starter.toString());
    against("`helm template` of a new chart", "helm4 template", starter.toString());
    time(
        "`helm template`",
        "helm4 template shop deploy/chart --set=secureDefaults=false,mongod.image=mongo:8.0,sharding.shards="
            + shards);
    String files = directory.resolve("cluster-" + shards).toString();
    String create =
        "./setkeeper create shop --sidecar-image=setkeeper/keeper:1 --backup=s3:https://s3.example.org/shop";
    timings.add(
        "`create --shards`",
        () -> Timings.once(Timings.command(create, "--shards=" + shards, "-o", files)));
    timings.add(
        "`add shard`", () -> Timings.once(Timings.command("./setkeeper add shard -f", files)));
    time("`check`", "./setkeeper check", files);
  }

  /** A repository with a base backup a day, and a segment of the oplog an hour. */
  void backups(int days) throws Exception {
    Path repository = directory.resolve("repository-" + days);
    String variables = "env RESTIC_PASSWORD=secret RESTIC_CACHE_DIR=" + directory.resolve("cache");
    String restic = variables + " restic --quiet -r " + repository;
    run(restic + " init");
    run(restic + " backup examples/mongo");
    SnapshotHistory history =
        new SnapshotHistory(run(restic + " cat masterkey"), run(restic + " snapshots --json"));
    long end = Instant.now().getEpochSecond() - random.nextInt(3600);
    for (String tags : SnapshotHistory.tags(end, days, 0, false)) {
      SnapshotHistory.File file = history.file(tags);
      Files.write(repository.resolve("snapshots").resolve(file.id()), file.bytes());
    }

    against("`restic snapshots`", restic + " snapshots --json");
    time("`backup list --from`", variables + " ./setkeeper backup list --from=" + repository);
  }

  private static String run(String line) throws Exception {
    return Command.run(line.split(" "));
  }

  private void against(String name, String line, String... more) throws Exception {
    timings.against(name, Timings.median(Timings.command(line, more)).seconds());
  }

  private void time(String name, String line, String... more) {
    timings.add(name, () -> Timings.median(Timings.command(line, more)));
  }
}
