package io.setkeeper.backup.disk;

import io.setkeeper.system.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The progress of a pass of a {@link FileMirror}. It reports how far the pass has come, and ends it
 * if the disk space that it needs is missing, at its start or later.
 */
public final class MirrorProgress implements FileMirror.Progress {
  private static final Duration REPORT = Duration.ofSeconds(30);
  private static final Duration SPACE = Duration.ofSeconds(2);
  private static final long MEGABYTE = 1024 * 1024;

  private final String step;
  private final Consumer<String> out;
  private final Path directory;
  private final BooleanSupplier shouldContinue;
  private Poll report = Poll.of(REPORT, REPORT);
  private Poll space = Poll.of(SPACE, SPACE.negated());

  /**
   * Reports that the pass begins.
   *
   * @param directory the directory of the copy
   */
  public MirrorProgress(
      String step, Consumer<String> out, Path directory, BooleanSupplier shouldContinue) {
    this.step = step;
    this.out = out;
    this.directory = directory;
    this.shouldContinue = shouldContinue;
    out.accept(step);
  }

  @Override
  public boolean shouldContinue(long doneBytes, long allBytes) {
    if (space.isOver()) {
      DiskSpace.ofProcess()
          .check(directory, Math.max(0, allBytes - doneBytes), "the rest of the base backup");
      space = Poll.of(SPACE, SPACE);
    }
    if (report.isOver()) {
      out.accept("%s: %d of %d MB".formatted(step, doneBytes / MEGABYTE, allBytes / MEGABYTE));
      report = Poll.of(REPORT, REPORT);
    }
    return shouldContinue.getAsBoolean();
  }
}
