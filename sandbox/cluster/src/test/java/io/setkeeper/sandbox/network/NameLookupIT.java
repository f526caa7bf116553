package io.setkeeper.sandbox.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.sandbox.image.Launch;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The name lookup of a real program, by the mechanism that this machine offers. */
@Needs(Need.MOUNT_NAMESPACE)
class NameLookupIT {
  @Test
  void thisMachinesMechanismWorks(@TempDir Path directory)
      throws IOException, InterruptedException {
    NameLookup lookup = NameLookup.find();
    HostsFiles hosts = HostsFiles.in(directory);
    hosts.write("127.79.1.10 mongo-0.mongo.default.svc.cluster.local\n");
    Launch plain =
        new Launch(
            Launch.Kind.NATIVE,
            List.of("getent", "hosts", "mongo-0.mongo.default.svc.cluster.local"),
            System.getenv(),
            List.of(),
            List.of());
    Launch launch = lookup.apply(plain, hosts);
    ProcessBuilder builder = new ProcessBuilder(launch.command()).redirectErrorStream(true);
    builder.environment().putAll(launch.environment());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    assertThat(output).startsWith("127.79.1.10");
  }
}
