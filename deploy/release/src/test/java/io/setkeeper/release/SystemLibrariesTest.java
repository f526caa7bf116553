package io.setkeeper.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.image.Directories;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemLibrariesTest {
  @Test
  void aPackageDependsOnWhatItsRuntimeWasLinkedWith(@TempDir Path runtime) throws IOException {
    Directories.write(runtime.resolve("bin/java"), "\0libc.so.6\0GLIBC_2.2.5\0");
    assertThat(SystemLibraries.of(runtime)).isEqualTo("libc6 (>= 2.17)");

    Directories.write(
        runtime.resolve("lib/libjvm.so"), "\0libstdc++.so.6\0GLIBC_2.38\0GLIBC_2.4\0");
    assertThat(SystemLibraries.of(runtime)).isEqualTo("libc6 (>= 2.38), libstdc++6");
  }
}
