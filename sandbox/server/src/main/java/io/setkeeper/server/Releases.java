package io.setkeeper.server;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.server.mongod.MongodProgram;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The file in the state directory with the programs of several releases of mongod, one {@code
 * VERSION=PATH} per line. An upgrade writes it. A container whose image has one of these releases
 * runs that program, and every other one the sandbox's own.
 */
public record Releases(Path file) {
  /** The releases of a sandbox. */
  public static Releases of(StateDirectory state) {
    return new Releases(state.releases());
  }

  /**
   * The program for an image: the one with the version in its tag, or else one of the same release.
   * Empty if there is none.
   */
  Optional<MongodProgram.Native> program(String image) {
    Optional<MongoVersion> release = ImageVersion.of(image);
    Map<String, String> same = new ValuesFile(file).read();
    same.keySet().removeIf(version -> !MongoVersion.parse(version).equals(release));
    return same.keySet().stream()
        .filter(version -> image.endsWith(":" + version))
        .findFirst()
        .or(() -> same.keySet().stream().reduce((earlier, later) -> later))
        .map(version -> new MongodProgram.Native(Path.of(same.getOrDefault(version, "")), version));
  }

  /** Adds a program. */
  public void add(MongodProgram.Native program) {
    SortedMap<String, String> all = new ValuesFile(file).read();
    all.put(program.version(), program.binary().toString());
    new ValuesFile(file).write(all);
  }
}
