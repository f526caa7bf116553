package io.setkeeper.core.backup;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A step of a base backup from a VolumeSnapshot, which the backup process asks of its pod's
 * sidecar. The backup process repeats a request until the step is done. The sidecar remembers
 * nothing.
 *
 * @param attempt a single word that is unique to this attempt
 * @param arguments single words; the step says which
 */
public record SnapshotRequest(Step step, String attempt, List<String> arguments) {
  /** The path at which the sidecar takes the requests. */
  public static final String PATH = "/snapshot";

  private static final Pattern FORM = Pattern.compile("[A-Z]+( [\\w.-]+)+");

  /** The steps, in their order. */
  public enum Step {
    /**
     * Deletes what any earlier attempt has left, and checks that the objects may be created. The
     * argument is the VolumeSnapshotClass.
     */
    PREPARE,
    /** Creates the snapshot, and is done when it is cut. The argument is the class. */
    CUT,
    /** Is done when a volume can be made from the snapshot. */
    READY,
    /**
     * Creates the PVC and the pod, and is done when the container has started. The arguments are
     * the least size of the volume in bytes, and then those of the container. A smaller size
     * replaces a PVC that is still pending.
     */
    START,
    /** Is done when the container has succeeded. */
    FINISH,
    /** Answers with the end of the container's log. */
    LOG,
    /** Deletes what any attempt of this pod has created. */
    REMOVE
  }

  public SnapshotRequest {
    arguments = List.copyOf(arguments);
  }

  /** Reads a request; empty if the text is none. */
  public static Optional<SnapshotRequest> parse(String text) {
    if (!FORM.matcher(text).matches()) {
      return Optional.empty();
    }
    List<String> words = List.of(text.split(" ", -1));
    return Stream.of(Step.values())
        .filter(step -> step.name().equals(words.getFirst()))
        .map(step -> new SnapshotRequest(step, words.get(1), words.subList(2, words.size())))
        .filter(SnapshotRequest::hasItsArguments)
        .findFirst();
  }

  private boolean hasItsArguments() {
    return switch (step) {
      case PREPARE, CUT -> arguments.size() == 1;
      case START -> arguments.size() > 1 && arguments.getFirst().matches("[0-9]{1,18}");
      case READY, FINISH, LOG, REMOVE -> arguments.isEmpty();
    };
  }

  /** The request as a line of words. */
  public String text() {
    return (step + " " + attempt + " " + String.join(" ", arguments)).strip();
  }
}
