package io.setkeeper.sandbox.node;

/**
 * The error of a container whose environment or volumes refer to an object that does not exist yet.
 */
final class ConfigMissingException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ConfigMissingException(String message) {
    super(message);
  }
}
