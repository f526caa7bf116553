package io.setkeeper.sandbox.kinds;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.sandbox.store.Column;
import io.setkeeper.sandbox.store.NameRule;
import io.setkeeper.sandbox.store.ResourceType;
import io.setkeeper.sandbox.store.Rules;
import io.setkeeper.sandbox.store.Served;
import io.setkeeper.sandbox.store.Subresource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A builder for the entries of the table of kinds. Its defaults fit most kinds. */
final class Entry {
  private final Kind kind;
  private final List<Served> served = new ArrayList<>();
  private List<String> categories = List.of();
  private boolean persisted = true;
  private NameRule names = NameRule.DNS_SUBDOMAIN;
  private final Set<Subresource> subresources = EnumSet.noneOf(Subresource.class);
  private List<String> selectable = List.of();
  private Rules rules = Rules.NONE;
  private List<Column> columns = Columns.DEFAULT;

  private Entry(Kind kind) {
    this.kind = kind;
    served.add(Served.of(kind.group(), kind.version()));
  }

  static Entry of(Kind kind) {
    return new Entry(kind);
  }

  Entry alsoAs(Served version) {
    served.add(version);
    return this;
  }

  Entry inAll() {
    categories = List.of("all");
    return this;
  }

  Entry forgotten() {
    persisted = false;
    return this;
  }

  Entry named(NameRule rule) {
    names = rule;
    return this;
  }

  Entry with(Subresource... more) {
    subresources.addAll(List.of(more));
    return this;
  }

  Entry selectable(String... fields) {
    selectable = List.of(fields);
    return this;
  }

  Entry rules(Rules own) {
    rules = own;
    return this;
  }

  Entry columns(List<Column> own) {
    columns = own;
    return this;
  }

  ResourceType done() {
    return new ResourceType(
        List.copyOf(served),
        kind.kind(),
        kind.plural(),
        kind.singular(),
        kind.shortNames(),
        categories,
        kind.namespaced(),
        persisted,
        names,
        Set.copyOf(subresources),
        selectable,
        rules,
        columns);
  }
}
