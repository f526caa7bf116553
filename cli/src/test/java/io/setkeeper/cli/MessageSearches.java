package io.setkeeper.cli;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the code that searches a text for a phrase which other code writes. A phrase has at least
 * two words. It is in a literal or a constant, and begins the argument of the search.
 */
final class MessageSearches {
  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "//[^\\n]*+",
              "/\\*.*?\\*/",
              "\"{3}.*?\"{3}",
              "'(?:[^'\\\\]|\\\\.)++'",
              "(?:String (?<defined>[A-Z_]++) =\\s*+|(?<search>\\.(?:contains|startsWith|endsWith|indexOf|lastIndexOf|matches|replaceFirst|replaceAll|compile)\\(\\s*+))?"
                  + "(?:\"(?<literal>(?:[^\"\\\\]++|\\\\.)*+)\"|(?<constant>(?:[A-Z]\\w++\\.)?[A-Z_]++\\b))",
              "\\w++"),
          Pattern.DOTALL);
  private static final Pattern PHRASE = Pattern.compile("[A-Za-z']{2,}(?: [A-Za-z][a-z']++)+");

  private MessageSearches() {}

  /** Returns the phrases by class name, given the source code by class name. */
  static Map<String, Set<String>> in(Map<String, String> sources) {
    Map<String, List<MatchResult>> tokens = new HashMap<>();
    Map<String, String> constants = new HashMap<>();
    sources.forEach((type, source) -> {
      var texts =
          TOKEN
              .matcher(source)
              .results()
              .filter(it -> it.start("literal") >= 0 || it.start("constant") >= 0)
              .toList();
      texts.stream()
          .filter(it -> it.group("defined") != null && it.group("literal") != null)
          .forEach(it -> constants.put(type + "." + it.group("defined"), it.group("literal")));
      tokens.put(type, texts.stream().filter(it -> it.group("defined") == null).toList());
    });

    StringBuilder written = new StringBuilder();
    Map<String, Set<String>> searched = new TreeMap<>();
    tokens.forEach((type, all) -> {
      for (MatchResult token : all) {
        String name = token.group("constant");
        String text =
            name == null
                ? token.group("literal")
                : constants.getOrDefault(name.contains(".") ? name : type + "." + name, "");
        if (token.group("search") == null) {
          written.append(text).append('\n');
        } else {
          PHRASE
              .matcher(text)
              .results()
              .forEach(it -> searched.computeIfAbsent(type, _ -> new TreeSet<>()).add(it.group()));
        }
      }
    });
    searched.values().forEach(phrases -> phrases.removeIf(it -> written.indexOf(it) < 0));
    searched.values().removeIf(Set::isEmpty);
    return searched;
  }
}
