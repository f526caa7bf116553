package io.setkeeper.core.users;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a Secret declares. A declaration may have a password, so it is never part of a snapshot. */
public sealed interface Declaration {

  /** The name of the Secret. */
  String secret();

  Principal principal();

  /** The roles that a user has, or that a role inherits. */
  List<Principal> roles();

  /**
   * A user.
   *
   * @param caFile where the application has the CA's certificate; empty to name no file
   */
  record User(
      String secret,
      Principal principal,
      List<Principal> roles,
      String password,
      Optional<String> caFile,
      ConnectionOptions options)
      implements Declaration {
    public User {
      roles = List.copyOf(roles);
    }

    /** A user without connection options. */
    public User(
        String secret,
        Principal principal,
        List<Principal> roles,
        String password,
        Optional<String> caFile) {
      this(secret, principal, roles, password, caFile, ConnectionOptions.NONE);
    }

    /** The user without the password. */
    @Override
    public String toString() {
      return principal.described();
    }
  }

  /** A role. */
  record Role(String secret, Principal principal, List<Principal> roles, Set<Privilege> privileges)
      implements Declaration {
    public Role {
      roles = List.copyOf(roles);
      privileges = Set.copyOf(privileges);
    }
  }
}
