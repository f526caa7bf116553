package io.setkeeper.server.mongod;

import io.setkeeper.remote.Environment;
import io.setkeeper.system.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A program of the user that installs packages of conda-forge. The commands name the channel and
 * never a host, so the program's own settings for mirrors and proxies apply.
 */
record CondaTool(Kind kind, Path program) {
  /** The names of the programs, for messages. */
  static final String NAMES = "micromamba, mamba, conda or pixi";

  private static final String CHANNEL = "conda-forge";

  /** The programs, in the order in which they are tried. */
  enum Kind {
    MICROMAMBA,
    MAMBA,
    CONDA,
    PIXI;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The user's programs, at most one of each kind. */
  static List<CondaTool> find(Environment environment) {
    return Arrays.stream(Kind.values())
        .flatMap(kind ->
            environment
                .onPath(kind.toString())
                .or(() -> behindShellFunction(kind, environment))
                .map(program -> new CondaTool(kind, program))
                .stream())
        .toList();
  }

  /** The installers set up a shell function, which calls the program that a variable names. */
  private static Optional<Path> behindShellFunction(Kind kind, Environment environment) {
    Optional<Path> mamba = environment.get("MAMBA_EXE").map(Path::of);
    Optional<Path> named =
        switch (kind) {
          case MICROMAMBA -> mamba.filter(program -> !program.endsWith("mamba"));
          case MAMBA -> mamba.filter(program -> program.endsWith("mamba"));
          case CONDA -> environment.get("CONDA_EXE").map(Path::of);
          case PIXI -> Optional.empty();
        };
    return named.filter(SearchPath::isProgram);
  }

  /** Prepares an empty directory, and returns the commands that install MongoDB in it. */
  List<List<String>> prepare(Path directory, WantedVersion wanted) throws IOException {
    String tool = program.toString();
    String spec = wanted.isSeries() ? "mongodb=" + wanted + ".*" : "mongodb==" + wanted;
    if (kind == Kind.PIXI) {
      // The user's settings may keep environments in another place, which is not ours to delete.
      Path settings = Files.createDirectories(directory.resolve(".pixi")).resolve("config.toml");
      Files.writeString(settings, "detached-environments = false\n");
      return List.of(
          List.of(tool, "init", "--channel", CHANNEL, directory.toString()),
          List.of(tool, "add", "--manifest-path", directory.resolve("pixi.toml").toString(), spec));
    }
    List<String> create = new ArrayList<>(List.of(tool, "create", "--yes"));
    create.addAll(List.of("--prefix", prefix(directory).toString()));
    create.addAll(List.of("--override-channels", "--channel", CHANNEL, spec));
    if (kind == Kind.CONDA) {
      create.add("--no-default-packages");
    }
    return List.of(create);
  }

  /** The mongod that the commands install. */
  Path mongod(Path directory) {
    return prefix(directory).resolve("bin").resolve(MongodCache.PROGRAM);
  }

  private Path prefix(Path directory) {
    return directory.resolve(kind == Kind.PIXI ? ".pixi/envs/default" : "env");
  }
}
