package io.setkeeper.keeper.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.stall.ProgressSample.Device;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockDevicesTest {
  @Test
  void eachDeviceHasItsSizeAndItsCompletedRequests(@TempDir Path proc) throws IOException {
    Files.writeString(
        proc.resolve("partitions"), "major minor  #blocks  name\n\n 254        0  268435456 vda\n");
    Files.writeString(
        proc.resolve("diskstats"),
        """
           7       0 loop0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
         254       0 vda 103633 15947 3748778 44235 21166 132652 13403768 198369 0 32820 255365
        """);

    assertThat(BlockDevices.read(proc))
        .isEqualTo(
            Map.of(
                "loop0", new Device(0, 0, 0, 0),
                "vda", new Device(256L << 30, 103_633, 21_166, 13_403_768L * 512)));
  }

  @Test
  void aSystemWithoutTheseFilesHasNoDevices(@TempDir Path proc) {
    assertThat(BlockDevices.read(proc)).isEmpty();
  }
}
