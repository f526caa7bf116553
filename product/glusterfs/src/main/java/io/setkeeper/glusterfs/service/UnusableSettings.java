package io.setkeeper.glusterfs.service;

/** Settings with which the service can't run. */
public final class UnusableSettings extends Exception {
  private static final long serialVersionUID = 1L;

  private final String fault;
  private final String remedy;

  UnusableSettings(String fault, String remedy) {
    super(fault + ": " + remedy);
    this.fault = fault;
    this.remedy = remedy;
  }

  /** What is wrong. */
  public String fault() {
    return fault;
  }

  /** What the user can do about it. */
  public String remedy() {
    return remedy;
  }
}
