package io.setkeeper.manifests.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The search for mongod, or mongos, in what a container runs. It looks behind wrappers such as
 * {@code numactl}, and into shell scripts that the manifests show.
 *
 * @param server {@code mongod} or {@code mongos}
 * @param arguments mongod's arguments, without the program
 * @param gaps what the manifests do not show, in words; empty if they show everything
 * @param isExact false if a script, or an unknown entry point, may pass other arguments than these
 * @param endsContainer whether the container ends when the process that it starts exits
 */
public record MongodCommand(
    String server,
    List<Argument> arguments,
    List<String> gaps,
    boolean isExact,
    boolean endsContainer) {
  private static final String MONGOD = "mongod";
  private static final String MONGOS = "mongos";
  private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "ash", "ksh", "zsh");

  /** The flags by which the arguments of an unknown image are recognized as mongod's. */
  private static final Set<String> MONGOD_FLAGS =
      Set.of("--replSet", "--dbpath", "--shardsvr", "--configsvr", "--wiredTigerCacheSizeGB");

  /** Programs in images of MongoDB that are no mongod. */
  private static final Set<String> OTHER_TOOLS =
      Set.of(
          "mongo",
          "mongosh",
          "mongodump",
          "mongorestore",
          "mongoexport",
          "mongoimport",
          "mongostat",
          "mongotop",
          "bsondump",
          "sleep",
          "tail",
          "cat",
          "cp",
          "chown",
          "chmod",
          "mkdir",
          "ls",
          "echo",
          "true",
          "test",
          "curl",
          "wget",
          "tar",
          "crond",
          "cron",
          "pgrep",
          "pidof",
          "pkill",
          "killall",
          "kill",
          "ps",
          "grep",
          "which",
          "type",
          "[",
          "[[",
          "case",
          "printf",
          "touch",
          "rm",
          "ln",
          "install",
          "find");

  /** The words of the shell's language that may stand before a command. */
  private static final Set<String> KEYWORDS =
      Set.of("if", "then", "elif", "else", "while", "until", "do", "!", "{", "time");

  /** The deepest nesting of scripts that is followed. */
  private static final int DEEPEST = 5;

  /** Arrays, {@code eval}, and variables in a script that branches: these are not followed. */
  private static final Pattern INEXACT =
      Pattern.compile(
          "(?s)=\\(|\\beval\\b|\\A(?=.*\\$).*(\\b(if|case|for|while|until|set|shift|IFS)\\b(?! -[a-zA-Z])|&& *\\w+=|\\|\\||\\+=)");

  /** Copies the lists. */
  public MongodCommand {
    arguments = List.copyOf(arguments);
    gaps = List.copyOf(gaps);
  }

  private static MongodCommand of(List<Argument> arguments) {
    return new MongodCommand(MONGOD, arguments, List.of(), true, true);
  }

  private MongodCommand within(boolean isFollowed, boolean isLast) {
    return new MongodCommand(
        server, arguments, gaps, isExact && isFollowed, endsContainer && isLast);
  }

  /** The options, and each word that belongs to none as a flag of its own. */
  public List<MongodOption> words() {
    return MongodOptions.withStrayWords(arguments);
  }

  /** The command of a container's mongod; empty if the container runs something else. */
  static Optional<MongodCommand> of(Container container, ContainerFiles files) {
    List<Argument> words = container.arguments();
    boolean official = KnownImages.isMongod(container.image());
    if (words.isEmpty()) {
      return official ? Optional.of(of(words)) : Optional.empty();
    }
    if (!container.hasCommand() && words.getFirst().text().startsWith("-")) {
      return official || hasMongodFlag(words)
          ? Optional.of(of(words).within(official, official))
          : Optional.empty();
    }
    return new Search(MONGOD, container, files).program(words, DEEPEST);
  }

  /** The command of a container's mongos; empty if the container runs something else. */
  static Optional<MongodCommand> ofRouter(Container container, ContainerFiles files) {
    List<Argument> words = container.arguments();
    return words.isEmpty()
        ? Optional.empty()
        : new Search(MONGOS, container, files).program(words, DEEPEST);
  }

  private static boolean hasMongodFlag(List<Argument> words) {
    return words.stream()
        .anyMatch(word -> MONGOD_FLAGS.contains(word.text().replaceFirst("(?s)=.*$", "")));
  }

  /** The search for one of the two servers in one container. */
  private record Search(String server, Container container, ContainerFiles files) {

    Optional<MongodCommand> program(List<Argument> words, int depth) {
      if (OTHER_TOOLS.contains(name(words.getFirst().text()))) {
        return Optional.empty();
      }
      // Beside a flag that only mongod has, the word mongos is a value, such as a directory.
      int mongod =
          indexOf(
              words, name -> name.equals(MONGOD) || (name.equals(MONGOS) && !hasMongodFlag(words)));
      int shell = indexOf(words, SHELLS::contains);
      if (shell >= 0 && (mongod < 0 || shell < mongod)) {
        return shell(words.subList(shell + 1, words.size()), depth);
      }
      if (mongod >= 0) {
        return name(words.get(mongod).text()).equals(server)
            ? Optional.of(
                new MongodCommand(
                    server, words.subList(mongod + 1, words.size()), List.of(), true, true))
            : Optional.empty();
      }
      String program = words.getFirst().text();
      return file(program, words.subList(1, words.size()), depth);
    }

    /** What a shell runs: the script after {@code -c}, or a file. */
    private Optional<MongodCommand> shell(List<Argument> words, int depth) {
      int at = 0;
      while (at < words.size() && words.get(at).text().matches("[-+].+")) {
        String options = words.get(at).text();
        boolean together = !options.startsWith("--");
        at += together && options.contains("o") ? 2 : 1; // -o has a value, such as pipefail
        if (together && options.contains("c")) {
          return at < words.size()
              ? script(words.get(at), rest(words, at + 2), depth)
              : Optional.empty();
        }
      }
      return at < words.size()
          ? file(words.get(at).text(), rest(words, at + 1), depth)
          : Optional.empty();
    }

    private static List<Argument> rest(List<Argument> words, int from) {
      return words.subList(Math.min(from, words.size()), words.size());
    }

    private Optional<MongodCommand> script(Argument script, List<Argument> arguments, int depth) {
      Origin origin =
          script.origin() instanceof Origin.Item(String list, int index)
              ? new Origin.Script(list, index)
              : script.origin();
      return commands(script.text(), arguments, origin, depth);
    }

    /** A program in a file: a script that a ConfigMap has, or something that is not shown. */
    private Optional<MongodCommand> file(String path, List<Argument> arguments, int depth) {
      Optional<ContainerFiles.TextFile> file = files.find(path);
      if (file.isPresent()) {
        Origin origin = new Origin.MountedScript(file.get().configMap(), file.get().key());
        return commands(file.get().text(), arguments, origin, depth);
      }
      if (server.equals(MONGOS)) {
        return Optional.empty();
      }
      if (hasMongodFlag(arguments)) {
        return Optional.of(
            of(arguments).within(false, false)); // an entry point that passes them on
      }
      return KnownImages.isMongod(container.image())
          ? Optional.of(
              new MongodCommand(
                  MONGOD,
                  List.of(),
                  List.of("it runs %s, which these manifests do not show".formatted(path)),
                  false,
                  false))
          : Optional.empty();
    }

    /**
     * The mongod that a script starts last. Scripts start others before it, to prepare the data.
     */
    private Optional<MongodCommand> commands(
        String script, List<Argument> arguments, Origin origin, int depth) {
      if (depth == 0) {
        return Optional.empty();
      }
      List<List<ShellScript.Word>> commands =
          ShellScript.commands(
              script,
              container.environment(),
              arguments.stream().map(Argument::text).toList(),
              name -> container.hasVariable(name) || container.mayHaveMoreVariables());
      Optional<MongodCommand> found = Optional.empty();
      for (List<ShellScript.Word> command : commands) {
        List<Argument> words = new ArrayList<>();
        command.stream()
            .dropWhile(word -> KEYWORDS.contains(word.text()))
            .map(word ->
                new Argument(
                    word.text(),
                    word.known()
                        && arguments.stream()
                            .noneMatch(it -> !it.known() && word.text().contains(it.text())),
                    origin(word, script, arguments, origin)))
            .forEach(words::add);
        if (!words.isEmpty() && mentions(words)) {
          Optional<MongodCommand> here = program(words, depth - 1);
          boolean ends =
              here.stream()
                  .flatMap(mongod -> mongod.arguments().stream())
                  .anyMatch(argument -> argument.text().equals("--shutdown"));
          boolean isLast = command.equals(commands.getLast());
          boolean isFollowed = !INEXACT.matcher(script).find();
          found = here.isPresent() && !ends ? here.map(it -> it.within(isFollowed, isLast)) : found;
        }
      }
      return found;
    }

    /** The place of a word: the script itself, or the argument that the script passes on. */
    private static Origin origin(
        ShellScript.Word word, String script, List<Argument> arguments, Origin origin) {
      return script.contains(word.text())
          ? origin
          : arguments.stream()
              .filter(argument -> argument.text().equals(word.text()))
              .map(Argument::origin)
              .findFirst()
              .orElse(origin);
    }

    /** Whether a command of a script can be a mongod: by its name, or as a script of its own. */
    private boolean mentions(List<Argument> words) {
      return indexOf(words, server::equals) >= 0
          || indexOf(words, SHELLS::contains) >= 0
          || hasMongodFlag(words)
          || files.find(words.getFirst().text()).isPresent();
    }

    private static int indexOf(List<Argument> words, Predicate<String> program) {
      for (int i = 0; i < words.size(); i++) {
        if (program.test(name(words.get(i).text()))) {
          return i;
        }
      }
      return -1;
    }

    private static String name(String program) {
      return program.substring(program.lastIndexOf('/') + 1);
    }
  }
}
