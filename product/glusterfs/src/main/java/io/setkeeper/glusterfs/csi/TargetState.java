package io.setkeeper.glusterfs.csi;

/** What is at the path at which a volume is to be published. */
sealed interface TargetState {
  /** Nothing is mounted. */
  record Unmounted() implements TargetState {}

  /** A cover ({@link Node#cover}), which an interrupted repair left. */
  record Covered() implements TargetState {}

  /** A GlusterFS volume that answers. */
  record Serving(String volume, boolean readOnly) implements TargetState {}

  /** A GlusterFS volume that does not answer yet. Its servers may be restarting. */
  record Silent(String volume) implements TargetState {}

  /** A GlusterFS volume whose FUSE client has died. It never answers again. */
  record Dead(String volume) implements TargetState {}

  /** A mount that is not ours. */
  record Foreign(String type) implements TargetState {}
}
