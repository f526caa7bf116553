package io.setkeeper.manifests.option;

import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tools.jackson.core.JsonPointer;

/**
 * The edits of a shell script that starts mongod.
 *
 * @param at the script's path in its object
 */
record ScriptText(JsonPointer at, String text) {
  /**
   * The mongod of a member. A script may also start others, to prepare the data, and name mongod in
   * other commands.
   */
  private static final Pattern MEMBER =
      Pattern.compile(
          "(?<![\\w-])mongod(?=\\s(?:\\\\\\r?\\n|[^;&|\\n])*(?:--replSet|--config|\\s-f\\s))");

  private static final Pattern PROGRAM = Pattern.compile("(?<![\\w-])mongo(d|sh)?(?![\\w./:-])");

  /** A mongod or mongos with arguments. */
  private static final Pattern SERVER =
      Pattern.compile("(?<![\\w-])mongo[ds](?=[ \\t]+[-$\"\\\\])");

  private static final Pattern FLAG = Pattern.compile("--\\w+");

  /** A word that means the same to a shell without quotes. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./=-]+");

  boolean startsMember() {
    return MEMBER.matcher(text).find();
  }

  /** Whether it names no other mongod, and not MongoDB's shell. */
  boolean startsOnlyMember() {
    return startsMember() && PROGRAM.matcher(text).results().count() == 1;
  }

  /** How often it has such a flag: in any command, in a variable or in a comment. */
  long count(Predicate<String> flags) {
    return FLAG.matcher(text).results().map(MatchResult::group).filter(flags).count();
  }

  /**
   * Adds words directly after the member's mongod, or else after the only mongod or mongos. Empty
   * if there is no such command, or if a word would need quotes.
   */
  Optional<Edit.Within> add(List<String> words) {
    if (startsMember()) {
      return add(MEMBER, "mongod", words);
    }
    List<String> servers = SERVER.matcher(text).results().map(MatchResult::group).toList();
    return servers.size() == 1 ? add(SERVER, servers.getFirst(), words) : Optional.empty();
  }

  /**
   * The same if it {@link #startsOnlyMember}, also after an edit that has removed {@code
   * --replSet}.
   */
  Optional<Edit.Within> addToOnly(List<String> words) {
    return add(PROGRAM, "mongod", words);
  }

  private Optional<Edit.Within> add(Pattern program, String name, List<String> words) {
    return words.stream().allMatch(PLAIN.asMatchPredicate())
        ? Optional.of(new Edit.Rewrite(at, program, name + " " + String.join(" ", words)))
        : Optional.empty();
  }

  /** Removes an option; empty if it is not written out in the script. */
  Optional<Edit.Within> remove(MongodOption option) {
    String value =
        option.value().isEmpty() ? "" : "[ \\t=]+[\"']?" + Pattern.quote(option.value()) + "[\"']?";
    // The blanks before the flag are removed too, unless they are the line's indentation.
    Pattern pattern =
        Pattern.compile(
            "(?:(?<=\\S)[ \\t]+|(?<=[ \\t\\n]))"
                + Pattern.quote(option.flag())
                + value
                + "(?![\\w=-])");
    return pattern.matcher(text).find()
        ? Optional.of(new Edit.Rewrite(at, pattern, ""))
        : Optional.empty();
  }
}
