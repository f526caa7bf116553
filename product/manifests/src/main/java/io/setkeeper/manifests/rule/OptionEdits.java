package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.StringNode;

/**
 * The edits that add or remove an option of mongod, wherever it is written: in the container's
 * command, in a shell script, or in a ConfigMap.
 */
record OptionEdits(DeclaredSet set, Bundle bundle) {
  /**
   * The mongod of a member in a shell script. A script may also start others, to prepare the data,
   * and name mongod in other commands.
   */
  private static final Pattern PROGRAM =
      Pattern.compile(
          "(?<![\\w-])mongod(?=\\s(?:\\\\\\r?\\n|[^;&|\\n])*(?:--replSet|--config|\\s-f\\s))");

  private static final JsonPointer DATA = JsonPointer.compile("/data");

  /**
   * The step that adds a switch.
   *
   * @return empty if the manifests do not show mongod's command line
   */
  Optional<Step> add(String flag, String what, String why) {
    Container mongod = set.mongod();
    for (String list : List.of("args", "command")) {
      List<String> words = Fields.texts(mongod.tree(), list);
      for (int i = 0; i < words.size(); i++) {
        if (PROGRAM.matcher(words.get(i)).find()) {
          Edit edit = new Edit.Rewrite(at(list, i), PROGRAM, "mongod " + flag);
          return Optional.of(Step.of(set.item(), edit, what, why));
        }
      }
    }
    Optional<Origin> script =
        set.member().options().stream()
            .map(MongodOption::origin)
            .filter(Origin.MountedScript.class::isInstance)
            .findFirst();
    if (script.orElse(null) instanceof Origin.MountedScript(String configMap, String key)) {
      return configMap(configMap)
          .map(
              item ->
                  Step.of(
                      item,
                      new Edit.Rewrite(DATA.appendProperty(key), PROGRAM, "mongod " + flag),
                      what,
                      why));
    }
    String list = mongod.tree().path("args").isEmpty() ? "command" : "args";
    return mongod.tree().path(list).isEmpty()
        ? Optional.empty()
        : Optional.of(
            Step.of(
                set.item(),
                new Edit.Append(mongod.at().appendProperty(list), '"' + flag + '"'),
                what,
                why));
  }

  /** The step that removes an option; empty if that can't be done here. */
  Optional<Step> remove(MongodOption option, String what, String why) {
    return switch (option.origin()) {
      case Origin.Item(String list, int index) ->
          Optional.of(new Step(set.item(), words(option, list, index), what, why));
      case Origin.Script(String list, int index) ->
          script(set.item(), at(list, index), option, what, why);
      case Origin.MountedScript(String configMap, String key) ->
          configMap(configMap)
              .flatMap(item -> script(item, DATA.appendProperty(key), option, what, why));
      case Origin.ConfigFile(String configMap, String key, List<String> path) ->
          configMap(configMap).flatMap(item -> entry(item, key, path, what, why));
    };
  }

  private JsonPointer at(String list, int index) {
    return set.mongod().at().appendProperty(list).appendIndex(index);
  }

  private Optional<Item> configMap(String name) {
    return bundle.find("ConfigMap", name, set.item());
  }

  /**
   * The edits that remove a flag and its value. The last word comes first, so that the other stays
   * in its place. The value of the last flag in {@code command} is the first of {@code args}.
   */
  private List<Edit> words(MongodOption option, String list, int index) {
    List<Edit> edits = new ArrayList<>();
    if (option.words() > 1) {
      boolean here = index + 1 < set.mongod().tree().path(list).size();
      edits.add(new Edit.Remove(here ? at(list, index + 1) : at("args", 0)));
    }
    edits.add(new Edit.Remove(at(list, index)));
    return edits;
  }

  private static Optional<Step> script(
      Item item, JsonPointer at, MongodOption option, String what, String why) {
    String value =
        option.value().isEmpty() ? "" : "[ \\t=]+[\"']?" + Pattern.quote(option.value()) + "[\"']?";
    // The blanks before the flag are removed too, unless they are the line's indentation.
    Pattern pattern =
        Pattern.compile(
            "(?:(?<=\\S)[ \\t]+|(?<=[ \\t]))"
                + Pattern.quote(option.flag())
                + value
                + "(?![\\w=-])");
    return pattern.matcher(item.tree().at(at).asString("")).find()
        ? Optional.of(Step.of(item, new Edit.Rewrite(at, pattern, ""), what, why))
        : Optional.empty();
  }

  /** Removes an entry of a config file, and each section that has no other entry. */
  private static Optional<Step> entry(
      Item configMap, String key, List<String> path, String what, String why) {
    JsonPointer at = DATA.appendProperty(key);
    String text = configMap.tree().at(at).asString("");
    return without(text, path)
        .filter(rest -> !rest.equals(text))
        .map(rest -> Step.of(configMap, new Edit.Replace(at, StringNode.valueOf(rest)), what, why));
  }

  private static Optional<String> without(String text, List<String> path) {
    Matcher line =
        Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(path.getLast()) + "[ \\t]*=.*(?:\\n|\\z)")
            .matcher(text);
    if (path.size() == 1 && line.find()) {
      return Optional.of(line.replaceFirst(""));
    }
    try {
      ParsedFile file = ParsedFile.of("config", text);
      ObjectText config = file.objects().getFirst();
      JsonPointer entry = JsonPointer.empty();
      for (String name : path) {
        entry = entry.appendProperty(name);
      }
      while (!entry.head().matches() && config.tree().at(entry.head()).size() == 1) {
        entry = entry.head();
      }
      ObjectText rest = file.edit(config, List.of(new Edit.Remove(entry)));
      return Optional.of(file.replace(config, rest).text());
    } catch (UnusableManifest e) {
      return Optional.empty();
    }
  }
}
