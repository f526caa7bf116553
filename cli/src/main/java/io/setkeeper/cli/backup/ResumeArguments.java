package io.setkeeper.cli.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The arguments of a restore in the form in which they are stored, to be run again later. */
final class ResumeArguments {
  /** Whoever prints the command adds the set and its place. A confirmation holds only once. */
  private static final Set<String> OMITTED =
      Set.of(
          "--to",
          "--statefulset",
          "--namespace",
          "--context",
          "--kubeconfig",
          "--state",
          "--yes",
          PermanentSetOptions.KEEP_KEYS,
          "--dry-run",
          "--timeout",
          "--output");

  private static final Pattern URL_CREDENTIALS = Pattern.compile("(?<=://)[^/@:]*:.*@");

  private ResumeArguments() {}

  /**
   * The command's name, its target time, and its other options in alphabetical order.
   *
   * @param time a text that means the same on another day and in another time zone
   */
  static List<String> of(CommandSpec command, String time) {
    List<String> words = new ArrayList<>(List.of(command.name()));
    words.addAll(command.findOption("--to") == null ? List.of(time) : List.of("--to", time));
    command.options().stream()
        .filter(it -> !OMITTED.contains(it.longestName()))
        .filter(command.commandLine().getParseResult()::hasMatchedOption)
        .sorted(Comparator.comparing(OptionSpec::longestName))
        .forEach(it -> words.addAll(words(it)));
    return words;
  }

  static List<String> words(OptionSpec option) {
    String name = option.longestName();
    if (name.equals(ReceivedBeforeOption.NAME)) {
      return List.of(
          name,
          "@"
              + ReceivedBeforeOption.parse(option.originalStringValues().getLast())
                  .getEpochSecond());
    }
    return option.arity().max() == 0
        ? List.of(name)
        : option.originalStringValues().stream()
            .flatMap(value -> Stream.of(name, URL_CREDENTIALS.matcher(value).replaceFirst("")))
            .toList();
  }
}
