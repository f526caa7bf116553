package io.setkeeper.operations.security.user;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.UserRotation;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.operations.security.rotate.ObservedSecret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The Secret that declares a user, as it was read. */
record UserSecret(ObservedSecret secret, Declaration.User user) {

  /**
   * The name of the Secret for what a person has typed.
   *
   * @throws BlockedException unless exactly one fits
   */
  static String find(OperationTarget target, String typed) {
    ObjectNode statefulSet = target.kube().find(target.set().ref()).orElseThrow(target.set()::gone);
    List<String> all =
        UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations"))
            .secrets(Principal.Kind.USER);
    if (all.isEmpty()) {
      throw new BlockedException(UserPasswordReason.NONE_DECLARED.with());
    }
    if (all.contains(typed)) {
      return typed;
    }
    List<String> fitting = all.stream().filter(name -> declares(target, name, typed)).toList();
    if (fitting.size() != 1) {
      throw new BlockedException(
          fitting.isEmpty()
              ? UserPasswordReason.NOT_DECLARED.with(typed, all)
              : UserPasswordReason.AMBIGUOUS.with(typed, fitting));
    }
    return fitting.getFirst();
  }

  private static boolean declares(OperationTarget target, String name, String typed) {
    try {
      Principal user = read(target, name).user().principal();
      return Stream.of(user, UserRotation.other(user))
          .anyMatch(it -> typed.equals(it.name()) || typed.equals(it.toString()));
    } catch (BlockedException unusable) {
      return false;
    }
  }

  /**
   * Reads a Secret.
   *
   * @throws BlockedException if it is missing, or has a fault
   */
  static UserSecret read(OperationTarget target, String name) {
    try {
      ObservedSecret secret =
          ObservedSecret.find(target.kube(), target.set().namespace(), name)
              .orElseThrow(() ->
                  new UnusableManifest(
                      "Secret %s does not exist".formatted(name),
                      "Create it (docs/security/users.md)"));
      return new UserSecret(secret, Declarations.user(secret.object()));
    } catch (UnusableManifest e) {
      throw new BlockedException(UserPasswordReason.BAD_SECRET.with(e.what(), e.remedy()));
    }
  }

  void switchTo(Principal next, String password) {
    secret.write(
        Map.of("username", Optional.of(next.name()), "password", Optional.of(password)),
        AnnotationPatch.set(Annotations.USER_MARK, next.name()));
  }

  void removeMark() {
    secret
        .kube()
        .patch(
            secret.ref(), AnnotationPatch.remove(Annotations.USER_MARK).against(secret.object()));
  }
}
