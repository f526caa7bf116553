package io.setkeeper.operations.security.rotate;

import java.util.Optional;

/** The secret that a rotation replaces, and what replaces it. */
public sealed interface RotationRequest {
  /**
   * The key by which the members log in to each other.
   *
   * @param key a key file with the new key; empty for a random one
   */
  record KeyFile(Optional<Content> key) implements RotationRequest {}

  /**
   * The password of the sidecars' user.
   *
   * @param password the new one; empty for a random one
   */
  record Password(Optional<Content> password) implements RotationRequest {}

  /**
   * The members' certificate, and the CAs that they trust. All are in PEM.
   *
   * @param certificate the new certificate; empty to trust a CA in addition
   * @param key its key; empty if {@code certificate} has it
   * @param ca the CAs to trust; empty for the present ones
   */
  record Certificates(Optional<Content> certificate, Optional<Content> key, Optional<Content> ca)
      implements RotationRequest {}

  /**
   * The members' certificate, if Setkeeper has made it.
   *
   * @param newCa whether its CA is replaced, too, although it is not near its end
   */
  record OwnCertificates(boolean newCa) implements RotationRequest {}

  /**
   * A text from the user.
   *
   * @param source where it is from, such as the name of a file
   * @param text never printed, and never a fact of a reason
   */
  record Content(String source, String text) {
    /** The source only. */
    @Override
    public String toString() {
      return source;
    }
  }
}
