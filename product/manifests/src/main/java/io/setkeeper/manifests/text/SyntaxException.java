package io.setkeeper.manifests.text;

/** An error at a place in a text. */
final class SyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private final int offset;

  /**
   * Creates the exception.
   *
   * @param offset the place in the text
   * @param why the fault, or the obstacle
   */
  SyntaxException(int offset, String why) {
    super(why);
    this.offset = offset;
  }

  int offset() {
    return offset;
  }

  String why() {
    return String.valueOf(getMessage());
  }

  /** The same fault in a longer text, in which the faulty one begins at a place. */
  SyntaxException in(int start) {
    return new SyntaxException(start + offset, why());
  }
}
