package io.setkeeper.chart;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The release {@code mongo} in a cluster. A test changes its objects as other tools would.
 *
 * @param notes what Helm has printed
 */
record Release(Map<String, ObjectNode> objects, String notes) {
  /** A release of a version of the chart that does not record its values. */
  static Release ofOlderChart(String... values) {
    return new Release(Chart.render("mongo", "1.31.0", values), "");
  }

  static Release installed(String... values) {
    return ofOlderChart(values).upgrade(values);
  }

  /**
   * Upgrades with exactly these values.
   *
   * @throws IllegalStateException the chart refuses
   */
  Release upgrade(String... values) {
    try (Cluster cluster = new Cluster(objects)) {
      String[] printed = Chart.upgrade(cluster, values).split(Chart.MANIFEST, 2);
      Map<String, ObjectNode> upgraded = new TreeMap<>(objects);
      upgraded.putAll(Documents.objects(printed[1]));
      return new Release(upgraded, printed[0]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ObjectNode statefulSet() {
    return object("StatefulSet mongo");
  }

  ObjectNode object(String kindAndName) {
    return requireNonNull(objects.get(kindAndName), kindAndName);
  }

  ObjectNode mongod() {
    return (ObjectNode) Documents.pod(objects).at("/containers/0");
  }

  int replicas() {
    return statefulSet().at("/spec/replicas").asInt();
  }

  String image() {
    return mongod().path("image").asString();
  }

  Release scaled(int replicas) {
    statefulSet().withObject("spec").put("replicas", replicas);
    return this;
  }

  /** Gives it the pods and PVCs of other values, as a command of {@code setkeeper} does. */
  Release changedTo(String... values) {
    statefulSet().set("spec", ofOlderChart(values).statefulSet().path("spec"));
    return this;
  }

  /** Records that Helm manages these fields of the spec. */
  Release managedByHelm(String fields) {
    ArrayNode managers = statefulSet().withObject("metadata").putArray("managedFields");
    ObjectNode managed = managers.addObject().put("operation", "Update").putObject("fieldsV1");
    managed.withObject("/f:metadata/f:annotations").putObject("f:meta.helm.sh/release-name");
    managed.set("f:spec", Documents.parse(fields));
    return this;
  }

  /** Adds an object of the core API. */
  Release with(String kind, String name, String spec) {
    ObjectNode object = Documents.empty().put("apiVersion", "v1").put("kind", kind);
    object.putObject("metadata").put("name", name);
    objects.put(kind + " " + name, object.set("spec", Documents.parse(spec)));
    return this;
  }

  /** Returns the objects that a new set may find: none with pods or data. */
  Map<String, ObjectNode> withoutPods() {
    Map<String, ObjectNode> others = new TreeMap<>(objects);
    others.keySet().removeIf(it -> it.matches("(StatefulSet|PersistentVolumeClaim) .*"));
    return others;
  }

  /** Renames the StatefulSet, so that the release has none. */
  Release withoutStatefulSet() {
    statefulSet().putObject("metadata").put("name", "other");
    return this;
  }
}
