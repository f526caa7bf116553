package io.setkeeper.sandbox.store;

import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * An API version in which a kind is served.
 *
 * @param group the API group; empty for the core group
 * @param version the version, such as {@code v1}
 * @param toStorage converts an object of this version to the stored one and applies this version's
 *     defaults; the caller sets the apiVersion
 */
public record Served(String group, String version, Consumer<ObjectNode> toStorage) {

  /** A version that differs from the stored one only in its name. */
  public static Served of(String group, String version) {
    return new Served(group, version, object -> {});
  }

  /** The apiVersion of an object: {@code v1}, {@code apps/v1}. */
  public String apiVersion() {
    return group.isEmpty() ? version : group + "/" + version;
  }
}
