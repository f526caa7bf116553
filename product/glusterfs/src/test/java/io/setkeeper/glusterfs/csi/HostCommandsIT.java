package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The way from the driver's container to the host, with a host of the test's own. */
@Needs(Need.MOUNT_NAMESPACE)
class HostCommandsIT {
  private static final List<String> HOSTILE =
      List.of("printf", "%s|", "two words", "$(touch /run/owned)", "*", "'\"; exit 3");

  @Test
  void argumentsReachTheProgramAsTheyAre() throws IOException {
    try (OwnHost host = OwnHost.start("")) {
      assertThat(host.commands().run(HOSTILE))
          .isEqualTo(new CommandRunner.Result(0, "two words|$(touch /run/owned)|*|'\"; exit 3|"));
      assertThat(host.file("/run/owned")).doesNotExist();
    }
  }

  @Test
  void aProgramSeesTheHostsFilesAndNotTheContainers() throws IOException {
    try (OwnHost host = OwnHost.start("echo host >/run/where")) {
      assertThat(host.commands().run(List.of("cat", "/run/where")).output()).isEqualTo("host");
      assertThat(Path.of("/run/where")).doesNotExist();
    }
  }

  @Test
  void withoutSystemdAProgramMovesToTheRootOfEveryHierarchy() throws IOException {
    try (OwnHost host = OwnHost.start("")) {
      String pid = host.commands().run(List.of("sh", "-c", "echo $$")).output();
      assertThat(host.inRootOf("cpu")).containsExactly(pid);
      assertThat(host.inRootOf("memory")).containsExactly(pid);
    }
  }

  @Test
  void withOneHierarchyAProgramMovesToItsRootAndNotToThatOfThePods() throws IOException {
    try (OwnHost host = OwnHost.start("touch /sys/fs/cgroup/cgroup.procs")) {
      String pid = host.commands().run(List.of("sh", "-c", "echo $$")).output();
      assertThat(host.file("/sys/fs/cgroup/cgroup.procs")).hasContent(pid);
      assertThat(host.inRootOf("cpu")).isEmpty();
    }
  }

  @Test
  void aProgramThatCannotLeaveItsCgroupDoesNotRun() throws IOException {
    try (OwnHost host =
        OwnHost.start("cd /sys/fs/cgroup/cpu; rm cgroup.procs; mkdir cgroup.procs")) {
      CommandRunner.Result result = host.commands().run(List.of("touch", "/run/ran"));
      assertThat(result.exitCode()).isOne();
      assertThat(result.output()).contains("can't leave the container's cgroup");
      assertThat(host.file("/run/ran")).doesNotExist();
    }
  }

  @Test
  void withSystemdAProgramGetsAScopeOfItsOwn() throws IOException {
    String systemd =
        """
        mkdir -p /run/systemd/system
        mount -t tmpfs own /usr/local/sbin
        printf '#!/bin/sh\\necho "$@" >/run/asked\\nwhile [ "$1" != -- ]; do shift; done\\nshift\\nexec "$@"\\n' \
          >/usr/local/sbin/systemd-run
        chmod +x /usr/local/sbin/systemd-run
        """;
    try (OwnHost host = OwnHost.start(systemd)) {
      assertThat(host.commands().run(List.of("echo", "ran")).output()).isEqualTo("ran");
      assertThat(Files.readString(host.file("/run/asked")))
          .contains("--scope")
          .endsWith("echo ran\n");
      assertThat(host.inRootOf("cpu")).isEmpty();
    }
  }

  @Test
  void aProgramThatTheHostLacksIsReportedAsSuch() throws IOException {
    try (OwnHost host = OwnHost.start("")) {
      assertThat(host.commands().run(List.of("no-such-program")).exitCode())
          .isEqualTo(CommandRunner.Result.NOT_FOUND);
    }
  }
}
