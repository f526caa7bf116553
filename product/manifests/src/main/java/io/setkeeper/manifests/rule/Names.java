package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.text.Scalars;

/** The names of the objects that are added. */
final class Names {
  private Names() {}

  static String of(String kind, DeclaredSet set) {
    return switch (kind) {
      case "ServiceAccount" -> account(set);
      case "Service" -> set.name() + "-primary";
      case "Secret" -> set.backupSecret();
      case "PodDisruptionBudget", "NetworkPolicy" -> set.name();
      default -> set.addedName();
    };
  }

  static String account(DeclaredSet set) {
    return set.account().orElseGet(set::addedName);
  }

  /** The beginning of an object, up to its metadata, in the set's namespace. */
  static String head(String apiVersion, String kind, DeclaredSet set) {
    return head(apiVersion, kind, of(kind, set), set);
  }

  /** The same for an object with a name of its own. */
  static String head(String apiVersion, String kind, String name, DeclaredSet set) {
    String namespace = set.item().namespace();
    return "apiVersion: %s\nkind: %s\nmetadata:\n  name: %s\n"
            .formatted(apiVersion, kind, Scalars.text(name))
        + (namespace.isEmpty() ? "" : "  namespace: %s\n".formatted(Scalars.text(namespace)));
  }
}
