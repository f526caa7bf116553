package io.setkeeper.manifests.option;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The editor of mongod's options, wherever they are written: in the container's command, in a shell
 * script, or in a ConfigMap.
 */
public record OptionEditor(PodTemplate template, MongodSpec mongod) {
  private static final JsonPointer DATA = JsonPointer.compile("/data");

  /** Adds a switch; empty if the manifests do not show mongod's command line. */
  public Optional<MongodOptionEdit> add(String flag) {
    for (String list : List.of("args", "command")) {
      for (int i = 0; i < words(list).size(); i++) {
        if (script(list, i).startsMember()) {
          return script(list, i).add(List.of(flag)).map(OptionEditor::inSet);
        }
      }
    }
    for (MongodOption option : mongod.options()) {
      if (option.origin() instanceof Origin.Script(String list, int index)) {
        return script(list, index).add(List.of(flag)).map(OptionEditor::inSet);
      }
      if (option.origin() instanceof Origin.MountedScript(String name, String key)) {
        return script(name, key).flatMap(it -> it.add(List.of(flag))).map(edit -> in(name, edit));
      }
    }
    return words(lastList()).isEmpty()
        ? Optional.empty()
        : Optional.of(inSet(new Edit.Append(at(lastList()), '"' + flag + '"')));
  }

  /** Removes an option; empty if that can't be done. */
  public Optional<MongodOptionEdit> remove(MongodOption option) {
    return switch (option.origin()) {
      case Origin.Item(String list, int index) -> {
        // The value is removed first, so that the flag stays in its place.
        List<Edit.Within> edits = new ArrayList<>();
        for (int i = option.words() - 1; i >= 0; i--) {
          Origin.Item word = item(list, index + i);
          edits.add(new Edit.Remove(at(word.list()).appendIndex(word.index())));
        }
        yield Optional.of(new MongodOptionEdit(Optional.empty(), edits));
      }
      case Origin.Script(String list, int index) ->
          script(list, index).remove(option).map(OptionEditor::inSet);
      case Origin.MountedScript(String name, String key) ->
          script(name, key).flatMap(it -> it.remove(option)).map(edit -> in(name, edit));
      case Origin.ConfigFile(String name, String key, List<String> path) ->
          file(name, key)
              .flatMap(
                  text -> ConfigFileText.without(text, path).filter(rest -> !rest.equals(text)))
              .map(rest ->
                  in(name, new Edit.Replace(DATA.appendProperty(key), StringNode.valueOf(rest))));
    };
  }

  /**
   * Replaces options on the command line, and changes only the StatefulSet.
   *
   * <p>No person reviews the result before pods run it. So a script is edited only if it starts no
   * other program of MongoDB, and has such flags only in mongod's command. And the result is read
   * again: mongod must have the new options, and all others as before.
   *
   * @param flags selects the options that are removed
   * @param added the new options, each as its words
   * @param after in a list, the new options take the place of the removed ones. Without any, they
   *     follow the last of these flags, or else all options
   * @return mongod's container with the new options; empty if that can't be done safely
   */
  public Optional<JsonNode> replace(
      Predicate<String> flags, List<List<String>> added, Set<String> after) {
    List<MongodOption> removed = commandLine(mongod).filter(it -> flags.test(it.flag())).toList();
    ObjectNode whole = Json.object();
    whole.withObject(PodPaths.TEMPLATE).set("spec", template.spec());
    JsonNode set = whole;
    for (MongodOption option : removed.reversed()) {
      for (Edit.Within edit :
          remove(option)
              .filter(it -> it.configMap().isEmpty())
              .map(MongodOptionEdit::edits)
              .orElse(List.of())) {
        set = edit.applied(set);
      }
    }
    List<String> words = added.stream().flatMap(List::stream).toList();
    Optional<JsonNode> edited = Optional.empty();
    if (commandLine(mongod).allMatch(it -> it.origin() instanceof Origin.Item)) {
      edited = Optional.of(inserted(set, place(removed, after), words));
    } else if (commandLine(mongod).map(MongodOption::origin).distinct().count() == 1
        && mongod.options().getFirst().origin() instanceof Origin.Script(String list, int index)) {
      ScriptText script = script(list, index);
      if (script.startsOnlyMember() && script.count(flags) == removed.size()) {
        edited = inserted(set, script, words);
      }
    }
    Stream<String> kept =
        commandLine(mongod).filter(it -> !removed.contains(it)).map(OptionEditor::text);
    List<String> wanted =
        Stream.concat(kept, added.stream().map(OptionEditor::text)).sorted().toList();
    return edited
        .flatMap(it -> new PodTemplate(it.at(PodPaths.POD), template.configMaps()).server())
        .filter(it -> commandLine(it).map(OptionEditor::text).sorted().toList().equals(wanted))
        .map(it -> it.container().tree());
  }

