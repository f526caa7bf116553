package io.setkeeper.glusterfs.gluster;

/** A request that Gluster refused or did not answer. The message is for the user. */
public final class GlusterFailure extends Exception {
  private static final long serialVersionUID = 1L;

  /** A failure with its reason, and the remedy if there is one. */
  public GlusterFailure(String reason) {
    super(reason);
  }

  /** A failure that another one caused. */
  public GlusterFailure(String reason, Throwable cause) {
    super(reason, cause);
  }

  /** The message, never null. */
  public String reason() {
    return String.valueOf(getMessage());
  }
}
