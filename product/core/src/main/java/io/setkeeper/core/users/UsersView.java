package io.setkeeper.core.users;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the primary's sidecar knows of the declared users and roles. It has names and the results of
 * comparisons: no password, and nothing that is derived from one.
 */
public sealed interface UsersView {
  UsersView NONE = new None();

  /** The StatefulSet declares none, or this sidecar's mongod is not the primary. */
  record None() implements UsersView {}

  /** They are about to be read. */
  record Pending(String why) implements UsersView {}

  /** They can't be read, and that may last. The reason has the remedy. */
  record Unavailable(String why) implements UsersView {}

  /**
   * The Secrets and the primary were read.
   *
   * @param stored the users and roles in MongoDB that are declared, or that a sidecar has made
   * @param failures why the last change of a principal failed, while it is not tried again
   */
  record Known(
      UserAnnotations annotations,
      List<Declared> declared,
      List<Unusable> unusable,
      List<Stored> stored,
      Map<Principal, String> failures)
      implements UsersView {
    public Known {
      declared = List.copyOf(declared);
      unusable = List.copyOf(unusable);
      stored = List.copyOf(stored);
      failures = Map.copyOf(failures);
    }

    public Optional<Stored> stored(Principal principal) {
      return stored.stream().filter(it -> it.principal().equals(principal)).findFirst();
    }

    /** The users that were dropped or replaced after applications had got their credentials. */
    public List<Declared> lost() {
      return declared.stream()
          .filter(it -> it.principal().isUser() && it.binding() instanceof Binding.Current)
          .filter(
              it -> stored(it.principal()).isEmpty() || it.differences().contains(Declared.OWNER))
          .toList();
    }

    /** Whether it is unknown what this Secret declares. */
    public boolean isUnusable(String secret) {
      return unusable.stream().anyMatch(it -> it.secret().equals(secret));
    }
  }

  /**
   * A declaration, compared with MongoDB.
   *
   * @param missingRoles those of its roles that do not exist
   * @param differences the keys of the Secret in which the stored principal differs, such as {@code
   *     password}
   * @param warning what in the Secret has no effect, with the remedy
   */
  record Declared(
      String secret,
      Principal principal,
      List<Principal> roles,
      List<Principal> missingRoles,
      List<String> differences,
      Binding binding,
      Optional<String> warning) {
    /** The difference of a principal that another one of the same name has replaced. */
    public static final String OWNER = "owner";

    public Declared {
      roles = List.copyOf(roles);
      missingRoles = List.copyOf(missingRoles);
      differences = List.copyOf(differences);
    }

    /** A declaration without a warning. */
    public Declared(
        String secret,
        Principal principal,
        List<Principal> roles,
        List<Principal> missingRoles,
        List<String> differences,
        Binding binding) {
      this(secret, principal, roles, missingRoles, differences, binding, Optional.empty());
    }
  }

  /** The state of a user's connection Secret. */
  sealed interface Binding {
    /**
     * It has the declared credentials and the set's address. A role needs none, and has this state.
     *
     * @param recommendedOptions the connection options that the user's Secret should have; empty if
     *     it has them
     */
    record Current(Optional<String> recommendedOptions) implements Binding {
      public Current() {
        this(Optional.empty());
      }
    }

    /**
     * It has other data, or none.
     *
     * @param committed whether a majority has the user as the primary has it
     */
    record Outdated(boolean committed) implements Binding {}

    /** The sidecar can't or may not write it. The reason has the remedy. */
    record Unwritable(String why) implements Binding {}
  }

  /** A Secret that is missing, can't be read, or has a fault. The reason has the remedy. */
  record Unusable(Principal.Kind kind, String secret, String why) {}

  /**
   * A user or a role in MongoDB.
   *
   * @param id differs each time that a principal of this name is created
   * @param secret the Secret for which a sidecar has made it; empty if it is a person's
   */
  record Stored(Principal principal, String id, Optional<String> secret) {

    /** The order that drops this principal, and no later one of the same name. */
    public String order() {
      return principal + "/" + id;
    }
  }
}
