package io.setkeeper.server.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A shell script in the place of micromamba, mamba, conda or pixi. It records its calls. */
record FakeTool(Path program) {
  /**
   * Installs a mongod and a mongos of 8.0.23. Like a real environment, they work only at the path
   * at which they were installed.
   */
  static final String INSTALLS =
      """
      mkdir -p "$prefix/bin"
      for name in mongod mongos; do
        printf '#!/bin/sh\\n[ -d "%s" ] && echo db version v8.0.23\\n' "$prefix" >"$prefix/bin/$name"
        chmod +x "$prefix/bin/$name"
      done
      """;

  private static final String START =
      """
      #!/bin/sh
      PATH=/usr/bin:/bin
      echo "$*" >>"$0.calls"
      [ "$1" != init ] || exit 0
      while [ $# -gt 0 ]; do
        case $1 in
          --prefix) prefix=$2 ;;
          --manifest-path) prefix=$(dirname "$2")/.pixi/envs/default ;;
        esac
        shift
      done
      """;

  /**
   * Writes the script.
   *
   * @param script what it does; {@code $prefix} is the directory of the environment
   */
  static FakeTool at(Path program, String script) throws IOException {
    Files.createDirectories(program.getParent());
    Files.writeString(program, START + script + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return new FakeTool(program);
  }

  /** The arguments of each call. */
  List<String> calls() throws IOException {
    Path calls = Path.of(program + ".calls");
    return Files.exists(calls) ? Files.readAllLines(calls) : List.of();
  }
}
