package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.sandbox.image.ImageLauncher;
import io.setkeeper.sandbox.image.Launch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Any image in a container that only copies files and sets their modes, such as the init container
 * that gives mongod a key file of its own. It runs the machine's programs, and only on the volumes
 * that belong to the pod alone. Changes of owners are left out, because one user owns everything.
 */
public record FileCopyImage() implements ImageLauncher {
  private static final Set<String> PROGRAMS = Set.of("chmod", "chown", "cp", "install", "mkdir");

  /** Plain words. Without quotes, variables and patterns, no shell is needed to read them. */
  private static final Pattern WORD = Pattern.compile("[\\w/.:=,+-]+");

  private static final Pattern OPTION_OR_MODE =
      Pattern.compile("-[LRdfmprv]+|-m[0-7]+|--mode=[0-7]+|[0-7]+|([ugoa]*[-+=][rwxX]*,?)+");

  @Override
  public String name() {
    return "any image that only copies files";
  }

  @Override
  public boolean matches(Container container) {
    List<List<String>> commands =
        commands(Fields.texts(container.tree(), "command"), Fields.texts(container.tree(), "args"));
    return !commands.isEmpty()
        && commands.stream()
            .allMatch(words ->
                PROGRAMS.contains(program(words))
                    && words.stream().allMatch(WORD.asMatchPredicate()));
  }

  @Override
  public Launch launch(ContainerRequest request) {
    String script =
        commands(request.command(), request.args()).stream()
            .filter(words -> !program(words).equals("chown"))
            .map(words -> here(words, request))
            .collect(Collectors.joining(" && "));
    return new Launch(
        Launch.Kind.NATIVE,
        List.of("/bin/sh", "-c", script),
        Map.of("PATH", System.getenv().getOrDefault("PATH", "/usr/bin:/bin")),
        List.of(request.directory()),
        List.of());
  }

  /** The container's own command, or those of its shell script. */
  private static List<List<String>> commands(List<String> command, List<String> args) {
    List<String> words = Stream.concat(command.stream(), args.stream()).toList();
    if (command.isEmpty()) {
      return List.of();
    }
    if (words.size() != 3
        || !program(words).matches("(ba)?sh")
        || !words.get(1).matches("-e?ce?")) {
      return List.of(words);
    }
    return Stream.of(words.getLast().split("&&|[;\n]", 0))
        .map(String::strip)
        .filter(line -> !line.matches("|set -[eux]+"))
        .map(line -> List.of(line.split("\\s+", 0)))
        .toList();
  }

  private static String program(List<String> words) {
    return words.getFirst().replaceFirst("^(/usr)?/bin/", "");
  }

  private static String here(List<String> words, ContainerRequest request) {
    String program = program(words);
    // An emptyDir outlives a restart of the sandbox, so the read-only copy may be there already.
    List<String> result = new ArrayList<>(List.of(program.equals("cp") ? "cp -f" : program));
    Iterator<String> rest = words.subList(1, words.size()).iterator();
    while (rest.hasNext()) {
      String word = rest.next();
      if (program.equals("install") && word.matches("-[og]") && rest.hasNext()) {
        rest.next();
      } else {
        String argument = OPTION_OR_MODE.matcher(word).matches() ? word : path(word, request);
        result.add("'" + argument.replace("'", "'\\''") + "'");
      }
    }
    return String.join(" ", result);
  }

  private static String path(String word, ContainerRequest request) {
    Path own = request.directory().resolveSibling(PodData.VOLUMES).normalize();
    return request
        .mounted(word)
        .map(Path::normalize)
        .filter(path -> path.startsWith(own))
        .orElseThrow(() ->
            new CannotRunException(
                "container %s has the argument %s, but the sandbox copies files only between the pod's Secrets, ConfigMaps and emptyDirs"
                    .formatted(request.container(), word)))
        .toString();
  }
}
