package io.setkeeper.glusterfs.csi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks mounted volumes for a sign of life. A volume whose servers are unavailable blocks the caller
 * in the kernel, so a thread of its own asks, and at most one for each path.
 */
final class MountProbe {
  /** The kernel's message (ENOTCONN) when the process behind a FUSE mount has ended. */
  private static final String DEAD = "Transport endpoint is not connected";

  private final Duration timeout;
  private final Map<Path, CompletableFuture<Answer>> questions = new ConcurrentHashMap<>();

  /** What a volume answers. */
  enum Answer {
    ALIVE,
    DEAD,
    SILENT
  }

  MountProbe(Duration timeout) {
    this.timeout = timeout;
  }

  Answer ask(Path path) throws IOException {
    try {
      return questions
          .computeIfAbsent(path, this::question)
          .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      return Answer.SILENT;
    } catch (ExecutionException e) {
      throw new IOException(
          "%s can't be read: %s".formatted(path, Objects.requireNonNullElse(e.getCause(), e)), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while %s was read".formatted(path), e);
    }
  }

  private CompletableFuture<Answer> question(Path path) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .name("probe of " + path)
        .start(() -> {
          try {
            var _ = Files.readAttributes(path, BasicFileAttributes.class);
            answer.complete(Answer.ALIVE);
          } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains(DEAD)) {
              answer.complete(Answer.DEAD);
            } else {
              answer.completeExceptionally(e);
            }
          } finally {
            questions.remove(path);
          }
        });
    return answer;
  }
}
