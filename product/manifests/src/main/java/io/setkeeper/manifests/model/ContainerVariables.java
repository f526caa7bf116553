package io.setkeeper.manifests.model;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.VariableReferences;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The variables of a container, in the order in which the kubelet sets them: those of {@code
 * envFrom}, and then those of {@code env}. A later one wins. Each caller decides what a variable
 * means whose value is not at hand.
 */
public record ContainerVariables(List<Variable> all) {
  /** The value of a Secret's entry that is not base64. */
  public static final String UNKNOWN = "?";

  /** The Secrets and ConfigMaps of the pod's namespace. */
  @FunctionalInterface
  public interface Sources {
    /** Empty if it does not exist, or can't be read. */
    Optional<? extends JsonNode> find(Kind kind, String name);
  }

  /** The reference to a Secret or a ConfigMap. */
  public record Source(Kind kind, String name, boolean isOptional) {}

  /** A variable, or a whole source that is missing. */
  public sealed interface Variable {
    /** The entry of {@code env} or {@code envFrom} that it comes from. */
    ObjectNode entry();

    /** Whether that entry is one of {@code envFrom}. */
    default boolean isOfWholeSource() {
      return entry().has("secretRef") || entry().has("configMapRef");
    }
  }

  /** A variable whose value is in the manifest. It may refer to earlier ones. */
  public record Written(ObjectNode entry) implements Variable {}

  /** A variable from a Secret or a ConfigMap. */
  public record Stored(ObjectNode entry, Source source, String name, String value)
      implements Variable {
    /** Without the value, which may be a password. */
    @Override
    public String toString() {
      return name + " from " + source;
    }
  }

  /** A variable that only the node knows, such as a field of the pod. */
  public record OfNode(ObjectNode entry) implements Variable {}

  /** An entry whose Secret or ConfigMap is missing. */
  public record NoSource(ObjectNode entry, Source source) implements Variable {}

  /** A variable whose Secret or ConfigMap lacks the key. */
  public record NoKey(ObjectNode entry, Source source, String key) implements Variable {}

  public ContainerVariables {
    all = List.copyOf(all);
  }

  /** Reads the variables of a container. */
  public static ContainerVariables of(JsonNode container, Sources sources) {
    return new ContainerVariables(
        Stream.concat(
                Fields.objects(container, "envFrom").stream().flatMap(it -> whole(it, sources)),
                Fields.objects(container, "env").stream().map(it -> single(it, sources)))
            .toList());
  }

  private static Stream<Variable> whole(ObjectNode entry, Sources sources) {
    boolean isSecret = entry.has("secretRef");
    Source source = source(isSecret, entry.path(isSecret ? "secretRef" : "configMapRef"));
    Optional<Map<String, String>> data = data(source, sources);
    if (data.isEmpty()) {
      return Stream.of(new NoSource(entry, source));
    }
    String prefix = Json.text(entry, "prefix");
    return data.get().entrySet().stream()
        .map(it -> new Stored(entry, source, prefix + it.getKey(), it.getValue()));
  }

  private static Variable single(ObjectNode entry, Sources sources) {
    JsonNode from = entry.path("valueFrom");
    boolean isSecret = from.has("secretKeyRef");
    if (!isSecret && !from.has("configMapKeyRef")) {
      return from.isObject() ? new OfNode(entry) : new Written(entry);
    }
    JsonNode reference = from.path(isSecret ? "secretKeyRef" : "configMapKeyRef");
    Source source = source(isSecret, reference);
    Optional<Map<String, String>> data = data(source, sources);
    if (data.isEmpty()) {
      return new NoSource(entry, source);
    }
    String key = Json.text(reference, "key");
    return Optional.ofNullable(data.get().get(key))
        .<Variable>map(value -> new Stored(entry, source, Json.text(entry, "name"), value))
        .orElseGet(() -> new NoKey(entry, source, key));
  }

  private static Source source(boolean isSecret, JsonNode reference) {
    return new Source(
        isSecret ? Kind.SECRET : Kind.CONFIG_MAP,
        Json.text(reference, "name"),
        Fields.flag(reference, "optional"));
  }

  /** The entries of a Secret or a ConfigMap; empty if it is missing. */
  public static Optional<Map<String, String>> data(Source source, Sources sources) {
    return Optional.of(source.name())
        .filter(name -> !name.isEmpty())
        .flatMap(name -> sources.find(source.kind(), name))
        .map(object -> {
          Map<String, String> data = Fields.strings(object, "data");
          if (source.kind() == Kind.SECRET) {
            data.replaceAll((_, value) -> decoded(value));
            data.putAll(Fields.strings(object, "stringData"));
          }
          return data;
        });
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return UNKNOWN;
    }
  }

  /**
   * The values by name, with their references expanded.
   *
   * @param base the variables that the container has before its own
   * @param other the value of a variable that is neither written nor stored; empty to leave it out
   */
  public Map<String, String> values(
      Map<String, String> base, Function<Variable, Optional<String>> other) {
    Map<String, String> values = new LinkedHashMap<>(base);
    for (Variable variable : all) {
      String name = Json.text(variable.entry(), "name");
      switch (variable) {
        case Stored stored -> values.put(stored.name(), stored.value());
        case Written(var entry) ->
            values.put(name, VariableReferences.expand(Json.text(entry, "value"), values));
        case OfNode _, NoSource _, NoKey _ ->
            other
                .apply(variable)
                .filter(_ -> !variable.isOfWholeSource())
                .ifPresent(value -> values.put(name, value));
      }
    }
    return values;
  }
}
