import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A benchmark for how long {@code ./setkeeper modernize} takes for small and large files, and how
 * much memory it uses.
 *
 * <p>Run it on Linux from a built checkout: {@code java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/Modernize.java [--runs N]}. There are five runs by default. It measures the
 * whole process, with the start of the JVM.
 *
 * <p>The processor time is that of all threads. On a machine that does other things too, it says
 * more than the time on the clock.
 */
public final class Modernize {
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
        replicas: 3
        template:
          metadata:
            labels:
              app: db-NUMBER
          spec:
            containers:
            # The database.
            - name: mongo
              image: mongo:7.0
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
  private static final String SETTINGS =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings-NUMBER
      data:
        level: "NUMBER"
        colour: green
      """;
  private static final int MEGABYTE_OF_SETTINGS = 8_900;

  private static final Harness HARNESS = new Harness(10);

  private Modernize() {}

  public static void main(String[] args) throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "5"));
    Path file = Files.createTempFile("setkeeper-benchmark-", ".yaml");
    try {
      for (int run = 0; run < runs; run++) {
        for (int sets : new int[] {1, 10, 100}) {
          Files.writeString(file, objects(SET, sets));
          measure("%d StatefulSets".formatted(sets), file);
        }
        Files.writeString(
            file, objects(SET, 1) + "---\n" + objects(SETTINGS, MEGABYTE_OF_SETTINGS));
        measure("1 MB, with 1 StatefulSet", file);
      }
      HARNESS.print();
    } finally {
      Files.delete(file);
    }
  }

  private static String objects(String template, int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> template.replace("NUMBER", Integer.toString(number)))
        .collect(Collectors.joining("---\n"));
  }

  private static void measure(String what, Path file) throws Exception {
    double before = processorSeconds();
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder("./setkeeper", "modernize", file.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    double peak = 0;
    while (!process.waitFor(10, TimeUnit.MILLISECONDS)) {
      peak = Math.max(peak, peakMebibytes(process.pid()));
    }
    if (process.exitValue() != 0) {
      throw new IllegalStateException("modernize failed for " + what);
    }
    HARNESS.note(what + ", s", (System.nanoTime() - start) / 1e9);
    HARNESS.note(what + ", s of processor time", processorSeconds() - before);
    HARNESS.note(what + ", peak memory in MiB", peak);
  }

  /** The processor time of all processes that this one has started and that have ended. */
  private static double processorSeconds() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / 100.0;
  }

  private static double peakMebibytes(long pid) {
    try {
      Matcher peak =
          Pattern.compile("VmHWM:\\s+(\\d+) kB")
              .matcher(Files.readString(Path.of("/proc/" + pid + "/status")));
      return peak.find() ? Double.parseDouble(peak.group(1)) / 1024 : 0;
    } catch (IOException e) {
      return 0; // it has just ended
    }
  }
}
