package io.setkeeper.server.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.server.Dist;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Tests that a class cache holds no machine code, which an older processor could not run. Each one
 * trains a real cache with a program's flags, and asks a JVM what is in it.
 */
class MachineCodeIT {
  private static final Dist SOURCES =
      new Dist(Path.of("../../cli/src/main/dist"), Optional.empty());
  private static final String WITH_CODE = "-XX:+AOTAdapterCaching";
  private static final String CODE_FOUND = "Loaded [1-9][0-9]* AOT code entries";

  @TempDir private Path directory = Path.of("");

  /** The program that is trained. The JVM's own start is enough to fill a cache. */
  static final class Idle {
    private Idle() {}

    public static void main(String[] arguments) {}
  }

  /** The sidecar's cache is the one that leaves the machine of its build, in the image. */
  @Test
  void theSidecarsCacheHoldsNoMachineCode() throws Exception {
    aProgramsCacheHoldsNoMachineCode(Dist.Program.KEEPER);
  }

  @Tag("long")
  @ParameterizedTest
  @FieldSource("io.setkeeper.server.Dist$Program#CACHED")
  void aProgramsCacheHoldsNoMachineCode(Dist.Program program) throws Exception {
    assertThat(contentsOfCache(List.of(SOURCES.flags(program))))
        .contains("AOT Code Cache is empty")
        .doesNotContainPattern(CODE_FOUND);
  }

  @Tag("long")
  @Test
  void theJvmReportsMachineCodeWhereThereIsSome() throws Exception {
    assertThat(contentsOfCache(List.of(SOURCES.flags(Dist.Program.KEEPER), WITH_CODE)))
        .containsPattern(CODE_FOUND);
  }

  /** Trains a cache, and returns the log of a JVM that would load any code from it. */
  private String contentsOfCache(List<String> flags) throws IOException, InterruptedException {
    String notes = "-XX:AOTConfiguration=" + directory.resolve("notes");
    String cache = "-XX:AOTCache=" + directory.resolve("cache");
    writeJar();
    run(flags, "-XX:AOTMode=record", notes);
    run(flags, "-XX:AOTMode=create", notes, cache);
    return run(
        flags,
        "-XX:AOTMode=on",
        cache,
        WITH_CODE,
        "-XX:+AOTStubCaching",
        "-Xlog:aot+codecache+init=debug");
  }

  /** A cache takes classes only from jars. */
  private void writeJar() throws IOException {
    String name = Idle.class.getName().replace('.', '/') + ".class";
    try (InputStream idle = Objects.requireNonNull(Idle.class.getResourceAsStream("/" + name));
        JarOutputStream jar = new JarOutputStream(Files.newOutputStream(jar()))) {
      jar.putNextEntry(new JarEntry(name));
      idle.transferTo(jar);
    }
  }

  private Path jar() {
    return directory.resolve("idle.jar");
  }

  private String run(List<String> flags, String... more) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Dist.java()));
    command.addAll(flags);
    command.addAll(List.of(more));
    command.addAll(List.of("-cp", jar().toString(), Idle.class.getName()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }
}
