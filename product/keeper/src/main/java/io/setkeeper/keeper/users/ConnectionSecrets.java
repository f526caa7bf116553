package io.setkeeper.keeper.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView.Binding;
import io.setkeeper.kubernetes.SecretCache;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.manifests.users.UserObjects;
import io.setkeeper.mongodb.connection.SetAddress;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The connection Secrets of one set. Only a Secret of the right type is written, and none that has
 * the label of another set: two sets would overwrite each other's address for ever.
 */
record ConnectionSecrets(
    SecretCache secrets, String statefulSet, SetAddress address, Optional<String> ca) {

  /**
   * Compares a user's connection Secret with what it should have.
   *
   * @param committed asks whether a majority has the user
   */
  Binding state(Declaration.User user, BooleanSupplier committed) {
    String name = UserAnnotations.connectionOf(user.secret());
    try {
      return secrets
          .get(name)
          .map(secret -> state(user, secret, committed))
          .orElse(
              new Binding.Unwritable(
                  "Secret %s does not exist. Run setkeeper modernize on the manifests and apply them, or create it without data, with the type %s"
                      .formatted(name, UserObjects.CONNECTION_TYPE)));
    } catch (IOException e) {
      return new Binding.Unwritable(String.valueOf(e.getMessage()));
    }
  }

  private Binding state(Declaration.User user, ObjectNode secret, BooleanSupplier committed) {
    if (!Json.text(secret, "type").equals(UserObjects.CONNECTION_TYPE)) {
      return new Binding.Unwritable(
          "Secret %s is not of the type %s. Create it again with that type, or rename Secret %s"
              .formatted(Json.name(secret), UserObjects.CONNECTION_TYPE, user.secret()));
    }
    String owner =
        Fields.optional(secret, "metadata", "labels", Labels.USERS_OF).orElse(statefulSet);
    if (!owner.equals(statefulSet)) {
      return new Binding.Unwritable(
          "Secret %s belongs to StatefulSet %s, by its label %s. Give each set its own Secrets"
              .formatted(Json.name(secret), owner, Labels.USERS_OF));
    }
    SecretData data = new SecretData(secret);
    Map<String, String> present = new HashMap<>();
    SetAddress.KEYS.forEach(
        key -> data.bytes(key).ifPresent(it -> present.put(key, new String(it, UTF_8))));
    return address.isIn(present, user, ca)
        ? new Binding.Current(user.options().recommended().map(ConnectionOptions::text))
        : new Binding.Outdated(committed.getAsBoolean());
  }

  Outcome write(Declaration.User user) {
    return secrets.write(
        UserAnnotations.connectionOf(user.secret()),
        Json.object().set("labels", Json.object().put(Labels.USERS_OF, statefulSet)),
        address.connection(user, ca),
        SetAddress.KEYS);
  }
}
