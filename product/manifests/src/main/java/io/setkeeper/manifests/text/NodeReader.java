package io.setkeeper.manifests.text;

import io.setkeeper.manifests.Limits;
import io.setkeeper.manifests.text.SourceNode.Alias;
import io.setkeeper.manifests.text.SourceNode.Entry;
import io.setkeeper.manifests.text.SourceNode.Mapping;
import io.setkeeper.manifests.text.SourceNode.Scalar;
import io.setkeeper.manifests.text.SourceNode.Sequence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** The reader of a text with one document, in YAML or in JSON. Used once. */
final class NodeReader {
  /**
   * A document.
   *
   * @param root empty if the text has none
   * @param end the place behind it where another JSON object begins, or the text's end
   */
  record Document(Optional<SourceNode> root, int end) {}

  private final String text;
  private final Iterator<Event> events;
  private final Anchors anchors = new Anchors();

  /** Equal keys share one string, because large files repeat few of them. */
  private final Map<String, String> names = new HashMap<>();

  /** The same place, in code points and in chars. */
  private int point;

  private int offset;

  NodeReader(String text) {
    this.text = text;
    LoadSettings settings = Yaml.settingsFor(text).setCodePointLimit(Integer.MAX_VALUE).build();
    this.events = new Parse(settings).parseString(text).iterator();
  }

  /**
   * Reads the text. The depth is checked at once, so the parser never goes deeper than the limit.
   *
   * @throws SyntaxException for what YAML allows and a manifest can't have
   */
  Document read() {
    events.next(); // the stream's start
    if (events.next() instanceof StreamEndEvent) {
      return new Document(Optional.empty(), text.length());
    }
    SourceNode root = node(events.next(), 0);
    int next = root.to();
    while (next < text.length() && Character.isWhitespace(text.charAt(next))) {
      next++;
    }
    if (root instanceof Mapping object && object.flow() && text.startsWith("{", next)) {
      return new Document(Optional.of(root), next);
    }
    events.forEachRemaining(event -> {}); // finds what is wrong behind it
    return new Document(Optional.of(root), text.length());
  }

  private SourceNode node(Event event, int depth) {
    return switch (event) {
      case AliasEvent alias -> alias(alias);
      case ScalarEvent scalar -> anchors.close(scalar, scalar(scalar));
      case SequenceStartEvent start -> {
        int from = open(start, depth);
        yield anchors.close(start, sequence(start, from, depth + 1));
      }
      case MappingStartEvent start -> {
        int from = open(start, depth);
        yield anchors.close(start, mapping(start, from, depth + 1));
      }
      default -> throw new IllegalStateException("no node: " + event);
    };
  }

  private int open(CollectionStartEvent start, int depth) {
    int from = offset(start.getStartMark());
    if (depth == Limits.LEVELS) {
      throw new SyntaxException(
          from, "it is nested deeper than the limit of %d levels".formatted(depth));
    }
    anchors.open(start);
    return from;
  }

  private Alias alias(AliasEvent event) {
    int from = offset(event.getStartMark());
    return new Alias(from, offset(event.getEndMark()), anchors.target(event, from));
  }

  private Sequence sequence(SequenceStartEvent start, int from, int depth) {
    List<SourceNode> items = new ArrayList<>();
    Event next = events.next();
    for (; !(next instanceof SequenceEndEvent); next = events.next()) {
      items.add(node(next, depth));
    }
    int to = start.isFlow() || items.isEmpty() ? offset(next.getEndMark()) : items.getLast().to();
    return new Sequence(from, to, start.isFlow(), items);
  }

  private Mapping mapping(MappingStartEvent start, int from, int depth) {
    List<Entry> entries = new ArrayList<>();
    Event next = events.next();
    for (; !(next instanceof MappingEndEvent); next = events.next()) {
      SourceNode key = node(next, depth);
      entries.add(entry(key, node(events.next(), depth)));
    }
    int to =
        start.isFlow() || entries.isEmpty()
            ? offset(next.getEndMark())
            : entries.getLast().value().to();
    return new Mapping(from, to, start.isFlow(), entries);
  }

  private Entry entry(SourceNode key, SourceNode value) {
    if (!((key instanceof Alias alias ? alias.target() : key) instanceof Scalar scalar)) {
      throw new SyntaxException(
          key.from(), SyntaxHints.in(text, key.from()).orElse("a key must be a string"));
    }
    String written = text.substring(scalar.from(), scalar.to());
    String name = scalar.value().isNull() ? written : scalar.value().asString();
    return new Entry(key, names.computeIfAbsent(name, n -> n), written.equals("<<"), value);
  }

  private Scalar scalar(ScalarEvent event) {
    int from = offset(event.getStartMark());
    Scalar whole =
        new Scalar(from, offset(event.getEndMark()), event.getScalarStyle(), ScalarValue.of(event));
    if (event.isPlain()
        && SyntaxHints.isKey(event.getValue())
        && new Lines(text).before(from).matches("[ -]*")) {
      throw new SyntaxException(from, SyntaxHints.in(text, from).orElse("it is a key"));
    }
    return whole.isBlockText() ? withoutBlankEnd(whole) : whole;
  }

  private Scalar withoutBlankEnd(Scalar block) {
    int to = block.to();
    while (Character.isWhitespace(text.charAt(to - 1))) {
      to--;
    }
    return new Scalar(block.from(), to, block.style(), block.value());
  }

  /** The place of a mark, which counts code points. Marks come nearly in order. */
  private int offset(Optional<Mark> mark) {
    int index = mark.orElseThrow().getIndex();
    offset = text.offsetByCodePoints(offset, index - point);
    point = index;
    return offset;
  }

  /** The anchors (&amp;) of a document, to which its aliases (*) refer. */
  private static final class Anchors {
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
          .ifPresent(name -> {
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
}
