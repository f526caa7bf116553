package io.setkeeper.glusterfs.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartTest {
  @Test
  void aPortThatIsTakenIsNamedWithTheOption(@TempDir Path directory) throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var listen = new InetSocketAddress(taken.getInetAddress(), taken.getLocalPort());
      ServiceSettings settings = FakeGluster.in(directory).settings(listen, Optional.empty());

      assertThatThrownBy(() -> VolumeService.start(settings).close())
          .isInstanceOf(UnusableSettings.class)
          .hasMessageContainingAll("can't listen on " + listen, "--listen ADDRESS:PORT");
    }
  }
}
