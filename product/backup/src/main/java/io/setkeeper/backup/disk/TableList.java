package io.setkeeper.backup.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The file {@code WiredTiger.backup}, which mongod writes while it is locked. It is WiredTiger's
 * metadata as text, with a line for each key and one for its value. At the next start, WiredTiger
 * rebuilds its metadata from it, creates each table whose file is missing, and deletes it.
 *
 * @param files a directory of copied files
 */
public record TableList(Path files) {
  private static final Pattern CHECKPOINTS =
      Pattern.compile("(?<=,checkpoint=)\\((?:[^()]++|\\([^()]*+\\))*+\\)");

  private static final Pattern KEY = Pattern.compile("(?:file|table|colgroup):(.*?)(?:\\.wt)?");

  /** False if a mongod has opened the files since the lock. */
  public boolean exists() {
    return Files.exists(file());
  }

  /** Makes tables empty whose files are missing: a table without a checkpoint has no records. */
  public void empty(Predicate<String> fileName) throws IOException {
    change(
        fileName,
        pair -> pair.stream().map(CHECKPOINTS::matcher).map(it -> it.replaceAll("")).toList());
  }

  /** Removes tables, so that WiredTiger does not create their files. */
  public void remove(Predicate<String> fileName) throws IOException {
    change(fileName, _ -> List.of());
  }

  private void change(Predicate<String> fileName, UnaryOperator<List<String>> change)
      throws IOException {
    if (!exists()) {
      return;
    }
    List<String> lines = Files.readAllLines(file(), StandardCharsets.ISO_8859_1);
    List<String> changed = new ArrayList<>();
    for (int i = 0; i < lines.size(); i += 2) {
      List<String> pair = lines.subList(i, Math.min(i + 2, lines.size()));
      var key = KEY.matcher(pair.getFirst());
      changed.addAll(
          key.matches() && fileName.test(key.group(1) + ".wt") ? change.apply(pair) : pair);
    }
    Files.write(file(), changed, StandardCharsets.ISO_8859_1);
  }

  private Path file() {
    return files.resolve("WiredTiger.backup");
  }
}
