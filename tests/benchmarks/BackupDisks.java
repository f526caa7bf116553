import java.io.IOException;

/**
 * The repositories and the work volume of the backups, on the first node of {@code e2e/cluster}.
 *
 * <p>The work volume is a file system of its own, in a sparse file. On that of the members, a base
 * backup would share their blocks and take no time. On that of the node, the backups would leave 15
 * % of the machine's disk free.
 */
final class BackupDisks implements AutoCloseable {
  private static final String DIRECTORY = "/var/lib/setkeeper-figures";
  static final String REPOSITORIES = DIRECTORY + "/repositories";
  static final String WORK = DIRECTORY + "/work";

  /** Creates them, in the place of any that a killed run has left. */
  BackupDisks() throws IOException, InterruptedException {
    close();
    onNode(
        """
        mkdir -p repositories work
        truncate --size 100G work.img
        mkfs.xfs -q work.img
        mount -o loop,discard work.img work
        chmod 777 repositories work
        losetup --direct-io=on "$(findmnt -n -o SOURCE work)" || true
        """);
  }

  /** The size of all repositories. A file may vanish meanwhile. */
  double repositoryMegabytes() throws IOException, InterruptedException {
    return Long.parseLong(onNode("du -sb repositories 2>/dev/null | cut -f1").strip()) / 1e6;
  }

  void deleteRepository(int number) throws IOException, InterruptedException {
    onNode("rm -rf repositories/" + number);
  }

  /** Deletes the processes' count of failed base backups, after which they would pause. */
  void forgetFailures() throws IOException, InterruptedException {
    onNode("rm -f work/*/failed-copies");
  }

  /** Sets that count, so that processes which start now make no base backup for an hour. */
  void pauseBaseBackups() throws IOException, InterruptedException {
    onNode("for pod in work/*; do printf 2 > $pod/failed-copies; done");
  }

  private static String onNode(String script) throws IOException, InterruptedException {
    String inDirectory = "mkdir -p \"$0\"; cd \"$0\"; " + script;
    return Command.run("e2e/cluster", "node", "exec", "sh", "-ec", inDirectory, DIRECTORY);
  }

  @Override
  public void close() throws IOException {
    try {
      onNode("if mountpoint -q work; then umount --lazy work; fi; rm -rf \"$0\"");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
