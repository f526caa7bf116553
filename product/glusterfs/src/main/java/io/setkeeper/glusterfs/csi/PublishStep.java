package io.setkeeper.glusterfs.csi;

/**
 * What must be done to publish a volume, as decided from the state of its target. A kubelet asks
 * again after a failure, after its own restart, and every minute or so while the pod runs.
 */
sealed interface PublishStep {
  /** Nothing: the volume is there. */
  record Keep() implements PublishStep {}

  /** Mounts the volume. */
  record Mount() implements PublishStep {}

  /** Covers what a dead client left, and mounts the volume on top. */
  record Replace() implements PublishStep {}

  /** Refuses, because something else is mounted there. */
  record Refuse(String reason) implements PublishStep {}

  /**
   * Decides.
   *
   * <p>A silent volume is kept. Gluster's clients reconnect by themselves, and a second mount would
   * be as silent.
   */
  static PublishStep of(PublishRequest wanted, TargetState state) {
    return switch (state) {
      case TargetState.Unmounted(), TargetState.Covered() -> new Mount();
      case TargetState.Dead _ -> new Replace();
      case TargetState.Silent(String volume) ->
          volume.equals(wanted.volume()) ? new Keep() : other(wanted, "volume " + volume);
      case TargetState.Serving(String volume, boolean readOnly) -> {
        if (!volume.equals(wanted.volume())) {
          yield other(wanted, "volume " + volume);
        }
        yield readOnly == wanted.readOnly()
            ? new Keep()
            : other(wanted, "the same volume " + (readOnly ? "read-only" : "writable"));
      }
      case TargetState.Foreign(String type) -> other(wanted, "a mount of type " + type);
    };
  }

  private static Refuse other(PublishRequest wanted, String found) {
    return new Refuse(
        "%s has %s already, and volume %s%s is wanted there"
            .formatted(
                wanted.target(), found, wanted.volume(), wanted.readOnly() ? " read-only" : ""));
  }
}
