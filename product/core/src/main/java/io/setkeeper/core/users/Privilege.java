package io.setkeeper.core.users;

import java.util.Map;
import java.util.Set;

/**
 * One action on one resource. mongod merges and reorders the privileges of a role, so they are
 * compared as sets of these.
 *
 * @param resource the fields of MongoDB's resource document, as text
 */
public record Privilege(Map<String, String> resource, String action) {
  /** The fields of a resource whose value is {@code true}. */
  public static final Set<String> FLAGS = Set.of("cluster", "anyResource");

  public Privilege {
    resource = Map.copyOf(resource);
  }
}
