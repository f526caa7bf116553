package io.setkeeper.manifests.template;

import io.setkeeper.manifests.template.OptionTable.ValueKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The parser of mongod's command line. */
final class MongodOptions {
  private static final Map<String, String> LETTERS = Map.of("-f", "--config", "-h", "--help");

  private MongodOptions() {}

  /** Whether a flag takes no value. */
  static boolean isSwitch(String flag) {
    return flag.matches(MongodOption.VERBOSITY)
        || OptionTable.find(flag).filter(it -> it.value() == ValueKind.NONE).isPresent();
  }

  /**
   * The options in mongod's arguments, in their order. An argument that is known only when mongod
   * runs may stand for any options, and counts as one of them.
   */
  static List<MongodOption> of(List<Argument> arguments) {
    return withStrayWords(arguments).stream()
        .filter(option -> option.flag().startsWith("-") || !option.known())
        .toList();
  }

  /** The same, with each word that belongs to no option as a flag of its own. */
  static List<MongodOption> withStrayWords(List<Argument> arguments) {
    List<MongodOption> options = new ArrayList<>();
    for (int at = 0; at < arguments.size(); at += options.getLast().words()) {
      options.add(option(arguments, at));
    }
    return options;
  }

  private static MongodOption option(List<Argument> arguments, int at) {
    Argument first = arguments.get(at);
    String text = withTwoDashes(first.text());
    int equals = text.indexOf('=');
    if (text.startsWith("--") && equals > 0) {
      return new MongodOption(
          text.substring(0, equals), text.substring(equals + 1), first.known(), first.origin(), 1);
    }
    boolean hasValue =
        text.startsWith("-")
            && !isSwitch(text)
            && at + 1 < arguments.size()
            && isValue(arguments.get(at + 1).text());
    if (!hasValue) {
      return new MongodOption(text, "", first.known(), first.origin(), 1);
    }
    Argument value = arguments.get(at + 1);
    return new MongodOption(text, value.text(), first.known() && value.known(), first.origin(), 2);
  }

  /** A value may begin with a dash, as in {@code --slowms -1}. */
  private static boolean isValue(String word) {
    return !withTwoDashes(word).startsWith("--") && !word.matches(MongodOption.VERBOSITY);
  }

  /** Every option can be written with one dash, but none can be abbreviated. */
  private static String withTwoDashes(String word) {
    if (OptionTable.find("-" + word.split("[=\\s]", 2)[0]).isPresent()) {
      return "-" + word;
    }
    return word.matches("-f[/.].*")
        ? "--config=" + word.substring(2)
        : LETTERS.getOrDefault(word, word);
  }
}
