package io.setkeeper.backup.disk;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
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
    // The list has 2 kB for each table. It only shrinks, so it is rewritten in place.
    try (BufferedReader in = Files.newBufferedReader(file(), StandardCharsets.ISO_8859_1);
        FileChannel channel = FileChannel.open(file(), StandardOpenOption.WRITE);
        Writer out = Channels.newWriter(channel, StandardCharsets.ISO_8859_1)) {
      for (String name = in.readLine(); name != null; name = in.readLine()) {
        List<String> pair = List.of(name, Objects.requireNonNullElse(in.readLine(), ""));
        var key = KEY.matcher(name);
        boolean isMeant = key.matches() && fileName.test(key.group(1) + ".wt");
        for (String line : isMeant ? change.apply(pair) : pair) {
          out.write(line + "\n");
        }
      }
      out.flush();
      channel.truncate(channel.position());
    }
  }

  private Path file() {
    return files.resolve("WiredTiger.backup");
  }
}
