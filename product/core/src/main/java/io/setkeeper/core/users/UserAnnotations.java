package io.setkeeper.core.users;

import io.setkeeper.core.keys.Annotations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The StatefulSet's annotations about users and roles. Each is a list with commas.
 *
 * @param texts the values of those that the StatefulSet has
 */
public record UserAnnotations(Map<String, String> texts) {

  private static final List<String> KEYS =
      List.of(Annotations.USERS, Annotations.ROLES, Annotations.DROP_USERS, Annotations.DROP_ROLES);
  private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");
  private static final Pattern SECRET = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,240}[a-z0-9])?");

  public UserAnnotations {
    texts = Map.copyOf(texts);
  }

  /**
   * Picks them from all annotations of a StatefulSet. The closed copy of a rehearsal declares no
   * users, even after its manifests were applied again: they would get the unscrubbed data.
   */
  public static UserAnnotations of(Map<String, String> annotations) {
    Map<String, String> own = new HashMap<>(annotations);
    own.keySet().retainAll(KEYS);
    if (!annotations.getOrDefault(Annotations.WHEN_OPEN, "").isEmpty()) {
      own.remove(Annotations.USERS);
    }
    return new UserAnnotations(own);
  }

  /** The name of the connection Secret that belongs to a user's Secret. */
  public static String connectionOf(String secret) {
    return secret + "-connection";
  }

  /** Whether the StatefulSet has none of them. An empty list counts as an annotation. */
  public boolean isAbsent() {
    return texts.isEmpty();
  }

  /** The Secrets that declare users, or roles. */
  public List<String> secrets(Principal.Kind kind) {
    return entries(kind.declaredBy()).filter(SECRET.asMatchPredicate()).toList();
  }

  /** The Secrets of both. */
  public List<String> declarations() {
    return Stream.concat(
            secrets(Principal.Kind.USER).stream(), secrets(Principal.Kind.ROLE).stream())
        .distinct()
        .toList();
  }

  /** The connection Secrets. */
  public List<String> connections() {
    return secrets(Principal.Kind.USER).stream().map(UserAnnotations::connectionOf).toList();
  }

  /**
   * Why an annotation has more than names of Secrets. The text is left out: it may contain
   * credentials.
   */
  public Optional<String> fault(Principal.Kind kind) {
    return entries(kind.declaredBy()).allMatch(SECRET.asMatchPredicate())
        ? Optional.empty()
        : Optional.of(
            "an entry of the annotation %s can't be the name of a Secret"
                .formatted(kind.declaredBy()));
  }

  /** The orders to drop users, or roles. */
  public List<String> orders(Principal.Kind kind) {
    return entries(kind.droppedBy()).toList();
  }

  private Stream<String> entries(String key) {
    return SEPARATOR
        .splitAsStream(texts.getOrDefault(key, ""))
        .filter(it -> !it.isEmpty())
        .distinct();
  }
}
