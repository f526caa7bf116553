package io.setkeeper.manifests.users;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.Privilege;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.databind.JsonNode;

/** The reader of the Secrets that declare users and roles. No message has a part of a value. */
public final class Declarations {
  /**
   * Where an application has the CA if it mounts its connection Secret as servicebinding.io says.
   */
  public static final String CA_FILE = "/bindings/mongodb/ca.crt";

  private static final String DATABASE = "[A-Za-z0-9_-]{1,63}";
  private static final String USER = "[\\p{L}\\p{N}_.@+-]{1,256}";
  private static final String ROLE = "[\\p{L}\\p{N}_.-]{1,64}";
  private static final Pattern GRANT = Pattern.compile("(%s)(?:@(%s))?".formatted(ROLE, DATABASE));
  private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");
  private static final List<String> USER_KEYS =
      List.of("username", "password", "database", "roles", ConnectionOptions.KEY, "caFile");
  private static final List<String> ROLE_KEYS = List.of("role", "database", "privileges", "roles");

  private final Principal.Kind kind;
  private final SecretData data;

  private Declarations(Principal.Kind kind, JsonNode secret) {
    this.kind = kind;
    this.data = new SecretData(secret);
  }

  /**
   * Reads a user or a role.
   *
   * @throws UnusableManifest with the first fault and its remedy
   */
  public static Declaration read(Principal.Kind kind, JsonNode secret) {
    return switch (kind) {
      case USER -> user(secret);
      case ROLE -> new Declarations(kind, secret).role();
    };
  }

  /** The same for a user. */
  public static Declaration.User user(JsonNode secret) {
    return new Declarations(Principal.Kind.USER, secret).user();
  }

  /** The names of the Secrets that declare a StatefulSet's users. */
  public static List<String> userSecrets(JsonNode statefulSet) {
    return UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations"))
        .secrets(Principal.Kind.USER);
  }

  /** The users in those of these Secrets that are at hand and valid. */
  public static List<Declaration.User> users(
      List<String> secrets, ContainerVariables.Sources sources) {
    List<Declaration.User> users = new ArrayList<>();
    for (String name : secrets) {
      try {
        sources.find(Kind.SECRET, name).map(Declarations::user).ifPresent(users::add);
      } catch (UnusableManifest _) {
        // The sidecar and check report it.
      }
    }
    return users;
  }

  /** The Secrets of a StatefulSet's users that ask for a connection string without TLS. */
  public static List<String> withoutTls(JsonNode statefulSet, ContainerVariables.Sources sources) {
    return users(userSecrets(statefulSet), sources).stream()
        .filter(it -> it.options().declinesTls())
        .map(Declaration.User::secret)
        .toList();
  }

  /**
   * The error for such a Secret in a set that requires TLS.
   *
   * @param allowing the command that makes TLS optional
   */
  public static Diagnostic lockedOut(String secret, String allowing) {
    return CheckCode.USERS.error(
        "secret/" + secret,
        "Secret %s has tls=false in %s, but the set requires TLS, so its connection string does not work"
            .formatted(secret, ConnectionOptions.KEY),
        "Remove the option, or make TLS optional: " + allowing);
  }

  /**
   * The warning about keys that have no effect. They are not a fault, because another program may
   * read them.
   */
  public static Optional<Diagnostic> unknownKeys(Principal.Kind kind, JsonNode secret) {
    SecretData data = new SecretData(secret);
    List<String> known = kind == Principal.Kind.USER ? USER_KEYS : ROLE_KEYS;
    List<String> unknown = data.keys().stream().filter(key -> !known.contains(key)).toList();
    if (unknown.isEmpty()) {
      return Optional.empty();
    }
    boolean isOne = unknown.size() == 1;
    return Optional.of(
        CheckCode.USERS.warning(
            "secret/" + data.name(),
            "the %s %s of Secret %s %s no effect"
                .formatted(
                    isOne ? "key" : "keys",
                    String.join(", ", unknown),
                    data.name(),
                    isOne ? "has" : "have"),
            "Use only the keys of a %s: %s".formatted(kind.word(), String.join(", ", known))));
  }

  private Declaration.User user() {
    Principal user = Principal.user(name("username", USER, "_ . @ + -"), database());
    String caFile = data.text("caFile").orElse(CA_FILE).strip();
    return new Declaration.User(
        data.name(),
        user,
        roles(required("roles"), user),
        password(),
        Optional.of(caFile).filter(it -> !it.isEmpty()),
        new ConnectionOptionsParser(data).parse());
  }

