package io.setkeeper.glusterfs.service;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A change that takes a while. Its text is the id in {@code /queue/ID}. It says what was asked for,
 * so that a restarted service can check in Gluster whether it was done.
 */
sealed interface QueuedOperation {
  /** The creation of the volume with this id. */
  record Create(String volume) implements QueuedOperation {
    @Override
    public String toString() {
      return "create-" + volume;
    }
  }

  /** The deletion of a volume. */
  record Delete(String volume) implements QueuedOperation {
    @Override
    public String toString() {
      return "delete-" + volume;
    }
  }

  /** The growth of a volume to a size in GiB. */
  record Expand(String volume, int size) implements QueuedOperation {
    @Override
    public String toString() {
      return "expand-" + volume + "-" + size;
    }
  }

  /** The form of the text. */
  Pattern TEXT = Pattern.compile("(create|delete|expand)-([0-9a-f]{32})(?:-([0-9]{1,9}))?");

  /** The volume's id. */
  String volume();

  /** Parses the text; returns empty for anything else. */
  static Optional<QueuedOperation> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || parts.group(1).equals("expand") != (parts.group(3) != null)) {
      return Optional.empty();
    }
    String volume = parts.group(2);
    return Optional.of(
        switch (parts.group(1)) {
          case "create" -> new Create(volume);
          case "delete" -> new Delete(volume);
          default -> new Expand(volume, Integer.parseInt(parts.group(3)));
        });
  }
}
