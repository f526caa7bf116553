package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kubeconfig files that kubectl would use, merged as kubectl merges them: the first file that
 * has an entry wins, and its whole entry counts.
 */
public final class Kubeconfig {
  private final List<Source> sources;

  private Kubeconfig(List<Source> sources) {
    this.sources = sources;
  }

  /** One file. */
  private record Source(Path file, Config content) {
    /** The entries of a list that may be missing. */
    <T> Stream<T> entries(Function<Config, List<T>> list) {
      return Stream.ofNullable(list.apply(content)).flatMap(List::stream);
    }
  }

  /** An entry, and the file that relative paths in it start from. */
  record Found<T>(T entry, Path file) {}

  /**
   * Reads the files.
   *
   * @param given the file; by default those in {@code KUBECONFIG}, or else {@code ~/.kube/config}
   * @throws Refusal if there is none, or if one can't be read
   */
  public static Kubeconfig read(Optional<Path> given, Environment environment) {
    List<Path> files = given.map(List::of).orElseGet(() -> usual(environment));
    List<Source> sources =
        files.stream().filter(Files::isRegularFile).map(Kubeconfig::parse).toList();
    if (sources.isEmpty()) {
      throw new Refusal(
          "There is no kubeconfig: %s does not exist".formatted(join(files)),
          "Name one: --kubeconfig FILE, or set KUBECONFIG");
    }
    return new Kubeconfig(sources);
  }

  private static List<Path> usual(Environment environment) {
    return environment
        .get("KUBECONFIG")
        .map(
            files ->
                Arrays.stream(files.split(File.pathSeparator))
                    .filter(file -> !file.isEmpty())
                    .distinct()
                    .map(Path::of)
                    .toList())
        .orElseGet(() -> List.of(Path.of(environment.get("HOME").orElse(""), ".kube", "config")));
  }

  private static Source parse(Path file) {
    try {
      Config content = Serialization.unmarshal(Files.readString(file), Config.class);
      return new Source(file, Optional.ofNullable(content).orElseGet(Config::new));
    } catch (IOException | RuntimeException e) {
      throw new Refusal(
          "%s can't be read as a kubeconfig".formatted(file),
          "Check it: kubectl config view --kubeconfig=%s".formatted(file));
    }
  }

  /**
   * Finds a context with its cluster and user.
   *
   * @param wanted the context's name; by default the current context
   * @throws Refusal if there is no such context, or if it is incomplete
   */
  public KubeconfigContext context(Optional<String> wanted) {
    String name = wanted.or(this::current).orElseThrow(this::noCurrent);
    Context context =
        find(Config::getContexts, NamedContext::getName, NamedContext::getContext, name)
            .map(Found::entry)
            .orElseThrow(
                () ->
                    new Refusal(
                        "There is no context '%s' in %s".formatted(name, this),
                        "There are: " + contexts()));
    String cluster = Optional.ofNullable(context.getCluster()).orElse("");
    String user = Optional.ofNullable(context.getUser()).orElse("");
    return checked(
        new KubeconfigContext(
            name,
            Optional.ofNullable(context.getNamespace()).filter(n -> !n.isBlank()).orElse("default"),
            find(Config::getClusters, NamedCluster::getName, NamedCluster::getCluster, cluster)
                .filter(found -> found.entry().getServer() != null)
                .orElseThrow(
                    () ->
                        new Refusal(
                            "Context %s has no API server: there is no server for cluster '%s' in %s"
                                .formatted(name, cluster, this),
                            "Name another context: --context " + contexts())),
            user,
            find(Config::getUsers, NamedAuthInfo::getName, NamedAuthInfo::getUser, user)
                .orElseGet(() -> new Found<>(new AuthInfo(), sources.getFirst().file()))));
  }

  private static KubeconfigContext checked(KubeconfigContext context) {
    try {
      if (context.server().getRawAuthority() != null) {
        return context;
      }
    } catch (IllegalArgumentException notAnAddress) {
      // as without a host
    }
    throw new Refusal(
        "The server of context %s is no address: %s"
            .formatted(context.name(), context.cluster().entry().getServer()),
        "Correct it in " + context.cluster().file());
  }

  private Optional<String> current() {
    return sources.stream()
        .flatMap(source -> Stream.ofNullable(source.content().getCurrentContext()))
        .filter(name -> !name.isEmpty())
        .findFirst();
  }

  private Refusal noCurrent() {
    return contexts().isEmpty()
        ? new Refusal("%s has no contexts".formatted(this), "Name another file: --kubeconfig FILE")
        : new Refusal(
            "%s has no current context".formatted(this), "Name one: --context " + contexts());
  }

  private String contexts() {
    return sources.stream()
        .flatMap(source -> source.entries(Config::getContexts))
        .map(NamedContext::getName)
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private <N, T> Optional<Found<T>> find(
      Function<Config, List<N>> list,
      Function<N, String> name,
      Function<N, T> entry,
      String wanted) {
    return sources.stream()
        .flatMap(source -> source.entries(list).map(named -> new Found<>(named, source.file())))
        .filter(found -> wanted.equals(name.apply(found.entry())))
        .findFirst()
        .flatMap(
            found ->
                Optional.ofNullable(entry.apply(found.entry()))
                    .map(content -> new Found<>(content, found.file())));
  }

  private static String join(List<Path> files) {
    return files.stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  /** The names of the files. */
  @Override
  public String toString() {
    return join(sources.stream().map(Source::file).toList());
  }
}
