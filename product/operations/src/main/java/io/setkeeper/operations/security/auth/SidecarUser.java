package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.mongodb.connection.Credentials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The user with which the sidecars are to log in, and what the primary knows of it.
 *
 * @param credentials empty if its Secret is still to be created, or if they log in without a
 *     password
 * @param isNew whether they have no credentials yet
 * @param users the primary's users with their roles; empty if it has not answered
 */
record SidecarUser(
    Optional<Credentials> credentials, boolean isNew, Optional<Map<String, List<String>>> users) {
  /** For a change that needs no user. */
  static final SidecarUser NONE = new SidecarUser(Optional.empty(), false, Optional.of(Map.of()));

  boolean lacksSecret() {
    return isNew && credentials.isEmpty();
  }

  /** Whether it is needed, and not known to exist. */
  boolean isMissing() {
    return lacksSecret() || (credentials.isPresent() && roles().isEmpty());
  }

  /** The user as {@code NAME@DATABASE}. */
  String name() {
    return credentials
        .map(Credentials::toString)
        .orElse(AuthSecret.NEW_USER + "@" + Credentials.DEFAULT_SOURCE);
  }

  /**
   * Why the sidecars could not work with a user of this name that exists. It may be somebody
   * else's, so it is never changed.
   *
   * @param accepts tries credentials
   * @return empty if the primary has not answered
   */
  Optional<List<StepReason>> obstacles(Function<Credentials, Optional<Boolean>> accepts) {
    if (roles().isEmpty() || (!isNew && credentials.isEmpty())) {
      return users.map(_ -> List.of());
    }
    if (credentials.isEmpty()) {
      return Optional.of(List.of(AuthReason.USER_TAKEN.with(name())));
    }
    if (isNew && !roles().orElseThrow().contains("root@admin")) {
      return Optional.of(List.of(AuthReason.USER_IS_NOT_ROOT.with(name())));
    }
    return accepts
        .apply(credentials.get())
        .map(
            isAccepted -> isAccepted ? List.of() : List.of(AuthReason.OTHER_PASSWORD.with(name())));
  }

  private Optional<List<String>> roles() {
    return users.map(all -> all.get(name()));
  }
}
