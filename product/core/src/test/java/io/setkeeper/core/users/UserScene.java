package io.setkeeper.core.users;

import io.setkeeper.core.users.UsersView.Binding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A builder of what a sidecar knows of the users. */
public final class UserScene {
  public static final Principal APP = Principal.user("app", "shop");
  public static final Principal ALT = Principal.user("app-alt", "shop");

  private final Map<String, String> annotations = new HashMap<>();
  private final List<UsersView.Declared> declared = new ArrayList<>();
  private final List<UsersView.Unusable> unusable = new ArrayList<>();
  private final List<UsersView.Stored> stored = new ArrayList<>();
  private final Map<Principal, String> failures = new HashMap<>();

  public UserScene declares(String secret, Principal principal, Principal... missingRoles) {
    return add(
        new UsersView.Declared(
            secret,
            principal,
            List.of(missingRoles),
            List.of(missingRoles),
            List.of(),
            new Binding.Current()));
  }

  public UserScene unpublished(
      String secret, Principal user, boolean committed, String... differences) {
    return add(new UsersView.Declared(
            secret,
            user,
            List.of(),
            List.of(),
            List.of(differences),
            new Binding.Outdated(committed)))
        .stored(secret, user);
  }

  public UserScene add(UsersView.Declared one) {
    declared.add(one);
    return this;
  }

  public UserScene ready(String secret, Principal principal) {
    return declares(secret, principal).stored(secret, principal);
  }

  /** A principal with the id 1. Without the name of a Secret, it is a person's. */
  public UserScene stored(String secret, Principal principal) {
    stored.add(
        new UsersView.Stored(principal, "1", Optional.of(secret).filter(it -> !it.isEmpty())));
    return this;
  }

  public UserScene unusable(String secret) {
    unusable.add(new UsersView.Unusable(Principal.Kind.USER, secret, secret + " is missing"));
    return this;
  }

  public UserScene failed(Principal principal) {
    failures.put(principal, "refused");
    return this;
  }

  public UserScene order(Principal principal, String id) {
    annotations.put(principal.kind().droppedBy(), principal + "/" + id);
    return this;
  }

  public UsersView.Known view() {
    return new UsersView.Known(
        new UserAnnotations(annotations), declared, unusable, stored, failures);
  }

  List<String> changes() {
    return UserStatus.of(view()).stream()
        .flatMap(it -> it.change().stream())
        .map(UserChange::what)
        .toList();
  }

  List<String> problems() {
    return UserStatus.of(view()).stream()
        .filter(it -> it.state() == UserStatus.State.PROBLEM)
        .map(UserStatus::text)
        .toList();
  }
}
