package io.setkeeper.core.users;

import io.setkeeper.core.keys.Annotations;
import java.util.Locale;

/** A user or a role of MongoDB. Each belongs to a database, and is written as {@code app@shop}. */
public record Principal(Kind kind, String name, String database) {

  /** Whether a principal is a user or a role. Roles come first, because users have them. */
  public enum Kind {
    ROLE(Annotations.ROLES, Annotations.DROP_ROLES),
    USER(Annotations.USERS, Annotations.DROP_USERS);

    private final String declaredBy;
    private final String droppedBy;

    Kind(String declaredBy, String droppedBy) {
      this.declaredBy = declaredBy;
      this.droppedBy = droppedBy;
    }

    /** The annotation that names the Secrets. */
    public String declaredBy() {
      return declaredBy;
    }

    /** The annotation with the orders to drop. */
    public String droppedBy() {
      return droppedBy;
    }

    /** {@code user} or {@code role}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static Principal user(String name, String database) {
    return new Principal(Kind.USER, name, database);
  }

  public static Principal role(String name, String database) {
    return new Principal(Kind.ROLE, name, database);
  }

  public boolean isUser() {
    return kind == Kind.USER;
  }

  /** The name for a sentence: {@code user app@shop}. */
  public String described() {
    return kind.word() + " " + this;
  }

  @Override
  public String toString() {
    return name + "@" + database;
  }
}