  private Declaration.Role role() {
    Principal role = Principal.role(name("role", ROLE, "_ . -"), database());
    List<Principal> inherited = roles(data.text("roles").orElse(""), role);
    String text = inherited.isEmpty() ? required("privileges") : data.text("privileges").orElse("");
    Set<Privilege> privileges =
        PrivilegeText.read(text)
            .orElseThrow(() ->
                data.fault(
                    "privileges",
                    "is not a list of privileges",
                    "Write it as [{resource: {db: %s, collection: orders}, actions: [find]}]"
                        .formatted(role.database())));
    boolean isLocal =
        Stream.concat(
                inherited.stream().map(Principal::database),
                privileges.stream().map(it -> it.resource().getOrDefault("db", "")))
            .allMatch(role.database()::equals);
    if (!isLocal && !role.database().equals("admin")) {
      throw data.fault(
          "database",
          "is not admin, but the role has privileges outside its database",
          "Write admin, and give the role to users as %s@admin".formatted(role.name()));
    }
    return new Declaration.Role(data.name(), role, inherited, privileges);
  }

  private String database() {
    String database = name("database", DATABASE, "_ -");
    if (database.equals("local")) {
      throw data.fault(
          "database", "is local, which has no users or roles", "Specify another database");
    }
    return database;
  }

  private String name(String key, String pattern, String signs) {
    String name = required(key).strip();
    if (!name.matches(pattern)) {
      throw data.fault(key, "is not a valid name", "Use up to 63 letters, digits and " + signs);
    }
    return name;
  }

  /** A line break is not dropped: an application that reads this Secret would send it. */
  private String password() {
    String password = required("password");
    if (password.isEmpty()) {
      throw data.fault("password", "is empty", "Write a password");
    }
    if (password.endsWith("\n") || password.endsWith("\r")) {
      throw data.fault(
          "password",
          "ends in a line break, which MongoDB refuses",
          "Write it without one: use printf instead of echo, or |- instead of | in YAML");
    }
    if (password.chars().anyMatch(Character::isISOControl)) {
      throw data.fault(
          "password",
          "has a control character, which MongoDB refuses",
          "Write it on one line, without tabs");
    }
    return password;
  }

  private List<Principal> roles(String text, Principal owner) {
    return SEPARATOR
        .splitAsStream(text)
        .filter(it -> !it.isEmpty())
        .map(it -> grant(it, owner))
        .distinct()
        .toList();
  }

  private Principal grant(String text, Principal owner) {
    Matcher grant = GRANT.matcher(text);
    if (!grant.matches()) {
      throw data.fault(
          "roles",
          "is not a list of roles",
          "Write ROLE or ROLE@DATABASE with commas, as in: readWrite, read@other");
    }
    return Principal.role(
        grant.group(1), Objects.requireNonNullElse(grant.group(2), owner.database()));
  }

  private String required(String key) {
    String keys =
        kind == Principal.Kind.USER
            ? "username, password, database and roles"
            : "role, database and privileges";
    return data.text(key)
        .orElseThrow(() ->
            data.fault(
                key,
                "is missing",
                "Give the Secret of a %s the keys %s".formatted(kind.word(), keys)));
  }

  /** The privileges of a role, as MongoDB's manual writes them: in JSON, or in YAML. */
  private static final class PrivilegeText {
    private static final Set<Set<String>> NAMED =
        Set.of(Set.of("db", "collection"), Set.of("db", "system_buckets"));

    /** The parser calls itself for each bracket. No list of privileges comes near this depth. */
    private static final Pattern TOO_DEEP =
        Pattern.compile("(?:[\\[{][^\\[\\]{}]*+){20}|(?:- ++){20}");

    /** The privileges; empty if the text is no list of them. */
    static Optional<Set<Privilege>> read(String text) {
      if (text.isBlank()) {
        return Optional.of(Set.of());
      }
      if (TOO_DEEP.matcher(text).find()) {
        return Optional.empty();
      }
      try {
        // JSON may be indented with tabs, which YAML forbids.
        Object parsed =
            new Load(Yaml.settingsFor(text).build()).loadFromString(text.replace('\t', ' '));
        return parsed instanceof List<?> list ? read(list) : Optional.empty();
      } catch (YamlEngineException e) {
        return Optional.empty();
      }
    }

    private static Optional<Set<Privilege>> read(List<?> list) {
      Set<Privilege> all = new HashSet<>();
      for (Object item : list) {
        if (!(item instanceof Map<?, ?> privilege
            && privilege.size() == 2
            && privilege.get("resource") instanceof Map<?, ?> resource
            && isResource(resource)
            && privilege.get("actions") instanceof List<?> actions
            && !actions.isEmpty()
            && areTexts(actions))) {
          return Optional.empty();
        }
        Map<String, String> fields = new HashMap<>();
        resource.forEach((key, value) -> fields.put(String.valueOf(key), String.valueOf(value)));
        actions.forEach(action -> all.add(new Privilege(fields, String.valueOf(action))));
      }
      return Optional.of(all);
    }

    private static boolean isResource(Map<?, ?> resource) {
      return areTexts(resource.keySet())
          && (Privilege.FLAGS.stream().anyMatch(flag -> Map.of(flag, true).equals(resource))
              || (NAMED.contains(resource.keySet()) && areTexts(resource.values())));
    }

    private static boolean areTexts(Collection<?> values) {
      return values.stream().allMatch(String.class::isInstance);
    }
  }
}
