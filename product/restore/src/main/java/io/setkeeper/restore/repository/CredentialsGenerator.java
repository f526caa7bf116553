package io.setkeeper.restore.repository;

import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sidecar's variables whose Secrets are lost. The restore gives the sidecar's user the password
 * that is in them, so any password works.
 *
 * @param kept the variables for authentication and TLS that the repository has
 * @param caller the variables of the user's command
 */
record CredentialsGenerator(Map<String, String> kept, Map<String, String> caller) {
  static final List<String> USER = List.of("MONGODB_USERNAME", "MONGO_USERNAME");
  static final List<String> PASSWORD = List.of("MONGODB_PASSWORD", "MONGO_PASSWORD");

  /**
   * Makes the entries that the sidecar's variables refer to.
   *
   * @return the entry with a password that the user does not know yet
   */
  Optional<Entry> fill(Container sidecar, SecretsAndConfigMaps contents) {
    Map<String, String> known = new HashMap<>(kept);
    Optional<String> user =
        first(contents.variables(sidecar.tree()), USER)
            .or(() -> first(kept, USER))
            .or(() -> first(caller, USER));
    Optional<String> own = first(caller, PASSWORD).filter(_ -> user.equals(first(caller, USER)));
    String password = own.orElseGet(RandomSecrets::password);
    known.keySet().removeAll(USER);
    user.ifPresent(name -> known.put(USER.getFirst(), name));
    if (user.isPresent() && !isByCertificate(kept)) {
      known.put(PASSWORD.getFirst(), password);
    }
    Map<String, Entry> entries = entries(sidecar, known.keySet(), contents);
    // A new key has no password, and the sidecar ignores this one then.
    known.put("MONGO_TLS_PASS", "unused");
    entries.forEach((name, entry) ->
        Optional.ofNullable(known.get(name)).ifPresent(value -> contents.offer(entry, value)));
    return Optional.ofNullable(entries.get(PASSWORD.getFirst()))
        .filter(entry -> own.isEmpty() && contents.value(entry).equals(Optional.of(password)));
  }

  /**
   * Where each variable comes from. One that the manifest does not name came from one of the
   * objects in {@code envFrom}.
   */
  private Map<String, Entry> entries(
      Container sidecar, Set<String> known, SecretsAndConfigMaps contents) {
    Map<String, Entry> entries = new HashMap<>();
    Set<String> unplaced = new HashSet<>(known);
    contents.variables(sidecar.tree()).keySet().forEach(name -> unplaced.remove(usual(name)));
    for (ObjectNode variable : sidecar.env()) {
      String name = usual(Json.text(variable, "name"));
      unplaced.remove(name);
      PodEntries.ofVariable(variable).ifPresent(entry -> entries.put(name, entry));
    }
    List<Entry> lost =
        PodEntries.sources(sidecar.tree()).stream()
            .filter(source -> !contents.isGiven(source))
            .sorted(Comparator.comparing(source -> source.kind() != Kind.SECRET))
            .toList();
    if (!lost.isEmpty() && !unplaced.isEmpty()) {
      lost.forEach(source -> contents.offer(source, ""));
      unplaced.forEach(name -> entries.put(name, lost.getFirst().with(name)));
    }
    return entries;
  }

  /** The first of a variable's names. */
  private static String usual(String name) {
    return Stream.of(USER, PASSWORD)
        .filter(names -> names.contains(name))
        .map(List::getFirst)
        .findFirst()
        .orElse(name);
  }

  static boolean isByCertificate(Map<String, String> variables) {
    return "MONGODB-X509".equals(variables.get("MONGO_AUTH_MECHANISM"));
  }

  static Optional<String> first(Map<String, String> variables, List<String> names) {
    return names.stream()
        .flatMap(name -> Stream.ofNullable(variables.get(name)))
        .filter(value -> !value.isEmpty())
        .findFirst();
  }
}