  private static Stream<MongodOption> commandLine(MongodSpec mongod) {
    return mongod.options().stream().filter(option -> !option.isFromConfigFile());
  }

  private static String text(MongodOption option) {
    return (option.flag() + " " + option.value()).strip();
  }

  /** The same text for {@code --flag=value} as for {@code --flag value}. */
  private static String text(List<String> words) {
    return String.join(" ", words).replaceFirst("^(--[^= ]+)=", "$1 ");
  }

  /** The place of new words. The words before it are the same before and after the removal. */
  private Origin.Item place(List<MongodOption> removed, Set<String> after) {
    if (!removed.isEmpty() && removed.getFirst().origin() instanceof Origin.Item first) {
      return first;
    }
    Origin.Item place = new Origin.Item(lastList(), words(lastList()).size());
    for (MongodOption option : mongod.options()) {
      if (after.contains(option.flag())
          && option.origin() instanceof Origin.Item(String list, int index)) {
        Origin.Item last = item(list, index + option.words() - 1);
        place = new Origin.Item(last.list(), last.index() + 1);
      }
    }
    return place;
  }

  private JsonNode inserted(JsonNode set, Origin.Item place, List<String> words) {
    JsonNode changed = set.deepCopy();
    ArrayNode list = Json.list((ObjectNode) changed.at(mongod.container().at()), place.list());
    words.reversed().forEach(word -> list.insert(place.index(), word));
    return changed;
  }

  private static Optional<JsonNode> inserted(JsonNode set, ScriptText script, List<String> words) {
    return words.isEmpty()
        ? Optional.of(set)
        : script.addToOnly(words).map(edit -> edit.applied(set));
  }

  /** The word after the last one of {@code command} is the first of {@code args}. */
  private Origin.Item item(String list, int index) {
    return index < words(list).size() ? new Origin.Item(list, index) : new Origin.Item("args", 0);
  }

  private String lastList() {
    return words("args").isEmpty() ? "command" : "args";
  }

  private List<String> words(String list) {
    return Fields.texts(mongod.container().tree(), list);
  }

  private JsonPointer at(String list) {
    return mongod.container().at().appendProperty(list);
  }

  private ScriptText script(String list, int index) {
    return new ScriptText(at(list).appendIndex(index), words(list).get(index));
  }

  private Optional<ScriptText> script(String configMap, String key) {
    return file(configMap, key).map(text -> new ScriptText(DATA.appendProperty(key), text));
  }

  private Optional<String> file(String configMap, String key) {
    return template.configMaps().find(configMap).map(it -> Json.text(it, "data", key));
  }

  private static MongodOptionEdit inSet(Edit.Within edit) {
    return new MongodOptionEdit(Optional.empty(), List.of(edit));
  }

  private static MongodOptionEdit in(String configMap, Edit.Within edit) {
    return new MongodOptionEdit(Optional.of(configMap), List.of(edit));
  }

  /** The edits of mongod's config file. */
  private static final class ConfigFileText {
    /** Removes an entry, and each section that has no other entry. */
    static Optional<String> without(String text, List<String> path) {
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
}
