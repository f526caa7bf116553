package io.setkeeper.sandbox.store;

import java.util.List;
import java.util.Set;

/**
 * A kind of object that the sandbox stores and serves.
 *
 * @param served the served API versions; the first one is stored
 * @param kind the kind, such as {@code StatefulSet}
 * @param plural the plural name, such as {@code statefulsets}
 * @param singular the singular name, such as {@code statefulset}
 * @param shortNames the short names, such as {@code sts}
 * @param categories the categories, such as {@code all}
 * @param namespaced whether the objects belong to namespaces
 * @param persisted whether the objects survive a restart
 * @param names the rule for names
 * @param subresources the supported subresources
 * @param selectable the fields that a field selector may use, besides name and namespace
 * @param rules the defaults and the validation
 * @param columns the columns of {@code kubectl get}
 */
public record ResourceType(
    List<Served> served,
    String kind,
    String plural,
    String singular,
    List<String> shortNames,
    List<String> categories,
    boolean namespaced,
    boolean persisted,
    NameRule names,
    Set<Subresource> subresources,
    List<String> selectable,
    Rules rules,
    List<Column> columns) {

  /** The stored API version. */
  public Served storage() {
    return served.getFirst();
  }

  /** The API group of the stored version; empty for the core group. */
  public String group() {
    return storage().group();
  }

  /**
   * The unique plural name, as in Kubernetes' messages: {@code pods}, {@code statefulsets.apps}.
   */
  public String qualifiedPlural() {
    return group().isEmpty() ? plural : plural + "." + group();
  }

  /** The kind with its group, as in Kubernetes' messages: {@code Pod}, {@code StatefulSet.apps}. */
  public String qualifiedKind() {
    return group().isEmpty() ? kind : kind + "." + group();
  }

  /** Whether the kind has a status subresource. */
  public boolean hasStatus() {
    return subresources.contains(Subresource.STATUS);
  }

  @Override
  public String toString() {
    return qualifiedPlural();
  }
}
