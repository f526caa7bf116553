package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.progress.ConversionReason;
import io.setkeeper.manifests.sharding.PartFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The directory for the manifests of a converted cluster. No file in it is overwritten. */
record ConversionFiles(Path path, List<PartFile> files) {
  /** Why the files can't be written; empty if they can. */
  Optional<StepReason> obstacle() {
    Path existing = path.toAbsolutePath();
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
      return Optional.of(ConversionReason.NOT_WRITABLE.with(existing));
    }
    return files.stream()
        .filter(this::isTaken)
        .findFirst()
        .map(it -> ConversionReason.FILE_EXISTS.with(path.resolve(it.name())));
  }

  /** A call that was interrupted may have written the same text. */
  private boolean isTaken(PartFile file) {
    try {
      return !Files.readString(path.resolve(file.name())).equals(file.text());
    } catch (IOException e) {
      return !(e instanceof NoSuchFileException);
    }
  }

  void write() {
    Optional<StepReason> obstacle = obstacle();
    if (obstacle.isPresent()) {
      throw new BlockedException(obstacle.get());
    }
    try {
      Files.createDirectories(path);
      for (PartFile file : files) {
        Path whole = Files.writeString(path.resolve("." + file.name() + ".part"), file.text());
        Files.move(whole, path.resolve(file.name()), StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new BlockedException(
          ConversionReason.NOT_WRITABLE.with("%s (%s)".formatted(path, e.getMessage())));
    }
  }
}
