package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Manifest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Secrets and ConfigMaps of the pods: those from the user's files, and those that are made
 * again. An object from the files is taken as it is, and nothing is added to it.
 */
final class SecretsAndConfigMaps {
  private final List<? extends JsonNode> given;
  private final Map<Entry, Map<String, String>> made = new LinkedHashMap<>();

  private final Map<Entry, ObjectNode> objects = new HashMap<>();

  SecretsAndConfigMaps(List<? extends JsonNode> given) {
    this.given = List.copyOf(given);
  }

  /** The items of a list don't say what they are, so these get the kind of their reference. */
  static SecretsAndConfigMaps of(List<Manifest> objects) {
    return new SecretsAndConfigMaps(
        objects.stream()
            .map(it -> it.object().deepCopy().put("kind", it.ref().type().kind()))
            .toList());
  }

  private Optional<? extends JsonNode> given(Entry entry) {
    return given.stream()
        .filter(it -> Meta.kind(it).equals(entry.kind().kind()))
        .filter(it -> Json.name(it).equals(entry.object()))
        .findFirst();
  }

  /** Whether the entry's object is in the files. */
  boolean isGiven(Entry entry) {
    return given(entry).isPresent();
  }

  /** Whether the entry is there, or its object if it names no key. */
  boolean has(Entry entry) {
    return entry.key().isEmpty()
        ? isGiven(entry) || made.containsKey(entry)
        : value(entry).isPresent();
  }

  /** Makes an entry or an empty object, unless it is there or its object is in the files. */
  void offer(Entry entry, String value) {
    if (!isGiven(entry)) {
      Map<String, String> values = made.computeIfAbsent(entry.whole(), _ -> new TreeMap<>());
      if (!entry.key().isEmpty()) {
        values.putIfAbsent(entry.key(), value);
      }
    }
  }

  /** Annotates the entry's object, if that is made. */
  void annotate(Entry entry, String name, String value) {
    Json.with(fields(entry), "metadata", "annotations").put(name, value);
  }

  /** The entry's object without its data. Changes apply if the object is made. */
  ObjectNode fields(Entry entry) {
    return objects.computeIfAbsent(
        entry.whole(), it -> Meta.create("v1", it.kind().kind(), "", it.object()));
  }

  Optional<String> value(Entry entry) {
    return Optional.ofNullable(values(entry).get(entry.key()));
  }

  /** All entries of the entry's object. */
  Map<String, String> values(Entry entry) {
    return given(entry)
        .map(object -> read(entry, object))
        .orElseGet(() -> made.getOrDefault(entry.whole(), Map.of()));
  }

  private static Map<String, String> read(Entry entry, JsonNode object) {
    Map<String, String> values = new HashMap<>(Fields.strings(object, "binaryData"));
    values.putAll(Fields.strings(object, "data"));
    if (entry.kind() == Kind.SECRET) {
      values.replaceAll((key, value) -> decoded(entry.with(key), value));
      values.putAll(Fields.strings(object, "stringData"));
    }
    return values;
  }

  private static String decoded(Entry entry, String base64) {
    try {
      return new String(
          Base64.getDecoder().decode(base64.replaceAll("\\s", "")), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          "The value of %s in the files is not Base64".formatted(entry),
          "Encode it, or write it under stringData");
    }
  }

  /** The variables of a container, as far as these objects and its manifest show them. */
  Map<String, String> variables(JsonNode container) {
    Map<String, String> all = new HashMap<>();
    PodEntries.sources(container).forEach(source -> all.putAll(values(source)));
    for (ObjectNode variable : Fields.objects(container, "env")) {
      PodEntries.ofVariable(variable)
          .flatMap(this::value)
          .or(() -> Fields.optional(variable, "value"))
          .ifPresent(value -> all.put(Json.text(variable, "name"), value));
    }
    return all;
  }

  /** The ConfigMaps, for a reader of mongod's config file. */
  ConfigMaps configMaps() {
    return name ->
        Optional.of(new Entry(Kind.CONFIG_MAP, name, "")).filter(this::has).map(this::object);
  }

  /** The objects that were made. */
  List<ObjectNode> made() {
    return made.keySet().stream().map(this::object).toList();
  }

  private ObjectNode object(Entry whole) {
    ObjectNode object = fields(whole).deepCopy();
    ObjectNode data = object.putObject("data");
    values(whole)
        .forEach(
            (key, value) -> data.put(key, whole.kind() == Kind.SECRET ? encoded(value) : value));
    return object;
  }

  static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
