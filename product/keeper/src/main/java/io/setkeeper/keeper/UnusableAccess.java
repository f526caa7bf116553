package io.setkeeper.keeper;

/** An invalid file in the settings for login or TLS. The message names the file. */
final class UnusableAccess extends Exception {
  private static final long serialVersionUID = 1;

  UnusableAccess(IllegalArgumentException cause) {
    super(cause.getMessage(), cause);
  }
}
