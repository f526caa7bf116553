import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A benchmark for archive, base backup, restore test and restore, beside mongodump and
 * mongorestore.
 *
 * <p>Run it as root from a built checkout with JDK 25, with mongodump and mongorestore on the PATH,
 * and with the images loaded as {@code .ci/e2e} does it: {@code e2e/cluster enter java -cp
 * 'cli/target/dist/lib/*' tests/benchmarks/Backups.java [--megabytes 1000,10000] [--methods
 * files,snapshots] [--members 2] [--restore yes|no]}.
 *
 * <p>One set grows from size to size while its oplog is archived. At each size it gets a new
 * repository with a first base backup, and then one more base backup with a restore test for each
 * method. The last base backup is restored. Each figure is printed at once, and the run continues
 * after a part that fails. The exit code is then 1.
 */
public final class Backups {
  private Backups() {}

  public static void main(String[] args) throws Exception {
    List<Integer> sizes =
        list(args, "--megabytes", "1000,10000").map(Integer::valueOf).sorted().toList();
    List<Copies.Method> methods =
        list(args, "--methods", "files,snapshots")
            .map(name -> Copies.Method.valueOf(name.toUpperCase(Locale.ROOT)))
            .toList();
    int members = Integer.parseInt(Harness.option(args, "--members", "2"));
    boolean restores = Harness.option(args, "--restore", "yes").equals("yes");
    Harness harness = new Harness(1000);
    Figures figures = new Figures();
    try (ClusterSet cluster = new ClusterSet(harness, args);
        BackupDisks disks = new BackupDisks()) {
      cluster.inNamespace(
          "backups-" + ProcessHandle.current().pid(),
          () -> {
            BackedUpSet set = new BackedUpSet(harness, cluster, members);
            set.create();
            try (Orders orders = new Orders(set.uri(), members)) {
              Copies copies = new Copies(harness, set, disks, orders, figures);
              Restores restore = new Restores(harness, set, orders, figures);
              for (int size : sizes) {
                figures.column(size + " MB");
                figures.part("archive", () -> copies.growTo(size));
                figures.part("first copy", () -> copies.first(methods.getFirst()));
                for (Copies.Method method : methods) {
                  figures.part(method.toString(), () -> copies.next(method));
                }
                if (restores) {
                  restore.measure();
                }
                figures.part("machine", () -> figures.note("load", load()));
                figures.print();
              }
            }
          });
    }
    System.exit(figures.hasFailures() ? 1 : 0);
  }

  private static Stream<String> list(String[] args, String name, String otherwise) {
    return Stream.of(Harness.option(args, name, otherwise).split(","));
  }

  private static double load() {
    return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
  }
}
