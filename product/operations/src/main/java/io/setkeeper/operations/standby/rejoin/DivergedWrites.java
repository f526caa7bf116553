package io.setkeeper.operations.standby.rejoin;

import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.mongodb.ExportedEntry;
import io.setkeeper.operations.storage.rescue.SaveDirectory;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The export of one member's oplog since a promotion, to a file that only its owner can read. */
final class DivergedWrites implements AutoCloseable {
  private final Pod pod;
  private final OpTime promotedAt;
  private final OpTime end;
  private final Path file;
  private final Path partial;
  private final Map<String, Long> counts = new TreeMap<>();
  private OpTime next;
  private OpTime first = OpTime.NONE;
  private boolean isSaved;

  DivergedWrites(FencedSite site, SaveDirectory directory) {
    pod = site.mostAdvanced().orElseThrow();
    promotedAt = site.promotedAt();
    end = site.written(pod);
    // If the member has missed two promotions, any of its entries may have diverged.
    next =
        StandbyPromotion.epoch(end.term()) == StandbyPromotion.epoch(promotedAt.term())
            ? promotedAt
            : OpTime.NONE;
    file =
        directory
            .path()
            .resolve("%s-writes-%d-%d.jsonl".formatted(pod.name(), end.seconds(), end.increment()));
    try {
      partial = Files.createTempFile(directory.create(), pod.name(), ".partial");
      partial.toFile().deleteOnExit();
    } catch (IOException e) {
      throw new BlockedException(RejoinReason.NOT_WRITTEN.with(file, e));
    }
  }

  /** Saves the next entries, and returns how far the export has come. */
  List<StepReason> saveMore(RejoinProcedure.Client client) {
    List<ExportedEntry> entries =
        end.isNone()
            ? List.of()
            : client
                .entriesFrom(pod, next)
                .orElseThrow(
                    () -> BlockedException.unhealthy(RejoinReason.NOT_READ.with(pod.name())));
    try {
      if (entries.isEmpty()) {
        isSaved = true;
        if (!counts.isEmpty()) {
          Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        }
        return List.of();
      }
      StringBuilder lines = new StringBuilder();
      for (ExportedEntry entry : entries) {
        if (!entry.at().equals(promotedAt) && !entry.namespaces().isEmpty()) {
          lines.append(entry.json()).append('\n');
          entry.namespaces().forEach(it -> counts.merge(it, 1L, Long::sum));
        }
      }
      try (FileOutputStream out = new FileOutputStream(partial.toFile(), true)) {
        out.write(lines.toString().getBytes(StandardCharsets.UTF_8));
        out.getFD().sync();
      }
    } catch (IOException e) {
      throw new BlockedException(RejoinReason.NOT_WRITTEN.with(file, e));
    }
    first = first.isNone() ? entries.getFirst().at() : first;
    long before = percent();
    OpTime last = entries.getLast().at();
    next = new OpTime(last.term(), last.seconds(), last.increment() + 1);
    return percent() == before || percent() == 100
        ? List.of()
        : List.of(RejoinReason.SAVING.with(percent()));
  }

  /** The share of the oplog's time span that was read, in steps of 5. */
  private long percent() {
    return 5
        * Math.clamp(
            20 * (next.seconds() - first.seconds()) / Math.max(1, end.seconds() - first.seconds()),
            0L,
            20L);
  }

  boolean isSaved() {
    return isSaved;
  }

  /**
   * Whether the oplog had the promoted member's last entry, or ended before it in the same term.
   */
  boolean isComplete() {
    return !end.isNone()
        && (first.equals(promotedAt) || (first.isNone() && end.term() == promotedAt.term()));
  }

  /** Whether no member has later writes than those that were saved. */
  boolean covers(FencedSite site) {
    return site.mostAdvanced().map(site::written).equals(Optional.of(end));
  }

  List<StepReason> summary() {
    List<StepReason> lines = new ArrayList<>();
    lines.add(
        counts.isEmpty() ? RejoinReason.NO_WRITES.with(pod.name()) : RejoinReason.SAVED.with(file));
    counts.forEach(
        (name, count) -> lines.add(RejoinReason.WRITES.with(name, Plural.of(count, "write"))));
    if (!isComplete()) {
      lines.add(RejoinReason.INCOMPLETE.with(pod.name(), first.words()));
    }
    return lines;
  }

  @Override
  public void close() {
    var _ = partial.toFile().delete();
  }
}
