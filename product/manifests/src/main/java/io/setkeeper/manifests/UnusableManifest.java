package io.setkeeper.manifests;

/** An error in the user's files or options. The message names the place and a remedy. */
public final class UnusableManifest extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String what;
  private final String remedy;

  /**
   * An error that a person can correct.
   *
   * @param what the fault, and the thing that has it
   * @param remedy what the user can do about it
   */
  public UnusableManifest(String what, String remedy) {
    super(what + "\n  " + remedy);
    this.what = what;
    this.remedy = remedy;
  }

  public String what() {
    return what;
  }

  public String remedy() {
    return remedy;
  }
}
