package io.setkeeper.glusterfs.csi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A host whose mount programs only write its table of mounts.
 *
 * @param process the host's directory in {@code /proc}
 */
record FakeHost(Path process, List<List<String>> commands, List<Result> failures)
    implements CommandRunner {
  static FakeHost in(Path process) throws IOException {
    Files.createDirectories(process.resolve("root"));
    Files.writeString(process.resolve("mountinfo"), "27 1 8:1 / / rw - ext4 /dev/sda1 rw\n");
    return new FakeHost(process, new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
  }

  /** Lets the next command fail. */
  void failsWith(int exitCode, String output) {
    failures.add(new Result(exitCode, output));
  }

  @Override
  public Result run(List<String> command) throws IOException {
    commands.add(command);
    Optional<Result> failure = failures.stream().findFirst();
    if (failure.isPresent()) {
      failures.clear();
      return failure.get();
    }
    Path table = process.resolve("mountinfo");
    switch (command.getFirst()) {
      case "mount.glusterfs" -> {
        String target = command.get(2).replaceFirst("/\\.$", "");
        String access = command.getLast().startsWith("ro") ? "ro" : "rw";
        Files.writeString(
            table,
            "45 27 0:40 / %s %s - fuse.glusterfs %s rw\n".formatted(target, access, command.get(1)),
            StandardOpenOption.APPEND);
      }
      case "umount" -> {
        List<String> lines = new ArrayList<>(Files.readAllLines(table));
        int last = lines.size() - 1;
        while (!lines.get(last).contains(" " + command.getLast() + " ")) {
          last--;
        }
        lines.remove(last);
        Files.write(table, lines);
      }
      default -> throw new IOException("no such program: " + command);
    }
    return new Result(0, "");
  }
}
