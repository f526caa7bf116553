package io.setkeeper.server.mongod;

/** A source has no working mongod of the wanted version. The message says why, as a clause. */
final class Unavailable extends Exception {
  private static final long serialVersionUID = 1L;

  /** What went wrong, as far as it decides the remedy. */
  enum Kind {
    /** The source has no such release for this machine. */
    MISSING,
    /** The source does not answer. */
    UNREACHED,
    /** The release did not arrive, or it does not start. */
    FAILED
  }

  private final Kind kind;

  Unavailable(Kind kind, String why) {
    super(why);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }

  String why() {
    return String.valueOf(getMessage());
  }
}
