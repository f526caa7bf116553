package io.setkeeper.manifests.text;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;

/** The anchors (&amp;) of a document, to which its aliases (*) refer. */
final class Anchors {
  private final Map<String, SourceNode> nodes = new HashMap<>();

  /** The anchors of the collections around the current place. */
  private final Set<String> open = new HashSet<>();

  /** Notes the anchor of a collection that begins, if it has one. */
  void open(NodeEvent start) {
    start.getAnchor().map(Anchor::getValue).ifPresent(open::add);
  }

  /** Notes the anchor of a node that has ended, if it has one. */
  SourceNode close(NodeEvent start, SourceNode node) {
    start
        .getAnchor()
        .map(Anchor::getValue)
        .ifPresent(
            name -> {
              open.remove(name);
              nodes.put(name, node);
            });
    return node;
  }

  /**
   * The node to which an alias refers.
   *
   * @param from the place of the alias
   */
  SourceNode target(AliasEvent alias, int from) {
    String name = alias.getAlias().getValue();
    if (open.contains(name)) {
      throw new SyntaxException(from, "it contains itself by an alias (*%s)".formatted(name));
    }
    SourceNode target = nodes.get(name);
    if (target == null) {
      throw new SyntaxException(
          from, "the alias *%1$s has no anchor &%1$s above it".formatted(name));
    }
    return target;
  }
}
