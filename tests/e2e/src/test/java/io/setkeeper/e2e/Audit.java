package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.fixture.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The requests of a namespace's sidecars or of a user to the API server, from its audit log, as
 * "verb resource".
 *
 * @param from the position in the log at which to begin, in bytes: the log of a cluster that stays
 *     up also has older lines
 */
record Audit(Path log, long from, String namespace) {
  private static final int FORBIDDEN = 403;

  /** Starts at the current end of the log. */
  static Audit begin(Node node, String namespace) {
    Path log = node.audit();
    return new Audit(log, log.toFile().length(), namespace);
  }

  Audit fromNow() {
    return new Audit(log, log.toFile().length(), namespace);
  }

  /** Returns the permissions in the Roles among some objects. */
  static Set<String> given(List<HasMetadata> objects) {
    Set<String> given = new TreeSet<>();
    objects.stream()
        .filter(Role.class::isInstance)
        .flatMap(role -> ((Role) role).getRules().stream())
        .flatMap(Audit::verbs)
        .forEach(given::add);
    return given;
  }

  private static Stream<String> verbs(PolicyRule rule) {
    return rule.getResources().stream()
        .flatMap(resource -> rule.getVerbs().stream().map(verb -> verb + " " + resource));
  }

  /** Returns the requests of the namespace's service accounts that were allowed. */
  Set<String> asked() throws IOException {
    return requests(sidecars(), code -> code < 400 || code == 404);
  }

  /** Returns the requests that RBAC refused. */
  Set<String> refused() throws IOException {
    return requests(sidecars(), code -> code == FORBIDDEN);
  }

  /** Returns the requests of an impersonated user that have changed an object. */
  Set<String> changesOf(String user) throws IOException {
    Set<String> all = requests(user + "\"", code -> code >= 200 && code < 300);
    all.removeIf(it -> it.matches("(get|list|watch) .*|create selfsubject.*"));
    return all;
  }

  private String sidecars() {
    return "system:serviceaccount:" + namespace + ":";
  }

  private Set<String> requests(String user, IntPredicate code) throws IOException {
    String account = "\"username\":\"" + user;
    Set<String> found = new TreeSet<>();
    try (InputStream in = Files.newInputStream(log);
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8))) {
      in.skipNBytes(from);
      // The API server is still writing: the last line may be incomplete.
      for (String line :
          lines
              .lines()
              .filter(l -> l.contains(account) && l.endsWith("}") && !l.contains("dryRun=All"))
              .toList()) {
        Map<?, ?> event = Serialization.unmarshal(line, Map.class);
        if (event.get("objectRef") instanceof Map<?, ?> object
            && event.get("responseStatus") instanceof Map<?, ?> status
            && status.get("code") instanceof Number number
            && code.test(number.intValue())) {
          found.add(event.get("verb") + " " + object.get("resource"));
        }
      }
    }
    return found;
  }
}
