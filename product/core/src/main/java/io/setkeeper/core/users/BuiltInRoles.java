package io.setkeeper.core.users;

import io.setkeeper.core.keys.Annotations;
import java.util.List;
import java.util.stream.Stream;

/**
 * MongoDB's own roles (manual: reference/built-in-roles), for advice. mongod decides which exist.
 */
public final class BuiltInRoles {
  private static final List<String> EVERYWHERE =
      List.of("read", "readWrite", "dbAdmin", "dbOwner", "userAdmin", "enableSharding");
  private static final List<String> IN_ADMIN =
      List.of(
          "readAnyDatabase",
          "readWriteAnyDatabase",
          "userAdminAnyDatabase",
          "dbAdminAnyDatabase",
          "clusterAdmin",
          "clusterManager",
          "clusterMonitor",
          "hostManager",
          "directShardOperations",
          "searchCoordinator",
          "backup",
          "restore",
          "root");

  private BuiltInRoles() {}

  public static boolean has(Principal role) {
    return EVERYWHERE.contains(role.name())
        || (role.database().equals("admin") && IN_ADMIN.contains(role.name()));
  }

  /** What a person can do about a role that does not exist. */
  public static String remedy(Principal role) {
    String typed = role.name().replaceAll("[_-]", "");
    return Stream.concat(
            EVERYWHERE.stream().map(name -> Principal.role(name, role.database())),
            IN_ADMIN.stream().map(name -> Principal.role(name, "admin")))
        .filter(it -> it.name().equalsIgnoreCase(typed) && !it.equals(role))
        .findFirst()
        .map(meant -> "Write " + meant)
        .orElse(
            "Name a role such as read, readWrite or dbOwner, or declare this one in a Secret that %s names"
                .formatted(Annotations.ROLES));
  }
}
