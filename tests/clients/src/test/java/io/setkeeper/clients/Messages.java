package io.setkeeper.clients;

import io.setkeeper.testkit.Checkout;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The messages in the product's sources: its properties files, string literals and text blocks, and
 * the notes of its chart.
 *
 * <p>A printed line is often assembled from several messages. It counts as printable if each of its
 * words is a value, or belongs to a template that matches as a whole, and if a long template is
 * among them.
 */
record Messages(List<Template> templates) {
  /** So many characters of a template do not match by chance. */
  static final int LONG = 12;

  /** A comment, a character, a text block (group 1), or concatenated string literals (group 2). */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)//[^\\n]*+|/\\*.*?\\*/|'(?:\\\\.|[^'])'|\"\"\"\\n(.*?)\"\"\""
              + "|\"((?:[^\"\\\\]++|\\\\.|\"\\s*+\\+\\s*+\"(?!\"\"))*+)\"");

  private static final Pattern SENTENCE_END = Pattern.compile("\\n|%n|\\.(\\s+|$)");

  /** A word without the digits and punctuation of names, options, paths and numbers. */
  private static final Pattern WORD =
      Pattern.compile("(?<![^\\s(])[A-Za-z][A-Za-z']*(?=[.,:;)…]*(\\s|$))");

  /** The values in the documentation's examples that look like words. */
  private static final Pattern NAME =
      Pattern.compile(
          "shop|prod|dr|orders|reports|app|billing|due|replicating|[a-cx]|December|Thursday|[A-Z]+|[KMGT]iB");

  private static final Pattern TABLE_ROW = Pattern.compile("\\S {2,}\\S");

  private static final String CHART_NOTES = "NOTES.txt";

  static Messages ofTheProduct() {
    return of(
        Stream.concat(
                Stream.of("product", "cli", "sandbox", "deploy/image")
                    .flatMap(directory -> sources(Checkout.ROOT.resolve(directory))),
                Stream.of(Checkout.ROOT.resolve("deploy/chart/templates").resolve(CHART_NOTES)))
            .flatMap(Messages::texts));
  }

  static Messages of(Stream<String> texts) {
    return new Messages(
        texts
            .flatMap(SENTENCE_END::splitAsStream)
            .distinct()
            .map(Template::parse)
            .filter(template -> !template.literals().isEmpty())
            .toList());
  }

  /** Returns the words of a line that no message accounts for. */
  List<String> unknownWords(String line) {
    BitSet known = new BitSet();
    int longest = 0;
    for (Template template : templates) {
      String first = template.literals().getFirst();
      int start = 0;
      do {
        BitSet matched = template.match(line, start);
        if (matched.isEmpty()) {
          break;
        }
        known.or(matched);
        longest = Math.max(longest, matched.cardinality());
        start = Template.find(first, line, matched.nextSetBit(0) + 1);
      } while (start >= 0);
    }
    List<MatchResult> words =
        WORD.matcher(line).results().filter(word -> !NAME.matcher(word.group()).matches()).toList();
    boolean byChance = longest < LONG && words.size() > 3 && !TABLE_ROW.matcher(line).find();
    return words.stream()
        .filter(word -> byChance || !known.get(word.start()))
        .map(MatchResult::group)
        .toList();
  }

  private static Stream<String> texts(Path file) {
    try {
      String source = Files.readString(file);
      if (file.toString().endsWith(".java")) {
        // String.translateEscapes does not know Unicode escapes.
        return TOKEN.matcher(source.replaceAll("\\\\+u", "u")).results().flatMap(Messages::literal);
      }
      if (file.endsWith(CHART_NOTES)) {
        return Stream.of(source.replaceAll("\\{\\{.*?}}", "%s"));
      }
      Properties properties = new Properties();
      properties.load(new StringReader(source));
      return properties.stringPropertyNames().stream().map(properties::getProperty);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<String> literal(MatchResult token) {
    if (token.group(1) != null) {
      return Stream.of(token.group(1).stripIndent().translateEscapes());
    }
    return Stream.ofNullable(token.group(2))
        .map(text -> text.replaceAll("(?<!\\\\)\"\\s*\\+\\s*\"", "").translateEscapes());
  }

  /** The main sources, without entering the directories that a build may be writing to. */
  private static Stream<Path> sources(Path directory) {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.toList()) {
        if (Files.isDirectory(entry) && !entry.endsWith("target") && !entry.endsWith("src/test")) {
          sources(entry).forEach(found::add);
        } else if (entry.toString().matches(".*\\.(java|properties)")) {
          found.add(entry);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found.stream();
  }
}
