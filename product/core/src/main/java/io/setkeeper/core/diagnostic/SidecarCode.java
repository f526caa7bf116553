package io.setkeeper.core.diagnostic;

/** The codes of the changes that a sidecar refuses. */
public enum SidecarCode implements DiagnosticCode {
  EXTERNAL_ACCESS("External access is incomplete, or lacks TLS or authentication"),
  SHARD_CHANGE_REFUSED("The coordinator can't add or drain a shard");

  private final String meaning;

  SidecarCode(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
