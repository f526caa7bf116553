package io.setkeeper.backup.oplog;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.restic.Contents;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The choice of the files of a segment that a restore needs, in parts that it fetches. Pure. */
public final class SegmentParts {
  /** The size of a part, unless one file is larger. */
  public static final long LARGEST = 256L * 1024 * 1024;

  /** The most files in a part, because the system limits the length of a command. */
  private static final int MOST = 500;

  private static final Pattern NAME = Pattern.compile("([0-9]{10})-([0-9]{10})\\..*");

  private SegmentParts() {}

  /**
   * The files from the one that has an entry, up to the one that has the limit.
   *
   * @param files all files of the segment, in order. Each is named after its first entry.
   */
  public static List<List<Contents.Item>> of(List<Contents.Item> files, OpTime after, Limit limit) {
    List<List<Contents.Item>> parts = new ArrayList<>();
    List<Contents.Item> part = new ArrayList<>();
    for (int i = 0; i < files.size() && limit.includes(first(files.get(i))); i++) {
      if (i + 1 < files.size() && Limit.at(after).includes(first(files.get(i + 1)))) {
        continue;
      }
      if (part.isEmpty() || part.size() == MOST || bytes(part) + files.get(i).bytes() > LARGEST) {
        part = new ArrayList<>();
        parts.add(part);
      }
      part.add(files.get(i));
    }
    return parts;
  }

  /** Whether one of a segment's files starts after the limit. */
  public static boolean continuesAfter(List<Contents.Item> files, Limit limit) {
    return files.stream().anyMatch(file -> !limit.includes(first(file)));
  }

  /** The size of files. */
  public static long bytes(List<Contents.Item> files) {
    return files.stream().mapToLong(Contents.Item::bytes).sum();
  }

  private static OpTime first(Contents.Item file) {
    Matcher name = NAME.matcher(file.name());
    if (!name.matches()) {
      throw new BackupFailure("the archived oplog has the unknown file " + file.name());
    }
    return new OpTime(0, Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
  }
}
