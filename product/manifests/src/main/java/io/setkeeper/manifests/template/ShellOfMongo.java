package io.setkeeper.manifests.template;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The client programs in MongoDB's images: {@code mongo} up to 5.0, {@code mongosh} from 5.0 on.
 */
public final class ShellOfMongo {
  private static final String OLD = "mongo";
  private static final String NEW = "mongosh";

  /** A command in {@code $(…)} or backquotes. */
  private static final Pattern INNER = Pattern.compile("(?:\\$\\(|`)\\s*(?:\\S*/)?([\\w-]+)");

  private static final Set<String> BEFORE =
      Set.of("if", "until", "while", "!", "exec", "then", "do", "timeout", "test", "[", "[[");

  private static final List<List<String>> PLACES =
      List.of(
          List.of("readinessProbe"),
          List.of("livenessProbe"),
          List.of("startupProbe"),
          List.of("lifecycle", "preStop"),
          List.of("lifecycle", "postStart"));

  private ShellOfMongo() {}

  /**
   * A probe or a hook that runs a command.
   *
   * @param name such as {@code livenessProbe} or {@code preStop}
   */
  public record Call(String name, List<String> command) {
    public Call {
      command = List.copyOf(command);
    }
  }

  /** The probes and hooks of a container that run a command. */
  public static Stream<Call> calls(Container container) {
    return PLACES.stream()
        .map(place ->
            new Call(
                place.getLast(),
                Fields.texts(
                    Json.at(container.tree(), place.toArray(String[]::new)), "exec", "command")))
        .filter(call -> !call.command().isEmpty());
  }

  /**
   * The client that a command calls and that the image does not have. Empty if the image is not one
   * of MongoDB's. An unknown version counts as the newest.
   */
  public static Optional<String> missing(List<String> command, String image) {
    if (!KnownImages.isMongod(image)) {
      return Optional.empty();
    }
    Set<String> programs = programs(command);
    if (programs.contains(OLD) == programs.contains(NEW)) {
      return Optional.empty(); // neither, or one for each kind of image
    }
    Optional<MongoVersion> version = ImageVersion.of(image);
    if (programs.contains(OLD)) {
      return version.map(v -> v.isSince(6, 0)).orElse(true) ? Optional.of(OLD) : Optional.empty();
    }
    return version.filter(v -> !v.isSince(5, 0)).map(old -> NEW);
  }

  /** The programs that a command runs, also in a script after {@code sh -c}. */
  private static Set<String> programs(List<String> command) {
    Set<String> programs = new HashSet<>();
    if (!command.isEmpty()) {
      programs.add(name(command.getFirst()));
    }
    for (String script : command.subList(Math.min(2, command.size()), command.size())) {
      if (command.get(1).matches("-[a-z]*c")) {
        ShellScript.commands(script, Map.of(), List.of(), name -> true)
            .forEach(words -> program(words).ifPresent(programs::add));
        Matcher inner = INNER.matcher(script);
        while (inner.find()) {
          programs.add(inner.group(1));
        }
      }
    }
    return programs;
  }

  private static Optional<String> program(List<ShellScript.Word> words) {
    return words.stream()
        .map(ShellScript.Word::text)
        .filter(word -> !BEFORE.contains(word) && !word.matches("\\d+[smh]?"))
        .findFirst()
        .map(ShellOfMongo::name);
  }

  private static String name(String program) {
    return program.substring(program.lastIndexOf('/') + 1);
  }
}
