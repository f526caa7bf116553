package io.setkeeper.glusterfs.csi;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs programs of the host from the driver's container.
 *
 * <p>A mount is served by a process, the FUSE client. It must outlive the driver's pod, because
 * replacing that pod would otherwise take the data from every mongod on the node. So the program
 * starts:
 *
 * <ul>
 *   <li>in the host's mount namespace, where the kubelet sees the mount;
 *   <li>in the host's network namespace: that of a pod loses its address when the pod ends;
 *   <li>outside the container's cgroup, because the runtime kills all processes in it. With systemd
 *       the program gets a scope of its own, like the kubelet's own mounts. Without systemd it
 *       moves to the root cgroup. If it can't leave, nothing is mounted.
 * </ul>
 *
 * @param local runs programs of the container
 * @param process a process in the host's namespaces: process 1, in a pod with {@code hostPID}
 */
record HostCommands(CommandRunner local, long process) implements CommandRunner {
  /**
   * Leaves the cgroup and becomes the program in the arguments. The text is constant: volumes and
   * options are arguments, which the shell does not interpret.
   */
  static final String SCRIPT =
      """
      command -v "$1" >/dev/null || exit 127
      if [ -d /run/systemd/system ]; then
        exec systemd-run --quiet --scope --collect -- "$@"
      fi
      if [ -e /sys/fs/cgroup/cgroup.procs ]; then
        roots=/sys/fs/cgroup
      else
        roots=$(echo /sys/fs/cgroup/*)
      fi
      for root in $roots; do
        [ -L "$root" ] || [ ! -e "$root/cgroup.procs" ] || echo $$ >"$root/cgroup.procs" || {
          echo "can't leave the container's cgroup for $root: the volume would be unmounted when the pod stops"
          exit 1
        }
      done
      exec "$@"
      """;

  @Override
  public Result run(List<String> command) throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of(
                "/usr/bin/nsenter",
                "--target=" + process,
                "--mount",
                "--net",
                "--ipc",
                "--uts",
                "--cgroup",
                "--",
                "/bin/sh",
                "-c",
                SCRIPT,
                "setkeeper"));
    all.addAll(command);
    return local.run(all);
  }
}
