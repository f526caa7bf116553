package io.setkeeper.core.users;

/**
 * One change of a user or a role. It names the Secret that has the details.
 *
 * @param secret the Secret that declares the principal, or that did
 */
public record UserChange(Type type, Principal principal, String secret) {

  /** What is done. */
  public enum Type {
    CREATE,
    UPDATE,
    /** Writes a user's connection Secret. */
    PUBLISH,
    DROP
  }

  /** The change for a person. */
  public String what() {
    return switch (type) {
      case CREATE -> "Creating " + principal.described();
      case UPDATE -> "Updating " + principal.described();
      case PUBLISH -> "Writing the connection Secret " + UserAnnotations.connectionOf(secret);
      case DROP -> "Dropping " + principal.described();
    };
  }
}
