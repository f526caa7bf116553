package io.setkeeper.status;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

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

  /**
   * The commands that add the missing failover options, under a heading; no lines if none is
   * missing.
   *
   * @param kubectlOptions the options that select the Kubernetes cluster, with a space before each
   */
  public static List<String> advice(
      List<UserStatus> users, String namespace, String kubectlOptions) {
    List<String> lines = new ArrayList<>();
    for (UserStatus user : users) {
      if (user.recommendedOptions().isPresent()) {
        ObjectNode patch = Json.object();
        patch.putObject("stringData").put(ConnectionOptions.KEY, user.recommendedOptions().get());
        lines.add(
            "  kubectl patch secret %s -n %s%s --type=merge -p %s"
                .formatted(
                    ShellWord.of(user.secret().orElseThrow()),
                    namespace,
                    kubectlOptions,
                    ShellWord.of(patch.toString())));
      }
    }
    if (!lines.isEmpty()) {
      lines.addFirst(
          "Note: with default driver options, writes can stall for over 20 s after a node failure. Add these options (also to the Secret's manifest, if it has one), then restart the applications:");
    }
    return List.copyOf(lines);
  }

  /** A problem for each user of a StatefulSet whose applications are locked out. */
  static List<Diagnostic> problems(UsersView users, String statefulSet, RemedyCommands commands) {
    if (!(users instanceof UsersView.Known known)) {
      return List.of();
    }
    String resume = "annotate statefulset %s %s-".formatted(statefulSet, Annotations.PAUSED);
    return known.lost().stream()
        .map(it ->
            StatusCode.USER_LOST.error(
                "secret/" + it.secret(),
                "its %s was dropped or replaced, so applications can't authenticate"
                    .formatted(it.principal().described()),
                "The sidecar restores it within seconds, unless the list of users names a problem. If the set is paused, resume it: "
                    + commands.kubectl(resume)))
        .toList();
  }

  /** The users and roles as JSON. Unknown values are null. */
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
          .put("detail", user.detail())
          .put("recommendedOptions", user.recommendedOptions().orElse(null));
    }
    return array;
  }

  private static String state(UserStatus user) {
    return user.state().name().toLowerCase(Locale.ROOT);
  }
}
