package io.setkeeper.status;

import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;

/** The declared users and roles in the output of {@code status} and {@code explain}. Pure. */
public final class UserOutput {

  private UserOutput() {}

  /** A heading and a line for each; no lines for a set that declares none. */
  public static List<String> lines(List<UserStatus> users) {
    return users.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of("Users and roles:"),
                users.stream().map(it -> "  %-10s  %s".formatted(state(it), it.text())))
            .toList();
  }

  /** The same as JSON. Unknown values are null. */
  public static ArrayNode json(List<UserStatus> users) {
    ArrayNode array = Json.array();
    for (UserStatus user : users) {
      array
          .addObject()
          .put("kind", user.principal().map(it -> it.kind().word()).orElse(null))
          .put("name", user.principal().map(Principal::name).orElse(null))
          .put("database", user.principal().map(Principal::database).orElse(null))
          .put("secret", user.secret().orElse(null))
          .put("state", state(user))
          .put("detail", user.detail());
    }
    return array;
  }

  private static String state(UserStatus user) {
    return user.state().name().toLowerCase(Locale.ROOT);
  }
}
