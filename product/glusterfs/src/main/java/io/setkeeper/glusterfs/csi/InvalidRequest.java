package io.setkeeper.glusterfs.csi;

/** A request that can't be carried out, however often it is repeated. The message says why. */
final class InvalidRequest extends Exception {
  private static final long serialVersionUID = 1;

  InvalidRequest(String message) {
    super(message);
  }
}
