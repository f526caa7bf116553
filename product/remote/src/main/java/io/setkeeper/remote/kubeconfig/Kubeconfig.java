package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The kubeconfig files that kubectl would use, merged as kubectl merges them: the first file that
 * has an entry wins, and its whole entry counts.
 */
public final class Kubeconfig {
  private static final List<String> LISTS =
      List.of("contexts", "clusters", "users", "as-groups", "args", "env");

  private final List<Section> sources;

  private Kubeconfig(List<Section> sources) {
    this.sources = sources;
  }

  /**
   * Reads the files.
   *
   * @param given the file; by default those in {@code KUBECONFIG}, or else {@code ~/.kube/config}
   * @throws CommandException if there is none, or if one can't be read
   */
  public static Kubeconfig read(Optional<Path> given, Environment environment) {
    ClientWarmUp.startTls(); // a connection follows
    List<Path> files = given.map(List::of).orElseGet(() -> usual(environment));
    List<Section> sources =
        files.stream().filter(Files::isRegularFile).map(Kubeconfig::parse).toList();
    if (sources.isEmpty()) {
      throw new CommandException(
          "There is no kubeconfig: %s does not exist".formatted(join(files)),
          "Name one: --kubeconfig FILE, or set KUBECONFIG");
    }
    return new Kubeconfig(sources);
  }

  private static List<Path> usual(Environment environment) {
    return environment
        .get("KUBECONFIG")
        .map(files ->
            Arrays.stream(files.split(File.pathSeparator))
                .filter(file -> !file.isEmpty())
                .distinct()
                .map(Path::of)
                .toList())
        .orElseGet(() -> List.of(Path.of(environment.get("HOME").orElse(""), ".kube", "config")));
  }

  private static Section parse(Path file) {
    try {
      String text = Files.readString(file);
      JsonNode tree =
          Optional.ofNullable(Serialization.unmarshal(text, JsonNode.class))
              .orElseGet(Json::object);
      if (!tree.isObject() || !hasShape(tree)) {
        throw new IOException("a field has the wrong type");
      }
      return new Section(tree, file);
    } catch (IOException | RuntimeException e) {
      throw new CommandException(
          "%s can't be read as a kubeconfig".formatted(file),
          "Check it: kubectl config view --kubeconfig=%s".formatted(file));
    }
  }

  /** Whether the lists are lists, also within a user and its plugin. */
  private static boolean hasShape(JsonNode tree) {
    return LISTS.stream().allMatch(list -> !tree.hasNonNull(list) || tree.path(list).isArray())
        && tree.path("users").valueStream().allMatch(Kubeconfig::hasShape)
        && Stream.of("user", "exec")
            .filter(tree::hasNonNull)
            .map(tree::path)
            .allMatch(it -> it.isObject() && hasShape(it));
  }

  /**
   * Finds a context with its cluster and user.
   *
   * @param wanted the context's name; by default the current context
   * @throws CommandException if there is no such context, or if it is incomplete
   */
  public KubeconfigContext context(Optional<String> wanted) {
    String name = wanted.or(this::current).orElseThrow(this::noCurrent);
    Section context =
        find("context", name)
            .orElseThrow(() ->
                new CommandException(
                    "There is no context '%s' in %s".formatted(name, this),
                    "There are: " + contexts()));
    String cluster = context.text("cluster").orElse("");
    String user = context.text("user").orElse("");
    return checked(
        new KubeconfigContext(
            name,
            context.text("namespace").filter(n -> !n.isBlank()).orElse("default"),
            find("cluster", cluster)
                .filter(found -> found.text("server").isPresent())
                .orElseThrow(() ->
                    new CommandException(
                        "Context %s has no API server: there is no server for cluster '%s' in %s"
                            .formatted(name, cluster, this),
                        "Specify another context: --context " + contexts())),
            user,
            find("user", user)
                .orElseGet(() -> new Section(Json.object(), sources.getFirst().file()))));
  }

  private static KubeconfigContext checked(KubeconfigContext context) {
    try {
      if (context.server().getRawAuthority() != null) {
        return context;
      }
    } catch (IllegalArgumentException notAnAddress) {
      // as without a host
    }
    throw new CommandException(
        "The server of context %s is not a valid URL: %s"
            .formatted(context.name(), context.cluster().text("server").orElse("")),
        "Correct it in " + context.cluster().file());
  }

  private Optional<String> current() {
    return sources.stream().flatMap(source -> source.text("current-context").stream()).findFirst();
  }

  private CommandException noCurrent() {
    return contexts().isEmpty()
        ? new CommandException(
            "%s has no contexts".formatted(this), "Specify another file: --kubeconfig FILE")
        : new CommandException(
            "%s has no current context".formatted(this), "Name one: --context " + contexts());
  }

  private String contexts() {
    return String.join(", ", sortedNames());
  }

  /**
   * The names of all contexts, with the current one first.
   *
   * @throws CommandException if there is none
   */
  public List<String> contextNames() {
    List<String> names = sortedNames();
    if (names.isEmpty()) {
      throw noCurrent();
    }
    return Stream.concat(current().filter(names::contains).stream(), names.stream())
        .distinct()
        .toList();
  }

  private List<String> sortedNames() {
    return sources.stream()
        .flatMap(source -> source.list("contexts").stream())
        .flatMap(context -> context.text("name").stream())
        .distinct()
        .sorted()
        .toList();
  }

  private Optional<Section> find(String kind, String name) {
    return sources.stream()
        .flatMap(source -> source.named(kind + "s", name).stream())
        .findFirst()
        .flatMap(named -> named.section(kind));
  }

  private static String join(List<Path> files) {
    return files.stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  /** The names of the files. */
  @Override
  public String toString() {
    return join(sources.stream().map(Section::file).toList());
  }
}
