package io.setkeeper.operations.restore;

import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.MongoSet;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The addresses of the original cluster in the objects of a restored one. A host name counts with a
 * port, or in a connection string: elsewhere, it may be the subject of a certificate. Pure.
 *
 * @param parts the original's StatefulSets
 * @param namespace that of the restored cluster
 */
record OldAddresses(List<MongoSet> parts, String namespace) {
  private static final Pattern CONNECTION_STRING = Pattern.compile("mongodb(\\+srv)?://");

  /** Lets those in an object lead to the restored cluster. */
  void redirect(ObjectNode object) {
    change(object, this::redirected);
  }

  /** Whether an object has one. */
  boolean areIn(ObjectNode object) {
    ObjectNode changed = object.deepCopy();
    redirect(changed);
    return !changed.equals(object);
  }

  private String redirected(String text) {
    String services =
        parts.stream().map(it -> Pattern.quote(it.service())).collect(Collectors.joining("|"));
    String end = CONNECTION_STRING.matcher(text).find() ? "(?![\\w.-])" : ":[0-9]";
    return text.replaceAll(
        "(?<![\\w-])(%s)\\.%s(?=(\\.svc[\\w.-]*)?%s)"
            .formatted(services, Pattern.quote(parts.getFirst().namespace()), end),
        "$1." + namespace);
  }

  /** Changes each text in the spec or the data of an object. */
  static void change(ObjectNode object, UnaryOperator<String> change) {
    Stream.of("spec", "stringData").forEach(field -> changeAll(object.path(field), change));
    changeAll(
        object.path("data"),
        Meta.kind(object).equals(Kind.SECRET.kind()) ? text -> encoded(text, change) : change);
  }

  /** The charset keeps any bytes as they are. */
  private static String encoded(String base64, UnaryOperator<String> change) {
    String text = new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.ISO_8859_1);
    String changed = change.apply(text);
    return changed.equals(text)
        ? base64
        : Base64.getEncoder().encodeToString(changed.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static void changeAll(JsonNode parent, UnaryOperator<String> change) {
    parent.values().forEach(child -> changeAll(child, change));
    if (parent instanceof ObjectNode object) {
      for (String name : List.copyOf(object.propertyNames())) {
        if (object.path(name).isString()) {
          object.put(name, change.apply(object.path(name).asString()));
        }
      }
    } else if (parent instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        if (array.path(i).isString()) {
          array.set(i, change.apply(array.path(i).asString()));
        }
      }
    }
  }
}
